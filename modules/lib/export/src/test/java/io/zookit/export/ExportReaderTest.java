package io.zookit.export;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ExportReaderTest {
    private static final String TOP = "{\"path\":\"/\",\"data\":null}\n";
    private static final String END = "{\"zookit\":\"end of export\"}\n";
    private static final String OPEN = "\tworld:anyone:cdrwa\n";

    /** In tree order, which is not the order of {@code sort}. */
    private static final List<String> PATHS = List.of("/", "/db", "/db/host", "/db/port", "/db-old", "/zz");

    private static ExportReader reader(byte[] file) {
        return new ExportReader(ByteSource.of(file), 1 << 20, 1 << 20);
    }

    private static List<String> paths(String file) {
        List<String> paths = new ArrayList<>();
        reader(file.getBytes(UTF_8)).entries().forEachRemaining(entry -> paths.add(entry.relativePath()));
        return paths;
    }

    private static List<String> exportedLines() {
        ExportWriter writer = new ExportWriter();
        List<String> lines = new ArrayList<>();
        PATHS.forEach(path -> lines.add(writer.line(new SubtreeEntry(path, null, Acl.OPEN_UNSAFE, 0))));
        lines.add(writer.closingLine());
        return lines;
    }

    private static void assertRefused(String start, String file) {
        assertRefused(start, file.getBytes(UTF_8));
    }

    private static void assertRefused(String start, byte[] file) {
        String message = String.valueOf(
                assertThrows(ExportException.class, () -> reader(file), start).getMessage());
        assertTrue(message.startsWith(start), message);
    }

    @Test
    void textAppearsAsText() {
        ExportWriter writer = new ExportWriter();
        assertEquals(
                "{\"path\":\"/ä\",\"data\":\"a=\\\"ö\\\"\\r\\n\",\"acl\":[\"world:anyone:r\"],\"counter\":2}\n",
                writer.line(new SubtreeEntry("/ä", "a=\"ö\"\r\n".getBytes(UTF_8), Acl.READ_UNSAFE, 2)));
        assertEquals(
                "{\"path\":\"/\",\"dataBase64\":\"AAAAAQ==\",\"acl\":[]}\n",
                writer.line(new SubtreeEntry("/", new byte[] {0, 0, 0, 1}, List.of(), 0)));
    }

    @Test
    void dataAndAclsRoundTripExactly() {
        List<byte[]> values = new ArrayList<>(Arrays.asList(null, new byte[0], new byte[] {(byte) 0xc3}));
        values.add(new byte[] {(byte) 0xed, (byte) 0xa0, (byte) 0x80});
        for (int character : List.of(0, 0x1b, 0x7f, 0x85, 0x2028, 0x202e, 0xfeff, 0xfffd, 0x1f600)) {
            values.add((Character.toString(character) + " \\u0041 #").getBytes(UTF_8));
        }
        values.add("ü\"".repeat(100_000).getBytes(UTF_8));
        List<Acl> acl = List.of(
                new Acl(0, new Id("digest", "a\\\"\r\n:b")),
                new Acl(-1, Id.ANYONE),
                new Acl(5, new Id("ip", "::1/128")));
        for (byte[] data : values) {
            ExportWriter writer = new ExportWriter();
            String file = writer.line(new SubtreeEntry("/", data, acl, Integer.MAX_VALUE)) + writer.closingLine();
            SubtreeEntry read = reader(file.getBytes(UTF_8)).entries().next();
            assertArrayEquals(data, read.data());
            assertEquals(acl, read.acl());
            assertEquals(Integer.MAX_VALUE, read.counter());
        }
    }

    @Test
    void whatEditorsAddIsIgnored() {
        String file = String.join("", exportedLines());
        for (String end : List.of("\r\n", "\r", " \t\n\n  # comment\n")) {
            assertEquals(PATHS, paths((char) 0xfeff + file.replace("\n", end)));
        }
        assertEquals(PATHS, paths(file.strip()));
        assertEquals(PATHS, paths(file.replace("end of", "start of").replace(":3,", ":3.0,")));
        assertEquals(PATHS, paths(file.replace("]}", "],\"counter\":null}")));
    }

    @Test
    void everyCutIsRefused() {
        byte[] file = String.join("", exportedLines()).strip().getBytes(UTF_8);
        for (int length = 0; length < file.length; length++) {
            assertRefused("line ", Arrays.copyOf(file, length));
        }
    }

    @Test
    void aShuffledFileIsReadUnlessItIsCutBelowItsClosingRecord() {
        Random random = new Random(1);
        for (int i = 0; i < 100; i++) {
            List<String> lines = exportedLines();
            String closing = lines.get(PATHS.size());
            Collections.shuffle(lines, random);
            assertEquals(PATHS, paths(String.join("", lines)));
            for (int length = 1; length < lines.size(); length++) {
                if (!lines.get(length - 1).equals(closing)) {
                    assertRefused("line ", String.join("", lines.subList(0, length)));
                }
            }
        }
    }

    @Test
    void theClosingRecordSurvivesEditsSortingAndAppending() {
        String added = "{\"path\":\"/zzz\",\"data\":\"\"}\n";
        List<String> lines = exportedLines();
        assertEquals(PATHS.size() + 1, paths(String.join("", lines) + added).size());

        lines.remove(2);
        lines.add(added);
        assertRefused("line 6 is the closing record, but not the last", String.join("", lines));
        Collections.sort(lines);
        assertEquals(List.of("/", "/db", "/db/port", "/db-old", "/zz", "/zzz"), paths(String.join("", lines)));
    }

    @Test
    void concatenatedFilesAreRefused() {
        String file = String.join("", exportedLines());
        assertRefused("line 14 repeats the closing record of line 7", file + file);
        assertRefused("line 8 repeats the path / of line 1", file + TOP);
        assertRefused("line 2 repeats the path / of line 1", TOP + file);
    }

    @Test
    void aMistakeIsReportedWithItsLine() {
        Map.ofEntries(
                        Map.entry("{'path':'/a','Data':'x'}", "has the unknown field \"Data\""),
                        Map.entry("{'path':'/a'}", "needs either"),
                        Map.entry("{'path':'/a','data':'','dataBase64':''}", "has both"),
                        Map.entry("{'data':'x'}", "has neither \"path\""),
                        Map.entry("{'path':'/a','data':30}", "needs a string"),
                        Map.entry("{'path':'/a','data':'\\ud800'}", "has half of a surrogate pair"),
                        Map.entry("{'path':'/a','dataBase64':'a b'}", "has invalid Base64"),
                        Map.entry("{'path':'/a','data':'','acl':'world:anyone:r'}", "needs an array"),
                        Map.entry("{'path':'/a','data':'','acl':['world:anyone:x']}", "has an invalid ACL entry"),
                        Map.entry("{'path':'/a','data':'','counter':-1}", "needs an integer"),
                        Map.entry("{'path':'/a','data':'','counter':2147483648}", "needs an integer"),
                        Map.entry("{'path':'/a','path':'/b','data':''}", "is not valid JSON"),
                        Map.entry("{'path':'/a','data':'',}", "is not valid JSON"),
                        Map.entry("{'path':'/a','data':''}{}", "continues after its record"),
                        Map.entry("{", "is cut short"),
                        Map.entry("/a=1", "is not a record"),
                        Map.entry("{'path':'-prod','data':''}", "has an invalid path"),
                        Map.entry("{'path':'/../a','data':''}", "has an invalid path"),
                        Map.entry("{'path':'/a/b','data':''}", "has the path /a/b, but no line has its parent /a;"),
                        Map.entry("{'zookit':'end of export','format':4}", "declares format 4"))
                .forEach((line, problem) ->
                        assertRefused("line 3 " + problem, TOP + "\r\n" + line.replace('\'', '"') + "\n" + END));
        assertRefused("line 1 has the path /a, but no line has its parent /;", TOP.replace("/", "/a") + END);
        assertRefused("line 1 should be a znode", END);
        assertRefused("line 2 is not valid UTF-8", (TOP + TOP.replace("/", "/ä") + END).getBytes(ISO_8859_1));
        assertRefused("line 1 is not valid UTF-8", (TOP + END).getBytes(UTF_16));
    }

    @Test
    void earlierFormatsAreReadInAnyOrderUnlessTheLastLineIsCut() {
        String second = "# znodes 2\n/a\\u005c\tdG9w\t7" + OPEN + "\t-\t0" + OPEN;
        String first = "# znodes 1\n/a\\\tdG9w" + OPEN + "\t-" + OPEN;
        for (String file : List.of(first, second)) {
            Iterator<SubtreeEntry> entries = reader(file.getBytes(UTF_8)).entries();
            assertEquals(Acl.OPEN_UNSAFE, entries.next().acl());
            assertArrayEquals("top".getBytes(UTF_8), entries.next().data());
            assertEquals(List.of("/", "/a\\"), paths(file));
            assertEquals(
                    paths(file), paths(String.join("\n", file.lines().sorted().toList()) + "\n"));
            assertRefused("line 3 does not end with a line break", file.substring(0, file.length() - 3));
        }
    }

    @Test
    void onlyAFileInAnotherOrderNeedsMemoryForItsPaths() {
        List<String> lines = exportedLines();
        ByteSource ordered = ByteSource.of(String.join("", lines).getBytes(UTF_8));
        assertEquals(PATHS.size(), new ExportReader(ordered, 100, 0).znodeCount());
        assertTrue(assertThrows(ExportException.class, () -> new ExportReader(ordered, 10, 0))
                .isTooLarge());

        Collections.reverse(lines);
        ByteSource reversed = ByteSource.of(String.join("", lines).getBytes(UTF_8));
        assertTrue(assertThrows(ExportException.class, () -> new ExportReader(reversed, 100, 0))
                .isTooLarge());
    }
}
