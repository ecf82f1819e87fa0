package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.wire.MembershipText;
import io.zookit.zab.membership.Membership;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The content of the configuration files after a reconfiguration. */
class MembershipFilesTest {
    private static final Membership TWO = Membership.parse(
            "server.1=a:1:2:participant;0.0.0.0:2181\nserver.2=b:1:2:participant;0.0.0.0:2181\nversion=500000007");

    @TempDir
    private Path directory;

    private Path config(String text) throws IOException {
        return Files.writeString(directory.resolve("zoo.cfg"), text);
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void theMembersMoveOutOfTheStaticFileAndTheRestStays() throws IOException {
        String before = "# the cluster\ntickTime=2000\nserver.1 = a:1:2\nserver.2=\\\n  b:1:2\ngroup.1=1:2\n"
                + "weight.1=3\nclientPort=2181\nserver.name=kept\n";
        Path config = config(before);
        new MembershipFiles(config).write(TWO, false);
        Path dynamic = directory.resolve("zoo.cfg.dynamic.500000007");
        assertEquals(
                "# the cluster\ntickTime=2000\nclientPort=2181\nserver.name=kept\ndynamicConfigFile=" + dynamic + "\n",
                Files.readString(config));
        assertEquals(
                "server.1=a:1:2:participant;0.0.0.0:2181\nserver.2=b:1:2:participant;0.0.0.0:2181",
                Files.readString(dynamic));
        assertEquals(before, Files.readString(directory.resolve("zoo.cfg.bak")));
        assertEquals(List.of("zoo.cfg", "zoo.cfg.bak", "zoo.cfg.dynamic.500000007"), names());
    }

    /** A later reconfiguration may give this server another role, which the file would contradict. */
    @Test
    void theRoleOfThisServerMovesOutWithItsLine() throws IOException {
        Path config = config("peerType=observer\nserver.1=a:1:2\npeerType = participant\ninitLimit=5\n");
        new MembershipFiles(config).write(TWO, false);
        assertEquals(
                "initLimit=5\ndynamicConfigFile=" + directory.resolve("zoo.cfg.dynamic.500000007") + "\n",
                Files.readString(config));
    }

    @Test
    void aByteOrderMarkHidesNoServerLine() throws IOException {
        Path config = config("\ufeffserver.1=a:1:2\nclientPort=2181\n");
        new MembershipFiles(config).write(TWO, false);
        assertEquals(
                "clientPort=2181\ndynamicConfigFile=" + directory.resolve("zoo.cfg.dynamic.500000007") + "\n",
                Files.readString(config));
        byte[] wide = "server.1=a:1:2\n".getBytes(StandardCharsets.UTF_16);
        Files.write(config, wide);
        new MembershipFiles(config).write(TWO.withVersion(0x600000001L), false);
        assertArrayEquals(wide, Files.readAllBytes(config));
    }

    @Test
    void clientPortMovesToTheDynamicFileWhenMembersDeclareIt() throws IOException {
        Path config = config("clientPort=2181\nclientPortAddress=h\nsecureClientPort=2281\n");
        new MembershipFiles(config).write(TWO, true);
        assertEquals(
                "secureClientPort=2281\ndynamicConfigFile=" + directory.resolve("zoo.cfg.dynamic.500000007") + "\n",
                Files.readString(config));
    }

    @Test
    void theNextVersionReplacesTheNameAndKeepsTheFirstBackup() throws IOException {
        Path config = config("server.1=a:1:2\n");
        MembershipFiles files = new MembershipFiles(config);
        files.write(TWO, false);
        files.write(TWO.withVersion(0x600000001L), false);
        assertEquals(
                "dynamicConfigFile=" + directory.resolve("zoo.cfg.dynamic.600000001") + "\n", Files.readString(config));
        assertEquals("server.1=a:1:2\n", Files.readString(directory.resolve("zoo.cfg.bak")));
    }

    /** The static file may hold the passwords of key stores. */
    @Test
    void writtenFilesInheritTheStaticFilesPermissions() throws IOException {
        Path config = config("server.1=a:1:2\nssl.keyStore.password=secret\n");
        Files.setPosixFilePermissions(config, PosixFilePermissions.fromString("rw-------"));
        Path left = Files.writeString(directory.resolve("zoo.cfg.tmp"), "left by a crash");
        Files.setPosixFilePermissions(left, PosixFilePermissions.fromString("rw-r--r--"));
        new MembershipFiles(config).write(TWO, false);
        assertEquals(List.of("zoo.cfg", "zoo.cfg.bak", "zoo.cfg.dynamic.500000007"), names());
        for (String name : names()) {
            assertEquals(
                    "rw-------",
                    PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name))),
                    name);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# generated\n", "dataDir=/data\npeerType=observer\n"})
    void aFileThatIsBeingWrittenInPlaceLosesNothing(String firstPart) throws IOException {
        Path config = config("server.1=a:1:2\n");
        MembershipFiles files = new MembershipFiles(config);
        files.write(TWO, false);
        try (Writer editor = Files.newBufferedWriter(config)) {
            editor.append(firstPart).flush();
            files.write(TWO.withVersion(0x600000001L), false);
            editor.append("server.1=a:1:2\ninitLimit=7\n");
        }
        assertEquals(firstPart + "server.1=a:1:2\ninitLimit=7\n", Files.readString(config));
        assertEquals("server.1=a:1:2\n", Files.readString(directory.resolve("zoo.cfg.bak")));
    }

    @Test
    void anEditDuringTheUpdateIsKept() throws IOException {
        Path config = config("server.1=a:1:2\n");
        String edited = "server.1=a:1:2\ninitLimit=7\n";
        new MembershipFiles(config, () -> assertDoesNotThrow(() -> config(edited))).write(TWO, false);
        assertEquals(
                "initLimit=7\ndynamicConfigFile=" + directory.resolve("zoo.cfg.dynamic.500000007") + "\n",
                Files.readString(config));
        assertEquals(edited, Files.readString(directory.resolve("zoo.cfg.bak")));
    }

    @Test
    void aFileThatKeepsChangingIsLeftToItsEditor() throws IOException {
        StringBuilder text = new StringBuilder("server.1=a:1:2\n");
        Path config = config(text.toString());
        new MembershipFiles(
                        config,
                        () -> assertDoesNotThrow(
                                () -> config(text.append("# more\n").toString())))
                .write(TWO, false);
        assertEquals(text.toString(), Files.readString(config));
        assertFalse(names().contains("zoo.cfg.tmp"));
    }

    @Test
    void missingFileIsTolerated() throws IOException {
        new MembershipFiles(directory.resolve("nowhere").resolve("zoo.cfg")).write(TWO, false);
        assertFalse(Files.exists(directory.resolve("nowhere")));
    }

    @Test
    void versionIsParsedFromTheFileName() {
        assertEquals(0x500000007L, MembershipText.versionOfFile("/etc/zoo.cfg.dynamic.500000007"));
        assertEquals(0, MembershipText.versionOfFile("/etc/zoo.cfg.dynamic"));
        assertEquals(0, MembershipText.versionOfFile(""));
    }
}
