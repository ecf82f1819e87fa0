package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.zookit.cli.ToolRun;
import io.zookit.integrity.StoredValues;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.spi.consensus.Role;
import io.zookit.wire.MemberRecord;
import io.zookit.wire.MembershipText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Server 1 leaves a history with a later epoch and another membership, and joins the ensemble that {@code resync} has checked. */
@Tag("slow")
class ResyncTest {
    @TempDir
    Path directory;

    private final Znodes znodes = new Znodes();

    /** Forces the quorum on server 1, which is then stopped and lists only itself. Returns its original lines. */
    private List<String> fork(Ensemble ensemble, int size, int... others) throws IOException {
        ensemble.start(IntStream.rangeClosed(1, size).toArray());
        znodes.write(ensemble.server(1), 3);
        ensemble.awaitStored();
        ensemble.stop();
        Server forced = ensemble.server(1);
        List<String> lines = forced.config().entries().stream()
                .filter(entry -> entry.key().startsWith("server."))
                .map(entry -> entry.key() + "=" + entry.value())
                .sorted()
                .toList();
        forced.tool("force-quorum", "--yes").expect(0, "is now the only voter");
        IntStream.rangeClosed(2, size).forEach(id -> forced.set("server." + id, null));
        forced.set("server.1", lines.get(0).replace(":observer", "").split("=")[1]);
        forced.start().awaitServing().stop();
        ensemble.start(others);
        znodes.write(ensemble.server(2), 3);
        return lines;
    }

    private Ensemble ensemble(int size, String key, Object value) throws IOException {
        Ensemble ensemble = new Ensemble(directory, Layout.MAPDB, size);
        IntStream.rangeClosed(1, size).forEach(id -> ensemble.server(id).set(key, value));
        return ensemble;
    }

    private static long epoch(Server server) {
        return MemberStatus.parse(server.command("memb")).orElseThrow().epoch();
    }

    private static MemberRecord values(Server server) {
        return StoredValues.read(StoredValues.withoutOpening(server.storage()), "");
    }

    /** Asserts that the member joins without an election, also after a restart, and that the ensemble survives a restart of each other member. */
    private void assertJoins(Ensemble ensemble, Role role) {
        Server member = ensemble.server(1);
        long epoch = epoch(ensemble.server(2));
        for (int start = 0; start < 2; start++) {
            member.stop();
            znodes.assertComplete(member.start());
            assertEquals(role, member.role());
            assertEquals(epoch, epoch(member));
        }
        for (int id = 2; id <= 3; id++) {
            ensemble.server(id).stop();
            znodes.write(ensemble.server(id).start(), 1);
        }
        member.stop();
        znodes.assertComplete(member.start());
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false"})
    void aMemberThatListsOnlyItselfJoins(boolean observer, boolean dynamicFile) throws IOException {
        try (Ensemble ensemble = ensemble(3, "reconfigEnabled", true)) {
            Server member = ensemble.server(1);
            String own = member.config().entry("server.1").orElseThrow().value();
            if (observer) {
                IntStream.rangeClosed(1, 3).forEach(id -> ensemble.server(id).set("server.1", own + ":observer"));
            }
            fork(ensemble, 3, 2, 3);
            if (dynamicFile) {
                Path file = Files.writeString(directory.resolve("zoo.cfg.dynamic.7000000001"), "server.1=" + own);
                member.set("server.1", null).set("dynamicConfigFile", file);
            }
            member.tool("resync", "--server", ensemble.addresses()).expect(0, "Start the server");

            assertEquals(epoch(ensemble.server(2)), values(member).highestEpoch());
            assertEquals(
                    Set.of(1L, 2L, 3L),
                    MembershipText.parse(values(member).membership()).servers().keySet());
            assertJoins(ensemble, observer ? Role.OBSERVING : Role.FOLLOWING);
        }
    }

    @Test
    void theCommandsOfAPlanReturnAMemberThatHasRunStandalone() throws IOException {
        try (Ensemble ensemble = ensemble(3, "reconfigEnabled", false)) {
            ensemble.start(1, 2, 3);
            znodes.write(ensemble.server(1), 3);
            Server member = ensemble.server(1);
            member.tool("resync", "--dry-run").expect(0, "can be moved");
            member.tool("resync", "--force").expect(3, "is in use");
            List<String> lines = member.config().entries().stream()
                    .filter(entry -> entry.key().startsWith("server."))
                    .map(entry -> entry.key() + "=" + entry.value())
                    .toList();
            member.stop();
            lines.forEach(line -> member.set(line.split("=")[0], null));
            member.set("standaloneEnabled", true).start().awaitStatus("fork=none");
            member.stop();

            member.tool("set-members", "server.1=HOST:QUORUM_PORT:ELECTION_PORT")
                    .expect(2, "Nothing was changed");
            member.tool("set-members", "--dry-run", "server.1=HOST:QUORUM_PORT:ELECTION_PORT")
                    .expect(2, "Nothing was changed");
            member.tool("set-members", "dataDir=/elsewhere").expect(2, "is not a server.N");
            member.tool("set-members", lines.toArray(String[]::new)).expect(0, "The old configuration is kept");
            member.tool("resync", "--force").expect(0, "The old data is kept");
            assertEquals(0, values(member).highestEpoch());
            lines.forEach(line -> member.set(line.split("=")[0], line.split("=")[1]));
            assertJoins(ensemble, Role.FOLLOWING);
        }
    }

    @Test
    void withoutReconfigurationTheMemberWaitsForThePrintedLines() throws IOException {
        try (Ensemble ensemble = ensemble(3, "reconfigEnabled", false)) {
            List<String> lines = fork(ensemble, 3, 2, 3);
            Server member = ensemble.server(1);
            member.tool("resync", "--server", ensemble.addresses()).expect(0, lines.get(2));
            member.start().awaitStatus("wait_reason=missing_data");
            assertEquals(Role.LOOKING, member.role());

            lines.forEach(line -> member.set(line.split("=")[0], line.split("=")[1]));
            assertJoins(ensemble, Role.FOLLOWING);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theEpochIsLoweredAtOnceOnlyIfEveryOtherVoterServes(boolean allServe) throws IOException {
        try (Ensemble ensemble = ensemble(5, "reconfigEnabled", true)) {
            fork(ensemble, 5, IntStream.rangeClosed(2, allServe ? 5 : 4).toArray());
            Server member = ensemble.server(1).set("initLimit", 1);
            assertNotEquals(epoch(ensemble.server(2)), values(member).highestEpoch());

            ToolRun run = member.tool("resync", "--server", ensemble.addresses());
            run.expect(0, "Start the server");
            assertEquals(!allServe, run.output().contains("Waiting 2000 ms (initLimit)"), run.output());
            assertEquals(epoch(ensemble.server(2)), values(member).highestEpoch());
        }
    }
}
