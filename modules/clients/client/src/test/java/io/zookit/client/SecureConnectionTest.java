package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.zookit.client.ServerList.Server;
import io.zookit.client.security.ClientSecurity;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.RequestEncoder;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("slow")
class SecureConnectionTest {
    private static final int TIMEOUT_MILLIS = 6_000;

    private final X509Bundle ca = newCa("authority");
    private final Path trusted;

    SecureConnectionTest(@TempDir Path directory) throws Exception {
        trusted = Files.writeString(directory.resolve("ca.crt"), ca.getCertificatePEM());
    }

    private static X509Bundle newCa(String name) {
        try {
            return new CertificateBuilder()
                    .ecp256()
                    .subject("CN=" + name)
                    .setIsCertificateAuthority(true)
                    .buildSelfSigned();
        } catch (Exception impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private LoopbackServer server(String address, byte[] body) throws Exception {
        return new LoopbackServer(listen(address), body);
    }

    private ServerSocket listen(String address) throws Exception {
        X509Bundle certificate = new CertificateBuilder()
                .ecp256()
                .subject("CN=server")
                .addSanIpAddress(InetAddress.getByName(address))
                .buildIssuedBy(ca);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(certificate.toKeyManagerFactory().getKeyManagers(), new TrustManager[0], null);
        return context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private Map<String, String> properties(Path authorities) {
        return Map.of("zookeeper.client.secure", "true", "zookeeper.ssl.trustStore.location", authorities.toString());
    }

    /** Returns the body of a getData response, with data that spans many TLS records. */
    private static byte[] getDataResponse(byte[] data) {
        JuteWriter body = new JuteWriter(data.length + 128);
        body.writeBuffer(data);
        byte[] stat = new byte[68];
        body.writeRaw(stat, 0, stat.length);
        return body.toByteArray();
    }

    @Test
    void responsesSpanningManyTlsRecordsArriveIntact() throws Exception {
        byte[] data = new byte[700_000];
        new Random(1).nextBytes(data);
        try (LoopbackServer server = server("127.0.0.1", getDataResponse(data));
                Client client =
                        Client.connect(ClientOptions.of(server.address()).withProperties(properties(trusted)))) {
            for (int i = 0; i < 3; i++) {
                assertArrayEquals(data, Client.await(client.get("/a", null)).bytes());
            }
        }
    }

    @Test
    void aClientOfASocketFactoryUsesTheFilesThatTheFactoryHasLoaded() throws Exception {
        byte[] data = {7};
        SecureSockets sockets = SecureSockets.of(properties(trusted));
        Files.delete(trusted);
        try (LoopbackServer server = server("127.0.0.1", getDataResponse(data));
                Client client =
                        sockets.connect(ClientOptions.of(server.address()).withProperties(properties(trusted)))) {
            assertArrayEquals(data, Client.await(client.get("/a", null)).bytes());
        }
    }

    @Test
    void sessionIsNotSentToAnUntrustedServer(@TempDir Path directory) throws Exception {
        Path others = Files.writeString(
                directory.resolve("others.crt"), newCa("elsewhere").getCertificatePEM());
        try (LoopbackServer server = server("127.0.0.1", getDataResponse(new byte[0]))) {
            assertEquals(
                    "the server's certificate is not signed by a CA in zookeeper.ssl.trustStore.location",
                    connectFailure(server.address(), properties(others)));
        }
        try (LoopbackServer server = server("127.0.0.7", getDataResponse(new byte[0]))) {
            assertEquals(
                    "the server's certificate does not match its host; see zookeeper.ssl.hostnameVerification",
                    connectFailure(server.address(), properties(trusted)));
        }
    }

    /** Returns the client's description of a connection failure, without the JDK's message. */
    private static String connectFailure(String server, Map<String, String> properties) {
        ClientOptions options = ClientOptions.of(server)
                .withSessionTimeout(Duration.ofSeconds(1))
                .withProperties(properties);
        try (Client client = Client.connect(options)) {
            ClientException failure = assertThrows(ClientException.class, () -> Client.await(client.get("/a", null)));
            assertEquals(ErrorCode.CONNECTION_LOSS, failure.code());
            String text = String.valueOf(failure.getMessage());
            String prefix = "Last tried " + server + ": ";
            assertTrue(text.contains(prefix), text);
            return text.substring(text.indexOf(prefix) + prefix.length()).replaceFirst(" \\(.*", "");
        }
    }

    /** A server on the wrong kind of port closes the connection without any message. */
    @Test
    void aPortOfTheOtherKindIsNamedAsTheLikelyCause() throws Exception {
        try (LoopbackServer server = server("127.0.0.1", getDataResponse(new byte[0]))) {
            // A reset can discard the server's TLS alert.
            String cause = connectFailure(server.address(), Map.of());
            assertTrue(cause.endsWith("its port is for TLS"), cause);
        }
        try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread plain = new Thread(() -> refuseAll(port), "plain server");
            plain.start();
            assertEquals(
                    "the server closed the connection during the TLS handshake: either its port is not for TLS",
                    connectFailure("127.0.0.1:" + port.getLocalPort(), properties(trusted)));
        }
    }

    /** Closes each connection, like a server that reads the start of a TLS handshake as a request length. */
    private static void refuseAll(ServerSocket port) {
        while (!port.isClosed()) {
            try (Socket client = port.accept()) {
                client.getInputStream().readNBytes(Integer.BYTES);
            } catch (IOException gone) {
                // The client has disconnected and will retry, or the port was closed.
            }
        }
    }

    @Test
    void theSearchForAWritableServerAbandonsOneThatStalls() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HandshakeOnlyServer writable = new HandshakeOnlyServer(listen("127.0.0.1"), false, false)) {
            List<Server> servers =
                    List.of(new Server("127.0.0.1", silent.getLocalPort()), new Server("127.0.0.1", writable.port()));
            BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
            WritableServerProbe probe = new WritableServerProbe(
                    tasks::add,
                    new AddressSelector(servers, InetAddress::getAllByName, new Random(1)),
                    ClientSecurity.of(properties(trusted), false));
            assertNull(probe.search(probe.next()));
            try (Socket stalled = silent.accept()) {
                assertNull(probe.search(probe.next()));
                // Returns when the first probe has closed its socket.
                stalled.getInputStream().transferTo(OutputStream.nullOutputStream());
            }
            tasks.take().run();
            assertEquals(servers.get(1), probe.search(0).server());
        }
    }

    @Test
    void serverThatStallsInTheHandshakeIsSkipped() throws Exception {
        byte[] data = {1};
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LoopbackServer server = server("127.0.0.1", getDataResponse(data))) {
            int port = Integer.parseInt(server.address().replaceFirst(".*:", ""));
            ServerList servers = new ServerList(
                    List.of(new Server("127.0.0.1", silent.getLocalPort()), new Server("127.0.0.1", port)), "");
            CallbackThread callbacks = new CallbackThread("test");
            ClientSession session = new ClientSession(
                    new SessionSeries(
                            ClientOptions.of("any").withSessionTimeout(Duration.ofMillis(TIMEOUT_MILLIS)), false),
                    servers,
                    callbacks);
            SocketDriver driver = new SocketDriver(
                    session,
                    new AddressSelector(servers.servers(), InetAddress::getAllByName, new Random(1)),
                    ClientSecurity.of(properties(trusted), false),
                    callbacks,
                    new Random(1),
                    1 << 20);
            Thread thread = new Thread(driver);
            thread.start();
            Call<Data> call = new Call<>(
                    OpCode.GET_DATA,
                    "/a",
                    RequestEncoder.pathWithoutWatch("/a"),
                    Responses::data,
                    new CompletableFuture<>(),
                    new OutstandingBytesLimit(1));
            driver.execute(() -> session.submit(call, SocketDriver.now()));
            assertArrayEquals(data, call.result.get().bytes());
            driver.execute(session::abandon);
            thread.join();
            callbacks.close();
        }
    }

    @Test
    void invalidTlsPropertiesFailImmediately() throws IOException {
        IllegalArgumentException missing = assertThrows(
                IllegalArgumentException.class,
                () -> Client.connect(ClientOptions.of("any")
                        .withSessionTimeout(Duration.ofMillis(TIMEOUT_MILLIS))
                        .withProperties(properties(Path.of("/none.pem")))));
        assertEquals(
                "zookeeper.ssl.trustStore.location=/none.pem: there is no file /none.pem. Correct the path.",
                missing.getMessage());
    }
}
