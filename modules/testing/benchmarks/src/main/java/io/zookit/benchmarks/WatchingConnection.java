package io.zookit.benchmarks;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;

/**
 * A session that watches one znode, and reads it after each change to set the next watch. Not thread-safe; used only by
 * the driver thread.
 */
final class WatchingConnection {
    private static final int NOTIFICATION_XID = -1;
    private static final int NODE_DATA_CHANGED = 3;
    private static final int LENGTH_BYTES = 4;
    private static final int ERROR_OFFSET = 12;
    private static final int BODY_OFFSET = 16;

    private final ClientSocket socket;
    private final ByteBuffer input = ByteBuffer.allocateDirect(4096);
    private final ByteBuffer get;
    private final int getXid;
    private boolean isReading;
    private long heardNanos;

    private WatchingConnection(ClientSocket socket, String path) {
        this.socket = socket;
        this.getXid = socket.lastXid() + 1;
        this.get = RequestFrames.getAndWatch(getXid, path);
    }

    /**
     * Sets the first watch.
     *
     * @param socket the connection, which the caller closes
     * @param selector the selector to register with; the connection is the key's attachment
     * @param path the znode to watch
     */
    static void begin(ClientSocket socket, Selector selector, String path) throws IOException {
        WatchingConnection connection = new WatchingConnection(socket, path);
        socket.register(selector, connection);
        connection.read();
    }

    private void read() throws IOException {
        isReading = true;
        socket.channel().write(get.rewind());
        if (get.hasRemaining()) {
            throw new IOException("the server does not read");
        }
    }

    /**
     * Reads the available input.
     *
     * @return whether the watch has now been set
     */
    boolean receive() throws IOException {
        if (socket.channel().read(input) < 0) {
            throw new ProtocolException("the server closed the connection");
        }
        boolean watches = false;
        input.flip();
        while (input.remaining() >= LENGTH_BYTES
                && input.remaining() >= LENGTH_BYTES + input.getInt(input.position())) {
            int length = input.getInt();
            int start = input.position();
            int xid = input.getInt(start);
            int error = input.getInt(start + ERROR_OFFSET);
            if (xid == NOTIFICATION_XID && !isReading && input.getInt(start + BODY_OFFSET) == NODE_DATA_CHANGED) {
                heardNanos = System.nanoTime();
                read();
            } else if (xid == getXid && isReading && error == 0) {
                isReading = false;
                watches = true;
            } else {
                throw new ProtocolException("a session that %s was sent xid %d and error %d"
                        .formatted(isReading ? "reads the znode" : "waits for an event", xid, error));
            }
            input.position(start + length);
        }
        input.compact();
        return watches;
    }

    /** Returns the arrival time of the last event. */
    long heardNanos() {
        return heardNanos;
    }
}
