package io.zookit.subtree;

import io.zookit.model.Escapes;
import io.zookit.model.Utf8;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A unified diff of znode data. Time and memory are linear in the size of the data: a changed region that is too large
 * to align is shown as entirely removed and then added. A line ends with LF or CRLF. If the values use both, {@code (CRLF)} marks the
 * latter, so that a change of the line ends is visible.
 *
 * @param lines printable lines that begin with {@code @@}, a space, {@code -} or {@code +}; empty if the data is equal
 * @param binary whether the lines are rows of hexadecimal bytes
 * @param truncated whether lines were omitted or shortened
 */
public record DataDiff(List<String> lines, boolean binary, boolean truncated) {
    private static final int CONTEXT_LINES = 2;
    private static final int ALIGNED_CELLS_MAX = 250_000;
    private static final int ROW_BYTES = 16;

    private static final Pattern BARE_LINE_FEED = Pattern.compile("(?<!\r)\n");

    /** The maximum number of lines to compare. Longer data is compared only near its first difference. */
    private static final int COMPARED_LINES_MAX = 10_000;

    /**
     * Scales the length limit of a line with the size of the diff: a line is shortened if it has more characters than
     * this factor times the maximum number of lines.
     */
    private static final int CHARS_PER_LINE = 10;

    /** Compares two values, either of which may be absent. */
    public static DataDiff of(byte @Nullable [] before, byte @Nullable [] after, int linesMax) {
        byte[] from = before == null ? new byte[0] : before;
        byte[] to = after == null ? new byte[0] : after;
        int mismatch = Arrays.mismatch(from, to);
        if (mismatch < 0) {
            return new DataDiff(List.of(), false, false);
        }
        String fromText = decode(from);
        String toText = decode(to);
        long window = Math.max(COMPARED_LINES_MAX, linesMax);
        if (fromText == null || toText == null) {
            int skipped = Math.max(0, mismatch / ROW_BYTES - CONTEXT_LINES);
            return new Builder(skipped, linesMax).build(rows(from, skipped, window), rows(to, skipped, window), true);
        }
        int equalLines = 0;
        for (int i = 0; i < mismatch; i++) {
            equalLines += from[i] == '\n' ? 1 : 0;
        }
        int skipped = Math.max(0, equalLines - CONTEXT_LINES);
        boolean marksCrLf = BARE_LINE_FEED.matcher(fromText).find()
                || BARE_LINE_FEED.matcher(toText).find();
        return new Builder(skipped, linesMax)
                .build(lines(fromText, skipped, window, marksCrLf), lines(toText, skipped, window, marksCrLf), false);
    }

    /** Returns the whole value as printable lines. */
    public static List<String> printable(byte[] data) {
        String text = decode(data);
        return (text == null ? rows(data, 0, Integer.MAX_VALUE) : lines(text, 0, Integer.MAX_VALUE, false))
                .stream().map(DataDiff::escape).toList();
    }

    /** Replaces control characters other than tab, line separators and invisible format characters with Unicode escapes. */
    public static String escape(String text) {
        return Escapes.matching(text, character -> character != '\t' && Escapes.isUnprintable(character));
    }

    /** Returns the data as text, or {@code null} if it is not UTF-8 or contains a zero byte. */
    private static @Nullable String decode(byte[] data) {
        return Utf8.decode(data).filter(text -> text.indexOf(0) < 0).orElse(null);
    }

    private static List<String> rows(byte[] data, int skipped, long count) {
        List<String> rows = new ArrayList<>();
        for (int start = skipped * ROW_BYTES; start < data.length && rows.size() < count; start += ROW_BYTES) {
            rows.add(HexFormat.ofDelimiter(" ").formatHex(data, start, Math.min(data.length, start + ROW_BYTES)));
        }
        return rows;
    }

    /**
     * Returns a range of the lines of a text. Text that ends with a line feed has an empty last line, so adding or removing the line feed is visible.
     *
     * @param marksCrLf whether a line that ends with CRLF keeps its LF, which no other line contains
     */
    private static List<String> lines(String text, int skipped, long count, boolean marksCrLf) {
        List<String> lines = new ArrayList<>();
        for (int start = 0, number = 0; !text.isEmpty() && start <= text.length() && lines.size() < count; number++) {
            int lineEnd = text.indexOf('\n', start);
            int end = lineEnd < 0 ? text.length() : lineEnd;
            if (number >= skipped) {
                boolean isCrLf = text.startsWith("\r\n", end - 1);
                lines.add(text.substring(start, isCrLf ? end - 1 : end) + (isCrLf && marksCrLf ? "\n" : ""));
            }
            start = end + 1;
        }
        return lines;
    }

    /** One line of the full comparison, with the number of lines before it on each side. */
    private record Edit(char sign, String text, int fromLine, int toLine) {}

    private static final class Builder {
        private final int linesMax;
        private final List<Edit> edits = new ArrayList<>();
        private final List<String> lines = new ArrayList<>();
        private int fromLine;
        private int toLine;
        private long charsLeft;
        private boolean truncated;

        Builder(int skipped, int linesMax) {
            this.linesMax = linesMax;
            this.fromLine = skipped;
            this.toLine = skipped;
            this.charsLeft = (long) linesMax * CHARS_PER_LINE * CHARS_PER_LINE;
        }

        DataDiff build(List<String> from, List<String> to, boolean binary) {
            // A side that fills the compared range may have more lines.
            truncated = Math.max(from.size(), to.size()) == Math.max(COMPARED_LINES_MAX, linesMax);
            int shared = Math.min(from.size(), to.size());
            int head = 0;
            while (head < shared && from.get(head).equals(to.get(head))) {
                add(' ', from.get(head++));
            }
            int tail = 0;
            while (head + tail < shared && from.get(from.size() - 1 - tail).equals(to.get(to.size() - 1 - tail))) {
                tail++;
            }
            align(from.subList(head, from.size() - tail), to.subList(head, to.size() - tail));
            from.subList(from.size() - tail, from.size()).forEach(line -> add(' ', line));
            for (int start = nextChange(0); start < edits.size(); ) {
                start = printHunk(start);
            }
            return new DataDiff(List.copyOf(lines), binary, truncated);
        }

        /** Aligns the lines by their longest common subsequence. */
        private void align(List<String> from, List<String> to) {
            int i = 0;
            int j = 0;
            if ((long) from.size() * to.size() <= ALIGNED_CELLS_MAX && !from.isEmpty() && !to.isEmpty()) {
                // The length of the longest common subsequence of the lines from a and b onward.
                int[][] commonLength = new int[from.size() + 1][to.size() + 1];
                for (int a = from.size() - 1; a >= 0; a--) {
                    for (int b = to.size() - 1; b >= 0; b--) {
                        commonLength[a][b] = same(from.get(a), to.get(b))
                                ? commonLength[a + 1][b + 1] + 1
                                : Math.max(commonLength[a + 1][b], commonLength[a][b + 1]);
                    }
                }
                while (i < from.size() && j < to.size()) {
                    if (same(from.get(i), to.get(j))) {
                        add(' ', from.get(i++));
                        j++;
                    } else if (commonLength[i + 1][j] >= commonLength[i][j + 1]) {
                        add('-', from.get(i++));
                    } else {
                        add('+', to.get(j++));
                    }
                }
            }
            from.subList(i, from.size()).forEach(line -> add('-', line));
            to.subList(j, to.size()).forEach(line -> add('+', line));
        }

        private static boolean same(String one, String other) {
            return one.hashCode() == other.hashCode() && one.equals(other);
        }

        private void add(char sign, String text) {
            edits.add(new Edit(sign, text, fromLine, toLine));
            fromLine += sign == '+' ? 0 : 1;
            toLine += sign == '-' ? 0 : 1;
        }

        private int nextChange(int from) {
            int index = from;
            while (index < edits.size() && edits.get(index).sign() == ' ') {
                index++;
            }
            return index;
        }

        /** Prints the hunk that begins with a change, and returns the index of the first change after it. */
        private int printHunk(int firstChange) {
            int last = firstChange;
            int next = nextChange(last + 1);
            // Changes whose context lines touch or overlap belong to one hunk.
            while (next < edits.size() && next - last <= 2 * CONTEXT_LINES + 1) {
                last = next;
                next = nextChange(last + 1);
            }
            List<Edit> hunk = edits.subList(
                    Math.max(0, firstChange - CONTEXT_LINES), Math.min(edits.size(), last + 1 + CONTEXT_LINES));
            long removed = hunk.stream().filter(edit -> edit.sign() != '+').count();
            long added = hunk.stream().filter(edit -> edit.sign() != '-').count();
            Edit first = hunk.get(0);
            print("@@ -" + (first.fromLine() + Long.signum(removed)) + "," + removed + " +"
                    + (first.toLine() + Long.signum(added)) + "," + added + " @@");
            for (int i = 0; i < hunk.size(); i++) {
                Edit edit = hunk.get(i);
                print(edit.sign() + shortened(edit.text(), counterpart(hunk, i)));
            }
            return next;
        }

        /**
         * Returns the counterpart of a changed line: the added line for a removed one, or the removed line for an added
         * one. Returns the line itself if it has no counterpart.
         */
        private static String counterpart(List<Edit> hunk, int index) {
            char sign = hunk.get(index).sign();
            int other = sign == '-' ? index + 1 : index - 1;
            boolean paired = sign != ' '
                    && other >= 0
                    && other < hunk.size()
                    && hunk.get(other).sign() == (sign == '-' ? '+' : '-');
            return hunk.get(paired ? other : index).text();
        }

        /** Truncates a long line to the part around its first difference, which keeps one-line JSON readable. */
        private String shortened(String line, String other) {
            long charsMax = (long) linesMax * CHARS_PER_LINE;
            if (Math.max(line.length(), other.length()) <= charsMax) {
                return line;
            }
            truncated = true;
            int mismatch = Arrays.mismatch(line.toCharArray(), other.toCharArray());
            int start = (int) Math.max(0, mismatch - charsMax / 4);
            int end = (int) Math.min(line.length(), start + charsMax);
            return (start > 0 ? "..." : "") + line.substring(start, end) + (end < line.length() ? "..." : "");
        }

        private void print(String line) {
            if (lines.size() < linesMax && charsLeft > 0) {
                lines.add(escape(line.replace("\n", " (CRLF)")));
                charsLeft -= line.length();
            } else {
                truncated = true;
            }
        }
    }
}
