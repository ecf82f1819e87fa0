package io.zookit.cli.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Health;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LeaderTransferTest {
    private static final String SERVERS =
            "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\ngroup.1=1:2:3\n";

    @Test
    void theSuccessorHasTheLeastLag() {
        assertEquals(Optional.of(1L), successor(""));
    }

    @Test
    void aVoterWithoutWeightIsNoSuccessor() {
        assertEquals(Optional.of(2L), successor("weight.1=0"));
        assertEquals(Optional.empty(), successor("weight.1=0\nweight.2=0"));
    }

    private static Optional<Long> successor(String weights) {
        EnsembleConfig config = EnsembleConfig.parse(SERVERS + weights).orElseThrow();
        List<Member> members = List.of(voter(1, false, 0), voter(2, false, 7), voter(3, true, 0));
        return LeaderTransfer.successor(
                new EnsembleStatus(0, Health.HEALTHY, "", null, config, 0, List.of(), members, List.of(), List.of()));
    }

    private static Member voter(long id, boolean leads, long lag) {
        MemberStatus report = MemberStatus.empty();
        return new Member(
                id, null, MemberState.SERVING, null, CertificateFault.NONE, true, leads, true, lag, false, report);
    }
}
