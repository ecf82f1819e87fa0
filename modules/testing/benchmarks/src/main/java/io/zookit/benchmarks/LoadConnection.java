package io.zookit.benchmarks;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;

/**
 * One connection of the load driver. It keeps a fixed number of requests outstanding and validates each response, with
 * no allocation per request and with batched reads and writes. Not thread-safe; used only by the driver thread.
 */
final class LoadConnection {
    private static final int LENGTH_BYTES = 4;
    private static final int REPLY_HEADER_BYTES = 16;
    private static final int ERROR_OFFSET = LENGTH_BYTES + 12;
    private static final int ROOM_FOR_REPLIES = 4_096;

    private final ClientSocket socket;
    private final ByteChannel channel;
    private final SelectionKey key;
    private final FrameBlock frames;
    private final LatencyHistogram histogram;
    private final ByteBuffer input;
    private final int inFlight;
    private final Workload workload;
    private final int valueBytes;
    private final int firstXid;
    private final long[] sentAt;
    private int lastSent;
    private int lastReceived;
    private int requestsSent;
    private int firstMade;
    private int limit = Integer.MAX_VALUE;

    /**
     * Takes over an open connection.
     *
     * @param workload the requests to send, which determine the expected responses
     * @param valueBytes the data length of each znode
     */
    LoadConnection(
            ClientSocket socket,
            Selector selector,
            FrameBlock frames,
            int inFlight,
            Workload workload,
            int valueBytes,
            LatencyHistogram histogram)
            throws IOException {
        this.socket = socket;
        this.channel = socket.channel();
        this.frames = frames;
        this.histogram = histogram;
        this.inFlight = inFlight;
        this.workload = workload;
        this.valueBytes = valueBytes;
        this.firstXid = socket.lastXid() + 1;
        int longestReply = IntStream.range(0, workload.period())
                .map(number -> workload.at(number).replyBodyBytes(valueBytes))
                .max()
                .orElseThrow();
        this.input = ByteBuffer.allocateDirect(
                inFlight * (LENGTH_BYTES + REPLY_HEADER_BYTES + longestReply) + ROOM_FOR_REPLIES);
        this.sentAt = new long[Integer.highestOneBit(inFlight) * 2];
        this.lastSent = socket.lastXid();
        this.lastReceived = lastSent;

        this.key = socket.register(selector, this);
    }

    /** Limits the total number of requests; 0 stops sending immediately. */
    void limit(int requests) {
        limit = requests;
    }

    /** Returns the znodes created so far. Valid once all responses have arrived. */
    ZnodeRange made() {
        return new ZnodeRange(firstMade, requestsSent);
    }

    /** Returns whether every request has received its response. */
    boolean isIdle() {
        return lastSent == lastReceived;
    }

    /**
     * Reads the available responses.
     *
     * @return the number of responses
     * @throws ProtocolException if a response is unexpected or the server has closed the connection
     */
    int receive() throws IOException {
        if (channel.read(input) < 0) {
            throw new ProtocolException("the server closed the connection");
        }
        long now = System.nanoTime();
        int end = input.position();
        int start = 0;
        int first = lastReceived;
        while (end - start >= LENGTH_BYTES + REPLY_HEADER_BYTES) {
            int replyBytes = replyBytes(lastReceived + 1);
            check(start, replyBytes);
            if (end - start < LENGTH_BYTES + replyBytes) {
                break;
            }
            checkBody(start + LENGTH_BYTES + REPLY_HEADER_BYTES);
            lastReceived++;
            histogram.add(now - sentAt[lastReceived & (sentAt.length - 1)]);
            start += LENGTH_BYTES + replyBytes;
        }
        if (start == end) {
            input.clear();
        } else if (start > 0) {
            input.limit(end).position(start);
            input.compact();
        }
        return lastReceived - first;
    }

    /** Writes the rest of the previous batch, or a new batch that replaces the completed requests. */
    void send() throws IOException {
        ByteBuffer unwritten = frames.unwritten();
        if (!unwritten.hasRemaining()) {
            int count = Math.min(inFlight - (lastSent - lastReceived), limit - requestsSent);
            if (count <= 0) {
                return;
            }
            frames.ready(count, lastSent, requestsSent);
            stamp(count);
        }
        channel.write(unwritten);
        int interest = unwritten.hasRemaining() ? SelectionKey.OP_READ | SelectionKey.OP_WRITE : SelectionKey.OP_READ;
        if (key.interestOps() != interest) {
            key.interestOps(interest);
        }
    }

    /** Closes the session without waiting for the response. */
    void endSession() throws IOException {
        socket.endSession(lastSent);
    }

    private void stamp(int count) {
        long now = System.nanoTime();
        for (int index = 0; index < count; index++) {
            lastSent++;
            sentAt[lastSent & (sentAt.length - 1)] = now;
        }
        requestsSent += count;
    }

    private int replyBytes(int xid) {
        return REPLY_HEADER_BYTES + workload.at(xid - firstXid).replyBodyBytes(valueBytes);
    }

    /**
     * Validates only the response header. A wrong length then fails immediately, and the driver does not wait for bytes
     * that never arrive.
     */
    private void check(int start, int replyBytes) throws ProtocolException {
        int length = input.getInt(start);
        int xid = input.getInt(start + LENGTH_BYTES);
        int error = input.getInt(start + ERROR_OFFSET);
        if (xid != lastReceived + 1 || error != 0 || length != replyBytes) {
            throw new ProtocolException(
                    "expected xid %d and a reply of %d bytes; the server sent xid %d, error %d and %d bytes"
                            .formatted(lastReceived + 1, replyBytes, xid, error, length));
        }
    }

    /** Validates the parts of the body that the length check does not cover. */
    private void checkBody(int start) throws ProtocolException {
        if (workload == Workload.MULTI) {
            int result = input.getInt(start);
            if (result != Workload.SET.operation()) {
                throw new ProtocolException("the first result of a multi of sets is of type " + result);
            }
        } else if (workload.makesZnodes() && lastReceived + 1 == firstXid) {
            firstMade = number(start + 4);
        }
    }

    /** Parses the number at the end of a znode's path. */
    private int number(int path) throws ProtocolException {
        byte[] name = new byte[LoadPaths.DIGITS];
        input.get(path + LoadPaths.ZNODE_BYTES - LoadPaths.DIGITS, name);
        String digits = new String(name, StandardCharsets.US_ASCII);
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException notANumber) {
            throw new ProtocolException("the server made a znode whose name ends with '%s'".formatted(digits));
        }
    }
}
