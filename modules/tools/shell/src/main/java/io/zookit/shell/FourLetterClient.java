package io.zookit.shell;

import io.zookit.client.SecureSockets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Sends a four-letter command to a server. No session is needed. */
public final class FourLetterClient {
    private static final int TIMEOUT_MILLIS = 5_000;

    private FourLetterClient() {}

    /**
     * Sends a command to the plaintext client port.
     *
     * @return the complete response
     */
    public static String send(String host, int port, String word) throws IOException {
        try (Socket socket = connected(host, port)) {
            return answer(socket, word);
        }
    }

    /**
     * Sends a command to the TLS client port and returns the response.
     *
     * @param properties the {@code zookeeper.ssl.*} properties, as for a client
     * @throws IllegalArgumentException if a property is invalid; the message gives the reason
     * @throws IOException if there is no response; the message is for users
     */
    public static String sendOverTls(String host, int port, String word, Map<String, String> properties)
            throws IOException {
        SecureSockets sockets = SecureSockets.of(properties);
        try (Socket plain = connected(host, port);
                Socket secure = sockets.createSocket(plain, host, port, true)) {
            return answer(secure, word);
        } catch (IOException refused) {
            throw new IOException(SecureSockets.reason(refused), refused);
        }
    }

    private static Socket connected(String host, int port) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(host, port), TIMEOUT_MILLIS);
            return socket;
        } catch (IOException refused) {
            socket.close();
            throw refused;
        }
    }

    private static String answer(Socket socket, String word) throws IOException {
        socket.getOutputStream().write(word.getBytes(StandardCharsets.UTF_8));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
