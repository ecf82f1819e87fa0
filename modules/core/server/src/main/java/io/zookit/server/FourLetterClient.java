package io.zookit.server;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Sends a four-letter command to a running server. The scripts use this to query its status. */
final class FourLetterClient {
    private static final int TIMEOUT_MILLIS = 5_000;

    private FourLetterClient() {}

    /**
     * Sends the command and returns the complete response.
     *
     * @throws IOException if the server does not respond in time
     */
    static String send(String host, int port, String word) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
