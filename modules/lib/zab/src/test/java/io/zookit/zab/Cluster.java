package io.zookit.zab;

import io.zookit.model.Zxid;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.Branches;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.EpochIds;
import io.zookit.wire.Fork;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MemberInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.ServerLine;
import io.zookit.wire.Unsynced;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.StorageEffects;
import io.zookit.zab.storage.StoredState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs a few nodes in one thread, with queues instead of sockets and disks. A seed determines the order in which the
 * queues are drained, and the invariants are checked after every step. The simulator tests harsher faults.
 */
final class Cluster {
    /** The type of a channel request to which the leader responds with the same body. */
    static final int ECHO = 2000;

    static final int TICK_MILLIS = 200;

    final Map<Long, Server> servers = new TreeMap<>();
    final Random random;
    final StringBuilder trace = new StringBuilder();
    final ZabSettings template;
    final Membership membership;
    long now;
    private long nextLink = 1;

    /** The heartbeat timeouts that differ from the template, by server id. */
    final Map<Long, Integer> heartbeatTimeouts = new HashMap<>();

    /** The directions, as sender and receiver, in which messages are lost while the links stay open. */
    final Set<List<Long>> silenced = new HashSet<>();

    /** The servers whose quorum links deliver nothing, while their election links work. */
    final Set<Long> congested = new HashSet<>();

    /** Every transaction that any server has committed. */
    final TreeMap<Long, String> history = new TreeMap<>();

    Cluster(long seed, Membership membership, ZabSettings template) {
        this.random = new Random(seed);
        this.membership = membership;
        this.template = template;
        for (long id : membership.members().keySet()) {
            servers.put(id, new Server(id));
        }
    }

    /** Makes the servers that start from now on respond to challenges, and give the secret to each that serves. */
    void protectsData() {
        servers.values().forEach(server -> server.proves = true);
    }

    static String hostOf(long id) {
        return String.valueOf((char) ('a' + id - 1));
    }

    static Membership threeVoters() {
        return Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2");
    }

    /** An ordered channel between two parties, which can be cut. */
    static final class Pipe {
        final ArrayDeque<Runnable> queue = new ArrayDeque<>();
        boolean cut;
    }

    final class Server implements ZabEffects, StorageEffects {
        final long id;
        final TreeMap<Long, byte[]> durableLog = new TreeMap<>();
        long snapshotZxid;
        long accepted;
        Unsynced unsynced = Unsynced.NO;
        long current;
        ZabNode node;
        boolean up;
        boolean paused;
        /** Whether the end of a leader's history never arrives. */
        boolean synchronizesSlowly;

        int life;
        Membership lines = membership;
        KnownMemberships memberships = KnownMemberships.NONE;
        /** Whether the operator has confirmed that this server starts without data. */
        boolean initialized = true;

        final List<String> elections = new ArrayList<>();
        /** The learners that this server has started to synchronize with DIFF or SNAP, in order. */
        final List<Server> synchronizations = new ArrayList<>();

        final List<QuorumMessage> received = new ArrayList<>();

        List<MemberInfo> reports = List.of();
        final ArrayDeque<Runnable> disk = new ArrayDeque<>();
        final ArrayDeque<Runnable> events = new ArrayDeque<>();
        final TreeMap<Long, byte[]> inMemory = new TreeMap<>();
        final Map<Long, Remote> links = new HashMap<>();
        long applied;
        PeerState served = PeerState.LOOKING;
        long servedEpoch;
        long proposed;
        int synced;
        final List<QuorumMessage> delivered = new ArrayList<>();

        boolean proves;
        String secret = "";
        AdmissionState admission = AdmissionState.NONE;

        /** The host at which calls reach this server. */
        String host;

        Server(long id) {
            this.id = id;
            host = hostOf(id);
        }

        void knowsSecret() {
            secret = "secret";
            admission = new AdmissionState(true, true);
        }

        private void reportSecret() {
            UnaryOperator<byte[]> signer =
                    message -> (secret + Arrays.hashCode(message)).getBytes(StandardCharsets.UTF_8);
            node.admissionChanged(true, AdmissionState.NONE, secret.isEmpty() ? List.of() : List.of(signer));
        }

        void start() {
            up = true;
            life++;
            disk.clear();
            events.clear();
            links.clear();
            inMemory.clear();
            inMemory.putAll(durableLog);
            served = PeerState.LOOKING;
            long last = durableLog.isEmpty() ? snapshotZxid : durableLog.lastKey();
            applied = 0;
            ZabSettings settings = new ZabSettings(
                            id,
                            template.timing(),
                            template.limits(),
                            template.reconfigEnabled(),
                            template.observerMasters(),
                            template.observerLimits())
                    .withHeartbeatTimeout(
                            heartbeatTimeouts.getOrDefault(id, template.timing().heartbeat()));
            // The operator confirms an empty start only once.
            EmptyVote emptyVote = initialized && current == 0 && last == 0 ? EmptyVote.ALWAYS : EmptyVote.AMONG_EMPTY;
            StoredState stored = new StoredState(
                    accepted,
                    current,
                    extent(last),
                    emptyVote,
                    unsynced,
                    0,
                    HistoryOrigin.UNKNOWN,
                    last == 0 ? FirstWrite.NO_ZXID : FirstWrite.UNKNOWN_ZXID,
                    Fork.NONE,
                    Branches.NONE,
                    EpochIds.NONE,
                    last,
                    memberships,
                    null);
            node = new ZabNode(settings, lines, stored, random.nextLong(), this, this);
            if (proves) {
                node.supportAdmission(admission, false);
                reportSecret();
            }
            node.start(now);
            for (Server other : servers.values()) {
                if (other != this && other.up) {
                    connectElection(other.id);
                }
            }
        }

        private History extent(long last) {
            List<Long> ends = new ArrayList<>();
            for (long zxid : durableLog.keySet()) {
                if (!ends.isEmpty() && Zxid.epoch(ends.get(ends.size() - 1)) == Zxid.epoch(zxid)) {
                    ends.remove(ends.size() - 1);
                }
                ends.add(zxid);
            }
            return new History(snapshotZxid, last, ends);
        }

        void crash() {
            up = false;
            for (long link : List.copyOf(links.keySet())) {
                cut(link);
            }
            for (Server other : servers.values()) {
                if (other.up && other != this) {
                    other.later(() -> other.node.electionLinkDown(id));
                }
            }
        }

        void later(Runnable event) {
            int of = life;
            events.add(() -> {
                if (up && life == of) {
                    event.run();
                }
            });
        }

        private void stored(Runnable work) {
            int of = life;
            disk.add(() -> {
                if (up && life == of) {
                    work.run();
                }
            });
        }

        // ---- effects

        @Override
        public void sendVote(long serverId, ElectionNotification vote) {
            Server to = servers.get(serverId);
            if (to != null && to.up && reachable(this, to) && !silenced.contains(List.of(id, serverId))) {
                to.later(() -> to.node.voteReceived(id, vote));
            }
        }

        @Override
        public void call(ServerLine entry, ElectionNotification notification) {
            servers.values().stream()
                    .filter(to -> to.up
                            && reachable(this, to)
                            && to.host.equals(entry.electionAddress().host()))
                    .forEach(to -> to.later(() -> to.node.voteReceived(Long.MAX_VALUE - 1, notification)));
        }

        @Override
        public String newNonce() {
            return "nonce" + nextLink++;
        }

        @Override
        public void saveAdmission(AdmissionState state) {
            stored(() -> admission = state);
        }

        @Override
        public void connectElection(long serverId) {
            Server to = servers.get(serverId);
            if (to != null && to.up && reachable(this, to)) {
                later(() -> node.electionLinkUp(serverId));
                to.later(() -> to.node.electionLinkUp(id));
            }
        }

        @Override
        public void connectLeader(long link, long serverId) {
            Server to = servers.get(serverId);
            if (to == null || !to.up || !reachable(this, to)) {
                later(() -> node.linkDown(link));
                return;
            }
            long theirs = nextLink++;
            links.put(link, new Remote(to, theirs));
            to.links.put(theirs, new Remote(this, link));
            to.later(() -> to.node.learnerLinkUp(theirs));
            later(() -> node.leaderLinkUp(link));
        }

        @Override
        public void send(long link, QuorumMessage message) {
            Remote remote = links.get(link);
            if (remote != null && remote.server.synchronizesSlowly && message instanceof QuorumMessage.NewLeader) {
                return;
            }
            if (remote != null && message instanceof QuorumMessage.Diff) {
                synchronizations.add(remote.server);
            }
            if (remote != null && !silenced.contains(List.of(id, remote.server.id)) && !congested.contains(id)) {
                remote.server.later(() -> {
                    if (remote.server.links.containsKey(remote.link)) {
                        remote.server.receive(remote.link, message);
                    }
                });
            }
        }

        void receive(long link, QuorumMessage message) {
            received.add(message);
            node.received(link, message);
        }

        @Override
        public void closeLink(long link, String reason) {
            trace.append(now)
                    .append(' ')
                    .append(id)
                    .append(" closes ")
                    .append(link)
                    .append(": ")
                    .append(reason)
                    .append('\n');
            cut(link);
        }

        void cut(long link) {
            Remote remote = links.remove(link);
            if (remote != null) {
                remote.server.later(() -> {
                    if (remote.server.links.remove(remote.link) != null) {
                        remote.server.node.linkDown(remote.link);
                    }
                });
                if (up) {
                    later(() -> node.linkDown(link));
                }
            }
        }

        @Override
        public void sendLog(long link, long afterZxid, long throughZxid) {
            for (Map.Entry<Long, byte[]> entry :
                    inMemory.subMap(afterZxid, false, throughZxid, true).entrySet()) {
                send(link, new QuorumMessage.Proposal(entry.getKey(), entry.getValue()));
                send(link, new QuorumMessage.Commit(entry.getKey()));
            }
            later(() -> node.logSent(link));
        }

        @Override
        public void sendSnapshot(long link, long atLeastZxid, boolean blocks) {
            // A snapshot that is as new as what was committed here.
            long zxid = Math.max(Math.max(snapshotZxid, node.committedZxid()), atLeastZxid);
            Remote remote = links.get(link);
            if (remote == null) {
                return;
            }
            synchronizations.add(remote.server);
            remote.server.later(() -> {
                remote.server.incoming = new TreeMap<>(historyThrough(zxid));
                if (remote.server.links.containsKey(remote.link)) {
                    remote.server.receive(remote.link, new QuorumMessage.Snap(zxid));
                }
            });
            later(() -> node.snapshotSent(link, zxid));
        }

        /** The content of the snapshot that is being received. */
        TreeMap<Long, byte[]> incoming = new TreeMap<>();

        private Map<Long, byte[]> historyThrough(long zxid) {
            return inMemory.headMap(zxid, true);
        }

        @Override
        public void append(long zxid, byte[] record) {
            inMemory.put(zxid, record);
            stored(() -> {
                durableLog.put(zxid, record);
                later(() -> node.appended(zxid));
            });
        }

        @Override
        public void saveEpochs(long acceptedEpoch, long currentEpoch) {
            stored(() -> {
                check(acceptedEpoch >= accepted && currentEpoch >= current, "epochs only grow on disk");
                accepted = acceptedEpoch;
                current = currentEpoch;
                later(() -> node.epochsSaved(acceptedEpoch, currentEpoch));
            });
        }

        @Override
        public void saveUnsynced(Unsynced saved) {
            check(!initialized || saved != Unsynced.YES, id + " has lost nothing, and is to note that it has");
            stored(() -> {
                unsynced = saved;
                later(() -> node.unsyncedSaved(saved));
            });
        }

        @Override
        public void truncate(long zxid) {
            stored(() -> {
                check(applied <= zxid, id + " removes what was committed");
                durableLog.tailMap(zxid, false).clear();
                long last = durableLog.isEmpty() ? snapshotZxid : durableLog.lastKey();
                later(() -> node.truncated(last));
            });
        }

        @Override
        public void reload() {
            stored(() -> {
                inMemory.clear();
                inMemory.putAll(durableLog);
                later(() -> node.stateReloaded());
            });
        }

        @Override
        public void installSnapshot(long link, long zxid) {
            TreeMap<Long, byte[]> content = incoming;
            stored(() -> {
                durableLog.clear();
                inMemory.clear();
                inMemory.putAll(content);
                snapshotContent.clear();
                snapshotContent.putAll(content);
                snapshotZxid = zxid;
                later(() -> node.snapshotInstalled(zxid, true));
            });
        }

        final TreeMap<Long, byte[]> snapshotContent = new TreeMap<>();

        @Override
        public void commit(long zxid) {
            check(zxid > applied, id + " commits backwards");
            Set<Long> durableAt = servers.values().stream()
                    .filter(server -> server.durableLog.containsKey(zxid) || zxid <= server.snapshotZxid)
                    .map(server -> server.id)
                    .collect(Collectors.toSet());
            check(
                    history.containsKey(zxid) || lines.quorum().contains(durableAt),
                    id + " applies " + Zxid.text(zxid) + ", which is durable only at " + durableAt);
            applied = zxid;
            for (Map.Entry<Long, byte[]> entry : inMemory.headMap(zxid, true).entrySet()) {
                String text = new String(entry.getValue());
                String known = history.putIfAbsent(entry.getKey(), text);
                check(known == null || known.equals(text), id + " has another " + Zxid.text(entry.getKey()));
            }
            // This server has every committed transaction up to the zxid.
            for (long known : history.headMap(zxid, true).keySet()) {
                check(
                        inMemory.containsKey(known) || known <= snapshotZxid,
                        id + " has no " + Zxid.text(known) + " of what is committed");
            }
        }

        @Override
        public void roleChanged(PeerState role, long epoch, long leader) {
            trace.append(now)
                    .append(' ')
                    .append(id)
                    .append(" is ")
                    .append(role)
                    .append(" of ")
                    .append(epoch)
                    .append('\n');
            served = role;
            servedEpoch = epoch;
            if (proves && secret.isEmpty() && role != PeerState.LOOKING) {
                secret = "secret";
                later(this::reportSecret);
            }
            if (role == PeerState.LEADING) {
                String before = leaders.putIfAbsent(epoch, id + "/" + life);
                check(before == null, "two leaders in epoch " + epoch + ": " + before + " and " + id);
                proposed = Zxid.of(epoch, 0);
            }
        }

        @Override
        public void deliver(long link, QuorumMessage message) {
            delivered.add(message);
            if (message instanceof QuorumMessage.Sync) {
                synced++;
            } else if (message instanceof QuorumMessage.ChannelRequest echo) {
                later(() -> node.respond(link, new QuorumMessage.ChannelResponse(echo.type(), echo.body())));
            }
        }

        @Override
        public List<Integer> channelTypes() {
            return List.of(ECHO);
        }

        void propose(String text) {
            if (served == PeerState.LEADING && node.propose(proposed + 1, text.getBytes())) {
                proposed++;
            }
        }

        @Override
        public void saveMemberships(KnownMemberships known, Membership active) {
            stored(() -> memberships = known);
        }

        @Override
        public void membershipChanged(Membership membership) {}

        @Override
        public void electionStarted(String reason) {
            elections.add(reason);
        }

        @Override
        public void membersReported(List<MemberInfo> members, Membership active) {
            reports = members;
        }

        @Override
        public void stopped(String reason) {
            throw new AssertionError(id + " stopped: " + reason);
        }
    }

    record Remote(Server server, long link) {}

    final Map<Long, String> leaders = new HashMap<>();
    final Set<Long> isolated = new TreeSet<>();

    private boolean reachable(Server one, Server other) {
        return !isolated.contains(one.id) && !isolated.contains(other.id);
    }

    void isolate(long id) {
        isolated.add(id);
        Server server = servers.get(id);
        for (long link : List.copyOf(server.links.keySet())) {
            server.cut(link);
        }
        for (Server other : servers.values()) {
            if (other != server) {
                other.later(() -> other.node.electionLinkDown(id));
                server.later(() -> server.node.electionLinkDown(other.id));
            }
        }
    }

    void check(boolean holds, String message) {
        if (!holds) {
            throw new AssertionError(message);
        }
    }

    /** Runs one event of a server, or one operation of a disk. */
    boolean step() {
        List<ArrayDeque<Runnable>> ready = new ArrayList<>();
        for (Server server : servers.values()) {
            if (server.up && !server.paused && !server.events.isEmpty()) {
                ready.add(server.events);
            }
            if (server.up && !server.disk.isEmpty()) {
                ready.add(server.disk);
            }
        }
        if (ready.isEmpty()) {
            return false;
        }
        ready.get(random.nextInt(ready.size())).remove().run();
        return true;
    }

    void drain() {
        for (int i = 0; step(); i++) {
            check(i < 1_000_000, "the events do not end");
        }
    }

    /** Advances the time, and runs all events that become due. */
    void run(long millis) {
        long end = now + millis;
        while (now < end) {
            drain();
            advance(10);
        }
        drain();
    }

    /** Advances the time without delivering anything. */
    void advance(long millis) {
        now += millis;
        for (Server server : servers.values()) {
            if (server.up && !server.paused) {
                server.node.tick(now);
            }
        }
    }

    Server leader() {
        for (Server server : servers.values()) {
            if (server.up && !server.paused && server.served == PeerState.LEADING && !isolated.contains(server.id)) {
                return server;
            }
        }
        return null;
    }

    long served() {
        return servers.values().stream()
                .filter(server -> server.up && server.served != PeerState.LOOKING)
                .count();
    }
}
