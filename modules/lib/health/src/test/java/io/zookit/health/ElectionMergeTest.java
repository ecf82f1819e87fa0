package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.Election;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.Endpoint;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ElectionMergeTest {
    private static Election joined(long member, long startMillis, long epoch) {
        return waited(member, startMillis, startMillis + 5, epoch, null);
    }

    private static Election waited(long member, long startMillis, long endMillis, long epoch, Long leader) {
        return new Election(member, startMillis, "reason", new Election.Result(endMillis - startMillis, epoch, leader));
    }

    private static Election running(long member, long startMillis) {
        return new Election(member, startMillis, "reason", null);
    }

    private static Observation member(Election... elections) {
        MemberStatus report = new MembResponse()
                .set("state", "serving")
                .set("id", elections[0].member())
                .elections(List.of(elections))
                .build();
        return Observation.of(new Endpoint("zk" + elections[0].member(), 2181), report, null);
    }

    @Test
    void aFollowerThatRestartsOrReconnectsIsNoElection() {
        assertEquals(List.of(), ElectionMerge.of(List.of(member(joined(1, 10, 4), joined(1, 900, 4))), true));
    }

    @Test
    void aFollowerThatChangesItsEpochReportsTheElection() {
        Election failover = joined(1, 500, 5);
        List<Observation> members = List.of(member(joined(1, 10, 4), failover), member(joined(2, 400, 5)));
        assertEquals(List.of(failover), ElectionMerge.of(members, true));
    }

    @Test
    void anOutageIsReportedInFullAlthoughARestartedMemberWins() {
        List<Observation> members = List.of(
                member(joined(1, 10, 4), waited(1, 1_000, 50_200, 5, null)),
                member(waited(2, 49_331, 50_000, 5, 2L)),
                member(waited(3, 49_400, 50_010, 5, null)));
        assertEquals(List.of(waited(1, 1_000, 50_200, 5, 2L)), ElectionMerge.of(members, true));
    }

    @Test
    void anOutageIsReportedInFullAlthoughAFrozenMemberHasNotNoticedIt() {
        List<Observation> members = List.of(
                member(joined(1, 10, 4), waited(1, 1_000, 50_010, 5, null)),
                member(joined(2, 10, 4), waited(2, 49_900, 50_000, 5, 2L)));
        assertEquals(List.of(waited(1, 1_000, 50_010, 5, 2L)), ElectionMerge.of(members, true));
    }

    @Test
    void membersThatAreCutOffOrSlowToJoinDoNotLengthenAFailover() {
        Election failover = waited(2, 50_000, 50_075, 5, 2L);
        List<Observation> members = List.of(
                member(joined(1, 10, 4), waited(1, 1_000, 90_000, 5, null)),
                member(joined(2, 10, 4), failover),
                member(joined(3, 10, 4), waited(3, 49_990, 50_090, 5, null)),
                member(waited(4, 51_000, 55_000, 5, null)));
        assertEquals(List.of(failover), ElectionMerge.of(members, true));
    }

    private static ElectionGaps gaps(Observation... reports) {
        return ElectionGaps.of(Stream.of(reports)
                .map(Observation::report)
                .map(report -> new EnsembleStatus.Member(
                        report.id(),
                        null,
                        MemberState.SERVING,
                        null,
                        CertificateFault.NONE,
                        true,
                        false,
                        true,
                        null,
                        false,
                        report))
                .toList());
    }

    @Test
    void theListIsIncompleteBeforeTheLastRestartAndWithoutAMembersRecords() {
        Observation original = member(joined(1, 10, 1), joined(1, 500, 2));
        assertEquals(new ElectionGaps(null, List.of()), gaps(original));
        assertEquals(
                new ElectionGaps(900L, List.of()),
                gaps(original, member(joined(2, 900, 2)), member(joined(3, 700, 2))));
        assertEquals(new ElectionGaps(950L, List.of()), gaps(original, member(running(2, 950))));
        MemberStatus silent =
                new MembResponse().set("state", "serving").set("id", 3).build();
        assertEquals(
                new ElectionGaps(null, List.of(3L)),
                gaps(original, Observation.of(new Endpoint("zk3", 2181), silent, null)));
    }

    @Test
    void aMemberThatStartsDuringAnOutageDoesNotMoveItsStart() {
        Observation cutOff = member(joined(1, 10, 4), running(1, 100));
        Observation survivor = member(joined(2, 10, 4), running(2, 1_000));
        Observation restarted = member(running(3, 40_000));
        assertEquals(List.of(running(2, 1_000)), ElectionMerge.of(List.of(cutOff, survivor, restarted), false));
        assertEquals(
                List.of(running(3, 40_000)), ElectionMerge.of(List.of(restarted, member(running(4, 45_000))), false));
    }
}
