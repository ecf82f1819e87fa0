package io.zookit.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

    @Test
    void statusIdentifiesTheServerImplementation() {
        assertEquals(
                new MemberStatus(ServerKind.APACHE, "3.9.5-abcdef", "follower", 0xfffffffe00000001L, 12),
                MemberStatus.parse(ANSWER.formatted("abcdef")).orElseThrow());
        assertEquals(
                ServerKind.ZOOKIT,
                MemberStatus.parse(ANSWER.formatted("zookit-1")).orElseThrow().kind());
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
        assertEquals(Optional.empty(), MemberStatus.parse(answer));
    }
}
