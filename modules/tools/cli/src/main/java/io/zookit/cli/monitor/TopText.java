package io.zookit.cli.monitor;

import io.zookit.model.Escapes;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Formats the response of the admin command {@code top} as one table per list. */
final class TopText {
    private TopText() {}

    static String of(String server, Map<?, ?> answer) {
        StringBuilder text = new StringBuilder(server);
        if (answer.get("seconds") instanceof Number seconds) {
            text.append(", requests of the last ").append(seconds.longValue()).append(" seconds");
        }
        text.append('\n');
        answer.forEach((name, value) -> {
            if (value instanceof List<?> rows && !rows.isEmpty() && !name.equals("missing")) {
                text.append('\n').append(name.toString().replace('_', ' ')).append('\n');
                rows.forEach(row -> append(text, row));
            }
        });
        return text.toString();
    }

    private static void append(StringBuilder text, Object row) {
        if (row instanceof Map<?, ?> fields && fields.get("value") instanceof Number value) {
            boolean whole = value.doubleValue() == value.longValue();
            text.append(String.format(Locale.ROOT, whole ? "%,14.0f" : "%,14.1f", value.doubleValue()))
                    .append("  ")
                    .append(Escapes.unprintable(String.valueOf(fields.get("name"))))
                    .append('\n');
        }
    }
}
