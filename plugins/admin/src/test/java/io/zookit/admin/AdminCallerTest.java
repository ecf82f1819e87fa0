package io.zookit.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.transport.PeerFacts;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdminCallerTest {
    /** The client chooses the first forwarded address, so that one is no evidence of a local caller. */
    @ParameterizedTest
    @CsvSource({
        "host, localhost:8080, true",
        "host, [::1]:8080, true",
        "host, zk.example, false",
        "x-forwarded-for, 192.0.2.7, false",
        "x-forwarded-for, '127.0.0.1, 192.0.2.7', false",
        "forwarded, for=192.0.2.7, false"
    })
    void theCallerOfAProxyIsNotLocal(String header, String value, boolean isLocal) {
        InetSocketAddress loopback = new InetSocketAddress("127.0.0.1", 8080);
        PeerFacts peer = new PeerFacts(loopback, loopback, List.of());
        Map<String, String> headers = new HashMap<>(Map.of("host", "127.0.0.1:8080"));
        headers.put(header, value);
        for (boolean behindProxy : List.of(false, true)) {
            assertEquals(
                    isLocal,
                    AdminCaller.client(peer, headers, behindProxy).orElseThrow().isOnLoopback());
        }
        assertEquals(
                loopback, AdminCaller.client(peer, headers, false).orElseThrow().remoteAddress());
    }
}
