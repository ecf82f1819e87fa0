package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.EnsembleStatus.Health;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.wire.Endpoint;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The status of an ensemble whose third member disagrees with the leader about the membership. */
class DifferingMembershipTest {
    private static final String THREE = "server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888\n";
    private static final String FIVE = THREE + "server.4=d:2888:3888\nserver.5=e:2888:3888\n";

    @Test
    void aVoterThatRunsAsAnObserverDoesNotCount() {
        EnsembleStatus status = status(zookit(1, "leader", THREE), apache(3, "observer", ""));
        assertEquals(
                List.of("Server 3 is a voter in the leader's membership, but runs as an observer."), status.problems());
        assertEquals(0, status.faultTolerance());
        assertEquals(Set.of(1L, 2L), status.serving());
    }

    @Test
    void aVoterThatListsOtherVotersDoesNotCount() {
        EnsembleStatus status = status(zookit(1, "leader", THREE), zookit(3, "follower", FIVE));
        assertEquals(Health.DEGRADED, status.health());
        assertTrue(status.problems().get(0).startsWith("Server 3 has other server.N entries"));
        assertEquals(0, status.faultTolerance());
        assertEquals(Set.of(1L, 2L), status.dependable());
    }

    @Test
    void otherDifferencesAreNoProblem() {
        for (String lines : List.of(
                "",
                FIVE + "version=100000002",
                THREE.replace("=c:", "=0.0.0.0:"),
                THREE + "server.4=d:2888:3888:observer")) {
            assertEquals(
                    Health.HEALTHY,
                    status(zookit(1, "leader", THREE), zookit(3, "follower", lines))
                            .health(),
                    lines);
        }
    }

    @Test
    void addressesGroupsAndApacheMembersAreCompared() {
        for (String lines : List.of(FIVE, THREE.replace("=b:", "=old:"), THREE + "group.1=1:2\ngroup.2=3")) {
            assertEquals(
                    0,
                    status(zookit(1, "leader", THREE), apache(3, "follower", lines))
                            .faultTolerance(),
                    lines);
            assertEquals(
                    0,
                    status(apache(1, "leader", THREE), zookit(3, "follower", lines))
                            .faultTolerance(),
                    lines);
        }
    }

    @Test
    void anotherNameForAMemberCountsOnlyIfItIsReachable() {
        MembResponse third =
                zookit(3, "follower", THREE.replace("=a:", "=public:").replace("=c:", "=private:"));
        assertEquals(0, status(zookit(1, "leader", THREE), third).faultTolerance());
        assertEquals(
                1,
                status(seen(zookit(1, "leader", THREE)), seen(third).with(Note.HOST_ALIAS))
                        .faultTolerance());
    }

    @Test
    void theZnodeOfAnApacheMemberIsNotTrusted() {
        EnsembleStatus status =
                status(seen(apache(1, "leader", FIVE)).with(Note.UNVERIFIED_LINES), seen(zookit(3, "follower", THREE)));
        assertEquals(1, status.faultTolerance());
        assertTrue(status.member(1).orElseThrow().detail().contains("not checked; add conf"));
    }

    @Test
    void anIgnoredEditIsReportedWithoutLoweringTheFaultTolerance() {
        EnsembleStatus status =
                status(zookit(1, "leader", THREE), zookit(3, "follower", THREE).set("alarms", "lines_not_applied"));
        assertEquals(Health.DEGRADED, status.health());
        assertEquals(1, status.faultTolerance());
        assertTrue(status.problems().get(0).contains("apply only if all members stop"));
    }

    @Test
    void followersOutsideTheMembershipAreAProblemOnlyForASingleVoter() {
        String one = "server.1=a:2888:3888\n";
        EnsembleStatus forced = status(zookit(1, "leader", one), zookit(3, "observer", one));
        assertEquals(Health.DEGRADED, forced.health());
        assertEquals(
                List.of(
                        "Server 2 follows the only voter, but has no vote. Run zkTool.sh member add LINE with its server.N entry."),
                forced.problems());
        EnsembleStatus growing = status(zookit(1, "leader", THREE), zookit(4, "follower", THREE));
        assertEquals(List.of(), growing.problems());
    }

    private static MembResponse apache(long id, String role, String lines) {
        return new MembResponse()
                .set("id", id)
                .set("state", MemberState.SERVING)
                .set("role", role)
                .set("zxid", 0x100000002L)
                .config(lines);
    }

    private static MembResponse zookit(long id, String role, String lines) {
        return apache(id, role, lines).set("epoch", 1);
    }

    private static EnsembleStatus status(MembResponse leader, MembResponse third) {
        return status(seen(leader), seen(third));
    }

    private static Observation seen(MembResponse report) {
        return Observation.of(new Endpoint("zk", 2181), report.build(), null);
    }

    private static EnsembleStatus status(Observation leader, Observation third) {
        List<Observation> all = List.of(leader, seen(zookit(2, "follower", THREE)), third);
        return new Assessment(ServerLineCheck.reference(all.get(0), all).orElseThrow(), all, null).status(0);
    }
}
