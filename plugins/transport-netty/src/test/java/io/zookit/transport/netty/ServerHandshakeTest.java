package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.ServerClock;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tls.HandshakeFailure;
import io.zookit.tls.ServerTls;
import java.io.File;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Handshakes of the JDK's client with both implementations, in memory. */
@Tag("slow")
@EnabledOnOs(
        value = OS.LINUX,
        architectures = {"amd64", "aarch64"})
class ServerHandshakeTest {
    private static final InetSocketAddress ANY = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final X509Bundle authority = authority("CN=authority");
    private final Path directory;
    private ServerTls tls;
    private OpenSslEngines openSsl;
    private long nanos;
    private int daysAhead;

    /** The size of the client's last flight. */
    private int sentBytes;

    ServerHandshakeTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        open(Algorithm.ecp256, Map.of());
    }

    @AfterEach
    void release() {
        openSsl.close();
    }

    private static X509Bundle authority(String name) throws Exception {
        return new CertificateBuilder()
                .ecp256()
                .subject(name)
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
    }

    private static X509Bundle issue(Algorithm key, X509Bundle issuer) throws Exception {
        return new CertificateBuilder().algorithm(key).subject("CN=leaf").buildIssuedBy(issuer);
    }

    private void open(Algorithm key, Map<String, String> more) throws Exception {
        X509Bundle server = issue(key, authority);
        Files.writeString(directory.resolve("tls.crt"), server.getCertificatePathPEM());
        Files.writeString(directory.resolve("tls.key"), server.getPrivateKeyPEM());
        Files.writeString(directory.resolve("ca.crt"), authority.getCertificatePEM());
        Map<String, String> settings = new HashMap<>(more);
        settings.put("ssl.keyStore.location", directory.toString());
        settings.put("ssl.trustStore.location", directory.toString());
        tls = ServerTls.open(
                PluginUnderTest.settings(new NettyTransportProvider(), settings),
                new ServerClock() {
                    @Override
                    public long wallMillis() {
                        return System.currentTimeMillis() + TimeUnit.DAYS.toMillis(daysAhead);
                    }

                    @Override
                    public long monotonicNanos() {
                        return nanos;
                    }
                },
                "ssl.");
        openSsl = new OpenSslEngines(tls, () -> nanos);
    }

    private SSLContext client(String protocol, X509Bundle own) throws Exception {
        SSLContext context = SSLContext.getInstance(protocol);
        context.init(
                own == null ? null : own.toKeyManagerFactory().getKeyManagers(),
                new TrustManager[] {authority.toTrustManager()},
                null);
        return context;
    }

    /** Returns the client's name, or the reason for the refusal. */
    private String connect(boolean isNative, SSLContext context) throws Exception {
        SSLEngine client = context.createSSLEngine("localhost", 1);
        client.setUseClientMode(true);
        client.beginHandshake();
        ServerHandshake server =
                new ServerHandshake(tls, () -> isNative ? openSsl.engine().orElseThrow() : tls.engine(ANY));
        try {
            ByteBuffer records = respond(client, ByteBuffer.allocate(0));
            while (records.hasRemaining()) {
                sentBytes = records.remaining();
                ServerHandshake.Step step = server.advance(records);
                if (step.failure() != null) {
                    if (daysAhead == 0) {
                        assertThrows(
                                SSLException.class,
                                () -> respond(client, step.output()),
                                "the client receives an alert");
                    }
                    return HandshakeFailure.reason(step.failure());
                }
                records = respond(client, step.output());
                if (step.established() != null) {
                    // BoringSSL sends its tickets with the first data.
                    ByteBuffer data = ByteBuffer.allocate(1 << 16);
                    step.established().wrap(ByteBuffer.allocate(1), data);
                    respond(client, data.flip());
                    return step.established().getSession().getPeerPrincipal().getName();
                }
            }
            throw new AssertionError("the handshake has stalled");
        } catch (SSLPeerUnverifiedException none) {
            return "anonymous";
        } finally {
            server.release();
        }
    }

    private static ByteBuffer respond(SSLEngine client, ByteBuffer input) throws SSLException {
        ByteBuffer output = ByteBuffer.allocate(1 << 16);
        while (true) {
            if (client.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
                client.getDelegatedTask().run();
            } else if (client.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                client.wrap(ByteBuffer.allocate(0), output);
            } else if (!input.hasRemaining()
                    || client.unwrap(input, ByteBuffer.allocate(1 << 16)).bytesConsumed() == 0) {
                return output.flip();
            }
        }
    }

    /** The client's last flight is then too short for a certificate. */
    private boolean wasResumed() {
        return sentBytes < 200;
    }

    private void assertRefused(String reason, boolean isNative, SSLContext client) throws Exception {
        String result = connect(isNative, client);
        assertTrue(result.contains(reason), result);
    }

    @ParameterizedTest
    @CsvSource({"false, TLSv1.2", "false, TLSv1.3", "true, TLSv1.2", "true, TLSv1.3"})
    void aSessionIsResumedOnlyUntilTheTrustStoreChanges(boolean isNative, String protocol) throws Exception {
        SSLContext client = client(protocol, issue(Algorithm.ecp256, authority));
        assertEquals("CN=leaf", connect(isNative, client));
        assertFalse(wasResumed());
        assertEquals("CN=leaf", connect(isNative, client));
        assertTrue(wasResumed());

        Files.writeString(directory.resolve("ca.crt"), authority("CN=authority").getCertificatePEM());
        tls.refresh();

        assertRefused("is not signed by a CA", isNative, client);
    }

    @ParameterizedTest
    @CsvSource({"false, TLSv1.2", "false, TLSv1.3", "true, TLSv1.2", "true, TLSv1.3"})
    void aResumedSessionIsRejectedOnceItsChainHasExpired(boolean isNative, String protocol) throws Exception {
        CertificateBuilder builder = new CertificateBuilder().ecp256();
        X509Bundle issuing = builder.copy()
                .subject("CN=issuing")
                .setIsCertificateAuthority(true)
                .buildIssuedBy(authority);
        SSLContext client = client(
                protocol,
                builder.subject("CN=leaf")
                        .notAfter(Instant.now().plus(Duration.ofDays(9)))
                        .buildIssuedBy(issuing));
        assertEquals("CN=leaf", connect(isNative, client));

        daysAhead = 2;
        assertRefused("CN=issuing expired", isNative, client);
        assertTrue(wasResumed());

        daysAhead = 0;
        tls.refresh();
        assertEquals("CN=leaf", connect(isNative, client));
        assertFalse(wasResumed());
    }

    @Test
    void nativeTicketsExpire() throws Exception {
        SSLContext client = client("TLSv1.3", issue(Algorithm.ecp256, authority));
        connect(true, client);
        nanos += TimeUnit.HOURS.toNanos(1);
        assertEquals("CN=leaf", connect(true, client));
        assertFalse(wasResumed());
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void refusalsNameTheirCause(boolean isNative) throws Exception {
        open(Algorithm.ecp256, Map.of("ssl.enabledProtocols", "TLSv1.3"));
        X509Bundle expired = new CertificateBuilder()
                .ecp256()
                .subject("CN=old")
                .notBefore(Instant.EPOCH)
                .notAfter(Instant.ofEpochSecond(1))
                .buildIssuedBy(authority);
        assertRefused("presented no certificate", isNative, client("TLSv1.3", null));
        assertRefused("is not valid now", isNative, client("TLSv1.3", expired));
        assertRefused("offers no TLS version", isNative, client("TLSv1.2", null));
    }

    @Test
    void anOptionalCertificateMustBeTrusted() throws Exception {
        open(Algorithm.ecp256, Map.of("ssl.clientAuth", "want"));
        assertEquals("anonymous", connect(true, client("TLSv1.3", null)));
        assertRefused(
                "is not signed by a CA", true, client("TLSv1.3", issue(Algorithm.ecp256, authority("CN=authority"))));
    }

    @ParameterizedTest
    @CsvSource({"ecp384", "rsa2048"})
    void boringSslAcceptsCommonKeys(Algorithm key) throws Exception {
        open(key, Map.of());
        assertEquals("CN=leaf", connect(true, client("TLSv1.3", issue(key, authority))));
    }

    /** This is why the JDK is the default. */
    @ParameterizedTest
    @CsvSource({"ed25519", "ed448"})
    void onlyTheJdkAcceptsClientsWithEdwardsKeys(Algorithm key) throws Exception {
        X509Bundle own = issue(key, authority);
        assertEquals("CN=leaf", connect(false, client("TLSv1.3", own)));
        assertRefused("presented no certificate", true, client("TLSv1.3", own));
    }

    @ParameterizedTest
    @CsvSource({
        "ecp256, ssl.crl, true",
        "ecp256, ssl.ocsp, true",
        "ecp256, ssl.clientHostnameVerification, true",
        "ecp256, ssl.ciphersuites, TLS_AES_256_GCM_SHA384",
        "ed25519, ssl.clientAuth, need"
    })
    void whatBoringSslCannotEnforceSelectsTheJdk(Algorithm key, String setting, String value) throws Exception {
        open(key, Map.of(setting, value));
        assertEquals(Optional.empty(), openSsl.engine());
    }

    @ParameterizedTest
    @CsvSource({"OPENSSL, true", "openssl_refcnt, true", "JDK, false", "Conscrypt, false"})
    void anyOtherProviderSelectsTheJdk(String name, boolean isNative) {
        assertEquals(
                isNative,
                OpenSslEngines.isSelected(
                        PluginUnderTest.settings(new NettyTransportProvider(), Map.of(OpenSslEngines.SETTING, name))));
    }

    @ParameterizedTest
    @CsvSource({"SSLv3, true", "TLSv1.2, false", "AES_128_CBC, false"})
    void whatTheJvmDisablesSelectsTheJdk(String disabled, String isNative) throws Exception {
        Path policy = Files.writeString(directory.resolve("policy"), "jdk.tls.disabledAlgorithms=" + disabled);
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.security.properties=" + policy,
                        "-cp",
                        System.getProperty("java.class.path")
                                + File.pathSeparator
                                + System.getProperty("jdk.module.path", ""),
                        PolicyProbe.class.getName(),
                        directory.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertTrue(output.contains("native=" + isNative), output);
    }

    /** Runs in its own JVM, which reads the security policy only once. */
    static final class PolicyProbe {
        private PolicyProbe() {}

        public static void main(String[] arguments) {
            Map<String, String> stores =
                    Map.of("ssl.keyStore.location", arguments[0], "ssl.trustStore.location", arguments[0]);
            ServerTls opened = ServerTls.open(
                    PluginUnderTest.settings(new NettyTransportProvider(), stores), ServerClock.system(), "ssl.");
            System.out.println("native=" + opened.material().isPresent());
        }
    }
}
