package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.AclText;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.Parser.ParseContext;
import org.junit.jupiter.api.Test;

/** Quoting, completion and the syntax of ACLs. */
class LineSyntaxTest {
    @Test
    void backslashesAndInnerQuotesAreLiteral() {
        assertEquals(
                List.of("{\"a\":1}", "a\\b", "a\\\\b", "C:\\dir\\", "next word", "\\\""),
                Arguments.split("{\"a\":1} a\\b \"a\\\\b\" \"C:\\dir\\\" \"next word\" '\\\"'"));
    }

    @Test
    void escapedQuotesEnableEscapes() {
        assertEquals(List.of("a \" b\\c\\n", "d"), Arguments.split("\"a \\\" b\\\\c\\n\" d"));
    }

    @Test
    void quotedPathContinuesAfterItsQuote() {
        assertEquals(List.of("/a b", "a b/c"), Arguments.split("\"/a \"b \"a b\"/c"));
        assertEquals(List.of("/a b/c"), Arguments.split("\"/a b\"/c"));
    }

    @Test
    void invalidQuotingIsRejected() {
        for (String line : List.of("\"a b", "'a", "\"a\"b", "\"{\\\"a\\\": 1}", "\"a\"/b\"")) {
            assertThrows(CommandException.class, () -> Arguments.split(line), line);
        }
    }

    @Test
    void quotedTextIsReadBack() {
        Random random = new Random(1);
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(random.nextInt(7), 0, 6).forEach(index -> text.append("a/ \"'\\".charAt(index)));
            String line = "get " + LineSyntax.quote(text.toString()) + " -s";
            assertEquals(List.of("get", text.toString(), "-s"), Arguments.split(line), line);
        }
    }

    @Test
    void completionReplacesTheWholeQuotedWord() {
        for (String typed : List.of("\"/a b/c", "\"/a b\"/c")) {
            String line = "get " + typed;
            CompletingParsedLine parsed =
                    (CompletingParsedLine) new CompletionParser().parse(line, line.length(), ParseContext.COMPLETE);
            assertEquals(List.of("get", "/a b/c"), parsed.words());
            assertEquals(typed.length(), parsed.rawWordLength());
            assertEquals("\"/a b/cd\"", parsed.escape("/a b/cd", false).toString());
        }
    }

    @Test
    void completionInsideQuotesReplacesTheClosingQuote() {
        CompletingParsedLine parsed =
                (CompletingParsedLine) new CompletionParser().parse("get \"/a b\" -s", 9, ParseContext.COMPLETE);
        assertEquals("/a b", parsed.word());
        assertEquals(5, parsed.rawWordCursor());
        assertEquals(6, parsed.rawWordLength());
    }

    @Test
    void completionKeepsTheCommonPrefixOfManyChildren() {
        List<String> names =
                IntStream.range(10_000, 15_000).mapToObj(number -> "n" + number).toList();
        List<String> offered = WordCompleter.offered(names, "n");
        assertEquals(1000, offered.size());
        assertTrue(offered.containsAll(List.of("n10000", "n14999")));
    }

    @Test
    void aDigestIdWithAPasswordIsRefused() {
        assertThrows(
                IllegalArgumentException.class, () -> TextFormats.accessList("world:anyone:r,digest:ann:secret:cdrwa"));
    }

    @Test
    void x509SubjectMayContainCommas() {
        List<String> entries = List.of(
                "x509:CN=app,OU=ops,O=Example\\, Inc,C=US:cdrwa",
                "world:anyone:r",
                "x509:CN=b, O=Example\\,Ltd:rw",
                "x509:CN=c:r");
        List<Acl> acl = TextFormats.accessList(String.join(",", entries));
        assertEquals(
                entries,
                acl.stream()
                        .map(entry -> entry.id().scheme() + ":" + entry.id().id() + ":"
                                + AclText.letters(entry.permissions()))
                        .toList());
        for (String wrong : List.of("x509:CN=a,world:anyone:r", "x509:CN=a:r,junk", "world:anyone:r,O=b:r")) {
            assertThrows(CommandException.class, () -> TextFormats.accessList(wrong), wrong);
        }
    }

    @Test
    void anIdCannotForgeAnAclEntry() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TextFormats.print(
                new Acl(Permissions.READ, new Id("digest", "a\n: cdrwa\r")),
                new PrintStream(out, true, StandardCharsets.UTF_8));
        assertEquals(
                List.of("'digest,'a\\u000a: cdrwa\\u000d", ": r"),
                out.toString(StandardCharsets.UTF_8).lines().toList());
    }
}
