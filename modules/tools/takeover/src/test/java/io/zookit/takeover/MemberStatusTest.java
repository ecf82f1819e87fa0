package io.zookit.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.status.SrvrResponse;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberStatusTest {
    private static final String ANSWER = """
            Zookeeper version: 3.9.5-%s, built on 2026-01-01 00:00 UTC
            Latency min/avg/max: 0/0.0/0
            Connections: 12
            Outstanding: 0
            Zxid: 0xfffffffe00000001
            Mode: follower
            """;

    private static Optional<MemberStatus> parse(String text) {
        return MemberStatus.of(new SrvrResponse(text));
    }

    @Test
    void statusIdentifiesTheServerImplementation() {
        assertEquals(
                new MemberStatus(ServerKind.APACHE, "3.9.5-abcdef", "follower", 0xfffffffe00000001L, 12),
                parse(ANSWER.formatted("abcdef")).orElseThrow());
        assertEquals(
                ServerKind.ZOOKIT,
                parse(ANSWER.formatted("zookit-1")).orElseThrow().kind());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "This ZooKeeper instance is not currently serving requests",
                "srvr is not executed because it is not in the whitelist.",
                "Zookeeper version: 3\nZxid: none\nMode: follower\nConnections: 1"
            })
    void otherInputIsNotAService(String answer) {
        assertEquals(Optional.empty(), parse(answer));
    }
}
