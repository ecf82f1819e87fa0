package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** A group of connections, each with a session, that are opened sequentially and closed together. */
final class ClientSockets implements AutoCloseable {
    private final List<ClientSocket> sockets = new ArrayList<>();

    ClientSocket open(InetSocketAddress address) throws IOException {
        ClientSocket socket = ClientSocket.open(address);
        sockets.add(socket);
        return socket;
    }

    /**
     * Closes all sessions, without waiting for the responses, and all connections.
     *
     * @throws IOException if the server had already closed some, so that fewer sessions were measured than opened
     */
    @Override
    public void close() throws IOException {
        int lost = 0;
        IOException last = null;
        for (ClientSocket socket : sockets) {
            try (socket) {
                socket.endSession(socket.lastXid());
            } catch (IOException broken) {
                lost++;
                last = broken;
            }
        }
        if (lost > 0) {
            throw new IOException(
                    "the server had closed %d of %d connections before their sessions were ended"
                            .formatted(lost, sockets.size()),
                    last);
        }
    }
}
