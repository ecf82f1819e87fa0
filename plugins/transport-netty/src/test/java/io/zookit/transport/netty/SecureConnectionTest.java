package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.RevocationServer;
import io.netty.pkitesting.X509Bundle;
import io.netty.util.internal.PlatformDependent;
import io.zookit.spi.SettingException;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.Transport;
import io.zookit.tck.PluginUnderTest;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** TLS connections with the JDK's client. */
@Tag("slow")
class SecureConnectionTest {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @TempDir
    Path directory = Path.of("");

    private final X509Bundle ca;
    private final X509Bundle clientCertificate;
    private final SSLContext context;
    private final List<Transport> transports = new ArrayList<>();
    private final List<Socket> clients = new ArrayList<>();

    SecureConnectionTest() throws Exception {
        CertificateBuilder builder = new CertificateBuilder().ecp256();
        ca = builder.copy()
                .subject("CN=authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        clientCertificate = builder.copy().subject("CN=client").buildIssuedBy(ca);
        context = SSLContext.getInstance("TLS");
        context.init(
                clientCertificate.toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {ca.toTrustManager()},
                null);
    }

    @BeforeEach
    void writeKeys() throws Exception {
        X509Bundle server =
                new CertificateBuilder().ecp256().subject("CN=server").buildIssuedBy(ca);
        Files.writeString(directory.resolve("tls.crt"), server.getCertificatePathPEM());
        Files.writeString(directory.resolve("tls.key"), server.getPrivateKeyPEM());
        Files.writeString(directory.resolve("ca.crt"), ca.getCertificatePEM());
    }

    @AfterEach
    void closeAll() throws Exception {
        for (Socket client : clients) {
            client.close();
        }
        transports.forEach(Transport::close);
    }

    String provider() {
        return "JDK";
    }

    private Transport transport(String... settings) {
        Map<String, String> allSettings = new HashMap<>(Map.of(
                "closeTimeoutMillis",
                "500",
                "ssl.sslProvider",
                provider(),
                "ssl.keyStore.location",
                directory.toString(),
                "ssl.trustStore.location",
                directory.toString()));
        for (int i = 0; i < settings.length; i += 2) {
            allSettings.put(settings[i], settings[i + 1]);
        }
        Transport transport = PluginUnderTest.create(new NettyTransportProvider(), allSettings);
        transports.add(transport);
        return transport;
    }

    private SSLSocket connect(InetSocketAddress address) throws IOException {
        return connectOver(new Socket(), address);
    }

    private SSLSocket connectOver(Socket plain, InetSocketAddress address) throws IOException {
        plain.connect(address);
        plain.setSoTimeout(TIMEOUT_MILLIS);
        clients.add(plain);
        SSLSocket client =
                (SSLSocket) context.getSocketFactory().createSocket(plain, "localhost", address.getPort(), true);
        clients.add(client);
        return client;
    }

    private static void sendText(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static void assertEchoes(Socket client, String text) throws IOException {
        sendText(client, text);
        assertEquals(text, readText(client, text.length()));
    }

    private static String readText(Socket client, int length) throws IOException {
        return new String(client.getInputStream().readNBytes(length), StandardCharsets.US_ASCII);
    }

    @Test
    void theClientIsIdentifiedAtItsFirstBytesAlsoInAResumedSession() throws Exception {
        RespondingPipeline echoesSubject =
                new RespondingPipeline((connection, bytes) -> connection.send(ByteBuffer.wrap(connection
                        .peer()
                        .certificates()
                        .get(0)
                        .getSubjectX500Principal()
                        .getName()
                        .getBytes(StandardCharsets.US_ASCII))));
        InetSocketAddress address = transport().startSecure(ANY_PORT, -1, echoesSubject);
        for (int i = 0; i < 3; i++) {
            SSLSocket client = connect(address);
            sendText(client, "who am I?");
            assertEquals("CN=client", readText(client, 9));
        }
        assertEquals(List.of(0, 0, 0), List.copyOf(echoesSubject.knownAtFirst()), "certificates before the handshake");
    }

    @Test
    void aHandshakeAboveTheLimitIsRejectedUntilAnotherEnds() throws Exception {
        InetSocketAddress address = transport("outstandingHandshakeLimit", "1", "threads", "1")
                .startSecure(ANY_PORT, -1, RespondingPipeline.echo());
        SSLEngine stalled = context.createSSLEngine();
        stalled.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(stalled.getSession().getPacketBufferSize());
        stalled.wrap(ByteBuffer.allocate(0), hello);
        try (Socket first = new Socket(address.getAddress(), address.getPort())) {
            first.setSoTimeout(TIMEOUT_MILLIS);
            first.getOutputStream().write(hello.array(), 0, hello.position());
            assertEquals(22, first.getInputStream().read(), "the server's first handshake record");

            assertThrows(IOException.class, connect(address)::startHandshake);

            first.shutdownOutput();
            first.getInputStream().readAllBytes();
        }
        // Neither an aborted nor a completed handshake counts against the limit.
        for (int i = 0; i < 2; i++) {
            assertEchoes(connect(address), "hello");
        }
    }

    @Test
    void aPausedOutboundConnectionKeepsFewBytes() throws Exception {
        int length = 2 << 20;
        Transport transport = transport("threads", "1");
        InetSocketAddress address = transport.startSecure(
                ANY_PORT,
                -1,
                new RespondingPipeline((connection, bytes) -> connection.send(ByteBuffer.allocate(length))));
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        CompletableFuture<Integer> largestReadResult = new CompletableFuture<>();

        transport.connect(
                address,
                engine,
                connection -> {
                    connection.send(ByteBuffer.allocate(1));
                    return new ByteReceiver() {
                        private int total;
                        private int largestRead;

                        @Override
                        public boolean received(ByteBuffer bytes) {
                            largestRead = Math.max(largestRead, bytes.remaining());
                            total += bytes.remaining();
                            bytes.position(bytes.limit());
                            if (total == length) {
                                largestReadResult.complete(largestRead);
                            }
                            connection.resumeReading();
                            return false; // Pauses reading.
                        }

                        @Override
                        public void closed() {}
                    };
                },
                largestReadResult::completeExceptionally);

        int kept = largestReadResult.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        assertTrue(kept <= 3 * TlsState.PART_BYTES, kept + " bytes");
    }

    /** kazoo waits for its socket before each frame, even if its TLS layer holds decrypted bytes. */
    @Test
    void theLastFrameOfABatchEndsInARecordOfItsOwn() throws Exception {
        SSLSocket client = connect(transport().startSecure(ANY_PORT, -1, RespondingPipeline.echo()));
        String frame = "\0\0\0\2ok";
        byte[] record = new byte[100];

        sendText(client, frame.repeat(3));
        assertEquals(3 * frame.length() - 1, client.getInputStream().read(record));
        assertEquals("k", readText(client, 1));

        sendText(client, frame);
        assertEquals(frame.length(), client.getInputStream().read(record), "a single frame needs one record");
    }

    /** Probes read the response to a four-letter command with one call. */
    @Test
    void aTextResponseHasOneRecord() throws Exception {
        SSLSocket client = connect(transport().startSecure(ANY_PORT, -1, RespondingPipeline.echo()));
        sendText(client, "imok");
        assertEquals(4, client.getInputStream().read(new byte[100]));
    }

    /** Records arrive in pieces of any length, also the first. */
    @Test
    void bytesMayArriveOneAtATime() throws Exception {
        for (String nativeTransport : new String[] {"auto", "off"}) {
            InetSocketAddress address =
                    transport("nativeTransport", nativeTransport).startSecure(ANY_PORT, -1, RespondingPipeline.echo());
            SSLSocket client = connectOver(
                    new Socket() {
                        @Override
                        public OutputStream getOutputStream() throws IOException {
                            return new FilterOutputStream(super.getOutputStream()); // Writes byte by byte.
                        }
                    },
                    address);
            assertEchoes(client, "hello");
        }
    }

    @Test
    void largeResponsesAreSentIntactAndInOrder() throws Exception {
        byte[] response = new byte[5_000_000];
        RandomGenerator.of("L64X128MixRandom").nextBytes(response);
        RespondingPipeline pipeline = new RespondingPipeline((connection, bytes) -> {
            connection.send(ByteBuffer.wrap(bytes));
            connection.sendUnchanging(ByteBuffer.wrap(response));
            connection.send(ByteBuffer.wrap(response, 0, 300_000));
            connection.sendUnchanging(ByteBuffer.wrap(response, 7, 7));
            connection.send(ByteBuffer.wrap(bytes));
        });
        InetSocketAddress address = transport().startSecure(ANY_PORT, -1, pipeline);
        List<SSLSocket> concurrentClients = List.of(connect(address), connect(address), connect(address));
        for (SSLSocket client : concurrentClients) {
            sendText(client, "?");
        }
        for (SSLSocket client : concurrentClients) {
            assertEquals("?", readText(client, 1));
            assertArrayEquals(response, client.getInputStream().readNBytes(response.length));
            assertEquals(300_007, client.getInputStream().readNBytes(300_007).length);
            assertEquals("?", readText(client, 1));
        }
    }

    /** The JDK's engine copies what it encrypts, so shared responses must not be encrypted until a client reads. */
    @Test
    void clientsThatDoNotReadCostLittle() throws Exception {
        byte[] response = new byte[64 << 20];
        CompletableFuture<Void> lastRequestReceived = new CompletableFuture<>();
        RespondingPipeline pipeline = new RespondingPipeline((connection, bytes) -> {
            connection.sendUnchanging(ByteBuffer.wrap(response));
            if (bytes[0] == 'l') {
                lastRequestReceived.complete(null);
            }
        });
        Transport transport = transport("threads", "1");
        InetSocketAddress address = transport.startSecure(ANY_PORT, -1, pipeline);
        sendText(connect(address), "first");
        long before = PlatformDependent.usedDirectMemory();
        assertTrue(before > 0, "memory is counted");
        for (int i = 0; i < 10; i++) {
            sendText(connect(address), "more");
        }
        sendText(connect(address), "last");
        lastRequestReceived.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        for (int round = 0; round < 100; round++) {
            CompletableFuture<Void> cycleEnded = new CompletableFuture<>();
            transport.execute(() -> cycleEnded.complete(null));
            cycleEnded.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        }
        long addedBytes = PlatformDependent.usedDirectMemory() - before;
        assertTrue(addedBytes < 24 << 20, () -> addedBytes + " bytes for clients that do not read");
        for (Connection connection : pipeline.connections()) {
            assertTrue(connection.pendingBytes() > response.length / 2, () -> "pending: " + connection.pendingBytes());
        }
    }

    /** Without close_notify, a client treats the end of the stream as a truncation attack. */
    @Test
    void theLastResponseAndTheCloseNotifyArrive() throws Exception {
        RespondingPipeline ruok = new RespondingPipeline((connection, bytes) -> {
            connection.send(ByteBuffer.wrap("imok".getBytes(StandardCharsets.US_ASCII)));
            connection.close();
        });
        InetSocketAddress address = transport().startSecure(ANY_PORT, -1, ruok);
        SSLSocket keepsOutputOpen = connect(address);
        sendText(keepsOutputOpen, "ruok");
        assertEquals("imok", new String(keepsOutputOpen.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
        SSLSocket closesOutput = connect(address);
        sendText(closesOutput, "ruok");
        closesOutput.shutdownOutput();
        assertEquals("imok", new String(closesOutput.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
    }

    /** As with socat, the request and the close_notify arrive together. Two bytes of data have the length of that alert. */
    @Test
    void theResponsePrecedesTheReactionToACloseNotify() throws Exception {
        int padding = 2 << 20;
        InetSocketAddress address = transport()
                .startSecure(ANY_PORT, -1, new RespondingPipeline((connection, bytes) -> {
                    connection.send(ByteBuffer.wrap(bytes));
                    connection.sendUnchanging(ByteBuffer.allocate(bytes[bytes.length - 1] == 'k' ? padding : 0));
                }));
        AtomicBoolean buffering = new AtomicBoolean();
        ByteArrayOutputStream buffered = new ByteArrayOutputStream();
        Socket plain = new Socket() {
            @Override
            public OutputStream getOutputStream() throws IOException {
                return new FilterOutputStream(super.getOutputStream()) {
                    @Override
                    public void write(byte[] bytes, int offset, int length) throws IOException {
                        (buffering.get() ? buffered : out).write(bytes, offset, length);
                    }
                };
            }

            @Override
            public void shutdownOutput() throws IOException {
                buffered.writeTo(super.getOutputStream());
                super.shutdownOutput();
            }
        };
        SSLSocket client = connectOver(plain, address);
        assertEchoes(client, "ru");
        buffering.set(true);
        sendText(client, "ok");
        client.shutdownOutput();

        assertEquals("ok", readText(client, 2));
        assertEquals(padding, client.getInputStream().readAllBytes().length);
    }

    @Test
    void aRevocationClosesTheOpenConnectionsOfThatCertificate() throws Exception {
        InetSocketAddress address =
                transport("ssl.clientAuth", "want").startSecure(ANY_PORT, -1, RespondingPipeline.echo());
        SSLSocket revoked = connect(address);
        revoked.startHandshake();
        SSLContext anonymous = SSLContext.getInstance("TLS");
        anonymous.init(null, new TrustManager[] {ca.toTrustManager()}, null);
        Socket other = anonymous.getSocketFactory().createSocket(address.getAddress(), address.getPort());
        clients.add(other);
        sendText(other, "a");
        RevocationServer crlServer = RevocationServer.getInstance();
        crlServer.register(ca);
        crlServer.revoke(clientCertificate, Instant.now());
        try (InputStream list = crlServer.getCrlUri(ca).toURL().openStream()) {
            Files.copy(list, directory.resolve("ca.crl"));
        }

        assertEquals(-1, revoked.getInputStream().read());
        sendText(other, "b");
        assertEquals("ab", readText(other, 2));
    }

    @Test
    void tls12IsServedWithoutRenegotiation() throws Exception {
        InetSocketAddress address = transport("ssl.enabledProtocols", "TLSv1.3,TLSv1.2")
                .startSecure(ANY_PORT, -1, RespondingPipeline.echo());
        SSLSocket client = connect(address);
        client.setEnabledProtocols(new String[] {"TLSv1.2"});
        assertEchoes(client, "older");
        assertEquals("TLSv1.2", client.getSession().getProtocol());
        assertThrows(IOException.class, () -> {
            client.startHandshake();
            readText(client, 1);
        });
    }

    /** What arrives while a certificate is being checked has to wait in the sockets. */
    @Test
    void aClientThatSendsMuchBeforeItIsTrustedIsNotRead() throws Exception {
        int totalBytes = 8 << 20;
        AtomicLong arrived = new AtomicLong();
        CompletableFuture<Void> allArrived = new CompletableFuture<>();
        RespondingPipeline counting = new RespondingPipeline((connection, bytes) -> {
            if (arrived.addAndGet(bytes.length) == totalBytes) {
                allArrived.complete(null);
            }
        });
        try (SlowCrlServer crlServer = new SlowCrlServer(ca)) {
            X509Bundle checked = new CertificateBuilder()
                    .ecp256()
                    .subject("CN=checked")
                    .addCrlDistributionPoint(crlServer.uri())
                    .buildIssuedBy(ca);
            SSLContext checkedContext = SSLContext.getInstance("TLS");
            checkedContext.init(
                    checked.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {ca.toTrustManager()}, null);
            InetSocketAddress address = transport("ssl.crl", "true").startSecure(ANY_PORT, -1, counting);
            Socket client = checkedContext.getSocketFactory().createSocket(address.getAddress(), address.getPort());
            clients.add(client);
            // An automatically sized buffer could take most of the data.
            client.setSendBufferSize(64 * 1024);
            AtomicLong sent = new AtomicLong();
            CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
                byte[] block = new byte[64 * 1024];
                try {
                    while (sent.get() < totalBytes) {
                        client.getOutputStream().write(block);
                        sent.addAndGet(block.length);
                    }
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
            });
            crlServer.awaitRequest();
            // Waits until the sender stalls, because the socket buffers are full.
            long before = -1;
            while (before != sent.get()) {
                before = sent.get();
                assertThrows(TimeoutException.class, () -> sending.get(300, TimeUnit.MILLISECONDS));
            }
            assertEquals(0, arrived.get());
            crlServer.answer();
            allArrived.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            sending.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    @Test
    void onePortMayAcceptPlaintextAndTls() throws Exception {
        InetSocketAddress address = transport("portUnification", "true").start(ANY_PORT, -1, RespondingPipeline.echo());
        assertEchoes(connect(address), "by TLS");
        try (Socket plain = new Socket()) {
            plain.connect(address);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            assertEchoes(plain, "without");
        }
    }

    @Test
    void plaintextClientIsNotServedOnATlsPort() throws Exception {
        RespondingPipeline pipeline = RespondingPipeline.echo();
        InetSocketAddress address =
                transport("ssl.handshakeDetectionTimeoutMillis", "50").startSecure(ANY_PORT, -1, pipeline);
        for (String first : List.of("ruok", "\u0016ruokruokruok", "")) {
            try (Socket plain = new Socket()) {
                plain.connect(address);
                plain.setSoTimeout(TIMEOUT_MILLIS);
                sendText(plain, first);
                String response = new String(plain.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
                assertTrue(!response.contains("ruok"), response);
            }
        }
        assertEchoes(connect(address), "after them");
    }

    @Test
    void bothPortsAreServedSideBySide() throws Exception {
        Transport transport = transport();
        transport.prepareSecure();
        RespondingPipeline pipeline = RespondingPipeline.echo();
        InetSocketAddress plain = transport.start(ANY_PORT, -1, pipeline);
        SSLSocket secure = connect(transport.startSecure(ANY_PORT, -1, pipeline));
        assertEchoes(secure, "one");
        try (Socket other = new Socket()) {
            other.connect(plain);
            other.setSoTimeout(TIMEOUT_MILLIS);
            assertEchoes(other, "two");
        }
        assertThrows(IllegalStateException.class, () -> transport.startSecure(ANY_PORT, -1, pipeline));
    }

    @Test
    void invalidKeysAreReportedBeforeStartup() {
        Transport transport =
                transport("ssl.keyStore.location", directory.resolve("none").toString());
        assertThrows(SettingException.class, transport::prepareSecure);
    }

    @Test
    void aBlockedOutboundHandshakeDelaysNoOtherConnectionEvenIfItIsAborted() throws Exception {
        Transport transport = transport("threads", "1");
        RespondingPipeline echo = RespondingPipeline.echo();
        InetSocketAddress address = transport.startSecure(ANY_PORT, -1, echo);
        BlockingTrust trust = new BlockingTrust();
        SSLContext blocking = SSLContext.getInstance("TLS");
        blocking.init(null, new TrustManager[] {trust}, null);
        SSLEngine engine = blocking.createSSLEngine();
        engine.setUseClientMode(true);
        CompletableFuture<Connection> outbound = new CompletableFuture<>();
        transport.connect(
                address,
                engine,
                connection -> {
                    outbound.complete(connection);
                    return echo.opened(connection);
                },
                outbound::completeExceptionally);

        try {
            trust.entered.acquire();
            outbound.get().abort();
            assertEchoes(connect(address), "hello");
        } finally {
            trust.released.release();
        }
    }

    @Test
    void theKeysOfAClientHelloAreNotGeneratedOnTheEventLoop() throws Exception {
        Transport transport = transport("threads", "1");
        RespondingPipeline echo = RespondingPipeline.echo();
        InetSocketAddress address = transport.startSecure(ANY_PORT, -1, echo);
        CompletableFuture<Thread> loop = CompletableFuture.supplyAsync(Thread::currentThread, transport);
        CompletableFuture<Thread> generator = new CompletableFuture<>();
        Thread test = Thread.currentThread();
        SSLContext observed = SSLContext.getInstance("TLS");
        observed.init(null, new TrustManager[] {ca.toTrustManager()}, new SecureRandom() {
            private static final long serialVersionUID = 1;

            @Override
            public void nextBytes(byte[] bytes) {
                if (!Thread.currentThread().equals(test)) {
                    generator.complete(Thread.currentThread());
                }
                super.nextBytes(bytes);
            }
        });
        SSLEngine engine = observed.createSSLEngine();
        engine.setUseClientMode(true);

        transport.connect(address, engine, echo::opened, generator::completeExceptionally);

        assertNotEquals(loop.get(), generator.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
    }

    private static final class BlockingTrust implements X509TrustManager {
        final Semaphore entered = new Semaphore(0);
        final Semaphore released = new Semaphore(0);

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) {
            entered.release();
            released.acquireUninterruptibly();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {
            throw new AssertionError("only clients use this trust manager");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
