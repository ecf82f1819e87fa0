package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(120)
class TlsChannelTest {
    @Test
    void theDriverPresentsItsCertificateAndExchangesSeveralRecords(@TempDir Path directory) throws Exception {
        ServerKeys keys = ServerKeys.in(directory);
        char[] password = ServerKeys.PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance(keys.keyStore().toFile(), password);
        KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
        own.init(store, password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        store.setCertificateEntry("ca", store.getCertificateChain("own")[1]);
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
        String text = "0123456789".repeat(5_000);
        try (SSLServerSocket port = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port.setNeedClientAuth(true);
            BackgroundThread<String> echo = BackgroundThread.start(() -> {
                try (SSLSocket client = (SSLSocket) port.accept()) {
                    client.getOutputStream().write(client.getInputStream().readNBytes(text.length()));
                    return client.getSession().getPeerPrincipal().getName();
                }
            });

            assertEquals(
                    text,
                    FourLetterClient.ask(
                            new SecureAddress((InetSocketAddress) port.getLocalSocketAddress(), keys), text));
            assertEquals("CN=benchmark", echo.result());
        }
    }
}
