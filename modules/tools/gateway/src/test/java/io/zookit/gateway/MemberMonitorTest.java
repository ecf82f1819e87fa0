package io.zookit.gateway;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.CertificateFault;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.health.MemberState;
import io.zookit.health.MemberStatus;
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
