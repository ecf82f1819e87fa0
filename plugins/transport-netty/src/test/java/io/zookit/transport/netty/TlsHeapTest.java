package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.Transport;
import io.zookit.tck.PluginUnderTest;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares {@link Connection#extraHeapBytes} with the heap that TLS connections hold beyond plaintext ones. The clients
 * keep only their sockets, so the difference is the server's. The property {@code zookit.connections} sets the size of
 * each sample.
 */
@Tag("slow")
class TlsHeapTest {
    private static final int CONNECTIONS = Integer.getInteger("zookit.connections", 2);
    private static final int SAMPLES = 5;
    private static final int ALL_RECORDS = 100;
    private static final int HEADER_BYTES = 5;
    private static final InetSocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final X509Bundle authority = new CertificateBuilder()
            .ecp256()
            .subject("CN=authority")
            .setIsCertificateAuthority(true)
            .buildSelfSigned();
    private final TrustManager[] trust = {authority.toTrustManager()};
    private final List<Socket> sockets = new ArrayList<>();
    private final Charges charges = new Charges();
    private final Transport transport;
    private final InetSocketAddress unified;
    private final InetSocketAddress secure;

    TlsHeapTest(@TempDir Path directory) throws Throwable {
        X509Bundle server =
                new CertificateBuilder().ecp256().subject("CN=server").buildIssuedBy(authority);
        Files.writeString(directory.resolve("tls.crt"), server.getCertificatePathPEM());
        Files.writeString(directory.resolve("tls.key"), server.getPrivateKeyPEM());
        Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM());
        transport = PluginUnderTest.create(
                new NettyTransportProvider(),
                Map.of(
                        "threads", "1",
                        "portUnification", "true",
                        "ssl.clientAuth", "want",
                        "ssl.keyStore.location", directory.toString(),
                        "ssl.trustStore.location", directory.toString()));
        transport.prepareSecure();
        unified = transport.start(ANY, -1, charges);
        secure = transport.startSecure(ANY, -1, charges);
    }

    @AfterEach
    void closeAll() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        transport.close();
    }

    @Test
    void aUnifiedPortChargesAHandshakeUntilItKnowsTheProtocol() throws Exception {
        connectPlain();
        assertEquals(TlsHeap.HANDSHAKE_BYTES, charges.atAccept);
        assertEquals(0, charges.atFirstBytes);

        connect(unified, engine("TLSv1.3", null), ALL_RECORDS);
        assertEquals(TlsHeap.HANDSHAKE_BYTES, charges.atAccept);
        assertEquals(TlsHeap.establishedBytes(List.of()), charges.atFirstBytes);
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2,", "TLSv1.3,", "TLSv1.2, EC", "TLSv1.3, RSA"})
    void anIdleConnectionHoldsWhatItIsCharged(String protocol, @Nullable String keyType) throws Throwable {
        KeyPair keys = keyType == null ? null : keys(keyType);
        connect(secure, engine(protocol, keys), ALL_RECORDS);
        int charged = charges.atFirstBytes;

        long measured = bytesOfEach(() -> connect(secure, engine(protocol, keys), ALL_RECORDS))
                - bytesOfEach(this::connectPlain);

        assertNear(charged, measured);
    }

    /** The client stops after each record that it sends before the last one. */
    @ParameterizedTest
    @CsvSource({"TLSv1.2", "TLSv1.3"})
    void aStalledHandshakeHoldsWhatItIsCharged(String protocol) throws Throwable {
        KeyPair keys = keys("EC");
        int records = connect(secure, engine(protocol, keys), ALL_RECORDS);
        long most = 0;
        for (int step = 1; step < records; step++) {
            int sent = step;
            most = Math.max(most, bytesOfEach(() -> connect(secure, engine(protocol, keys), sent)));
        }

        int charged = charges.atAccept;
        long plain = bytesOfEach(this::connectPlain);

        assertNear(charged, most - plain);
    }

    /** The margins allow for the differences between protocols and JDKs. */
    private static void assertNear(int charged, long measured) {
        assertTrue(
                measured <= charged * 5 / 4 && measured >= charged / 2,
                "charged " + charged + ", measured " + measured);
    }

    /** Returns the median of several samples. A single one can include a table that grows, or objects of earlier tests that are freed late. */
    private long bytesOfEach(Executable connect) throws Throwable {
        connect.execute();
        long[] samples = new long[SAMPLES];
        long before = liveBytes();
        for (int sample = 0; sample < SAMPLES; sample++) {
            for (int i = 0; i < CONNECTIONS; i++) {
                connect.execute();
            }
            long after = liveBytes();
            samples[sample] = (after - before) / CONNECTIONS;
            before = after;
        }
        Arrays.sort(samples);
        return samples[SAMPLES / 2];
    }

    private long liveBytes() throws Exception {
        // A complete handshake gives the server time for the records that have no response.
        connect(secure, engine("TLSv1.3", null), ALL_RECORDS);
        long least = Long.MAX_VALUE;
        // The serial collector leaves some garbage in place in three of four full collections.
        for (int i = 0; i < 4; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryPoolMXBeans().stream()
                            .filter(pool -> pool.getType() == MemoryType.HEAP)
                            .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                            .sum());
        }
        return least;
    }

    private static KeyPair keys(String type) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(type);
        generator.initialize(type.equals("EC") ? 256 : 2048);
        return generator.generateKeyPair();
    }

    /** Each client has a certificate of its own, because the JDK shares equal ones. */
    private KeyManager[] certify(KeyPair keys) throws Exception {
        X509Bundle issued = new CertificateBuilder()
                .subject("CN=client,OU=unit,O=organization")
                .addSanDnsName("client.example.com")
                .publicKey(keys.getPublic())
                .buildIssuedBy(authority);
        char[] password = {'x'};
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("client", keys.getPrivate(), password, issued.getCertificatePath());
        KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
        managers.init(store, password);
        return managers.getKeyManagers();
    }

    private SSLEngine engine(String protocol, @Nullable KeyPair keys) throws Exception {
        SSLContext context = SSLContext.getInstance(protocol);
        context.init(keys == null ? null : certify(keys), trust, null);
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(true);
        return engine;
    }

    private Socket open(InetSocketAddress address) throws IOException {
        Socket socket = new Socket(address.getAddress(), address.getPort());
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private void connectPlain() throws IOException {
        Socket socket = open(unified);
        socket.getOutputStream().write(1);
        assertEquals(1, socket.getInputStream().read());
    }

    /**
     * Sends at most this many handshake records, and exchanges a byte if they complete the handshake.
     *
     * @return the number of handshake records sent
     */
    private int connect(InetSocketAddress address, SSLEngine engine, int recordsMax) throws IOException {
        Socket socket = open(address);
        ByteBuffer buffer = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        int records = 0;
        engine.beginHandshake();
        while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (engine.getHandshakeStatus() == HandshakeStatus.NEED_UNWRAP) {
                engine.unwrap(readRecord(socket), buffer.clear());
            } else if (records == recordsMax) {
                return records;
            } else {
                engine.wrap(ByteBuffer.allocate(0), buffer.clear());
                socket.getOutputStream().write(buffer.array(), 0, buffer.position());
                records++;
            }
        }
        engine.wrap(ByteBuffer.allocate(1), buffer.clear());
        socket.getOutputStream().write(buffer.array(), 0, buffer.position());
        do {
            engine.unwrap(readRecord(socket), buffer.clear());
        } while (buffer.position() == 0);
        return records;
    }

    private static ByteBuffer readRecord(Socket socket) throws IOException {
        DataInputStream input = new DataInputStream(socket.getInputStream());
        byte[] header = input.readNBytes(HEADER_BYTES);
        int length = Short.toUnsignedInt(ByteBuffer.wrap(header).getShort(3));
        return ByteBuffer.allocate(HEADER_BYTES + length)
                .put(header)
                .put(input.readNBytes(length))
                .flip();
    }

    /** Echoes the input, and records the estimates of the latest connection. */
    private static final class Charges implements ConnectionHandler {
        volatile int atAccept;
        volatile int atFirstBytes;

        @Override
        public ByteReceiver opened(Connection connection) {
            atAccept = connection.extraHeapBytes();
            return new ByteReceiver() {
                @Override
                public boolean received(ByteBuffer bytes) {
                    atFirstBytes = connection.extraHeapBytes();
                    byte[] copy = new byte[bytes.remaining()];
                    bytes.get(copy);
                    connection.send(ByteBuffer.wrap(copy));
                    return true;
                }

                @Override
                public void closed() {}
            };
        }

        @Override
        public void batchEnded() {}
    }
}
