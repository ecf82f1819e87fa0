package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import org.junit.jupiter.api.Test;

class MemberMonitorTest {
    private static Member relayed(CertificateFault fault) {
        return new Member(
                2L,
                null,
                MemberState.SERVING,
                "as reported by the leader",
                fault,
                true,
                false,
                true,
                null,
                false,
                MemberStatus.empty());
    }

    @Test
    void aRevokedMemberAcceptsNoSessionsWhateverTheLeaderReports() {
        assertFalse(MemberMonitor.acceptsSessions(relayed(CertificateFault.REVOKED)));
        assertTrue(MemberMonitor.acceptsSessions(relayed(CertificateFault.NONE)));
    }
}
