package io.zookit.consensus.zab;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.PersistedStat;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.replication.EnsembleMember;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.tree.DataTree;
import io.zookit.tree.SnapshotWalk;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeLoader;
import io.zookit.tree.TreeOptions;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A minimal replicated tree. It recovers, applies commits, and proposes each forwarded request without validation. */
final class TinyServer implements EnsembleReplica, AutoCloseable {
    private static final int SYNC = 9;

    private final Storage storage;
    private final ServerSurroundings surroundings;
    private final EnsembleMember consensus;
    private final LogThread log;
    private final Thread logThread;
    private final Map<Long, Integer> sessions = new TreeMap<>();

    /** Logged, and not known to be committed. */
    private final TreeMap<Long, byte[]> inFlight = new TreeMap<>();

    private DataTree tree = new DataTree(new TreeOptions(true, true));
    private Role role = Role.LOOKING;
    private long applied;
    private long proposed;
    private int reloads;
    private int synced;
    volatile List<Long> refusedLeases = List.of();
    private final List<TouchedSession> touched = new ArrayList<>();
    private @Nullable String stopped;
    private String members = "";
    private Optional<ConsensusEvent.AdmissionPolicy> admission = Optional.empty();

    TinyServer(Storage storage, ServerSurroundings surroundings, PeerSockets sockets) {
        this.storage = storage;
        this.surroundings = surroundings;
        storage.open();
        consensus = new SocketRuntime(surroundings, EnsembleSettings.of(surroundings), sockets).member();
        log = new LogThread(storage.log(), consensus::logged);
        logThread = surroundings.threads("log").newThread(log);
        recover();
    }

    /** Makes this server demand proofs of membership. It has no secret, so each learner must pass at its listed address. */
    void protectData() {
        admission = Optional.of(new ConsensusEvent.AdmissionPolicy(true, true, true, List.of()));
    }

    void start() {
        logThread.start();
        consensus.start(this, applied);
    }

    EnsembleMember consensus() {
        return consensus;
    }

    // ---- state

    private void recover() {
        tree = new DataTree(new TreeOptions(true, true));
        sessions.clear();
        inFlight.clear();
        applied = 0;
        List<Long> snapshots = storage.snapshots().zxids();
        if (!snapshots.isEmpty()) {
            applied = snapshots.get(0);
            TreeLoader loader = tree.startLoad();
            storage.snapshots().read(applied, new Loading(loader));
            loader.finish(applied);
        }
        try (LogReader reader = storage.log().read(applied)) {
            while (reader.next()) {
                apply(reader.zxid(), reader.record());
            }
        }
    }

    private void apply(long zxid, ByteBuffer record) {
        LoggedTxn logged = TxnCodec.read(new JuteReader(record));
        tree.apply(logged.header(), logged.txn(), TreeListener.NONE);
        if (logged.txn() instanceof Txn.CreateSession open) {
            sessions.put(logged.header().sessionId(), open.timeoutMillis());
            consensus.handle(new ConsensusEvent.Touch(logged.header().sessionId(), open.timeoutMillis()));
        } else if (logged.txn() instanceof Txn.CloseSession) {
            sessions.remove(logged.header().sessionId());
        }
        applied = zxid;
    }

    private final class Loading implements SnapshotSink {
        private final TreeLoader loader;

        Loading(TreeLoader loader) {
            this.loader = loader;
        }

        @Override
        public void session(long id, int timeoutMillis) {
            sessions.put(id, timeoutMillis);
        }

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            loader.node(path, data, acl, stat);
        }

        @Override
        public void end(@Nullable Long digest) {
            // Other tests compare this.
        }
    }

    synchronized void snapshot() {
        try (SnapshotWriter writer = storage.snapshots().write(applied)) {
            sessions.forEach(writer::session);
            SnapshotWalk walk = tree.startWalk((path, content, offset, length, acl, stat) -> writer.node(
                    path.toString(),
                    length < 0 ? null : ByteBuffer.wrap(content, offset, length).slice(),
                    acl,
                    stat));
            while (!walk.step(1000)) {
                Thread.onSpinWait();
            }
            writer.end(tree.digest());
        }
    }

    // ---- methods for tests

    synchronized boolean create(String path) {
        if (role != Role.LEADING) {
            return false;
        }
        propose(0, 0, create(path, new byte[0], false));
        return true;
    }

    /** Requests a reconfiguration from this server, which must lead. */
    synchronized MembershipAnswer reconfigure(MembershipRequest request) {
        MembershipAnswer answer = consensus.changeMembers(request, proposed + 1);
        if (answer instanceof MembershipAnswer.Proposable proposable) {
            propose(0, 0, membersTxn(proposable));
        }
        return answer;
    }

    private static Txn membersTxn(MembershipAnswer.Proposable answer) {
        byte[] text = answer.text().getBytes(StandardCharsets.UTF_8);
        return new Txn.SetData(OpCode.RECONFIG, ZnodePath.CONFIG, text, -1);
    }

    private static Txn create(String path, byte @Nullable [] data, boolean ephemeral) {
        return new Txn.Create(OpCode.CREATE, path, data, Acl.OPEN_UNSAFE, ephemeral, 0, -1);
    }

    private void propose(long sessionId, int cxid, Txn txn) {
        proposed++;
        consensus.propose(proposed, record(new TxnHeader(sessionId, cxid, proposed, 1), txn));
    }

    static byte[] record(TxnHeader header, Txn txn) {
        JuteWriter writer = new JuteWriter(64);
        TxnCodec.write(writer, header, txn, null);
        return writer.toByteArray();
    }

    synchronized boolean has(String path) {
        return tree.find(path) != null;
    }

    synchronized Role role() {
        return role;
    }

    synchronized long appliedZxid() {
        return applied;
    }

    synchronized long digest() {
        return tree.digest();
    }

    synchronized int reloads() {
        return reloads;
    }

    synchronized int syncedCount() {
        return synced;
    }

    synchronized List<TouchedSession> touchedSessions() {
        return List.copyOf(touched);
    }

    /** Returns the membership that the consensus has last reported. */
    synchronized String members() {
        return members;
    }

    synchronized @Nullable String stopReason() {
        return stopped;
    }

    ServerSurroundings surroundings() {
        return surroundings;
    }

    // ---- callbacks of the consensus

    @Override
    public synchronized void handle(ReplicaEvent event) {
        if (event instanceof ReplicaEvent.RoleChanged change) {
            role = change.role();
            proposed = Zxid.of(change.epoch(), 0);
        } else if (event instanceof ReplicaEvent.Reload || event instanceof ReplicaEvent.Truncated) {
            recover();
            reloads++;
            consensus.handle(new ConsensusEvent.StateReloaded());
        } else if (event instanceof ReplicaEvent.SnapshotWanted) {
            snapshot();
            consensus.handle(new ConsensusEvent.SnapshotTaken());
        } else if (event instanceof ReplicaEvent.Forwarded forwarded) {
            requested(forwarded.learner(), forwarded.request());
        } else if (event instanceof ReplicaEvent.Synced) {
            synced++;
        } else if (event instanceof ReplicaEvent.Touched shown) {
            touched.addAll(shown.sessions());
        } else if (event instanceof ReplicaEvent.RevalidationRequested check) {
            consensus.handle(new ConsensusEvent.RevalidationResult(
                    check.learner(), check.sessionId(), sessions.containsKey(check.sessionId())));
        } else if (event instanceof ReplicaEvent.RequestReceived received) {
            long refused = LeaseMessages.sessions(received.request()).get(1).sessionId();
            consensus.handle(
                    new ConsensusEvent.SendResponse(received.learner(), LeaseMessages.response(List.of(refused))));
        } else if (event instanceof ReplicaEvent.ResponseReceived received) {
            refusedLeases = LeaseMessages.refused(received.response());
        } else if (event instanceof ReplicaEvent.MembershipChanged change) {
            members = change.text();
        } else if (event instanceof ReplicaEvent.Stopped stop) {
            stopped = stop.reason();
        }
    }

    @Override
    public synchronized void log(long zxid, byte[] record) {
        inFlight.put(zxid, record);
        log.append(zxid, record);
    }

    @Override
    public synchronized void committed(long zxid) {
        while (!inFlight.isEmpty() && inFlight.firstKey() <= zxid) {
            Map.Entry<Long, byte[]> next = inFlight.pollFirstEntry();
            apply(next.getKey(), ByteBuffer.wrap(next.getValue()));
        }
    }

    @Override
    public Storage storage() {
        return storage;
    }

    @Override
    public void afterLog(Runnable work) {
        log.after(work);
    }

    private void requested(long learner, ForwardedRequest request) {
        if (request.opCode() == SYNC) {
            consensus.handle(new ConsensusEvent.Sync(learner));
        } else {
            propose(request.sessionId(), request.cxid(), txn(request));
        }
    }

    private Txn txn(ForwardedRequest request) {
        JuteReader body = JuteReader.of(request.body());
        if (request.opCode() == OpCode.CREATE_SESSION.code()) {
            return new Txn.CreateSession(body.readInt());
        } else if (request.opCode() == OpCode.CLOSE_SESSION.code()) {
            return new Txn.CloseSession(List.copyOf(tree.ephemerals(request.sessionId())));
        } else if (request.opCode() == OpCode.RECONFIG.code()) {
            MembershipAnswer answer = consensus.changeMembers(
                    new MembershipRequest(body.readString(), body.readString(), body.readString(), body.readLong()),
                    proposed + 1);
            return answer instanceof MembershipAnswer.Proposable proposable
                    ? membersTxn(proposable)
                    : new Txn.Rejected(
                            ((MembershipAnswer.Refused) answer).error().code());
        }
        String path = body.readRequiredString();
        byte[] data = body.readBuffer();
        body.readAcls();
        return create(path, data, (body.readInt() & 1) != 0);
    }

    @Override
    public void close() {
        consensus.close();
        log.stop();
        while (logThread.isAlive()) {
            try {
                logThread.join();
            } catch (InterruptedException e) {
                throw new AssertionError("interrupted", e);
            }
        }
        storage.close();
    }

    @Override
    public long recoveredSnapshotZxid() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean hasLogRoom() {
        return true;
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        return bytes == 0;
    }

    @Override
    public void inBackground(Runnable work) {
        afterLog(work);
    }

    @Override
    public void storageFailed() {}

    @Override
    public Optional<SnapshotWriter> preload(long zxid) {
        return Optional.empty();
    }

    @Override
    public Set<Integer> channelTypes() {
        return Set.of(LeaseMessages.TYPE);
    }

    @Override
    public Map<String, String> initialAttributes() {
        return Map.of();
    }

    @Override
    public Optional<ConsensusEvent.AdmissionPolicy> initialAdmission() {
        return admission;
    }

    @Override
    public boolean maySetDataAside() {
        return false;
    }

    @Override
    public void setDataAside() {
        throw new IllegalStateException("this replica cannot move its data away for a repair");
    }

    @Override
    public void measured(String metric, String key, long value) {}

    @Override
    public void roundEnded() {}
}
