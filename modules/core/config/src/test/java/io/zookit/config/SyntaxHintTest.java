package io.zookit.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Common encodings and syntax mistakes in configuration files. */
class SyntaxHintTest {
    private static final String PLAIN = "# the cluster\ntickTime=2000\ndataDir=/data\nclientPort=2181\n";

    @TempDir
    private Path directory;

    private Config read(byte[] content) throws IOException {
        Path file = Files.write(directory.resolve("zoo.cfg"), content);
        return Config.read(List.of(file.toString()), Map.of());
    }

    private Config read(String text) throws IOException {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    private void assertOnly(String message, String lines) throws IOException {
        assertEquals(
                List.of(message),
                read(lines).problems().stream().map(Problem::message).toList());
    }

    @Test
    void theMarkOfUtf8AndAnyLineEndsAreRead() throws IOException {
        for (String text : List.of(PLAIN, PLAIN.replace("\n", "\r\n"), PLAIN.replace("\n", "\r"))) {
            Config config = read(("\ufeff" + text).getBytes(StandardCharsets.UTF_8));
            assertEquals(List.of(), config.problems());
            assertEquals(List.of(), config.unusedKeys(Set.of()));
            assertEquals(2000, config.tickTimeMillis());
        }
    }

    @Test
    void utf16IsRefusedByName() throws IOException {
        List<String> errors =
                Problem.errorsOf(read(PLAIN.getBytes(StandardCharsets.UTF_16)).problems());
        assertTrue(errors.get(0).contains("it is encoded in UTF-16"), errors::toString);
    }

    @Test
    void aByteOrderMarkInTheDynamicFileIsSkipped() throws IOException {
        Path dynamic = Files.writeString(
                directory.resolve("members"), "\ufeff# members\nserver.1=127.0.0.1:2888:3888;127.0.0.1:2181\n");
        Config config = read("dataDir=/data\ndynamicConfigFile=" + dynamic + "\n");
        assertEquals(List.of(), config.problems());
        assertEquals(1, config.ensemble().members().size());
    }

    @Test
    void binaryOrOversizedFileIsRejected() throws IOException {
        assertTrue(read(new byte[] {'a', 0, 0, 0, 1, 2})
                .problems()
                .get(0)
                .message()
                .contains("binary data"));
        assertTrue(read(new byte[(16 << 20) + 1]).problems().get(0).message().contains("larger than 16 MB"));
    }

    @Test
    void nonAsciiPathsAreReadAsLatin1WithAWarning() throws IOException {
        Config config = read("dataDir=/donn\u00e9es\nclientPort=1\n");
        assertEquals(Path.of("/donn\u00c3\u00a9es"), config.dataDir());
        assertEquals(
                List.of(Problem.warning(
                        "zoo.cfg:1 dataDir=/donn\u00e9es: non-ASCII characters are read as ISO 8859-1 in this file, so the"
                                + " directory is named /donn\u00c3\u00a9es. To change that, rename the directory and write each such"
                                + " character as \\uXXXX.")),
                config.problems());
        assertEquals(List.of(), read("dataDir=/donn\\u00e9es\nclientPort=1\n").problems());
        byte[] chinese = "# \u6570\u636e\ndataDir=/data\nclientPort=1\n".getBytes(Charset.forName("GBK"));
        assertEquals(List.of(), read(chinese).problems());
    }

    @Test
    void aTrailingCommentIsReported() throws IOException {
        assertOnly(
                "zoo.cfg:2 clientPort=2181 # \u7aef\u53e3: expected a whole number from 0 to 65535. A comment needs a line of its own; here"
                        + " it is part of the value.",
                "dataDir=/data\nclientPort=2181 # \u7aef\u53e3\n");
        assertOnly(
                "zoo.cfg:1 dataDir=/data # snapshots: A comment needs a line of its own; here it is part of the value.",
                "dataDir=/data # snapshots\nclientPort=2181\n");
    }

    @Test
    void quotesAndPlaceholdersAreNamed() throws IOException {
        assertOnly(
                "zoo.cfg:1 dataDir=\"/data\": The quotes are part of the value. Remove them.",
                "dataDir=\"/data\"\nclientPort=2181\n");
        for (String placeholder : List.of("${base}", "{{ base }}", "$HOME", "<%= base %>", "@BASE@", "%BASE%")) {
            assertOnly(
                    "zoo.cfg:1 dataDir=" + placeholder + "/data: " + placeholder
                            + " was never replaced, and this file does not expand variables. Write the literal value.",
                    "dataDir=" + placeholder + "/data\nclientPort=2181\n");
        }
        assertOnly(
                "zoo.cfg:1 dataDir=~/data: ~ is not expanded to a home directory. Use the full path.",
                "dataDir=~/data\nclientPort=2181\n");
        assertTrue(read(PLAIN + "{% for x in y %}\n")
                .unusedKeys(Set.of())
                .get(0)
                .message()
                .contains("a template line that was never filled in"));
    }

    @Test
    void invisibleCharactersAreNamed() throws IOException {
        assertOnly(
                "zoo.cfg:2 clientPort=2181\u00a0: expected a whole number from 0 to 65535. There is an invisible character (U+00A0) in the"
                        + " value. Remove it.",
                "dataDir=/data\nclientPort=2181\u00a0\n");
        assertTrue(read(PLAIN + "\u00a0snapCount=7\n")
                .unusedKeys(Set.of())
                .get(0)
                .message()
                .contains("an invisible character (U+00A0) in the key"));
    }

    @Test
    void droppedBackslashesAreReported() throws IOException {
        assertOnly(
                "zoo.cfg:1 dataDir=D:zookeeperdatazoo-1: backslashes are escape characters in this file. Write"
                        + " dataDir=D:/zookeeper/data/zoo-1.",
                "dataDir=D:\\zookeeper\\data\\zoo-1\nclientPort=2181\n");
        assertTrue(read("dataDir=D:\\temp\\new\nclientPort=1\n")
                .problems()
                .get(0)
                .message()
                .endsWith("D:/temp/new."));
        assertEquals(List.of(), read("dataDir=/a\\:b\nclientPort=1\n").problems());
    }

    @Test
    void aLinkCheckedOutAsTextIsNamed() throws IOException {
        assertEquals(
                List.of(Problem.error(directory.resolve("zoo.cfg")
                        + ": contains only the path ../conf/zoo.cfg: it is a symbolic link that was checked out as text."
                        + " Replace the link with the file.")),
                read("../conf/zoo.cfg").problems());
    }

    @Test
    void weightsNeedGroups() throws IOException {
        String servers = "initLimit=5\nsyncLimit=2\nserver.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\n";
        assertEquals(
                List.of("zoo.cfg:10 weight.1=3: weights apply only within groups, and there is no group line. Add"
                        + " group.1=1:2:3 and so on, or remove the weights."),
                Problem.errorsOf(read(PLAIN + servers + "weight.1=3\n").problems()));
        assertEquals(
                List.of("zoo.cfg:9 server.3=c:1:2: is not in a group, but other servers are. Add 3 to a group line."),
                Problem.errorsOf(read(PLAIN + servers + "group.1=1:2\n").problems()));
    }
}
