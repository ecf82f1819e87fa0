package io.zookit.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ShadowReport.Verdict;
import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.server.repair.ShadowRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShadowReportTest {
    private static final String MEMBERS =
            "dataDir=/absent\ninitLimit=10\nsyncLimit=5\nserver.1=one.invalid:2888:3888\nserver.127=two.invalid:2888:3888\n";

    @TempDir
    Path directory = Path.of("");

    @Test
    void onlyFreshMatchingDigestsAreReady() throws IOException {
        ShadowRecord empty = ShadowRecord.read(directory);
        assertEquals(Verdict.INCONCLUSIVE, new ShadowReport(empty, 1).verdict());
        assertEquals(Verdict.INCONCLUSIVE, new ShadowReport(empty.plus(1, 0, 0, false), 1).verdict());
        assertEquals(Verdict.READY, new ShadowReport(empty.plus(1, 5, 0, false), 1).verdict());
        assertEquals(Verdict.INCONCLUSIVE, new ShadowReport(empty.plus(1, 5, 0, false), 60_000).verdict());
    }

    @Test
    void mismatchSurvivesRestartsAndCountsOnce() throws IOException {
        ShadowRecord.read(directory).plus(1, 5, 6, true).write(directory);
        ShadowRecord restarted =
                ShadowRecord.read(directory).plus(2, 0, 0, false).plus(3, 0, 9, true);
        assertEquals(new ShadowRecord(1, 3, 5, 1, 6, 9, true), restarted);
        assertEquals(Verdict.NOT_READY, new ShadowReport(restarted.plus(4, 1, 0, false), 4).verdict());
        Files.writeString(directory.resolve("shadow-record"), "1 3 5");
        assertThrows(IOException.class, () -> ShadowRecord.read(directory));
    }

    @Test
    void shadowInheritsSecurityButNoPortOrDirectory() throws IOException {
        Config shadow = create(
                "shadow",
                MEMBERS
                        + "dataLogDir=/absent/log\nskipACL=yes\nsecureClientPort=2281\nextendedTypesEnabled=true\nssl.keyStore.password=a\\\\b\\u00e4");
        assertEquals(List.of(), Problem.errorsOf(shadow.problems()));
        assertEquals(directory.resolve("shadow/data"), shadow.dataLogDir());
        assertFalse(shadow.skipAcl() || shadow.clientPort().isPresent());
        assertEquals(Optional.of("a\\b\u00e4"), shadow.text("ssl.keyStore.password"));
        assertEquals(126, shadow.serverId().orElseThrow() & 0xff);
        assertEquals(shadow.serverId(), create("shadow", MEMBERS).serverId());
    }

    @Test
    void unsafeSourcesAndDirectoriesAreRefused() throws IOException {
        assertThrows(ToolException.class, () -> create(".", MEMBERS));
        assertEquals(MEMBERS, Files.readString(directory.resolve("zoo.cfg")));
        assertThrows(ToolException.class, () -> create("shadow", "dataDir=/absent"));
        assertThrows(ToolException.class, () -> create("shadow", MEMBERS.replace("one.invalid", "0.0.0.0")));
        Path data = Files.createDirectory(create("shadow", MEMBERS).dataDir());
        ShadowRecord.read(data).plus(1, 1, 0, false).write(data);
        assertThrows(ToolException.class, () -> create("shadow", MEMBERS.replace("888", "999")));
    }

    @Test
    void notesNameOnlyTheDifferencesThatApply() {
        String notes = MigrationNotes.of(Config.of(Map.of("secureClientPort", "2281", "ssl.protocol", "TLSv1.3")))
                .toString();
        assertTrue(notes.contains("refuses TLS 1.2") && notes.contains("admin.serverAddress"), notes);
        assertEquals(
                List.of(),
                MigrationNotes.of(Config.of(
                        Map.of("admin.enableServer", "false", "plugin.storage", "files", "limits.dataBytes", "0"))));
    }

    private Config create(String name, String member) throws IOException {
        ShadowDirectory shadow = new ShadowDirectory(directory.resolve(name));
        shadow.create(
                ShadowSource.read(
                        Files.writeString(directory.resolve("zoo.cfg"), member).toString(), Map.of()),
                1,
                2,
                Map.of());
        return shadow.read(Map.of());
    }
}
