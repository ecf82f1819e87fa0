package io.zookit.wire;

import io.zookit.model.ReloadReport;
import java.util.ArrayList;
import java.util.List;

/** Encodes a {@link ReloadReport} as four vectors of strings. Long lists and lines are truncated to fit into a packet. */
public final class ReloadReportCodec {
    private static final int LINES_MAX = 100;
    private static final int LINE_CHARS_MAX = 800;

    private ReloadReportCodec() {}

    /** Writes a report. */
    public static void write(JuteWriter out, ReloadReport report) {
        write(out, report.errors());
        write(out, report.warnings());
        write(out, report.applied());
        write(out, report.needRestart());
    }

    private static void write(JuteWriter out, List<String> lines) {
        int kept = lines.size() <= LINES_MAX ? lines.size() : LINES_MAX - 1;
        out.writeInt(Math.min(lines.size(), LINES_MAX));
        for (String line : lines.subList(0, kept)) {
            out.writeString(line.length() <= LINE_CHARS_MAX ? line : line.substring(0, LINE_CHARS_MAX) + "...");
        }
        if (kept < lines.size()) {
            out.writeString("(" + (lines.size() - kept) + " more)");
        }
    }

    /**
     * Reads a report.
     *
     * @throws WireFormatException if it is malformed
     */
    public static ReloadReport read(JuteReader in) {
        return new ReloadReport(lines(in), lines(in), lines(in), lines(in));
    }

    private static List<String> lines(JuteReader in) {
        List<String> lines = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            lines.add(in.readRequiredString());
        }
        return lines;
    }
}
