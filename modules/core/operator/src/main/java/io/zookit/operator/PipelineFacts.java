package io.zookit.operator;

import io.zookit.integrity.DataState;
import io.zookit.monitoring.ConnectionStatistics;
import io.zookit.monitoring.Metrics;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.words.ConnectionFacts;
import io.zookit.monitoring.words.ConnectionFacts.Service;
import io.zookit.monitoring.words.MachineFacts;
import io.zookit.monitoring.words.ServerFacts;
import io.zookit.monitoring.words.ServerFacts.DigestAt;
import io.zookit.monitoring.words.ServerFacts.Latency;
import io.zookit.monitoring.words.ServerFacts.PathWatches;
import io.zookit.monitoring.words.ServerFacts.ProposalSizes;
import io.zookit.monitoring.words.ServerFacts.SnapshotAt;
import io.zookit.monitoring.words.ServerFacts.WatchTotals;
import io.zookit.operation.Caller;
import io.zookit.pipeline.PipelineCore;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.session.Session;
import io.zookit.session.SessionTable;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.status.MemberStatus;
import io.zookit.watch.WatchTable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the server data that four-letter commands and metrics report. Read on the state thread.
 *
 * @param ensemble the data of an ensemble member, or {@code null} on a standalone server
 */
record PipelineFacts(
        PipelineCore core,
        String version,
        @Nullable EnsembleMemberFacts ensemble,
        Diagnostics diagnostics,
        boolean acceptsRelays,
        Metrics metrics,
        PipelineMetrics pipelineMetrics)
        implements ServerFacts {
    /** The deadline that the expiry plugin returns for a session that it no longer tracks. */
    private static final long ENDING = -1;

    ReplicaState state() {
        return core.server.state();
    }

    ServerRole role() {
        return core.server.role();
    }

    DataState dataState() {
        return core.parts.repair().state().whileServing(serves());
    }

    Statistics statistics() {
        return core.server.statistics();
    }

    @Override
    public void writeTo(Measurements measurements) {
        pipelineMetrics.writeTo(measurements, this);
    }

    @Override
    public boolean serves() {
        return role().serves();
    }

    @Override
    public boolean isDraining() {
        return ensemble != null && ensemble.isDraining();
    }

    @Override
    public MemberStatus memberStatus(boolean trusted) {
        return MemberStatusReport.of(this, trusted);
    }

    @Override
    public String mode() {
        return role().readsOnly() ? "read-only" : core.parts.consensus().mode();
    }

    @Override
    public long logHangsMillis() {
        return statistics().logHang().millis(core.parts.clock());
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
        return role().leads() && !role().isStandalone() ? statistics().proposalSizes() : null;
    }

    @Override
    public long lastZxid() {
        return state().tree().lastZxid();
    }

    @Override
    public Latency latency() {
        return statistics().latency();
    }

    @Override
    public long received() {
        return statistics().received();
    }

    @Override
    public long sent() {
        return statistics().sent();
    }

    @Override
    public int connectionCount() {
        return core.connectionCount();
    }

    @Override
    public int outstanding() {
        return core.proposals.queue().size();
    }

    @Override
    public int nodeCount() {
        return state().tree().nodeCount() + 1;
    }

    @Override
    public Map<String, Number> metrics(MachineFacts machine) {
        return metrics.lines(this, machine);
    }

    /** Returns how far back the history reaches, or empty if that is unknown. */
    OptionalLong historyMillis() {
        long since = statistics().historyStartMillis();
        return since < 0
                ? OptionalLong.empty()
                : OptionalLong.of(Math.max(0, core.parts.clock().wallMillis() - since));
    }

    @Override
    public Stream<ConnectionFacts> connections() {
        return core.server.connections().stream().map(this::facts);
    }

    private ConnectionFacts facts(ClientConnection connection) {
        ConnectionStatistics counted = connection.statistics();
        boolean reading = connection.session() != null || counted.received() == 0;
        return new ConnectionFacts(
                connection.peer().remoteAddress().toString(),
                connection.peer().localAddress().getPort(),
                reading,
                connection.waitingCount() + connection.queue().size(),
                counted.received(),
                counted.sent(),
                service(connection, counted));
    }

    private @Nullable Service service(ClientConnection connection, ConnectionStatistics counted) {
        Session<ClientConnection> session = connection.session();
        return session == null
                ? null
                : new Service(
                        session.id(),
                        counted.lastOperation(),
                        pipelineMetrics.wallMillis(connection.acceptedMillis()),
                        session.timeoutMillis(),
                        counted.lastXid(),
                        counted.lastZxid(),
                        counted.lastReplyMillis(),
                        counted.lastLatencyMillis(),
                        counted.latency());
    }

    @Override
    public @Nullable Map<Long, List<Long>> localSessionsByExpiry() {
        return ensemble != null && ensemble.opensLocalSessions() ? byExpiry(state().localSessions()) : null;
    }

    @Override
    public @Nullable Map<Long, List<Long>> sessionsByExpiry() {
        return role().leads() ? byExpiry(state().sessions()) : null;
    }

    private Map<Long, List<Long>> byExpiry(SessionTable<ClientConnection> sessions) {
        Map<Long, List<Long>> byExpiry = new TreeMap<>();
        long offset = core.parts.clock().wallMillis() - core.parts.clock().monotonicMillis();
        sessions.forEach(
                session -> byExpiry.computeIfAbsent(deadlineMillis(session) + offset, unused -> new ArrayList<>())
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
        long offset = core.parts.clock().wallMillis() - core.parts.clock().monotonicMillis();
        for (ClientConnection connection : core.server.connections()) {
            Session<ClientConnection> session = connection.session();
            long deadlineMillis = session == null
                    ? connection.acceptedMillis() + core.options.handshakeTimeoutMillis()
                    : deadlineMillis(session);
            byExpiry.computeIfAbsent(deadlineMillis + offset, unused -> new ArrayList<>())
                    .add(facts(connection));
        }
        return byExpiry;
    }

    /** Returns when a session expires if it stays inactive, or the current time if it is already expiring. */
    private long deadlineMillis(Session<ClientConnection> session) {
        long deadline = core.parts.expiry().deadlineMillis(session.id());
        return deadline == ENDING ? core.parts.clock().monotonicMillis() : deadline;
    }

    @Override
    public Set<Long> ephemeralOwners() {
        return Set.copyOf(state().tree().ephemeralsBySession().keySet());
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
        return core.server.connections().stream()
                .filter(connection -> state().watches().watchCount(connection) > 0)
                .map(connection -> new SessionWatches(
                        connection.sessionId(), state().watches().paths(connection)));
    }

    @Override
    public long nowNanos() {
        return core.parts.clock().monotonicNanos();
    }

    @Override
    public CommandAnswer top(Map<String, String> parameters) {
        return diagnostics.top(parameters);
    }

    @Override
    public Stream<PathWatches> watchesByPath() {
        return state().watches().paths().stream().map(this::watchesOf).filter(watches -> !watches.sessionIds()
                .isEmpty());
    }

    private PathWatches watchesOf(String path) {
        Collection<Caller> watchers = state().watches().watchers(path);
        return new PathWatches(path, watchers.stream().map(Caller::sessionId).toList());
    }

    @Override
    public List<DigestAt> digests() {
        return core.digests.entries();
    }

    @Override
    public SnapshotAt lastSnapshot() {
        return statistics().lastSnapshot();
    }

    @Override
    public void resetServer() {
        statistics().reset(bytesReceived());
    }

    @Override
    public void resetConnections() {
        core.server.connections().forEach(connection -> connection.statistics().reset());
    }

    /** Returns the total bytes received in requests and four-letter commands. */
    long bytesReceived() {
        long bytes = 0;
        for (ClientConnection connection : core.server.connections()) {
            bytes += connection.input().receivedBytes();
        }
        return statistics().bytesReceived(bytes);
    }
}
