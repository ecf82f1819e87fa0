package io.zookit.cli.monitor;

import io.zookit.health.LoadQueries;
import io.zookit.model.Escapes;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Formats the response of the admin command {@code top} as one table per list. */
final class TopText {
    private TopText() {}

    /** @param all whether to add the lists beyond {@link LoadQueries#FIRST} */
    static String of(String server, Map<?, ?> answer, boolean all) {
        StringBuilder text = new StringBuilder(server);
        if (answer.get("seconds") instanceof Number seconds) {
            text.append(", requests of the last ").append(seconds.longValue()).append(" seconds");
        }
        text.append('\n');
        Stream.concat(
                        LoadQueries.FIRST.stream(),
                        answer.keySet().stream().map(String::valueOf).filter(name -> all && name.contains("_by_")))
                .distinct()
                .forEach(name -> {
                    StringBuilder rows = new StringBuilder();
                    if (answer.get(name) instanceof List<?> list) {
                        list.forEach(row -> append(rows, row));
                    }
                    text.append(rows.isEmpty() ? "" : "\n" + name.replace('_', ' ') + "\n" + rows);
                });
        if (!answer.containsKey("users_by_watches")) {
            text.append("\nTo see users and all paths, provide an operator's credentials (--auth or --cert).\n");
        }
        return text + (all ? "" : "\n--all adds the rankings by bytes, watches and size.\n");
    }

    private static void append(StringBuilder text, Object row) {
        if (row instanceof Map<?, ?> fields
                && fields.get("value") instanceof Number value
                && value.doubleValue() != 0) {
            boolean whole = value.doubleValue() == value.longValue();
            text.append(String.format(Locale.ROOT, whole ? "%,14.0f" : "%,14.1f", value.doubleValue()))
                    .append("  ")
                    .append(Escapes.unprintable(String.valueOf(fields.get("name"))))
                    .append('\n');
        }
    }
}
