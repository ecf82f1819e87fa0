package io.zookit.consensus.zab;

import java.net.Socket;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Connections of which it is not known yet whose they are. There is room for a number of them: then the oldest is cut off for the next one. A
 * member says who it is within milliseconds, so it is the silent that go, however many there are and however slowly they talk. Safe for all threads.
 */
final class Newcomers {
    private final int max;
    private final Set<Socket> sockets = new LinkedHashSet<>();
    private boolean closed;

    Newcomers(int max) {
        this.max = max;
    }

    /**
     * Takes one in.
     *
     * @return false when this server is stopping; then the connection is closed
     */
    synchronized boolean add(Socket socket) {
        if (closed) {
            Sockets.close(socket);
            return false;
        }
        if (sockets.size() >= max) {
            // Those for which there was no thread.
            sockets.removeIf(Socket::isClosed);
        }
        if (sockets.size() >= max) {
            Iterator<Socket> oldest = sockets.iterator();
            Sockets.close(oldest.next());
            oldest.remove();
        }
        return sockets.add(socket);
    }

    /** It is known whose connection it is, or the connection is closed. */
    synchronized void remove(Socket socket) {
        sockets.remove(socket);
    }

    /** Closes all there are, and each that comes. */
    synchronized void close() {
        closed = true;
        for (Socket socket : sockets) {
            Sockets.close(socket);
        }
        sockets.clear();
    }
}
