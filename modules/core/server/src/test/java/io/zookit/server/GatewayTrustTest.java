package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.kernel.PluginSource;
import io.zookit.model.OpCode;
import io.zookit.spi.auth.AuthStep;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.ConnectResponse;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayConnect.ForwardedClient;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import io.zookit.wire.Xid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forwarded clients and identity tickets. The test acts as the gateway. */
class GatewayTrustTest {
    private static final String TRUST = "gateway.trusted.1=ip:127.0.0.0/8";

    @TempDir
    Path directory;

    private ZookitServer server;
    private final List<RawClient> clients = new ArrayList<>();

    private Path write(String lines) throws IOException {
        return Files.write(
                directory.resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("data"),
                        "clientPort=0",
                        "clientPortAddress=127.0.0.1",
                        "4lw.commands.whitelist=*",
                        "plugin.auth=world,ip,sasl",
                        "preAllocSize=1024",
                        lines));
    }

    private void start(String lines) throws IOException {
        server = ZookitServer.start(
                Config.read(List.of(write(lines).toString()), Map.of()),
                PluginSource.several(
                        PluginSource.services(getClass().getClassLoader()),
                        PluginSource.instances(new AuthPluginTest.Provider(
                                new AuthPluginTest.TwoSteps(new AuthStep.Identities(List.of()).lasts())))));
    }

    private void reload(String lines) throws IOException {
        write(lines);
        assertEquals(1, server.reloader().reload(false, 0).applied().size());
    }

    @AfterEach
    void stop() {
        clients.forEach(RawClient::close);
        server.close();
    }

    private RawClient connect() {
        RawClient client = RawClient.connect(server.clientAddress());
        clients.add(client);
        return client;
    }

    private RawClient forward(int host) {
        return forward(host, ConnectResponse.refused(), new byte[0]);
    }

    private RawClient forward(int host, ConnectResponse session, byte[] ticket) {
        JuteWriter frame = new JuteWriter(256);
        new RelayConnect(
                        new ConnectRequest(0, 0, 10_000, session.sessionId(), session.password(), false, true),
                        0,
                        new ForwardedClient(new byte[] {10, 0, 0, (byte) host}, 4711, false, List.of()),
                        ticket,
                        null)
                .write(frame);
        RawClient client = connect();
        client.sendBytes(frame.toByteArray());
        return client;
    }

    private static ConnectResponse accepted(RawClient client) {
        JuteReader response = JuteReader.of(client.readAfterHeartbeats());
        assertEquals(0, response.readInt());
        return new ConnectResponse(response.readInt(), response.readLong(), response.readBuffer(), false);
    }

    /** Skips heartbeats, and requires the next frame to be a notice of the given kind. */
    private static RelayNotice notice(RawClient client, Kind kind) {
        RelayNotice notice;
        do {
            byte[] frame = client.readFrame();
            assertEquals(Xid.RELAY_NOTICE, JuteReader.of(frame).readInt());
            notice = RelayNotice.read(JuteReader.of(frame));
        } while (notice.kind() == Kind.HEARTBEAT);
        assertEquals(kind, notice.kind());
        return notice;
    }

    private static JuteReader response(RawClient client) {
        RawClient.Frame frame = client.read();
        return frame.xid() == Xid.RELAY_NOTICE ? response(client) : frame.reader();
    }

    private static List<String> whoAmI(RawClient client) {
        client.request(OpCode.WHO_AM_I, body -> {});
        JuteReader body = response(client);
        List<String> ids = new ArrayList<>();
        for (int left = body.readInt(); left > 0; left--) {
            ids.add(body.readString() + ":" + body.readString());
        }
        return ids;
    }

    @Test
    void onlyATrustedGatewayMayForwardAndAReloadRevokesIt() throws IOException {
        start("");
        RawClient refused = forward(1);
        assertTrue(notice(refused, Kind.CLOSE).reason().contains("gateway.trusted.N"));
        assertTrue(refused.isClosedByServer());

        reload(TRUST);
        RawClient client = forward(1);
        accepted(client);
        assertEquals(List.of("ip:10.0.0.1"), whoAmI(client));
        RawClient command = connect();
        command.sendBytes(RawClient.word("cons"));
        assertTrue(command.readText().contains("/10.0.0.1:4711"));

        reload("gateway.trusted.1=ip:10.0.0.1");
        notice(client, Kind.CLOSE);
        notice(forward(1), Kind.CLOSE);
    }

    @Test
    void theConnectionLimitAppliesToEachForwardedAddress() throws IOException {
        start(TRUST + "\nmaxClientCnxns=1");
        RawClient first = forward(1);
        accepted(first);
        connect().handshake(0, 10_000, 0, new byte[16]);
        // The gateway's own address is now at its limit.
        accepted(forward(2));
        assertTrue(notice(forward(1), Kind.CLOSE).reason().contains("from 10.0.0.1 is at the limit"));
        RawClient direct = connect();
        direct.send(new ConnectRequest(0, 0, 10_000, 0, new byte[16], false, true)::writePayload);
        assertTrue(direct.isClosedByServer());

        first.request(OpCode.CLOSE_SESSION, body -> {});
        first.readText();
        accepted(forward(1));
    }

    @Test
    void aTicketRestoresTheSaslIdentityOfItsSessionAndIsRenewed() throws IOException {
        start(TRUST);
        RawClient first = forward(1);
        ConnectResponse session = accepted(first);
        first.request(OpCode.SASL, body -> body.writeString("alice"));
        response(first);
        first.request(OpCode.SASL, body -> body.writeString("me"));
        byte[] ticket = notice(first, Kind.TICKET).data();

        assertTrue(notice(forward(1, accepted(forward(1)), ticket), Kind.LEAVE)
                .reason()
                .contains("another session"));

        RawClient second = forward(1, session, ticket);
        accepted(second);
        byte[] renewed = notice(second, Kind.TICKET).data();
        RawClient third = forward(1, session, renewed);
        accepted(third);
        assertEquals(List.of("ip:10.0.0.1", "sasl:alice"), whoAmI(third));
    }
}
