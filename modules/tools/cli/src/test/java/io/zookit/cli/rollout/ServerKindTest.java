package io.zookit.cli.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.memberstatus.SrvrResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerKindTest {
    private static final String RESPONSE = """
            Zookeeper version: 3.9.5-%s, built on 2026-01-01 00:00 UTC
            Latency min/avg/max: 0/0.0/0
            Connections: 12
            Outstanding: 0
            Zxid: 0xfffffffe00000001
            Mode: follower
            """;

    @Test
    void statusIdentifiesTheServerImplementation() {
        SrvrResponse apache = new SrvrResponse(RESPONSE.formatted("abcdef"));
        assertTrue(apache.isServing());
        assertEquals("3.9.5-abcdef", apache.version());
        assertEquals("follower", apache.mode());
        assertEquals(0xfffffffe00000001L, apache.zxid());
        assertEquals(12, apache.connections());
        assertEquals(ServerKind.APACHE, ServerKind.of(apache));
        assertEquals(ServerKind.ZOOKIT, ServerKind.of(new SrvrResponse(RESPONSE.formatted("zookit-1"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "This ZooKeeper instance is not currently serving requests",
                "srvr is not executed because it is not in the whitelist.",
                "Zookeeper version: 3\nZxid: none\nMode: follower\nConnections: 1"
            })
    void otherInputIsNotAService(String response) {
        assertFalse(new SrvrResponse(response).isServing());
    }
}
