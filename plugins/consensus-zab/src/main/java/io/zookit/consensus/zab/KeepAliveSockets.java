package io.zookit.consensus.zab;

import io.zookit.spi.PeerSockets;
import io.zookit.spi.Setting;
import io.zookit.spi.Settings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Enables TCP keepalive on outgoing connections. If all ensemble members enable it, keepalive covers every connection
 * between them.
 */
record KeepAliveSockets(PeerSockets sockets) implements PeerSockets {
    static final Setting SETTING = Setting.standard("tcpKeepAlive", "tcpKeepAlive");

    /** Returns the sockets, with keepalive if the settings enable it. */
    static PeerSockets of(PeerSockets sockets, Settings settings) {
        return settings.flag(SETTING.name()) ? new KeepAliveSockets(sockets) : sockets;
    }

    @Override
    public ServerSocket listen(InetSocketAddress address) throws IOException {
        return sockets.listen(address);
    }

    @Override
    public Socket dial(InetSocketAddress address, int timeoutMillis) throws IOException {
        Socket socket = sockets.dial(address, timeoutMillis);
        try {
            socket.setKeepAlive(true);
            return socket;
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }
}
