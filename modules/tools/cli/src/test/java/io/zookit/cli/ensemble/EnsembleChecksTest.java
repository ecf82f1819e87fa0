package io.zookit.cli.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.backup.ConnectionSettings;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.ToolException;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Health;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The checks before a change. No case opens a connection. */
class EnsembleChecksTest {
    private static final long VALID = 1_000;
    private static final long EXPIRED = -1;

    @Test
    void anExpiredQuorumCertificatePreventsATransfer() {
        assertFalse(LeaderTransfer.electionIsRisky(status(voter(1, VALID), voter(2, VALID), voter(3, VALID))));

        EnsembleStatus status = status(voter(1, VALID), voter(2, VALID), voter(3, EXPIRED));
        assertTrue(LeaderTransfer.electionIsRisky(status));
        EnsembleAccess access =
                new EnsembleAccess(new ConnectionSettings("127.0.0.1:1", List.of(), Map.of(), null), 1, Duration.ZERO);
        ToolException refused =
                assertThrows(ToolException.class, () -> new LeaderTransfer(access, Duration.ZERO).moveTo(2, status));
        assertTrue(refused.getMessage().startsWith("Refusing to start an election"), refused::toString);
    }

    @Test
    void anExpiredQuorumCertificatePreventsEveryChangeThatEndsTheLeadership() {
        EnsembleStatus status = status(voter(1, VALID), voter(2, VALID), voter(3, EXPIRED));
        EnsembleAccess access =
                new EnsembleAccess(new ConnectionSettings("127.0.0.1:1", List.of(), Map.of(), null), 1, Duration.ZERO);
        MembershipEditor editor =
                new MembershipEditor(access, Duration.ZERO, false, new PrintWriter(Writer.nullWriter()));
        for (String leader : List.of("", "server.1=zk1:2888:3888:observer", "server.1=zk9:2888:3888")) {
            EnsembleConfig next = EnsembleConfig.parse(leader + "\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888")
                    .orElseThrow();
            ToolException refused = assertThrows(ToolException.class, () -> editor.apply(status, next, ""));
            assertTrue(refused.getMessage().contains("an election is not safe"), refused::toString);
        }
    }

    @Test
    void aFailingVoterIsTheLastChoiceAsSuccessor() {
        MemberStatus report =
                MemberStatus.parse("state=serving\ndisk_headroom_bytes=0").orElseThrow();
        Member full = new Member(
                2L, null, MemberState.SERVING, null, CertificateFault.NONE, true, false, true, 0L, false, report);
        assertEquals(Optional.of(3L), LeaderTransfer.successor(status(voter(1, VALID), full, voter(3, VALID))));
        assertEquals(Optional.of(2L), LeaderTransfer.successor(status(voter(1, VALID), full)));
    }

    @Test
    void aStagedVoterLeavesTheQuorumUnchangedAndIsRecognizedLater() {
        for (String groups : List.of("", "\ngroup.1=1\nweight.1=3")) {
            EnsembleConfig before = EnsembleConfig.parse("server.1=a:1:2\nserver.2=b:1:2:observer" + groups)
                    .orElseThrow();
            EnsembleConfig staged = EnsembleConfig.parse(String.join(
                            "\n",
                            StagedVoter.stage(before, before.servers().get(2L)).lines()))
                    .orElseThrow();
            assertEquals(List.of(1L, 2L), staged.voters());
            assertTrue(staged.quorum().holds(id -> id == 1));
            assertEquals(before, StagedVoter.unstage(staged));
            assertEquals(before, StagedVoter.unstage(before));
        }
    }

    private static EnsembleStatus status(Member... voters) {
        String lines = Stream.of(voters)
                .map(voter -> "server.%d=zk%<d:2888:3888".formatted(voter.id()))
                .collect(Collectors.joining("\n"));
        EnsembleConfig config = EnsembleConfig.parse(lines).orElseThrow();
        return new EnsembleStatus(
                0, Health.DEGRADED, "", null, config, 0, List.of(), List.of(voters), List.of(), List.of());
    }

    private static Member voter(long id, long certificateSeconds) {
        MemberStatus report = MemberStatus.parse("state=serving\nquorum_certificate_seconds=" + certificateSeconds)
                .orElseThrow();
        return new Member(
                id, null, MemberState.SERVING, null, CertificateFault.NONE, true, id == 1, true, 0L, false, report);
    }
}
