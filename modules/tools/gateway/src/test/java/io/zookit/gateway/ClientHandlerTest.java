package io.zookit.gateway;

import static io.zookit.gateway.GatewayFixture.serving;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.gateway.GatewayFixture.Peer;
import io.zookit.gateway.GatewayFixture.Session;
import io.zookit.model.OpCode;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientHandlerTest {
    private static final int HEAP_BYTES = 128 << 20;

    @Test
    void plainMembersAreUsedAsSoonAsTheOthersHaveFailed() {
        GatewayFixture fixture = new GatewayFixture(HEAP_BYTES, "--allow-plain-proxy");
        List<MemberMonitor.Report> mixed = List.of(serving(1, false), serving(2, true));
        fixture.gateway.update(mixed);
        Session session = fixture.openSession();
        assertEquals(1, session.member().port);

        session.member().receiver.closed();
        assertEquals(2, memberOfANewClient(fixture));

        fixture.gateway.update(mixed);
        assertEquals(1, memberOfANewClient(fixture));
    }

    @Test
    void aRefusedClientDoesNotSendOthersToPlainMembers() {
        GatewayFixture fixture = new GatewayFixture(HEAP_BYTES, "--allow-plain-proxy");
        fixture.gateway.update(List.of(serving(1, false), serving(2, true)));
        fixture.connect();

        fixture.links.get(0).receiver.closed();

        assertEquals(1, memberOfANewClient(fixture));
    }

    @ParameterizedTest
    @CsvSource({"MULTI_READ, 4000000, true", "MULTI_READ, 5000000, false", "MULTI, 2000000, false"})
    void onlyAMultiReadMayExceedJuteMaxBuffer(OpCode operation, int bytes, boolean passes) {
        Session session = new GatewayFixture(HEAP_BYTES).openSession();
        byte[] frame = GatewayFixture.request(1, operation, bytes);

        session.client().write(Arrays.copyOf(frame, 6));
        session.client().write(Arrays.copyOfRange(frame, 6, frame.length));

        assertEquals(passes ? List.of(1) : List.of(), session.member().xids);
        assertEquals(!passes, session.client().closed);
    }

    @Test
    void aRemoteReadOnlyClientLearnsThatAMemberServes() throws UnknownHostException {
        GatewayFixture fixture = new GatewayFixture(HEAP_BYTES);
        assertEquals("rw", remoteCommand(fixture, "isro"));
        assertTrue(remoteCommand(fixture, "srvr").contains("not available"));

        fixture.report();

        assertTrue(remoteCommand(fixture, "isro").contains("not available"));
        assertEquals(List.of(), fixture.links);
    }

    private static String remoteCommand(GatewayFixture fixture, String command) throws UnknownHostException {
        Peer client = fixture.accept(GatewayFixture.PORT);
        client.remote = new InetSocketAddress(InetAddress.getByAddress(new byte[] {10, 0, 0, 1}), 1);
        client.write(command.getBytes(StandardCharsets.US_ASCII));
        return client.lastSent;
    }

    private static int memberOfANewClient(GatewayFixture fixture) {
        fixture.connect();
        return fixture.links.get(fixture.links.size() - 1).port;
    }
}
