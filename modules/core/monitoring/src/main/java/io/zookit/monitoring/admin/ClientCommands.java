package io.zookit.monitoring.admin;

import io.zookit.monitoring.fourletter.ConnectionFacts;
import io.zookit.monitoring.fourletter.ConnectionFacts.Service;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.monitoring.fourletter.ServerFacts.WatchTotals;
import io.zookit.spi.metrics.CommandAnswer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Admin commands that report on clients. Field names and order match Apache ZooKeeper 3.9. */
final class ClientCommands {
    private ClientCommands() {}

    static CommandAnswer connections(CommandContext context) {
        return withConnections(new ResponseFields(), context, ClientCommands::detailed);
    }

    /** Completes a response with the lists of plaintext and TLS-only connections. */
    private static CommandAnswer withConnections(
            ResponseFields fields, CommandContext context, Function<ConnectionFacts, ?> format) {
        return fields.put(
                        "connections",
                        ChunkedResult.list(connections(context, false).map(format)))
                .put(
                        "secure_connections",
                        ChunkedResult.list(connections(context, true).map(format)))
                .answer();
    }

    /**
     * Returns the connections of either the TLS-only port or the other client ports.
     *
     * @param secure true for the connections of the TLS-only port
     */
    private static Stream<ConnectionFacts> connections(CommandContext context, boolean secure) {
        int securePort = context.process().securePort();
        return context.facts().connections().filter(each -> (each.port() == securePort) == secure);
    }

    static CommandAnswer statistics(CommandContext context) {
        return withConnections(
                ServerCommands.statisticsOf(context),
                context,
                each -> brief(each).facts());
    }

    static CommandAnswer reset(CommandContext context) {
        context.facts().resetConnections();
        return new ResponseFields().answer();
    }

    private static ResponseFields brief(ConnectionFacts connection) {
        String address = connection.address();
        return new ResponseFields()
                .put("remote_socket_address", address.startsWith("/") ? address.substring(1) : address)
                .put("interest_ops", connection.reading() ? 1 : 0)
                .put("outstanding_requests", connection.queued())
                .put("packets_received", connection.received())
                .put("packets_sent", connection.sent());
    }

    private static Map<String, @Nullable Object> detailed(ConnectionFacts connection) {
        ResponseFields fields = brief(connection);
        Service service = connection.service();
        if (service == null) {
            return fields.facts();
        }
        fields.put("session_id", service.sessionId())
                .put("last_operation", service.lastOperation())
                .put("established", service.establishedMillis())
                .put("session_timeout", service.timeoutMillis());
        if (service.lastXid() >= 0) {
            fields.put("last_cxid", service.lastXid());
        }
        return fields.put("last_zxid", service.lastZxid())
                .put("last_response_time", service.lastReplyMillis())
                .put("last_latency", service.lastLatencyMillis())
                .put("min_latency", service.latency().min())
                .put("avg_latency", (long) service.latency().average())
                .put("max_latency", service.latency().max())
                .facts();
    }

    static CommandAnswer dump(CommandContext context) {
        ServerFacts facts = context.facts();
        Map<Long, List<Long>> byExpiry = facts.sessionsByExpiry();
        // The expiry times are unknown here if another server tracks the sessions.
        Map<Long, List<Long>> known = byExpiry == null ? Map.of() : byExpiry;
        return new ResponseFields()
                .put(
                        "expiry_time_to_session_ids",
                        ChunkedResult.map(known.entrySet().stream()
                                .map(each -> Map.entry(each.getKey().toString(), each.getValue()))))
                .put(
                        "session_id_to_ephemeral_paths",
                        ChunkedResult.map(facts.ephemeralOwners().stream()
                                .map(owner -> Map.entry(owner.toString(), masked(facts.ephemerals(owner), context)))))
                .answer();
    }

    /** Masks no more paths than the response can hold, which still truncates a longer list. */
    private static List<String> masked(List<String> paths, CommandContext context) {
        return paths.stream()
                .limit(ChunkedResult.PIECES_MAX)
                .map(context.pathMask())
                .toList();
    }

    static CommandAnswer watchTotals(CommandContext context) {
        WatchTotals totals = context.facts().watchTotals();
        return new ResponseFields()
                .put("num_connections", totals.watchers())
                .put("num_paths", totals.paths())
                .put("num_total_watches", totals.watches())
                .answer();
    }

    static CommandAnswer watchesBySession(CommandContext context) {
        return new ResponseFields()
                .put(
                        "session_id_to_watched_paths",
                        ChunkedResult.map(context.facts()
                                .watchesBySession()
                                .map(each ->
                                        Map.entry(Long.toString(each.sessionId()), masked(each.paths(), context)))))
                .answer();
    }

    static CommandAnswer watchesByPath(CommandContext context) {
        return new ResponseFields()
                .put(
                        "path_to_session_ids",
                        ChunkedResult.map(context.facts()
                                .watchesByPath()
                                .map(each -> Map.entry(context.pathMask().apply(each.path()), each.sessionIds()))))
                .answer();
    }
}
