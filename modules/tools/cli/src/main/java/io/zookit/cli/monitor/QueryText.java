package io.zookit.cli.monitor;

import io.zookit.health.Fields;
import io.zookit.model.Escapes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats the results of queries for a terminal. */
final class QueryText {
    /** The columns that say whose session it is. */
    private static final List<Column> CLIENT = List.of(
            column("SESSION", "session"),
            column("STATE", "state"),
            column("MEMBER", "member"),
            column("USER", "user"),
            column("ADDRESS", "address"));

    private static final List<Column> ACTIVITY = List.of(
            new Column("AGE", QueryText::sessionAge),
            column("EPHEMERALS", "ephemerals"),
            column("WATCHES", "watches"),
            column("REQ/S", "requests_per_second"));

    private record Column(String heading, Function<Fields, String> cell) {}

    private QueryText() {}

    static List<String> sessions(Fields result) {
        return table(result.rows("sessions"), List.of(CLIENT, ACTIVITY));
    }

    static List<String> session(Fields session) {
        List<Column> details = List.of(
                new Column("CONNECTED", row -> age(row, "connected_millis")),
                new Column("TIMEOUT", row -> row.text("timeout_millis") + " ms"),
                column("LOCAL", "local"));
        List<String> lines = new ArrayList<>(TextTable.lines(Stream.of(CLIENT, ACTIVITY, details)
                .flatMap(List::stream)
                .map(column -> List.of(column.heading(), column.cell().apply(session)))
                .toList()));
        addPaths(lines, "Ephemeral znodes", session.list("ephemeral_paths"), session.number("ephemerals"));
        addPaths(lines, "Watched paths", session.list("watched_paths"), session.number("watched_path_count"));
        return lines;
    }

    private static void addPaths(List<String> lines, String heading, List<?> paths, double total) {
        if (!paths.isEmpty()) {
            lines.add("");
            lines.add(heading + (paths.size() < total ? " (" + paths.size() + " shown):" : ":"));
            paths.forEach(path -> lines.add("  " + Escapes.unprintable(String.valueOf(path))));
        }
    }

    static List<String> owner(Fields result) {
        List<Fields> contenders = result.rows("contenders");
        return contenders.isEmpty()
                ? List.of(cell(result, "path") + " has no owner: neither it nor any of its children is ephemeral.")
                : table(
                        contenders,
                        List.of(
                                List.of(column("ROLE", "role")),
                                CLIENT,
                                List.of(
                                        new Column("ZNODE AGE", row -> age(row, "znode_age_millis")),
                                        column("ZNODE", "znode"))));
    }

    static List<String> slowRequests(Fields result) {
        List<Column> phases = Stream.of("total", "queue", "disk", "quorum", "execution")
                .map(phase -> new Column(phase.toUpperCase(Locale.ROOT), row -> row.text(phase + "_millis") + " ms"))
                .toList();
        List<Fields> requests = result.rows("requests");
        List<String> lines = new ArrayList<>(
                requests.isEmpty()
                        ? List.of("No slow requests.")
                        : table(
                                requests,
                                List.of(
                                        List.of(
                                                new Column("TIME", row -> TextTable.time((long) row.number("time"))),
                                                column("MEMBER", "member")),
                                        phases,
                                        List.of(
                                                column("OPERATION", "operation"),
                                                column("SESSION", "session"),
                                                column("USER", "user"),
                                                column("PATH", "path")))));
        lines.add("");
        lines.add("Slowest recent write to the transaction log:");
        for (Fields member : result.rows("members")) {
            long millis = (long) member.number("slowest_log_write_millis");
            lines.add("  server " + member.text("member") + ": " + (millis == 0 ? "below 5" : millis) + " ms");
        }
        return lines;
    }

    private static List<String> table(List<Fields> rows, List<List<Column>> groups) {
        List<Column> columns = groups.stream().flatMap(List::stream).toList();
        return TextTable.lines(Stream.concat(
                        Stream.of(columns.stream().map(Column::heading).toList()),
                        rows.stream()
                                .map(row -> columns.stream()
                                        .map(column -> column.cell().apply(row))
                                        .toList()))
                .toList());
    }

    private static Column column(String heading, String field) {
        return new Column(heading, row -> cell(row, field));
    }

    private static String cell(Fields row, String field) {
        return row.has(field) ? Escapes.unprintable(row.text(field)) : "-";
    }

    /**
     * Formats the age of a session, or a lower bound for it. A restarted member does not know when a session was created, but the session is older
     * than its connection.
     */
    private static String sessionAge(Fields row) {
        return row.has("age_millis") || !row.has("connected_millis")
                ? age(row, "age_millis")
                : "> " + age(row, "connected_millis");
    }

    private static String age(Fields row, String field) {
        return TextTable.age(row.has(field) ? TimeUnit.MILLISECONDS.toSeconds((long) row.number(field)) : null);
    }
}
