package io.zookit.simulator;

import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.StreamedSnapshot;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Intercepts the calls from a server's ZAB implementation to its request pipeline, and reports them to the event trace
 * and the invariant checkers.
 */
final class ObservedReplica implements EnsembleReplica {
    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final EnsembleReplica shipped;

    /** The number of transactions that {@link #logDeferred} has delivered and {@link #log} has not received yet. */
    private int deferred;

    ObservedReplica(World world, SimulatedServer server, ServerProcess process, EnsembleReplica shipped) {
        this.world = world;
        this.server = server;
        this.process = process;
        this.shipped = shipped;
    }

    private void trace(String word, long one, long two) {
        world.trace(server.id(), word, one, two);
    }

    @Override
    public Storage storage() {
        return shipped.storage();
    }

    @Override
    public long recoveredSnapshotZxid() {
        return shipped.recoveredSnapshotZxid();
    }

    @Override
    public void logDeferred(long zxid, byte[] record) {
        trace("defers", zxid, 0);
        deferred++;
        received(zxid, record);
        shipped.logDeferred(zxid, record);
    }

    @Override
    public void log(long zxid, byte[] record) {
        if (deferred > 0) {
            deferred--;
        } else {
            received(zxid, record);
        }
        shipped.log(zxid, record);
    }

    private void received(long zxid, byte[] record) {
        trace("appends", zxid, 0);
        Replica replica = process.replica();
        long previous = replica.newestZxid();
        world.checkers.dispatch(checker -> checker.appended(server, previous, zxid));
        if (server.hasLostData() && previous == 0) {
            server.synchronisationBegins();
        }
        replica.logging(zxid, record);
    }

    @Override
    public boolean hasLogRoom() {
        return shipped.hasLogRoom();
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        // Simulated transactions are too small to fill the heap, so a lower limit exercises the refusal.
        return bytes <= 4L * Ensemble.SMALL_LINK_BYTES_MAX && shipped.reserveBacklog(bytes);
    }

    @Override
    public void afterLog(Runnable work) {
        shipped.afterLog(work);
    }

    @Override
    public void inBackground(Runnable work) {
        shipped.inBackground(work);
    }

    @Override
    public void truncated(long lastZxid) {
        trace("truncates", lastZxid, 0);
        shipped.truncated(lastZxid);
    }

    @Override
    public void committed(long zxid) {
        trace("commits", zxid, 0);
        process.replica().committed(zxid);
        shipped.committed(zxid);
    }

    @Override
    public Optional<SnapshotWriter> preload(long zxid) {
        return shipped.preload(zxid);
    }

    @Override
    public void replay(long zxid) {
        trace("replays", zxid, 0);
        shipped.replay(zxid);
    }

    @Override
    public void outageShared(boolean shared) {
        process.replica().outageShared(shared);
        shipped.outageShared(shared);
    }

    @Override
    public void reload() {
        trace("reloads", 0, 0);
        shipped.reload();
    }

    @Override
    public void takeSnapshot(long atLeastZxid) {
        shipped.takeSnapshot(atLeastZxid);
    }

    /** Omits the fallback, because reading a streamed snapshot would block the simulation's only thread. */
    @Override
    public void takeSnapshot(long atLeastZxid, Consumer<StreamedSnapshot> fallback) {
        takeSnapshot(atLeastZxid);
    }

    @Override
    public void roleChanged(Role role, long epoch) {
        trace("role " + role, epoch, 0);
        if (role != Role.LOOKING) {
            process.repair().requireTrust("serves");
        }
        if (role == Role.LEADING) {
            world.checkers.leads(server, epoch, world.agenda.nowMicros());
        }
        if (role != Role.LOOKING && !process.storage().isUnsynced()) {
            server.servesWithEverything();
        }
        process.replica().roleChanged(role, epoch);
        shipped.roleChanged(role, epoch);
    }

    @Override
    public void requested(long learner, ForwardedRequest request) {
        shipped.requested(learner, request);
    }

    @Override
    public void synced() {
        shipped.synced();
    }

    @Override
    public void touched(long learner, List<TouchedSession> sessions) {
        shipped.touched(learner, sessions);
    }

    @Override
    public void revalidate(long learner, long sessionId, int timeoutMillis) {
        process.apache().revalidationRequested(learner, sessionId);
        shipped.revalidate(learner, sessionId, timeoutMillis);
    }

    @Override
    public void revalidated(long sessionId, boolean valid) {
        shipped.revalidated(sessionId, valid);
    }

    @Override
    public void sessionFencingEnabled(long previousEpoch) {
        if (!process.apache().isOn()) {
            shipped.sessionFencingEnabled(previousEpoch);
        }
    }

    @Override
    public Set<Integer> channelTypes() {
        return shipped.channelTypes();
    }

    @Override
    public void channelOpened(Set<Integer> types) {
        shipped.channelOpened(types);
    }

    @Override
    public void requestReceived(long learner, ChannelMessage request) {
        shipped.requestReceived(learner, request);
    }

    @Override
    public void responseReceived(ChannelMessage response) {
        shipped.responseReceived(response);
    }

    @Override
    public void membershipChanged(String text) {
        world.trace.log("server " + server.id() + " goes by " + text.replace("\n", " "));
        shipped.membershipChanged(text);
    }

    @Override
    public void clientAddressChanged(String address) {
        shipped.clientAddressChanged(address);
    }

    @Override
    public void measured(String metric, String key, long value) {
        shipped.measured(metric, key, value);
    }

    @Override
    public void roundEnded() {
        shipped.roundEnded();
    }

    @Override
    public void storageFailed() {
        shipped.storageFailed();
    }

    /** Only a disk failure justifies stopping; any other cause is a bug. */
    @Override
    public void stopped(String reason) {
        trace("stops", 0, 0);
        if (!server.disk().hasFailed()) {
            throw server.breaks("I21", "stops, and its disk is sound: " + reason);
        }
        process.exit(reason);
    }

    @Override
    public Map<String, String> initialAttributes() {
        return shipped.initialAttributes();
    }

    @Override
    public void membersReported(List<MemberReport> members) {
        shipped.membersReported(members);
    }

    @Override
    public void electionStarted(String reason) {
        shipped.electionStarted(reason);
    }

    @Override
    public void synchronizationStarted() {
        shipped.synchronizationStarted();
    }

    @Override
    public void waiting(String reason, String detail, String logDetail) {
        shipped.waiting(reason, detail, logDetail);
    }

    @Override
    public void dataIncomplete() {
        shipped.dataIncomplete();
    }

    @Override
    public void repairRefused(String reason) {
        process.repair().refused(reason);
        shipped.repairRefused(reason);
    }

    @Override
    public boolean maySetDataAside() {
        boolean allowed = shipped.maySetDataAside();
        if (!allowed) {
            trace("postpones its repair", 0, 0);
        }
        return allowed;
    }

    @Override
    public void setDataAside() {
        process.repair().setAside(shipped::setDataAside);
    }
}
