package io.zookit.ensemble;

import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.EmptyVote;
import io.zookit.zab.LearnerCounts;
import io.zookit.zab.Membership;
import io.zookit.zab.ZabNode;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One member of an ensemble: the consensus core with the storage, the links and the replica that it works on. What the replica calls, on any
 * thread, becomes an event of the loop; what links report, they report on the loop.
 */
public final class EnsembleMember implements EnsembleConsensus {
    private final MemberSettings settings;
    private final MemberParts parts;
    private final LatestStanding standing;
    private final MemberChanges changes;
    private volatile @Nullable Running running;
    /** When the round of the loop began: near enough for what is measured. */
    private long roundMillis;

    /** What exists from the start on. */
    private record Running(
            ZabNode node,
            EnsembleReplica replica,
            StorageBridge bridge,
            StateTransfer transfer,
            Carrier carrier,
            ActiveMembers members,
            EnsembleTimes times) {}

    /**
     * A member that has not begun.
     *
     * @param standing is told where the ensemble stands
     */
    public EnsembleMember(MemberSettings settings, MemberParts parts, LatestStanding standing) {
        this.settings = settings;
        this.parts = parts;
        this.standing = standing;
        this.changes = new MemberChanges(settings, standing);
    }

    /**
     * Begins with what is stored. The first event of the core is given to the loop.
     *
     * @throws CopiedDataException when the data is that of another host
     */
    @Override
    public void start(Replica server, long lastZxid) {
        if (!(server instanceof EnsembleReplica replica)) {
            throw new IllegalStateException(
                    "this server's pipeline runs alone and cannot be a member of an ensemble; choose plugin.consensus=single");
        }
        Running started = assemble(replica);
        running = started;
        parts.loop().execute(() -> {
            started.carrier().begin(started.node());
            started.node().start(parts.clock().monotonicMillis());
        });
    }

    private Running assemble(EnsembleReplica replica) {
        StoredHistory history = new StoredHistory(replica.storage());
        history.finishInstallation();
        StorageBridge bridge = new StorageBridge(replica, history, parts.loop(), this::tell);
        StateTransfer transfer = new StateTransfer(replica, history, bridge, parts.links());
        StoredMembership stored = new StoredMembership(replica.storage());
        StoredMembership.Recovered recovered = recover(stored, history);
        Membership counts = recovered.counts();
        String copied = CopiedData.problem(settings, counts, parts.hosts());
        if (copied != null) {
            throw new CopiedDataException(copied);
        }
        StoredMembership.compare(settings.configured(), counts);
        ActiveMembers members = new ActiveMembers(settings, replica, bridge, stored, parts.listener(), counts);
        Carrier carrier = new Carrier(replica, parts.links(), bridge, transfer, standing, members, parts.missingData());
        ZabNode node = new ZabNode(
                settings.zab(),
                counts,
                history.read(emptyVote()),
                parts.random().nextLong(),
                carrier);
        if (recovered.undecided() != null) {
            node.recoveredMembership(recovered.undecided());
        }
        standing.update(node);
        members.begin();
        EnsembleTimes times = new EnsembleTimes(replica, parts.clock().monotonicMillis());
        return new Running(node, replica, bridge, transfer, carrier, members, times);
    }

    private StoredMembership.Recovered recover(StoredMembership stored, StoredHistory history) {
        return settings.zab().reconfigEnabled()
                ? stored.recover(stored.newest(settings.configured()), history.newestSnapshot())
                : new StoredMembership.Recovered(settings.configured(), null);
    }

    /** What the vote of this server is worth if it has no data. */
    private EmptyVote emptyVote() {
        if (parts.missingData().isExpected()) {
            return EmptyVote.ALWAYS;
        }
        return settings.autocreate() ? EmptyVote.AMONG_EMPTY : EmptyVote.NEVER;
    }

    // ---- on the loop: what links report, and time

    /** Tells the core something. Nothing is heard before the start. */
    public void tell(Consumer<ZabNode> event) {
        Running now = running;
        if (now != null) {
            event.accept(now.node());
        }
    }

    /**
     * A packet has come over a link between quorum ports.
     *
     * @param waiting packets that are still to go the other way
     */
    public void received(long link, QuorumMessage message, int waiting) {
        Running now = running;
        if (now != null) {
            now.times().received(link, message, waiting, roundMillis);
            now.node().received(link, message);
        }
    }

    /** A link between quorum ports is gone, or did not come to be. */
    public void linkDown(long link) {
        Running now = running;
        if (now != null) {
            now.times().down(link);
            now.node().linkDown(link);
        }
    }

    /** Whether packets that were handed over wait, because the log is cut or replaced, or has no room. */
    public boolean keepsReceived() {
        Running now = running;
        return now != null && (now.node().keepsReceived() || now.bridge().isHeldUp());
    }

    /** Whether nothing was given to the log after a transaction. */
    public boolean isNewest(long zxid) {
        Running now = running;
        return now != null && now.node().lastZxid() == zxid;
    }

    /** Time has passed, perhaps. To be told before other events. */
    public void tick(long nowMillis) {
        roundMillis = nowMillis;
        tell(node -> node.tick(nowMillis));
    }

    /** All events that there were have been handled. */
    public void endRound() {
        Running now = running;
        if (now != null) {
            now.bridge().proceed();
            standing.update(now.node());
            now.times().look(now.node(), roundMillis);
        }
    }

    /** The round is over, and the loop may be at the next one already: the replica can go on with what the round has left to it. */
    public void released() {
        Running now = running;
        if (now != null) {
            now.replica().roundEnded();
        }
    }

    /** When {@link #tick} is next needed; {@link Long#MAX_VALUE} for never. */
    public long nextDeadlineMillis() {
        Running now = running;
        if (now == null) {
            return Long.MAX_VALUE;
        }
        long next = now.node().nextDeadlineMillis();
        // The log thread does not tell when it has made room.
        return now.bridge().isHeldUp() ? Math.min(next, parts.clock().monotonicMillis() + 1) : next;
    }

    // ---- any thread

    /** Tells the core something when its turn comes. */
    public void submit(Consumer<ZabNode> event) {
        parts.loop().execute(() -> tell(event));
    }

    /** The loop has ended by a bug: nothing is promised any more. */
    public void broken(Throwable bug) {
        Running now = running;
        if (now != null) {
            now.replica().stopped("the consensus has a bug: " + bug);
        }
    }

    @Override
    public void propose(long zxid, byte[] record) {
        changes.proposes(zxid, record);
        parts.requests().execute(() -> {
            Running now = running;
            if (now != null) {
                now.times().proposed(zxid, roundMillis);
                now.node().propose(zxid, record);
            }
        });
    }

    /** The same for what the replica asks for in one of its rounds. */
    private void request(Consumer<ZabNode> event) {
        parts.requests().execute(() -> tell(event));
    }

    @Override
    public void logged(long zxid) {
        submit(node -> node.appended(zxid));
    }

    @Override
    public void forward(ForwardedRequest request) {
        request(node -> node.forward(new QuorumMessage.Request(
                request.sessionId(), request.cxid(), request.opCode(), request.body(), request.ids())));
    }

    @Override
    public void sync() {
        request(ZabNode::sync);
    }

    @Override
    public void syncFor(long learner) {
        request(node -> node.syncFor(learner));
    }

    @Override
    public void revalidate(long sessionId, int timeoutMillis) {
        request(node -> node.revalidate(sessionId, timeoutMillis));
    }

    @Override
    public void revalidated(long learner, long sessionId, boolean valid) {
        request(node -> node.revalidated(learner, sessionId, valid));
    }

    @Override
    public void touched(long sessionId, int timeoutMillis) {
        request(node -> node.touched(sessionId, timeoutMillis));
    }

    @Override
    public void renewLeases(List<TouchedSession> sessions) {
        List<QuorumMessage.TouchedSession> onWire = sessions.stream()
                .map(session -> new QuorumMessage.TouchedSession(session.sessionId(), session.timeoutMillis()))
                .toList();
        request(node -> node.renewLeases(onWire));
    }

    @Override
    public void confirmLeasesFor(long learner, List<Long> refused) {
        request(node -> node.confirmLeasesFor(learner, refused));
    }

    @Override
    public void confirmLeases(List<Long> refused) {
        request(node -> node.confirmLeases(refused));
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        return changes.answer(request, zxid);
    }

    @Override
    public void facts(Consumer<EnsembleFacts> taker) {
        submit(node -> {
            LearnerCounts counts = node.learnerCounts();
            taker.accept(new EnsembleFacts(
                    node.membership().voters().size(),
                    node.leader(),
                    counts.learners(),
                    counts.syncedVoters() + counts.syncedNonVoters(),
                    counts.syncedNonVoters(),
                    counts.syncedObservers(),
                    counts.pendingSyncs()));
        });
    }

    @Override
    public void stateReloaded() {
        parts.loop().execute(() -> {
            Running now = running;
            if (now != null) {
                now.bridge().stateReloaded();
            }
        });
    }

    @Override
    public void snapshotTaken() {
        parts.loop().execute(() -> {
            Running now = running;
            if (now != null) {
                now.transfer().snapshotTaken();
                now.members().snapshotTaken();
            }
        });
    }

    @Override
    public String mode() {
        Running now = running;
        return now == null ? "looking" : now.carrier().mode();
    }

    /** It ends with its loop. */
    @Override
    public void close() {
        // The loop and the links belong to the caller.
    }
}
