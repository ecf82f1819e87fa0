package io.zookit.subtree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DataDiffTest {
    private static DataDiff diff(String before, String after, int linesMax) {
        return DataDiff.of(before.getBytes(StandardCharsets.UTF_8), after.getBytes(StandardCharsets.UTF_8), linesMax);
    }

    @Test
    void applyingADiffYieldsTheNewText() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        for (int round = 0; round < 500; round++) {
            List<String> before = random.ints(1 + random.nextInt(40), 0, 9)
                    .mapToObj(Integer::toString)
                    .toList();
            List<String> after = new ArrayList<>(before);
            for (int edit = random.nextInt(4); edit > 0; edit--) {
                after.add(random.nextInt(after.size() + 1), "n" + edit);
                after.remove(random.nextInt(after.size()));
            }
            DataDiff diff = diff(String.join("\n", before), String.join("\n", after), Integer.MAX_VALUE);
            assertFalse(diff.truncated());
            assertEquals(after, patch(before, diff.lines()), "seed " + seed);
        }
    }

    private static List<String> patch(List<String> before, List<String> diff) {
        List<String> result = new ArrayList<>();
        int next = 0;
        for (String line : diff) {
            if (line.startsWith("@@")) {
                int start = Integer.parseInt(line.replaceFirst("@@ -(\\d+),.*", "$1")) - 1;
                result.addAll(before.subList(next, start));
                next = start;
                continue;
            }
            if (line.charAt(0) != '+') {
                assertEquals(before.get(next++), line.substring(1));
            }
            if (line.charAt(0) != '-') {
                result.add(line.substring(1));
            }
        }
        result.addAll(before.subList(next, before.size()));
        return result;
    }

    @Test
    void aLongLineIsTruncatedAroundItsDifference() {
        DataDiff diff = diff("x".repeat(50_000) + "old", "x".repeat(50_000) + "new", 40);
        assertTrue(diff.truncated());
        assertTrue(diff.lines().get(1).matches("-\\.\\.\\.x{100}old"), diff.lines()::toString);
        assertTrue(diff.lines().get(2).matches("\\+\\.\\.\\.x{100}new"), diff.lines()::toString);
    }

    @Test
    void largeValuesYieldABoundedDiff() {
        Random random = new Random(1);
        String one = random.ints(300_000, 0, 99).mapToObj(Integer::toString).collect(Collectors.joining("\n"));
        String other = random.ints(300_000, 0, 99).mapToObj(Integer::toString).collect(Collectors.joining("\n"));
        DataDiff diff = diff(one, other, 40);
        assertEquals(40, diff.lines().size());
        assertTrue(diff.truncated());
    }

    @Test
    void binaryDataIsComparedInRows() {
        byte[] before = new byte[1_000_000];
        byte[] after = before.clone();
        after[999_999] = 1;
        DataDiff diff = DataDiff.of(before, after, 40);
        assertTrue(diff.binary());
        assertEquals("@@ -62498,3 +62498,3 @@", diff.lines().get(0));
        assertEquals("+" + "00 ".repeat(15) + "01", diff.lines().get(4));
    }

    @Test
    void crLfEndsALine() {
        assertEquals(diff("a\nb\n\nc", "a\nB\n\nc\n", 40), diff("a\r\nb\r\n\r\nc", "a\r\nB\r\n\r\nc\r\n", 40));
        assertEquals(
                List.of("@@ -0,0 +1,2 @@", "+a", "+b"), diff("", "a\r\nb", 40).lines());
        assertEquals(List.of("", "a", "b"), DataDiff.printable("\r\na\r\nb".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aChangeOfLineEndsIsVisible() {
        assertEquals(
                List.of("@@ -1,2 +1,2 @@", "-a (CRLF)", "+a", " b"),
                diff("a\r\nb", "a\nb", 40).lines());
    }

    @Test
    void aCarriageReturnThatEndsNoLineIsEscaped() {
        assertEquals(
                List.of("a\\u000db\\u000d", "c\\u000d"),
                DataDiff.printable("a\rb\r\r\nc\r".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aFinalLineFeedIsVisible() {
        assertEquals(List.of("@@ -1,1 +1,2 @@", " a", "+"), diff("a", "a\n", 40).lines());
    }
}
