package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The tunnel with a server that sends back what it gets. */
@Timeout(60)
@Tag("slow")
class TlsTunnelTest {
    private static SSLServerSocket server(Path keys) throws Exception {
        char[] password = ServerKeys.PASSWORD.toCharArray();
        KeyManagerFactory factory = KeyManagerFactory.getInstance("PKIX");
        factory.init(KeyStore.getInstance(keys.toFile(), password), password);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(factory.getKeyManagers(), null, null);
        return (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    private static Void echo(SSLServerSocket port) throws IOException {
        try (Socket client = port.accept()) {
            client.getInputStream().transferTo(client.getOutputStream());
            return null;
        }
    }

    @Test
    void bytesComeBackAndSoDoesTheEnd(@TempDir Path directory) throws Exception {
        Path keys = directory.resolve("keys.p12");
        ServerKeys.make(JavaProgram.running(), keys);
        byte[] sent = new byte[100_000];
        new Random(1).nextBytes(sent);
        try (SSLServerSocket port = server(keys);
                TlsTunnel tunnel = TlsTunnel.to(port.getLocalPort())) {
            CompletableFuture<Void> served = new CompletableFuture<>();
            Thread thread = new Thread(() -> {
                try {
                    served.complete(echo(port));
                } catch (IOException failure) {
                    served.completeExceptionally(failure);
                }
            });
            thread.start();
            try (Socket driver =
                    new Socket(tunnel.address().getAddress(), tunnel.address().getPort())) {
                CompletableFuture<byte[]> heard = new CompletableFuture<>();
                Thread reader = new Thread(() -> {
                    try {
                        heard.complete(driver.getInputStream().readNBytes(sent.length));
                    } catch (IOException failure) {
                        heard.completeExceptionally(failure);
                    }
                });
                reader.start();
                driver.getOutputStream().write(sent);
                assertArrayEquals(sent, heard.get());
            }
            assertEquals(null, served.get());
        }
    }
}
