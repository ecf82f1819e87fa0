package io.zookit.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.auth.ip.IpSchemeProvider;
import io.zookit.fixtures.EmptyContext;
import io.zookit.fixtures.ManualClock;
import io.zookit.fixtures.SilentConnection;
import io.zookit.model.Id;
import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.Limit;
import io.zookit.pipeline.GatewayTrust;
import io.zookit.pipeline.connection.Admission;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.RelayConnect;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GatewayAdmissionTest {
    private static final List<Id> GATEWAY = List.of(new Id("ip", "127.0.0.1"));
    private static final GatewayTrust TRUSTED = new GatewayTrust(GATEWAY, true);
    private static final GatewayTrust OTHERS = new GatewayTrust(List.of(new Id("ip", "192.0.2.9")), true);
    private static final RelayConnect.ForwardedClient CLIENT =
            new RelayConnect.ForwardedClient(new byte[] {(byte) 192, 0, 2, 1}, 4_000, false, List.of());

    private final LimitViolations violations = new LimitViolations(new ManualClock(0));
    private final GatewayAdmission gateways =
            new GatewayAdmission(List.of(new IpSchemeProvider().create(new EmptyContext())), TRUSTED, violations);
    private final ReplyStage replies = new RelayFixture().core.replies;

    /** A connection from the gateway, with the part of the ACCEPT stage that counts it. */
    private final class Forwarded implements Admission {
        final ClientConnection connection = new ClientConnection(1, new SilentConnection(), replies, GATEWAY, 0);
        final List<PeerFacts> admitted = new ArrayList<>();
        String limitRefusal;
        Runnable closeListener;

        Forwarded() {
            connection.input().admission(this);
        }

        @Override
        public String admitFor(PeerFacts client, Runnable whenClosed) {
            if (limitRefusal == null) {
                admitted.add(client);
                closeListener = whenClosed;
            }
            return limitRefusal;
        }
    }

    private Forwarded admit() {
        Forwarded forwarded = new Forwarded();
        assertNull(gateways.admit(forwarded.connection, CLIENT));
        return forwarded;
    }

    /** Returns whether the gateway is recognized by its other connections, as it must be before its TLS handshake. */
    private boolean isKnownByAddress() {
        return gateways.mayBeGateway(new SilentConnection().peer(), List::of);
    }

    @Test
    void aTrustedGatewayConnectsWithTheAddressOfItsClient() {
        List<InetSocketAddress> addresses =
                admit().admitted.stream().map(PeerFacts::remoteAddress).toList();
        assertEquals(List.of(new InetSocketAddress("192.0.2.1", 4_000)), addresses);
        assertEquals(0, violations.count(Limit.GATEWAY_TRUST));
    }

    @Test
    void anUntrustedGatewayIsRefused() {
        gateways.reload(OTHERS);
        Forwarded forwarded = new Forwarded();
        assertEquals(
                "the gateway at 127.0.0.1 is not trusted; add its address or certificate to gateway.trusted.N on every member",
                gateways.admit(forwarded.connection, CLIENT));
        assertEquals(List.of(), forwarded.admitted);
        assertEquals(1, violations.count(Limit.GATEWAY_TRUST));
        assertFalse(gateways.mayBeGateway(forwarded.connection.peer(), () -> GATEWAY));
        assertEquals(List.of(), gateways.reload(GatewayTrust.NONE), "the connection is not retained");
    }

    @Test
    void aReloadReturnsTheOpenConnectionsOfAGatewayThatHasLostItsTrust() {
        Forwarded open = admit();
        admit().closeListener.run();
        assertEquals(List.of(), gateways.reload(TRUSTED));

        assertEquals(List.of(open.connection), gateways.reload(OTHERS));
        assertEquals(1, violations.count(Limit.GATEWAY_TRUST));
    }

    @Test
    void aGatewayIsRecognizedByAddressUntilItsLastConnectionCloses() {
        assertFalse(isKnownByAddress());
        assertTrue(gateways.mayBeGateway(new SilentConnection().peer(), () -> GATEWAY));
        Forwarded first = admit();
        Forwarded second = admit();

        first.closeListener.run();
        assertTrue(isKnownByAddress());
        second.closeListener.run();
        assertFalse(isKnownByAddress());
    }

    @Test
    void aClientThatALimitRefusesIsNotCounted() {
        Forwarded forwarded = new Forwarded();
        forwarded.limitRefusal = "too many connections";
        assertEquals("too many connections", gateways.admit(forwarded.connection, CLIENT));
        assertFalse(isKnownByAddress());
        assertEquals(List.of(), gateways.reload(GatewayTrust.NONE));
    }
}
