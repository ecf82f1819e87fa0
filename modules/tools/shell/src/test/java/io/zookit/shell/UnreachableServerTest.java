package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.ClientOptions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The output of a shell that cannot reach a server. */
class UnreachableServerTest {
    private static final Settings NO_TERMINAL = new Settings(false, false, "vi", null, "");

    /** The wait is long, and retries cannot succeed if the port requires TLS. */
    @Test
    void connectFailureIsPrintedWhileRetrying() throws Exception {
        CompletableFuture<String> warning = new CompletableFuture<>();
        PrintStream err = new PrintStream(OutputStream.nullOutputStream()) {
            @Override
            public void println(String line) {
                warning.complete(line);
            }
        };
        PrintStream out = new PrintStream(OutputStream.nullOutputStream());
        try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            new Thread(() -> closeAll(port)).start();
            ClientOptions options = ClientOptions.of("127.0.0.1:" + port.getLocalPort());
            try (Shell shell = new Shell(options, NO_TERMINAL, InputStream.nullInputStream(), out, err)) {
                shell.connect(options.servers());
                String text = warning.get();
                assertTrue(text.contains("its port is for TLS (zookeeper.client.secure=true)"), text);
                assertTrue(text.contains("it has no quorum"), text);
                assertTrue(text.endsWith("\nThe client keeps retrying."), text);
                assertTrue(!shell.state().isFinal(), shell.state().name());
            }
        }
    }

    private static void closeAll(ServerSocket port) {
        while (!port.isClosed()) {
            try {
                port.accept().close();
            } catch (IOException closed) {
                // The test is over.
            }
        }
    }
}
