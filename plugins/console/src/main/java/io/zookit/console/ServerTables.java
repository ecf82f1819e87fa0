package io.zookit.console;

import io.zookit.health.SessionFilter;
import io.zookit.model.Zxid;
import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import io.zookit.spi.metrics.WatchedServer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the console's tables of clients, watches, ensemble members and metrics. The tables reveal nothing new, because
 * the admin commands return the same data to the same caller.
 */
final class ServerTables {
    /** The row limit of a table. Rows beyond the limit can be found with a filter. */
    private static final int ROWS_MAX = 10_000;
    /** The maximum number of sessions listed for one watched znode. */
    private static final int SESSIONS_MAX = 20;

    private static final String WATCHES = "watches_by_path";
    private static final List<String> CONNECTION_COLUMNS = List.of(
            "remote_socket_address",
            "established",
            "session_timeout",
            "last_operation",
            "outstanding_requests",
            "packets_received",
            "avg_latency",
            "max_latency");

    private final WatchedServer server;

    ServerTables(WatchedServer server) {
        this.server = server;
    }

    private CommandAnswer run(String command) {
        return requireFacts(server.run(command, Map.of()));
    }

    private static CommandAnswer requireFacts(CommandAnswer result) {
        if (result.error() != null && result.facts().isEmpty()) {
            throw new RefusedException(RefusedException.UNAVAILABLE, result.error());
        }
        return result;
    }

    /**
     * Returns the clients of this server.
     *
     * @param filter a substring of the address or session id; empty for all
     */
    Map<String, @Nullable Object> sessions(String filter) {
        Map<String, @Nullable Object> facts = run("connections").facts();
        Rows rows = new Rows(filter);
        for (String list : List.of("connections", "secure_connections")) {
            for (Object each : items(facts.get(list))) {
                Map<?, ?> connection = (Map<?, ?>) each;
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                row.put("session", connection.get("session_id") instanceof Long id ? Zxid.text(id) : "");
                CONNECTION_COLUMNS.forEach(name -> row.put(name, connection.get(name)));
                rows.add(row.get("session") + " " + row.get("remote_socket_address"), row);
            }
        }
        return rows.facts();
    }

    /**
     * Returns the watched znodes.
     *
     * @param filter a substring of the path or of a watching session's id; empty for all
     * @param user the visitor, who may see more paths than an anonymous caller
     */
    Map<String, @Nullable Object> watches(String filter, Optional<CallerAccess> user) {
        Rows rows = new Rows(filter);
        CommandAnswer result =
                user.map(caller -> requireFacts(caller.run(WATCHES, Map.of()))).orElseGet(() -> run(WATCHES));
        if (result.facts().get("path_to_session_ids") instanceof Map<?, ?> byPath) {
            byPath.forEach((path, ids) -> {
                List<String> sessions =
                        items(ids).stream().map(id -> Zxid.text((Long) id)).toList();
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                row.put("path", ResponseLimits.abbreviate(String.valueOf(path)));
                row.put("watches", sessions.size());
                row.put("sessions", sessions.subList(0, Math.min(sessions.size(), SESSIONS_MAX)));
                rows.add(path + " " + String.join(" ", sessions), row);
            });
        }
        Map<String, @Nullable Object> facts = rows.facts();
        facts.put("incomplete", result.error() != null);
        return facts;
    }

    /** Returns the status of the ensemble, as {@code zkTool.sh status} reports it. On the leader, members also have replication metrics. */
    Map<String, @Nullable Object> status() {
        Map<String, @Nullable Object> status =
                new LinkedHashMap<>(run("ensemble_status").facts());
        status.put("members", members(status));
        return status;
    }

    private List<Map<String, @Nullable Object>> members(Map<String, @Nullable Object> status) {
        List<Map<String, @Nullable Object>> members = new ArrayList<>();
        Map<Long, Map<String, @Nullable Object>> followers = new TreeMap<>();
        for (Object each : items(status.get("members"))) {
            Map<String, @Nullable Object> member = new LinkedHashMap<>();
            ((Map<?, ?>) each).forEach((name, value) -> member.put(String.valueOf(name), value));
            members.add(member);
            // Add metrics only for serving members, because the leader retains stale metrics of disconnected ones.
            if (member.get("id") instanceof Number id && "serving".equals(member.get("state"))) {
                followers.put(id.longValue(), member);
            }
        }
        if (status.get("self") instanceof Number self
                && status.get("leader") instanceof Number leader
                && self.longValue() == leader.longValue()) {
            addReplicationMetrics(followers);
        }
        return members;
    }

    /** Returns the ensemble members from the same source as {@link #status}, under the field names of the {@code members} route. */
    Map<String, @Nullable Object> members() {
        Map<String, @Nullable Object> status = run("ensemble_status").facts();
        List<Map<String, @Nullable Object>> rows =
                Boolean.TRUE.equals(status.get("standalone")) ? List.of() : members(status);
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("self", status.get("self"));
        facts.put("zxid", null);
        for (Map<String, @Nullable Object> row : rows) {
            // Rename the fields. The order matters, because the route uses "clients" and "address" for other
            // values.
            row.put("votes", row.remove("voter"));
            row.put("connections", row.get("clients"));
            row.put("clients", row.get("address"));
            row.put("address", row.remove("quorum_address"));
            if (Objects.equals(row.get("id"), status.get("self"))) {
                facts.put("zxid", row.get("zxid"));
            }
        }
        facts.put("leader", Objects.requireNonNullElse(status.get("leader"), -1));
        facts.put("rows", rows);
        return facts;
    }

    /** Adds each member's acknowledgment latency and send backlog, which only the leader measures. */
    private void addReplicationMetrics(Map<Long, Map<String, @Nullable Object>> rows) {
        Map<String, String> columns = Map.of(
                "ack_latency 0.5", "median", "ack_latency 0.99", "slowest", "learner_handler_qp_size 0.5", "queued");
        for (Metric metric : server.metrics()) {
            for (Sample sample : metric.samples()) {
                String column =
                        columns.get(sample.name() + " " + sample.labels().get("quantile"));
                String id = sample.labels().getOrDefault("key", "");
                if (column != null && id.matches("[0-9]{1,18}") && Double.isFinite(sample.value())) {
                    Map<String, @Nullable Object> row = rows.get(Long.parseLong(id));
                    if (row != null) {
                        row.putIfAbsent(column, sample.value());
                    }
                }
            }
        }
    }

    /** Returns all metrics. */
    Map<String, @Nullable Object> metrics() {
        List<Map<String, @Nullable Object>> metrics = new ArrayList<>();
        for (Metric metric : server.metrics()) {
            Map<String, Object> values = new LinkedHashMap<>();
            metric.samples().forEach(sample -> values.put(name(sample), sample.value()));
            Map<String, @Nullable Object> facts = new LinkedHashMap<>();
            facts.put("name", metric.name());
            facts.put("counts", metric.type() == Metric.Type.COUNTER);
            facts.put("meaning", metric.meaning());
            facts.put("values", values);
            metrics.add(facts);
        }
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("metrics", metrics);
        return facts;
    }

    private static String name(Sample sample) {
        return sample.labels().isEmpty()
                ? sample.name()
                : sample.labels().entrySet().stream()
                        .map(label -> label.getKey() + "=" + label.getValue())
                        .collect(Collectors.joining(", ", sample.name() + " {", "}"));
    }

    private static Collection<?> items(@Nullable Object value) {
        return value instanceof Collection<?> list ? list : List.of();
    }

    /** Collects the rows that match a filter, up to the row limit. */
    private static final class Rows {
        private final SessionFilter filter;
        private final List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        private int total;
        private long chars;

        Rows(String filter) {
            this.filter = new SessionFilter(filter);
        }

        void add(String text, Map<String, @Nullable Object> row) {
            if (filter.test(text)) {
                total++;
                if (rows.size() < ROWS_MAX && chars < ResponseLimits.PAGE_CHARS) {
                    chars += String.valueOf(row.get("path")).length();
                    rows.add(row);
                }
            }
        }

        Map<String, @Nullable Object> facts() {
            Map<String, @Nullable Object> facts = new LinkedHashMap<>();
            facts.put("total", total);
            facts.put("rows", rows);
            return facts;
        }
    }
}
