package io.zookit.simulator.explore;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.storage.Epochs;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.Unsynced;
import io.zookit.zab.ZabNode;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.StorageEffects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A server in a {@link ModelEnsemble}: the production ZAB core, a {@link ModelDisk}, and a list of applied transactions as
 * its state.
 */
final class ModelServer implements ZabEffects, StorageEffects {
    private final ModelEnsemble world;
    private final long id;
    private final ModelDisk disk;
    private final Deque<Runnable> after = new ArrayDeque<>();
    private final List<StoredTxn> memory = new ArrayList<>();
    private @Nullable ZabNode node;
    private PeerState role = PeerState.LOOKING;
    private int applied;
    private int starts;
    private int links;
    private long offeredEpoch;
    private long proposedZxid;
    private long aheadMillis;
    private @Nullable Dial dial;

    /** A connection attempt in progress. */
    record Dial(long name, long target) {}

    ModelServer(ModelEnsemble world, long id, ModelDisk disk) {
        this.world = world;
        this.id = id;
        this.disk = disk;
    }

    long id() {
        return id;
    }

    int starts() {
        return starts;
    }

    ModelDisk disk() {
        return disk;
    }

    boolean isUp() {
        return node != null;
    }

    PeerState role() {
        return role;
    }

    @Nullable
    Dial dial() {
        return dial;
    }

    void forgetDial() {
        dial = null;
    }

    /** Allocates an id for an incoming link. */
    long nextLink() {
        return ++links;
    }

    /** Returns whether the server has applied exactly this many transactions and has no others. */
    boolean hasApplied(int count) {
        return applied == count && memory.size() == count;
    }

    private void require(boolean holds, String rule, String message) {
        if (!holds) {
            throw new Violation(rule, "server " + id + " " + message);
        }
    }

    // ---- lifecycle

    void start() {
        starts++;
        world.rules().starts(this);
        role = PeerState.LOOKING;
        memory.clear();
        memory.addAll(disk.txns());
        applied = 0;
        long seed = 31 * id + starts;
        ZabNode started = new ZabNode(world.settings(id), world.membership(), disk.stored(), seed, this, this);
        node = started;
        enter(() -> started.start(nowMillis()));
    }

    void crash(int kept) {
        node = null;
        dial = null;
        role = PeerState.LOOKING;
        after.clear();
        disk.crash(kept);
    }

    ZabNode node() {
        ZabNode running = node;
        if (running == null) {
            throw new IllegalStateException("server " + id + " is down");
        }
        return running;
    }

    /** Handles an event and its immediate consequences. */
    void enter(Runnable event) {
        try {
            event.run();
            while (!after.isEmpty() && isUp()) {
                after.removeFirst().run();
            }
        } catch (IllegalStateException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | NullPointerException e) {
            throw new Violation("I21", "server " + id + " threw " + e, e);
        }
    }

    // ---- time

    long nowMillis() {
        return world.nowMillis() + aheadMillis;
    }

    /** Returns the time until the server's next deadline. */
    long waitMillis() {
        long deadline = node().nextDeadlineMillis();
        return deadline == Long.MAX_VALUE ? Long.MAX_VALUE : Math.max(0, deadline - nowMillis());
    }

    void goAhead(long millis) {
        aheadMillis += millis;
        tick();
    }

    void tick() {
        enter(() -> node().tick(nowMillis()));
    }

    // ---- client requests

    void propose(int number) {
        long zxid = proposedZxid + 1;
        StoredTxn txn = new StoredTxn(zxid, new byte[] {(byte) number, (byte) id, (byte) starts});
        enter(() -> {
            world.rules().proposes(txn);
            if (node().propose(zxid, txn.record())) {
                proposedZxid = zxid;
            }
        });
    }

    // ---- link events

    void received(long link, QuorumMessage message) {
        if (message instanceof QuorumMessage.LeaderInfo info) {
            offeredEpoch = info.epoch();
        }
        node().received(link, message);
    }

    @Override
    public void sendVote(long serverId, ElectionNotification vote) {
        world.sendVote(id, serverId, vote);
    }

    @Override
    public void connectElection(long serverId) {
        // Election links are established as soon as possible.
    }

    @Override
    public void connectLeader(long link, long serverId) {
        world.log(this, "dials " + serverId);
        dial = new Dial(link, serverId);
    }

    @Override
    public void send(long link, QuorumMessage message) {
        if (message instanceof QuorumMessage.AckEpoch) {
            world.rules().promises(this, offeredEpoch);
        } else if (message instanceof QuorumMessage.LeaderInfo info) {
            world.rules().promises(this, info.epoch());
        } else if (message instanceof QuorumMessage.Ack ack && ack.zxid() != 0 && Zxid.counter(ack.zxid()) == 0) {
            world.rules().answers(this, Zxid.epoch(ack.zxid()));
        } else if (message instanceof QuorumMessage.NewLeader newLeader) {
            world.rules().offers(this, newLeader.epoch());
        }
        world.send(id, link, new ModelLink.Item.Message(message));
    }

    /** The newest transaction of its history, durable or not; 0 for none. */
    long lastZxid() {
        return memory.isEmpty() ? 0 : memory.get(memory.size() - 1).zxid();
    }

    @Override
    public void closeLink(long link, String reason) {
        world.log(this, "closes a link: " + reason);
        if (dial != null && dial.name() == link) {
            dial = null;
        }
        world.close(id, link);
    }

    @Override
    public void sendLog(long link, long afterZxid, long throughZxid) {
        world.send(id, link, new ModelLink.Item.LogToRead(afterZxid, throughZxid));
    }

    @Override
    public void sendSnapshot(long link, long atLeastZxid, boolean blocks) {
        world.send(id, link, new ModelLink.Item.SnapshotToRead(atLeastZxid));
    }

    /** Returns the committed state if it is recent enough, otherwise {@code null}. */
    @Nullable
    List<StoredTxn> snapshot(long atLeast) {
        List<StoredTxn> state = List.copyOf(memory.subList(0, applied));
        long zxid = state.isEmpty() ? 0 : state.get(state.size() - 1).zxid();
        return zxid >= atLeast ? state : null;
    }

    // ---- storage

    private void submitDiskWork(String what, boolean groups, Runnable change, Runnable done) {
        disk.pending().addLast(new ModelDisk.Work(what, groups, change, done));
    }

    @Override
    public void append(long zxid, byte[] record) {
        world.rules().appends(this, lastZxid(), zxid);
        StoredTxn txn = new StoredTxn(zxid, record);
        memory.add(txn);
        submitDiskWork("append " + Zxid.text(zxid), true, () -> disk.append(txn), () -> node().appended(zxid));
    }

    @Override
    public void saveEpochs(long acceptedEpoch, long currentEpoch) {
        Epochs saved = new Epochs(acceptedEpoch, currentEpoch);
        submitDiskWork(
                "epochs " + acceptedEpoch + " " + currentEpoch,
                false,
                () -> disk.epochs(saved),
                () -> node().epochsSaved(acceptedEpoch, currentEpoch));
    }

    @Override
    public void saveUnsynced(Unsynced unsynced) {
        require(unsynced != Unsynced.YES, "I23", "has lost nothing, and is to note that it has");
        submitDiskWork(
                "unsynced " + unsynced, false, () -> disk.unsynced(unsynced), () -> node().unsyncedSaved(unsynced));
    }

    @Override
    public void truncate(long zxid) {
        world.rules().truncates(this, zxid);
        submitDiskWork("truncate " + Zxid.text(zxid), false, () -> disk.truncate(zxid), () -> {
            world.rules().truncated(this, zxid);
            memory.removeIf(txn -> txn.zxid() > zxid);
            require(applied <= memory.size(), "I11", "truncated what it had applied");
            node().truncated(disk.lastZxid());
        });
    }

    @Override
    public void reload() {
        submitDiskWork("reload", false, () -> {}, () -> {
            memory.clear();
            memory.addAll(disk.txns());
            applied = 0;
            apply(node().committedZxid());
            node().stateReloaded();
        });
    }

    @Override
    public void installSnapshot(long link, long zxid) {
        world.awaitSnapshot(id, link);
    }

    void install(List<StoredTxn> state, Runnable read) {
        long zxid = state.isEmpty() ? 0 : state.get(state.size() - 1).zxid();
        submitDiskWork("install " + Zxid.text(zxid), false, () -> disk.install(state), () -> {
            world.rules().installs(this, state);
            memory.clear();
            memory.addAll(state);
            applied = state.size();
            read.run();
            node().snapshotInstalled(zxid, true);
        });
    }

    void abandonSnapshot() {
        submitDiskWork("abandon", false, () -> {}, () -> node().snapshotAbandoned());
    }

    // ---- replica

    @Override
    public void commit(long zxid) {
        world.log(this, "commits " + Zxid.text(zxid));
        apply(zxid);
        after.add(() ->
                Check.state(node().keepsReceived() || zxid <= node().lastZxid(), "the state is ahead of the log"));
    }

    private void apply(long zxid) {
        while (applied < memory.size() && memory.get(applied).zxid() <= zxid) {
            world.rules().applies(this, applied, memory.get(applied));
            applied++;
        }
    }

    @Override
    public void roleChanged(PeerState newRole, long epoch, long leader) {
        world.log(this, "is " + newRole + " in epoch " + epoch);
        role = newRole;
        if (newRole == PeerState.LEADING) {
            world.rules().leads(this, epoch);
            proposedZxid = Zxid.of(epoch, 0);
        }
    }

    @Override
    public void stopped(String reason) {
        throw new Violation("I21", "server " + id + " stopped: " + reason);
    }

    @Override
    public void deliver(long link, QuorumMessage message) {}

    @Override
    public void membershipChanged(Membership membership) {}

    // ---- states

    long fingerprint(Fingerprint fingerprint) {
        long hash = node == null ? 1 : fingerprint.of(node, nowMillis());
        hash = Fingerprint.mix(hash, disk.isHeld() ? -1 - applied : applied);
        hash = Fingerprint.mix(hash, role.name().hashCode());
        hash = Fingerprint.mix(hash, fingerprint.of(List.of(disk.txns(), memory), 0));
        hash = Fingerprint.mix(
                Fingerprint.mix(hash, disk.epochs().accepted()), disk.epochs().current());
        hash = Fingerprint.mix(hash, disk.beginsAfter());
        for (ModelDisk.Work work : disk.pending()) {
            hash = Fingerprint.mix(hash, work.what().hashCode());
        }
        return Fingerprint.mix(hash, dial == null ? 0 : dial.name() * 31 + dial.target());
    }
}
