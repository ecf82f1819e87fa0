package io.zookit.cli.monitor;

import io.zookit.cli.common.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats tables and their cells for a terminal. */
final class TextTable {
    private TextTable() {}

    /** Aligns the columns. The first row holds the headings. */
    static List<String> lines(List<List<String>> rows) {
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < widths.length; column++) {
                String text = row.get(column);
                line.append(text).append(" ".repeat(widths[column] - text.length() + 2));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    static String age(@Nullable Long seconds) {
        return seconds == null ? "-" : Timestamps.format(Duration.ofSeconds(seconds));
    }

    static String time(long millis) {
        return Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
