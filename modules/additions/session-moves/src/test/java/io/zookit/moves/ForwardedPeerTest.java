package io.zookit.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.transport.PeerFacts;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForwardedPeerTest {
    private static final byte[] CLIENT = {10, 0, 0, 9};
    private final PeerFacts gateway =
            new PeerFacts(new InetSocketAddress("10.0.0.1", 1), new InetSocketAddress(2181), List.of());

    private String host(byte[] address) {
        return ForwardedPeer.decode(gateway, address, 5, List.of())
                .remoteAddress()
                .getHostString();
    }

    @Test
    void theLoopbackClientOfARemoteGatewayIsNotLocal() {
        assertEquals("10.0.0.9", host(CLIENT));
        assertEquals("10.0.0.1", host(new byte[] {127, 0, 0, 1}));
        assertEquals("10.0.0.1", host(new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}));
        assertEquals("10.0.0.1", host(new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 127, 0, 0, 1}));
    }

    @Test
    void malformedClientsAreRejected() {
        assertThrows(IllegalArgumentException.class, () -> host(new byte[5]));
        assertThrows(IllegalArgumentException.class, () -> ForwardedPeer.decode(gateway, CLIENT, -1, List.of()));
        assertThrows(
                IllegalArgumentException.class, () -> ForwardedPeer.decode(gateway, CLIENT, 5, List.of(new byte[9])));
    }
}
