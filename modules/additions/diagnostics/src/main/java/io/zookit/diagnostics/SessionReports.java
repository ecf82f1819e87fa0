package io.zookit.diagnostics;

import io.zookit.model.Zxid;
import io.zookit.monitoring.metrics.ShortKey;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.session.SessionRoute;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.session.Session;
import io.zookit.spi.ServerClock;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.Endpoint;
import io.zookit.wire.MemberQuery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Describes sessions as this member sees them. Not thread-safe; used only by the state thread.
 *
 * <p>The request rate includes pings, and covers about 10 to 20 seconds. Behind a trusted gateway, the address is the
 * client's. A disconnected session that owns ephemeral znodes has its last user and address.
 */
final class SessionReports {
    private static final int PAGE_ROWS_MAX = 400;
    private static final int PAGE_SCANNED_MAX = 10_000;
    private static final int PATHS_MAX = 100;

    /** Listing a connection's watches copies all of them. */
    private static final int LISTED_WATCHES_MAX = 100_000;

    private static final int FORMER_CLIENTS_MAX = 1_000;

    private record Client(String user, String address) {}

    /** The latest clients that have disconnected while they owned ephemeral znodes, by session id. */
    private final Map<Long, Client> formerClients = new LinkedHashMap<>();

    private final ServerContext server;
    private final ReplicaState state;

    private final UsageSamples usage;
    private final long serverId;

    SessionReports(ServerContext server, UsageSamples usage, long serverId) {
        this.server = server;
        this.state = server.state();

        this.usage = usage;
        this.serverId = serverId;
    }

    void disconnected(ClientConnection connection) {
        if (!state.tree().ephemerals(connection.sessionId()).isEmpty()) {
            formerClients.put(connection.sessionId(), client(connection));
            if (formerClients.size() > FORMER_CLIENTS_MAX) {
                formerClients.remove(formerClients.keySet().iterator().next());
            }
        }
    }

    private Client client(ClientConnection connection) {
        return new Client(usage.userNames(connection), address(connection.peer()));
    }

    /** Returns sessions with ids above the query's argument. The field {@code next} continues an incomplete list. */
    Map<String, ?> page(MemberQuery query, SessionRoute sessions) {
        boolean all = query.kind() == MemberQuery.Kind.ALL_SESSIONS;
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        long lastId = query.argument();
        for (int scanned = 0; scanned < PAGE_SCANNED_MAX && rows.size() < PAGE_ROWS_MAX; scanned++) {
            Session<ClientConnection> global = state.sessions().next(lastId);
            Session<ClientConnection> local = state.localSessions().next(lastId);
            // Merge the two tables in the order of their ids.
            Session<ClientConnection> session =
                    global == null || (local != null && local.id() < global.id()) ? local : global;
            if (session == null) {
                return Map.of("sessions", rows);
            }
            lastId = session.id();
            if (all || isOnThisMember(session) || sessions.isRevoked(lastId) || formerClients.containsKey(lastId)) {
                rows.add(row(session, sessions));
            }
        }
        return Map.of("sessions", rows, "next", Zxid.text(lastId));
    }

    private static boolean isOnThisMember(Session<ClientConnection> session) {
        return session.connection() != null || session.isLocal();
    }

    /** Returns a session with some of its paths, as a list that is empty if this member does not know it. */
    Map<String, ?> details(long sessionId, SessionRoute sessions) {
        Session<ClientConnection> session = state.findSession(sessionId);
        if (session == null) {
            return Map.of("sessions", List.of());
        }
        Map<String, @Nullable Object> row = row(session, sessions);
        ClientConnection connection = session.connection();
        boolean listsWatches = connection != null && state.watches().watchCount(connection) <= LISTED_WATCHES_MAX;
        row.put("ephemeral_paths", some(state.tree().ephemerals(sessionId)));
        row.put("watched_paths", listsWatches ? some(state.watches().paths(Objects.requireNonNull(connection))) : null);
        row.put(
                "watched_path_count",
                connection == null ? null : state.watches().pathCount(connection));
        return Map.of("sessions", List.of(row));
    }

    /** Returns a limited number of the paths, shortened and sorted. */
    private static List<String> some(Collection<String> paths) {
        return paths.stream().limit(PATHS_MAX).map(ShortKey::of).sorted().toList();
    }

    private Map<String, @Nullable Object> row(Session<ClientConnection> session, SessionRoute sessions) {
        ClientConnection connection = session.connection();
        ServerClock clock = server.clock();
        Map<String, @Nullable Object> row = new LinkedHashMap<>();
        row.put("session", Zxid.text(session.id()));
        row.put("state", sessions.isRevoked(session.id()) ? "closing" : connection == null ? null : "connected");
        row.put("member", isOnThisMember(session) ? serverId : null);
        Client client = connection == null ? formerClients.get(session.id()) : client(connection);
        row.put("user", client == null ? null : client.user());
        row.put("address", client == null ? null : client.address());
        row.put("local", session.isLocal());
        row.put(
                "age_millis",
                session.createdMillis() == 0 ? null : Math.max(0, clock.wallMillis() - session.createdMillis()));
        row.put("connected_millis", connection == null ? null : clock.monotonicMillis() - connection.acceptedMillis());
        row.put("timeout_millis", session.timeoutMillis());
        row.put("ephemerals", state.tree().ephemerals(session.id()).size());
        row.put("watches", connection == null ? null : state.watches().watchCount(connection));
        row.put(
                "requests_per_second",
                connection == null
                        ? null
                        : Math.round(10 * connection.statistics().requestsPerSecond(clock.monotonicNanos())) / 10.0);
        return row;
    }

    private static String address(PeerFacts peer) {
        return new Endpoint(UsageSamples.address(peer), peer.remoteAddress().getPort()).toString();
    }
}
