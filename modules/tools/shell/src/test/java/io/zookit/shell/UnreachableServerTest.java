package io.zookit.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.ClientOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The output of a shell that cannot reach a server. */
class UnreachableServerTest {
    private static final Settings NO_TERMINAL = new Settings(false, "vi", null, "");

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

    /** The session timeout is an hour, so a command that waited for it would exceed the test's limit. */
    @Test
    @Timeout(60)
    void aSingleCommandFailsIfEveryAddressRefuses() throws Exception {
        try (Socket first = refusingPort();
                Socket second = refusingPort()) {
            String servers = "127.0.0.1:" + first.getLocalPort() + ",127.0.0.1:" + second.getLocalPort();
            String text = failure("-server", servers, "-timeout", "3600000", "-cmd", "create", "/a");
            assertTrue(text.startsWith("KeeperErrorCode = ConnectionLoss for /a"), text);
            assertTrue(text.contains(first.getLocalPort() + ": ") && text.contains(second.getLocalPort() + ": "), text);
        }
    }

    @Test
    void aSingleCommandWaitsOnRequestOrIfAServerAccepts() throws Exception {
        try (Socket refusing = refusingPort();
                ServerSocket accepting = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            new Thread(() -> closeAll(accepting)).start();
            String server = "127.0.0.1:" + refusing.getLocalPort();
            assertRetries("-server", server, "-waitforconnection", "ls", "/");
            assertRetries("-server", server + ",127.0.0.1:" + accepting.getLocalPort(), "ls", "/");
        }
    }

    /** Asserts that the command is still waiting after all addresses have been tried, and then interrupts it. */
    private static void assertRetries(String... arguments) throws IOException {
        Thread command = Thread.currentThread();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        run(arguments, new PrintStream(text, true, UTF_8) {
            @Override
            public void println(String line) {
                super.println(line);
                if (line.endsWith("The client keeps retrying.")) {
                    command.interrupt();
                }
            }
        });
        assertTrue(Thread.interrupted() && text.toString(UTF_8).contains(Shell.INTERRUPTED), text.toString(UTF_8));
    }

    private static String failure(String... arguments) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        run(arguments, new PrintStream(text, true, UTF_8));
        return text.toString(UTF_8);
    }

    private static void run(String[] arguments, PrintStream err) throws IOException {
        PrintStream out = new PrintStream(OutputStream.nullOutputStream());
        assertEquals(
                Main.EXIT_FAILED,
                Main.run(List.of(arguments), Map.of(), NO_TERMINAL, InputStream.nullInputStream(), out, err));
    }

    /** Reserves a port without listening on it. */
    private static Socket refusingPort() throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return socket;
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
