package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.ProbeException;
import io.zookit.wire.Endpoint;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The checks that precede a drain, a leader transfer or a membership change. */
class PlannedChangeTest {
    private static final Endpoint ADDRESS = new Endpoint("zk", 2181);

    @Test
    void aDrainedMemberIsNotDependable() {
        Observation drained = Observation.of(
                ADDRESS, serving(3, "follower").set("draining", true).build(), null);
        assertEquals(Set.of(1L, 2L), status(serving(1, "leader"), drained).dependable());
    }

    @Test
    void anExpiredClientPortCertificateMattersOnlyForAConnectedMemberWithQuorumTls() {
        Observation expired = rejected(CertificateFault.OUT_OF_DATE);
        assertTrue(status(leader(true, 1_000L), expired).electionLosesMember());
        assertFalse(status(leader(false, 1_000L), expired).electionLosesMember());
        assertFalse(status(leader(true, null), expired).electionLosesMember());
        assertFalse(
                status(leader(true, 1_000L), rejected(CertificateFault.NONE)).electionLosesMember());
    }

    private static Observation rejected(CertificateFault fault) {
        return Observation.failed(ADDRESS, new ProbeException(ProbeException.Kind.REJECTED, fault, "rejected"))
                .withId(3L);
    }

    private static MembResponse leader(boolean thirdIsConnected, Long certificateSeconds) {
        return serving(1, "leader")
                .peer(3, "connected", thirdIsConnected)
                .set("quorum_certificate_seconds", certificateSeconds);
    }

    private static MembResponse serving(long id, String role) {
        return new MembResponse()
                .set("id", id)
                .set("state", MemberState.SERVING)
                .set("role", role);
    }

    private static EnsembleStatus status(MembResponse leader, Observation third) {
        EnsembleConfig config = EnsembleConfig.parse("server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888")
                .orElseThrow();
        List<Observation> all = List.of(
                Observation.of(ADDRESS, leader.build(), null),
                Observation.of(ADDRESS, serving(2, "follower").build(), null),
                third);
        return new Assessment(config, all, null).status(0);
    }
}
