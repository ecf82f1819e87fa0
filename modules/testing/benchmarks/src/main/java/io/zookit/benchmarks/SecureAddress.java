package io.zookit.benchmarks;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;

/** The address of a port with mutual TLS. The driver's connections take their keys from it. */
final class SecureAddress extends InetSocketAddress {
    private static final long serialVersionUID = 1;

    private final transient ServerKeys keys;

    SecureAddress(InetSocketAddress address, ServerKeys keys) {
        super(address.getAddress(), address.getPort());
        this.keys = keys;
    }

    ServerKeys keys() {
        return keys;
    }

    /** Returns the channel for the application's bytes on a socket that is connected to any address. */
    static ByteChannel open(InetSocketAddress address, SocketChannel socket) throws IOException {
        return address instanceof SecureAddress secure ? new TlsChannel(socket, secure.keys.engines()) : socket;
    }

    /** Returns a stream for the result of {@link #open}. It honors the socket's timeout, which a plain channel does not. */
    static InputStream input(ByteChannel channel) throws IOException {
        return channel instanceof SocketChannel plain
                ? plain.socket().getInputStream()
                : Channels.newInputStream(channel);
    }
}
