package io.zookit.transport.netty;

import io.netty.pkitesting.RevocationServer;
import io.netty.pkitesting.X509Bundle;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Serves a CA's revocation list on loopback, and delays the response until the test releases it. */
final class SlowCrlServer implements AutoCloseable {
    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch answered = new CountDownLatch(1);
    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final URL list;

    SlowCrlServer(X509Bundle authority) throws Exception {
        RevocationServer lists = RevocationServer.getInstance();
        lists.register(authority);
        list = lists.getCrlUri(authority).toURL();
        Thread thread = new Thread(this::serve, "slow-lists");
        thread.setDaemon(true);
        thread.start();
    }

    private void serve() {
        try {
            while (true) {
                try (Socket client = server.accept()) {
                    answerTo(client);
                }
            }
        } catch (SocketException closed) {
            // The test is over.
            answered.countDown();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void answerTo(Socket client) throws IOException, InterruptedException {
        BufferedReader request =
                new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
        String line = request.readLine();
        while (line != null && !line.isEmpty()) {
            line = request.readLine();
        }
        requested.countDown();
        answered.await();
        try (InputStream source = list.openStream()) {
            byte[] bytes = source.readAllBytes();
            String head = "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + bytes.length + "\r\n\r\n";
            client.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            client.getOutputStream().write(bytes);
        }
    }

    URI uri() {
        return URI.create("http://127.0.0.1:" + server.getLocalPort() + "/list.crl");
    }

    void awaitRequest() throws InterruptedException {
        if (!requested.await(30, TimeUnit.SECONDS)) {
            throw new AssertionError("the list was not asked for");
        }
    }

    void answer() {
        answered.countDown();
    }

    @Override
    public void close() throws IOException {
        answer();
        server.close();
    }
}
