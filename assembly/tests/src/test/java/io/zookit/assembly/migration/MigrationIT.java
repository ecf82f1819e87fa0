package io.zookit.assembly.migration;

import static io.zookit.assembly.fixture.Member.Kind.APACHE;
import static io.zookit.assembly.fixture.Member.Kind.OURS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.faults.Workload;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Ledger;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.Timing;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Migrates an ensemble from Apache ZooKeeper to Zookit and back, one member at a time, while clients write. One member
 * starts empty, one with converted data, and one with its unchanged data.
 */
@Timeout(600)
class MigrationIT {
    private static final int CLIENTS = 3;
    private static final String IN_PLACE = "plugin.storage=files";

    @TempDir
    Path directory = Path.of("");

    private final Map<Integer, String> storages = new HashMap<>();

    @ParameterizedTest
    @MethodSource("io.zookit.apacheserver.ApacheProcess#versions")
    @Tag("premerge")
    void rollingRestartMigratesFromApacheAndBack(String version) throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE, APACHE)
                        .ofVersion(version)
                        .with("snapCount=1000", "quorum.verifyMembers=false")
                        .startAll()
                        .filled("/everything", 200);
                Ledger ledger = Ledger.start(ensemble.connectString(), CLIENTS);
                Workload workload = Workload.start(ensemble, Timing.CHECK, false, 1)) {
            for (int id = 1; id <= 3; id++) {
                ledger.awaitMore(200, ensemble);
                exchange(ensemble, id, OURS);
                workload.awaitWrites(ensemble.members());
            }
            ledger.awaitMore(200, ensemble);
            assertTrue(ensemble.members().stream().allMatch(member -> member.kind() == OURS));
            // Also kills the leader while all members run Zookit.
            Member leader = ensemble.awaitLeader();
            leader.kill();
            ledger.awaitMore(200, ensemble);
            ensemble.start(leader.id(), lines(leader.id()));
            ensemble.awaitAll();
            for (int id = 1; id <= 3; id++) {
                ledger.awaitMore(200, ensemble);
                exchange(ensemble, id, APACHE);
                workload.awaitWrites(ensemble.members());
            }
            ledger.awaitMore(200, ensemble);
            ledger.stop(ensemble);
            workload.stopAndCheck();
            ensemble.assertHolds(ledger, "there and back");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.6.4", "3.7.2", "3.8.8", "3.9.7"})
    void aMemberOfAnOlderVersionIsMigratedInPlaceAndBack(String version) throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE)
                .ofVersion(version)
                .startAll()
                .filled("/before", 20)) {
            for (Member.Kind kind : List.of(OURS, APACHE)) {
                ensemble.member(1).end();
                ensemble.member(1).becomes(kind);
                ensemble.start(1, IN_PLACE);
                ensemble.awaitAll();
                ensemble.filled("/with-" + kind, 20).assertConsistent("with " + kind);
            }
        }
    }

    @Test
    void aSecondMemberMayFailWhileOneIsMigrated() throws Exception {
        try (Ensemble ensemble = Ensemble.of(directory, APACHE, APACHE, APACHE).startAll();
                Ledger ledger = Ledger.start(ensemble.connectString(), CLIENTS)) {
            for (int id = 1; id <= 3; id++) {
                ledger.awaitMore(100, ensemble);
                Member other = ensemble.member(id % 3 + 1);
                ensemble.member(id).kill();
                ensemble.member(id).wipe();
                ensemble.member(id).becomes(OURS);
                // There is no quorum now, and the empty member must not help to form one without the other member's
                // data.
                other.kill();
                ensemble.start(id);
                ensemble.start(other.id());
                ensemble.awaitAll();
            }
            ledger.awaitMore(100, ensemble);
            ledger.stop(ensemble);
            ensemble.assertHolds(ledger, "with a second one");
        }
    }

    private void exchange(Ensemble ensemble, int id, Member.Kind kind) throws Exception {
        Member member = ensemble.member(id);
        member.end();
        member.becomes(kind);
        switch (id) {
            case 1 -> member.wipe();
            case 2 -> convert(ensemble, member);
            default -> storages.put(id, IN_PLACE);
        }
        ensemble.start(id, lines(id));
        ensemble.awaitAll();
    }

    /** Returns the additional configuration lines that the member needs on Zookit. */
    private String[] lines(int id) {
        return storages.containsKey(id) ? new String[] {storages.get(id)} : new String[0];
    }

    private void convert(Ensemble ensemble, Member member) throws Exception {
        String files = "files:" + member.data();
        String mapdb = "mapdb:" + member.data();
        boolean toOurs = member.kind() == OURS;
        Path tool = Distribution.built().directory().resolve("bin/zkTool.sh");
        List<String> command = List.of(tool.toString(), "convert", toOurs ? files : mapdb, toOurs ? mapdb : files);
        try (Running conversion = Running.start(directory, Map.of(), command)) {
            assertEquals(0, conversion.exitCode(), conversion.text() + "\n" + ensemble.text());
        }
    }
}
