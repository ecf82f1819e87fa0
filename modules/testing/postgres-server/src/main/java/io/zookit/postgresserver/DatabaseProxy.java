package io.zookit.postgresserver;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Forwards connections to a port of the loopback address, and breaks them on request. Thread-safe. */
public final class DatabaseProxy implements AutoCloseable {
    /** A request of this size is taken for a write. */
    public static final int WRITE_BYTES_MIN = 900;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final AtomicInteger freezes = new AtomicInteger();
    private final AtomicReference<Cut> nextCut = new AtomicReference<>(Cut.NONE);

    /** Where the connection of a write is closed. */
    public enum Cut {
        NONE,
        /** The database never receives the write. */
        BEFORE_REQUEST,
        /** The database receives the write, and its client no response. */
        AFTER_REQUEST
    }

    public DatabaseProxy(int target) throws IOException {
        Thread.ofPlatform().daemon().start(() -> accept(target));
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Discards all further traffic of the existing connections, and leaves both sides open. */
    public void freeze() {
        freezes.incrementAndGet();
    }

    public void cutNextWrite(Cut cut) {
        nextCut.set(cut);
    }

    /** Returns whether the requested cut has happened. */
    public boolean hasCut() {
        return nextCut.get() == Cut.NONE;
    }

    private void accept(int target) {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                int freezesAtStart = freezes.get();
                sockets.add(client);
                Socket database = connect(client, target);
                sockets.add(database);
                Thread.ofPlatform().daemon().start(() -> forward(client, database, true, freezesAtStart));
                Thread.ofPlatform().daemon().start(() -> forward(database, client, false, freezesAtStart));
            } catch (IOException expected) {
                // The proxy is closed, or the database is down.
            }
        }
    }

    private static Socket connect(Socket client, int target) throws IOException {
        try {
            return new Socket(InetAddress.getLoopbackAddress(), target);
        } catch (IOException refused) {
            client.close();
            throw refused;
        }
    }

    private void forward(Socket from, Socket to, boolean isRequest, int freezesAtStart) {
        byte[] buffer = new byte[1 << 16];
        try {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) > 0 && freezes.get() == freezesAtStart; ) {
                Cut cut = isRequest && count >= WRITE_BYTES_MIN ? nextCut.getAndSet(Cut.NONE) : Cut.NONE;
                if (cut != Cut.NONE) {
                    from.close();
                }
                if (cut != Cut.BEFORE_REQUEST) {
                    to.getOutputStream().write(buffer, 0, count);
                }
            }
        } catch (IOException expected) {
            // One side has ended, which is passed on below.
        }
        try {
            if (freezes.get() == freezesAtStart) {
                to.shutdownOutput();
            }
        } catch (IOException expected) {
            // The other side has ended too.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
