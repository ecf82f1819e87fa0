package io.zookit.pipeline.operator;

import io.zookit.integrity.DataState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.model.Id;
import io.zookit.model.ZnodePath;
import io.zookit.monitoring.ConnectionStatistics;
import io.zookit.monitoring.Metrics;
import io.zookit.monitoring.fourletter.ConnectionFacts;
import io.zookit.monitoring.fourletter.ConnectionFacts.Service;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.monitoring.fourletter.ServerFacts.DigestAt;
import io.zookit.monitoring.fourletter.ServerFacts.Latency;
import io.zookit.monitoring.fourletter.ServerFacts.PathWatches;
import io.zookit.monitoring.fourletter.ServerFacts.ProposalSizes;
import io.zookit.monitoring.fourletter.ServerFacts.SnapshotAt;
import io.zookit.monitoring.fourletter.ServerFacts.WatchTotals;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.operation.AccessControl;
import io.zookit.operation.Caller;
import io.zookit.operation.PathMask;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.snapshot.SnapshotStatistics;
import io.zookit.pipeline.stage.apply.DigestLog;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionTable;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.tree.Znode;
import io.zookit.watch.WatchTable;
import io.zookit.wire.Wait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the server data that four-letter commands and metrics report. Read on the state thread.
 *
 * @param ensemble the data of an ensemble member, or {@code null} on a standalone server
 */
public record PipelineFacts(
        ServerContext server,
        PipelineParts parts,
        PipelineOptions options,
        String version,
        @Nullable EnsembleMemberFacts ensemble,
        Diagnostics diagnostics,
        AccessControl access,
        Metrics metrics,
        MemberStatusReport status,
        OutstandingProposals proposals,
        DigestLog digestLog,
        SnapshotStatistics snapshots,
        IntSupplier openConnections,
        Startup startup)
        implements ServerFacts, MetricRegistry.Source {
    /** The deadline that the expiry plugin returns for a session that it no longer tracks. */
    private static final long ENDING = -1;

    /** The time of the startup on both clocks. */
    public record Startup(long monotonicMillis, long wallMillis) {
        /** Returns a number that differs between servers, even if they have the same id and data. */
        long instance() {
            return (monotonicMillis * 0x9e3779b97f4a7c15L) ^ wallMillis;
        }

        /** Converts a time of the monotonic clock to the wall clock as it was set at startup. */
        long toWallMillis(long millis) {
            return millis - monotonicMillis + wallMillis;
        }
    }

    ReplicaState state() {
        return server.state();
    }

    ServerRole role() {
        return server.role();
    }

    DataState dataState() {
        return parts.repair().state().whileServing(serves());
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put("uptime", server.clock().monotonicMillis() - startup.monotonicMillis());
        measurements.put("data_untrusted", dataState().isTrusted() ? 0 : 1);
        measurements.put("data_at_risk", dataState() == DataState.AT_RISK ? 1 : 0);
        measurements.put("data_check_count", parts.repair().checkCount());
        measurements.put("data_damage_count", parts.repair().damageCount());
        measurements.put("data_repair_count", parts.repair().repairCount());
    }

    @Override
    public boolean serves() {
        return role().serves();
    }

    @Override
    public Optional<Wait> currentWait() {
        return ensemble == null || serves()
                ? Optional.empty()
                : Optional.of(ensemble.waitReport().current());
    }

    @Override
    public boolean hasLostQuorum() {
        return role().hasServed()
                && currentWait().filter(wait -> wait.reason().awaitsQuorum()).isPresent();
    }

    @Override
    public boolean isDraining() {
        return ensemble != null && ensemble.role().isDraining();
    }

    @Override
    public MemberStatus memberStatus(boolean trusted) {
        return status.of(this, trusted);
    }

    @Override
    public String mode() {
        return role().readsOnly() ? "read-only" : parts.consensus().mode();
    }

    @Override
    public long logHangsMillis() {
        return server.statistics().logStalls().millis(server.clock());
    }

    @Override
    public boolean readsOnly() {
        return role().readsOnly();
    }

    @Override
    public @Nullable String peerState() {
        return role().isStandalone() || !role().serves()
                ? null
                : role().now().name().toLowerCase(Locale.ROOT) + " - broadcast";
    }

    @Override
    public @Nullable String membership() {
        return ensemble == null ? null : ensemble.membership();
    }

    @Override
    public @Nullable ProposalSizes proposalSizes() {
        return role().leads() && !role().isStandalone() ? server.statistics().proposalSizes() : null;
    }

    @Override
    public long lastZxid() {
        return state().tree().lastZxid();
    }

    @Override
    public Latency latency() {
        return server.statistics().latency();
    }

    @Override
    public long received() {
        return server.statistics().received();
    }

    @Override
    public long sent() {
        return server.statistics().sent();
    }

    @Override
    public int connectionCount() {
        return openConnections.getAsInt();
    }

    @Override
    public int outstanding() {
        return proposals.queue().size();
    }

    @Override
    public int nodeCount() {
        return state().tree().nodeCount() + 1;
    }

    @Override
    public Map<String, Number> metrics(RuntimeFacts runtime) {
        return metrics.lines(this, runtime);
    }

    @Override
    public Stream<ConnectionFacts> connections() {
        return server.connections().stream().map(this::connectionFacts);
    }

    private ConnectionFacts connectionFacts(ClientConnection connection) {
        ConnectionStatistics statistics = connection.statistics();
        boolean reading = connection.session() != null || statistics.received() == 0;
        return new ConnectionFacts(
                connection.peer().remoteAddress().toString(),
                connection.peer().localAddress().getPort(),
                reading,
                connection.waitingCount() + connection.queue().size(),
                statistics.received(),
                statistics.sent(),
                service(connection, statistics));
    }

    private @Nullable Service service(ClientConnection connection, ConnectionStatistics statistics) {
        Session<ClientConnection> session = connection.session();
        return session == null
                ? null
                : new Service(
                        session.id(),
                        statistics.lastOperation(),
                        startup.toWallMillis(connection.acceptedMillis()),
                        session.timeoutMillis(),
                        statistics.lastXid(),
                        statistics.lastZxid(),
                        statistics.lastReplyMillis(),
                        statistics.lastLatencyMillis(),
                        statistics.latency());
    }

    @Override
    public @Nullable Map<Long, List<Long>> localSessionsByExpiry() {
        return ensemble != null && ensemble.sessions().opensLocal() ? byExpiry(state().localSessions()) : null;
    }

    @Override
    public @Nullable Map<Long, List<Long>> sessionsByExpiry() {
        return role().leads() ? byExpiry(state().sessions()) : null;
    }

    private Map<Long, List<Long>> byExpiry(SessionTable<ClientConnection> sessions) {
        Map<Long, List<Long>> byExpiry = new TreeMap<>();
        long offset = server.clock().wallMillis() - server.clock().monotonicMillis();
        sessions.forEach(session -> byExpiry.computeIfAbsent(deadlineMillis(session) + offset, _ -> new ArrayList<>())
                .add(session.id()));
        return byExpiry;
    }

    @Override
    public SortedMap<Long, Integer> sessionTimeouts() {
        SortedMap<Long, Integer> timeouts = new TreeMap<>();
        state().sessions().forEach(session -> timeouts.put(session.id(), session.timeoutMillis()));
        return timeouts;
    }

    @Override
    public Map<Long, List<ConnectionFacts>> connectionsByExpiry() {
        Map<Long, List<ConnectionFacts>> byExpiry = new TreeMap<>();
        long offset = server.clock().wallMillis() - server.clock().monotonicMillis();
        for (ClientConnection connection : server.connections()) {
            Session<ClientConnection> session = connection.session();
            long deadlineMillis = session == null
                    ? connection.acceptedMillis() + options.handshakeTimeoutMillis()
                    : deadlineMillis(session);
            byExpiry.computeIfAbsent(deadlineMillis + offset, _ -> new ArrayList<>())
                    .add(connectionFacts(connection));
        }
        return byExpiry;
    }

    /** Returns when a session expires if it stays inactive, or the current time if it is already expiring. */
    private long deadlineMillis(Session<ClientConnection> session) {
        long deadline = parts.expiry().deadlineMillis(session.id());
        return deadline == ENDING ? server.clock().monotonicMillis() : deadline;
    }

    @Override
    public Set<Long> ephemeralOwners() {
        // Set.copyOf would take quadratic time, because the ids of each server have consecutive hash codes.
        return new LinkedHashSet<>(state().tree().ephemeralsBySession().keySet());
    }

    @Override
    public List<String> ephemerals(long sessionId) {
        return List.copyOf(state().tree().ephemerals(sessionId));
    }

    @Override
    public WatchTotals watchTotals() {
        WatchTable<Caller> watches = state().watches();
        return new WatchTotals(watches.watcherCount(), watches.pathCount(), watches.watchCount());
    }

    @Override
    public Stream<SessionWatches> watchesBySession() {
        return server.connections().stream()
                .filter(connection -> state().watches().watchCount(connection) > 0)
                .map(connection -> new SessionWatches(
                        connection.sessionId(), state().watches().paths(connection)));
    }

    @Override
    public long nowNanos() {
        return server.clock().monotonicNanos();
    }

    @Override
    public CommandAnswer top(Map<String, String> parameters, List<Id> identities) {
        Znode config = state().tree().find(ZnodePath.CONFIG);
        boolean isOperator = isAdmitted(identities) && config != null && access.mayOperate(config.acl(), identities);
        return diagnostics.top(parameters, pathMask(identities), isOperator);
    }

    @Override
    public UnaryOperator<String> pathMask(List<Id> identities) {
        return isAdmitted(identities) ? new PathMask(state()::tree, access, identities) : PathMask.ALL_NAMES;
    }

    /** Only a caller that {@link Administration} has admitted has identities here. */
    private boolean isAdmitted(List<Id> identities) {
        return !identities.isEmpty() || !options.limits().credentials().isEnforced();
    }

    @Override
    public Stream<PathWatches> watchesByPath() {
        return state().watches().paths().stream()
                .map(this::watchesOf)
                .filter(watches -> !watches.sessionIds().isEmpty());
    }

    private PathWatches watchesOf(String path) {
        Collection<Caller> watchers = state().watches().watchers(path);
        return new PathWatches(path, watchers.stream().map(Caller::sessionId).toList());
    }

    @Override
    public List<DigestAt> digests() {
        return digestLog.entries();
    }

    @Override
    public SnapshotAt lastSnapshot() {
        return snapshots.newest();
    }

    @Override
    public void resetServer() {
        server.metrics().reset();
    }

    @Override
    public void resetConnections() {
        server.connections().forEach(connection -> connection.statistics().reset());
    }
}
