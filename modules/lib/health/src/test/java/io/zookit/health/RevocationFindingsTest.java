package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.EnsembleStatus.Health;
import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.ProbeException;
import io.zookit.wire.Endpoint;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RevocationFindingsTest {
    private static final Endpoint ADDRESS = new Endpoint("zk", 2281);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1,7 | 1,7 | 1,7 | ''", "1,7 | 1,7 | | ''", "1,7 | 0,0 | 1,7 | 2", "1,7 | 1,8 | 0,0 | 123"})
    void aMemberThatLacksARevocationIsNamedOnce(String first, String second, String third, String lacking) {
        EnsembleStatus status = status(serving(1, 1, first), serving(2, 1, second), serving(3, 1, third));
        assertEquals(
                lacking.chars().mapToObj(id -> "Server " + (char) id).toList(),
                status.problems().stream()
                        .map(text -> text.replaceFirst(" lacks a revocation .*", ""))
                        .toList());
        assertEquals(lacking.isEmpty() ? Health.HEALTHY : Health.DEGRADED, status.health());
        assertEquals(1, status.faultTolerance());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aRevokedMemberIsOutsideTheFaultTolerance(long leader) {
        Observation revoked = Observation.failed(
                        ADDRESS, new ProbeException(ProbeException.Kind.REJECTED, CertificateFault.REVOKED, "rejected"))
                .withId(3L);
        EnsembleStatus status = status(serving(1, leader, "1,7"), serving(2, leader, "1,7"), revoked);
        assertEquals(Health.DEGRADED, status.health());
        assertEquals(0, status.faultTolerance());
        assertTrue(status.electionLosesMember());
        assertTrue(status.problems().get(0).startsWith("Server 3 has a revoked certificate"), status::toString);
    }

    private static Observation serving(long id, long leader, String revocations) {
        return Observation.of(
                ADDRESS,
                new MembResponse()
                        .set("id", id)
                        .set("state", MemberState.SERVING)
                        .set("role", id == leader ? "leader" : "follower")
                        .set("leader", leader)
                        .peer(3, "connected", true)
                        .set("client_revocations", revocations)
                        .set("quorum_revocations", revocations)
                        .build(),
                null);
    }

    private static EnsembleStatus status(Observation... all) {
        EnsembleConfig config = EnsembleConfig.parse("server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888")
                .orElseThrow();
        return new Assessment(config, List.of(all), null).status(0);
    }
}
