package io.zookit.transport.netty;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tls.ServerTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The periodic check of the TLS files. */
@Timeout(30)
class EncryptionTest {
    @TempDir
    Path directory = Path.of("");

    private void writeKeys(int days) throws Exception {
        X509Bundle server = new CertificateBuilder()
                .ecp256()
                .subject("CN=server")
                .notAfter(Instant.now().plus(Duration.ofDays(days)))
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        Files.writeString(directory.resolve("tls.key"), server.getPrivateKeyPEM());
        Files.writeString(directory.resolve("tls.crt"), server.getCertificatePEM());
    }

    /** Simulates the system's thread limit. An error would cancel the periodic checks. */
    @Test
    void checkWithoutThreadIsSkippedAndNextCheckFindsNewFiles() throws Exception {
        writeKeys(100);
        Settings settings = PluginUnderTest.settings(
                new NettyTransportProvider(),
                Map.of("ssl.keyStore.location", directory.toString(), "ssl.clientAuth", "none"));
        AtomicInteger made = new AtomicInteger();
        Encryption encryption = new Encryption(
                ServerTls.open(settings, ServerClock.system(), "ssl."),
                false,
                1000,
                0,
                work -> made.incrementAndGet() == 1 ? noThread() : new Thread(work));
        writeKeys(200);
        encryption.checkFiles(true, () -> {});
        assertEquals(0, encryption.tls().version());
        encryption.checkFiles(true, () -> {});
        while (encryption.tls().version() == 0) {
            Thread.onSpinWait();
        }
        encryption.end(1000);
        encryption.checkFiles(true, () -> {});
        assertEquals(2, made.get());
    }

    /** Fails in the factory, because the executors of newer JDKs do not call an overridden {@link Thread#start}. */
    private static Thread noThread() {
        throw new OutOfMemoryError("unable to create native thread (simulated)");
    }
}
