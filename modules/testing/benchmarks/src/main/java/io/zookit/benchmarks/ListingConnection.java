package io.zookit.benchmarks;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Selector;

/**
 * A session that lists a {@link ListedDirectory}. It validates the header, length and child count of each response, and
 * discards the names without decoding them. Not thread-safe; used only by the driver thread.
 */
final class ListingConnection {
    /** The size of the read buffer that all connections share, so that it stays in the CPU cache. */
    static final int INPUT_BYTES = 256 << 10;

    private static final int NOTIFICATION_XID = -1;
    private static final int NODE_CHILDREN_CHANGED = 4;
    private static final int REPLY_HEADER_BYTES = 16;
    private static final int XID_OFFSET = 4;
    private static final int ERROR_OFFSET = 16;
    private static final int BODY_OFFSET = 20;

    private final ByteChannel channel;
    private final boolean watches;
    private final int xid;
    private final int requestBytes;
    private final ByteBuffer requests;

    /** The start of the current frame, up to the child count or the event type. */
    private final ByteBuffer head = ByteBuffer.allocate(BODY_OFFSET + Integer.BYTES);

    private int unreadBytes;
    private int outstanding;

    /**
     * Registers a connection with a selector, as the attachment of its key. The caller closes the socket.
     *
     * @param watches whether each listing sets a watch, and each watch event causes another listing
     */
    ListingConnection(ClientSocket socket, Selector selector, String path, int maxInFlight, boolean watches)
            throws IOException {
        this.channel = socket.channel();
        this.watches = watches;
        this.xid = socket.lastXid() + 1;
        ByteBuffer request = RequestFrames.getChildren(xid, path, watches);
        this.requestBytes = request.limit();
        this.requests = ByteBuffer.allocateDirect(requestBytes * maxInFlight);
        while (requests.hasRemaining()) {
            requests.put(request.rewind());
        }

        socket.register(selector, this);
    }

    /** Sends {@code count} requests with one write. */
    void request(int count) throws IOException {
        outstanding += count;
        channel.write(requests.clear().limit(count * requestBytes));
        if (requests.hasRemaining()) {
            throw new IOException("the server does not read its requests");
        }
    }

    /**
     * Reads the available input, and returns the number of listings that it completed.
     *
     * @throws ProtocolException if a frame is unexpected, or a listing does not have {@code children} entries
     */
    int receive(ByteBuffer input, int children) throws IOException {
        if (channel.read(input.clear()) < 0) {
            throw new ProtocolException("the server closed the connection");
        }
        input.flip();
        int completed = 0;
        while (input.hasRemaining()) {
            if (head.hasRemaining()) {
                int count = Math.min(head.remaining(), input.remaining());
                head.put(head.position(), input, input.position(), count).position(head.position() + count);
                input.position(input.position() + count);
                if (head.position() >= BODY_OFFSET && head.getInt(ERROR_OFFSET) != 0) {
                    throw new ProtocolException("getChildren failed with error " + head.getInt(ERROR_OFFSET));
                }
                if (head.hasRemaining()) {
                    break;
                }
                validateHead(children);
                unreadBytes = head.getInt(0) + Integer.BYTES - head.capacity();
            }
            int skipped = Math.min(unreadBytes, input.remaining());
            input.position(input.position() + skipped);
            unreadBytes -= skipped;
            if (unreadBytes == 0) {
                if (head.getInt(XID_OFFSET) == NOTIFICATION_XID) {
                    request(1);
                } else {
                    outstanding--;
                    completed++;
                }
                head.clear();
            }
        }
        return completed;
    }

    private void validateHead(int children) throws ProtocolException {
        int length = head.getInt(0);
        int received = head.getInt(XID_OFFSET);
        int value = head.getInt(BODY_OFFSET);
        boolean isEvent = watches && outstanding == 0 && received == NOTIFICATION_XID && value == NODE_CHILDREN_CHANGED;
        boolean isListing = outstanding > 0
                && received == xid
                && value == children
                && length == REPLY_HEADER_BYTES + ListedDirectory.bodyBytes(children);
        if (!isEvent && !isListing) {
            throw new ProtocolException("expected xid %d with %d children; received xid %d with %d in %d bytes"
                    .formatted(xid, children, received, value, length));
        }
    }
}
