package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.common.ToolException;
import io.zookit.cli.config.ShadowReport.Verdict;
import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.server.data.ShadowRecord;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({
        "19, 'in 19 s. Let it run for at least a day, to cover the daily jobs of your clients'",
        "86399, 'in 23 h. Let it run for at least a day, to cover the daily jobs of your clients'",
        "86400, in 24 h"
    })
    void theDurationChangesOnlyTheExplanation(long seconds, String explanation) throws IOException {
        long nowMillis = 1 + seconds * 1_000;
        ShadowRecord record = ShadowRecord.read(directory).plus(1, 5, 0, false).plus(nowMillis, 0, 0, false);
        StringWriter text = new StringWriter();
        new ShadowReport(record, nowMillis).print(new PrintWriter(text));
        assertTrue(
                text.toString()
                        .strip()
                        .endsWith("READY: the shadow has found no obstacle to a migration " + explanation),
                text::toString);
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
    void shadowInheritsTheAuthorizationPlugins() throws IOException {
        Config shadow = create("shadow", MEMBERS + "plugin.authorization=paths\nauthorization.paths.file=/policy");
        assertEquals(Optional.of("paths"), shadow.text("plugin.authorization"));
        assertEquals(
                "/policy",
                shadow.entry("authorization.paths.file").orElseThrow().value());
    }

    @Test
    void shadowInheritsTheCodecsButNotTheStorageBelowThem() throws IOException {
        Config shadow = create(
                "shadow",
                MEMBERS
                        + "plugin.storage=zip+encrypted+remote\nstorage.encrypted.keyFile=/keys\nstorage.remote.url=db");
        assertEquals(Optional.of("zip+encrypted+mapdb"), shadow.text("plugin.storage"));
        assertEquals(
                "/keys", shadow.entry("storage.encrypted.keyFile").orElseThrow().value());
        assertEquals(Optional.empty(), shadow.entry("storage.remote.url"));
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
                MigrationNotes.of(Config.of(Map.of(
                        "admin.enableServer",
                        "false",
                        "plugin.storage",
                        "mapdb",
                        "limits.dataBytes",
                        "0",
                        "znode.container.maxNeverUsedIntervalMs",
                        "0",
                        "multiRead.maxOps",
                        "0",
                        "multiRead.maxResponseBytes",
                        "0"))));
        assertTrue(notes.contains("admin.enableServer=false") && notes.contains("multiRead.maxOps=1000"), notes);
        String inPlace = MigrationNotes.of(Config.parse("zoo.cfg", MEMBERS + "plugin.storage=files", Map.of()))
                .toString();
        assertTrue(inPlace.contains("heartbeatTimeout") && inPlace.contains("salvage --restored"), inPlace);
    }

    @Test
    void systemPropertiesOfTheMemberAreReportedAsSuch() throws IOException {
        Config member =
                production(MEMBERS, Map.of("jute.maxbuffer", "5000000", "zookeeper.limits.heapBytes", "1073741824"));
        assertEquals(5_000_000, member.juteMaxBufferBytes());
        assertFalse(member.problems().toString().contains("jute.maxbuffer"), member.problems()::toString);
        assertTrue(MigrationNotes.of(member).toString().contains("before the heap is full"));
    }

    @ParameterizedTest
    @CsvSource({
        "sessionRequireClientSASLAuth=yes, NOT_READY, problems",
        "oraclePath=/oracle, NOT_READY, problems",
        "emulate353TTLNodes=true, NOT_READY, problems",
        "forceSync=no, READY, warnings"
    })
    void warningIsAProblemIfTheMigrationWouldCauseAnOutage(String line, Verdict verdict, String field)
            throws IOException {
        Config member = production(MEMBERS + line, Map.of());
        ShadowReport report = new ShadowReport(ShadowRecord.read(directory).plus(1, 5, 0, false), 1);
        report.addConfiguration(member, member.problems());
        report.addConfiguration(member, member.unusedKeys(Set.of()));
        assertEquals(verdict, report.verdict(), report.fields()::toString);
        assertTrue(String.valueOf(report.fields().get(field)).contains(line), report.fields()::toString);
    }

    private Config production(String member, Map<String, String> properties) throws IOException {
        return create("shadow", member, properties).readProduction().orElseThrow();
    }

    private Config create(String name, String member) throws IOException {
        return create(name, member, Map.of()).read(Map.of());
    }

    private ShadowDirectory create(String name, String member, Map<String, String> properties) throws IOException {
        ShadowDirectory shadow = new ShadowDirectory(directory.resolve(name));
        shadow.create(
                ShadowSource.read(
                        Files.writeString(directory.resolve("zoo.cfg"), member).toString(), properties),
                Map.of(),
                true,
                1,
                2,
                Map.of());
        return shadow;
    }
}
