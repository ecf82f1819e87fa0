package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/** Sends a four-letter command to a server. */
final class FourLetterClient {
    private static final int LONGEST_WAIT_MILLIS = 10_000;

    private FourLetterClient() {}

    /** Returns the complete response. */
    static String ask(InetSocketAddress address, String word) throws IOException {
        try (SocketChannel socket = SocketChannel.open(address);
                ByteChannel channel = SecureAddress.open(address, socket)) {
            socket.socket().setSoTimeout(LONGEST_WAIT_MILLIS);
            channel.write(StandardCharsets.US_ASCII.encode(word));
            return new String(SecureAddress.input(channel).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
