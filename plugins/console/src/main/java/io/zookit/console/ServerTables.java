package io.zookit.console;

import io.zookit.model.Zxid;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import io.zookit.spi.metrics.WatchedServer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds the tables of clients, watches, members and metrics. The admin commands expose the same data to anyone who can
 * reach their port.
 */
final class ServerTables {
    /** The row limit of a table. Other rows can be found with a filter. */
    private static final int ROWS_MAX = 10_000;
    /** The maximum number of sessions listed for one watched znode. */
    private static final int SESSIONS_MAX = 20;

    private static final List<String> OF_CONNECTION = List.of(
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

    private Map<String, @Nullable Object> run(String command) {
        CommandAnswer answer = server.run(command, Map.of());
        if (answer.error() != null && answer.facts().isEmpty()) {
            throw new RefusedException(RefusedException.UNAVAILABLE, answer.error());
        }
        return answer.facts();
    }

    /**
     * Returns the clients of this server.
     *
     * @param filter a substring of the address or session id; empty for all
     */
    Map<String, @Nullable Object> sessions(String filter) {
        Map<String, @Nullable Object> facts = run("connections");
        Rows rows = new Rows(filter);
        for (String list : List.of("connections", "secure_connections")) {
            for (Object each : list(facts.get(list))) {
                Map<?, ?> connection = (Map<?, ?>) each;
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                row.put("session", connection.get("session_id") instanceof Long id ? Zxid.text(id) : "");
                OF_CONNECTION.forEach(name -> row.put(name, connection.get(name)));
                rows.add(row.get("session") + " " + row.get("remote_socket_address"), row);
            }
        }
        return rows.facts();
    }

    /**
     * Returns the watched znodes.
     *
     * @param filter a substring of the path or of a watching session's id; empty for all
     */
    Map<String, @Nullable Object> watches(String filter) {
        Rows rows = new Rows(filter);
        if (run("watches_by_path").get("path_to_session_ids") instanceof Map<?, ?> byPath) {
            byPath.forEach((path, ids) -> {
                List<String> sessions =
                        list(ids).stream().map(id -> Zxid.text((Long) id)).toList();
                Map<String, @Nullable Object> row = new LinkedHashMap<>();
                row.put("path", ResponseLimits.abbreviate(String.valueOf(path)));
                row.put("watches", sessions.size());
                row.put("sessions", sessions.subList(0, Math.min(sessions.size(), SESSIONS_MAX)));
                rows.add(path + " " + String.join(" ", sessions), row);
            });
        }
        return rows.facts();
    }

    /** Returns the ensemble members and, on the leader, their replication status. */
    Map<String, @Nullable Object> members() {
        Map<String, @Nullable Object> own = run("zabstate");
        Map<Long, Map<String, @Nullable Object>> rows = new TreeMap<>();
        if (run("voting_view").get("current_config") instanceof Map<?, ?> voters) {
            voters.forEach((id, facts) -> {
                Map<String, @Nullable Object> row = row(rows, Long.parseLong(String.valueOf(id)));
                row.put("votes", true);
                row.put("address", String.join(", ", texts(((Map<?, ?>) facts).get("server_addresses"))));
                row.put("clients", ((Map<?, ?>) facts).get("client_address"));
            });
        }
        for (Object each : list(run("observers").get("observers"))) {
            Map<?, ?> observer = (Map<?, ?>) each;
            Map<String, @Nullable Object> row = row(rows, Long.parseLong(String.valueOf(observer.get("sid"))));
            row.put("votes", false);
            row.put("address", observer.get("remote_socket_address"));
            row.put("queued", observer.get("queued_packets"));
        }
        addLag(rows);
        Map<String, @Nullable Object> facts = new LinkedHashMap<>();
        facts.put("self", own.get("myid"));
        facts.put("zxid", own.get("last_zxid"));
        facts.put("leader", server.run("leader", Map.of()).facts().get("leader_id"));
        facts.put("rows", List.copyOf(rows.values()));
        return facts;
    }

    private static Map<String, @Nullable Object> row(Map<Long, Map<String, @Nullable Object>> rows, long id) {
        return rows.computeIfAbsent(id, unused -> {
            Map<String, @Nullable Object> row = new LinkedHashMap<>();
            row.put("id", id);
            return row;
        });
    }

    /** Adds each member's acknowledgment latency and send backlog, which only the leader measures. */
    private void addLag(Map<Long, Map<String, @Nullable Object>> rows) {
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

    private static Collection<?> list(@Nullable Object value) {
        return value instanceof Collection<?> list ? list : List.of();
    }

    private static List<String> texts(@Nullable Object value) {
        return list(value).stream().map(String::valueOf).toList();
    }

    /** Collects the rows that match a filter, up to the row limit. */
    private static final class Rows {
        private final String filter;
        private final List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        private int total;
        private long chars;

        Rows(String filter) {
            this.filter = filter.toLowerCase(Locale.ROOT);
        }

        void add(String text, Map<String, @Nullable Object> row) {
            if (text.toLowerCase(Locale.ROOT).contains(filter)) {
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
