package io.zookit.memberstatus;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** Sends a four-letter command to a server. No session is needed. */
public final class FourLetterClient {
    private static final int TIMEOUT_MILLIS = 5_000;

    private FourLetterClient() {}

    /** Sends a command to a plaintext port, and returns the complete response. */
    public static String send(String host, int port, String command) throws IOException {
        return send(host, port, command, null);
    }

    /** Sends a command with the default timeout, over TLS unless the factory is {@code null}. */
    public static String send(String host, int port, String command, @Nullable SSLSocketFactory tls)
            throws IOException {
        return send(host, port, command, tls, TIMEOUT_MILLIS);
    }

    /** Sends a command. The timeout applies to connecting and to each read. */
    public static String send(String host, int port, String command, @Nullable SSLSocketFactory tls, int timeoutMillis)
            throws IOException {
        try (Socket plain = new Socket()) {
            plain.setSoTimeout(timeoutMillis);
            plain.connect(new InetSocketAddress(host, port), timeoutMillis);
            try (InputStream response = request(plain, host, command, tls)) {
                return new String(response.readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    /** Writes a command to a connected socket, and returns the stream of the response. */
    static InputStream request(Socket plain, String host, String command, @Nullable SSLSocketFactory tls)
            throws IOException {
        Socket socket = tls == null ? plain : tls.createSocket(plain, host, plain.getPort(), true);
        socket.getOutputStream().write(command.getBytes(StandardCharsets.UTF_8));
        return socket.getInputStream();
    }
}
