package io.zookit.pipeline.connection;

import java.util.ArrayDeque;
import java.util.BitSet;

/**
 * The output that one client has not read: the parts that the transport holds, followed by a <em>backlog</em> that has
 * not been passed to the transport yet. A backlog begins with watch events, which it holds as one bit each. Responses
 * are added to it only to stay behind those events.
 *
 * <p>Not thread-safe; used only by {@link OutboundBufferTracker}.
 */
final class UnreadOutput {

    /**
     * The number of checks without progress that must pass, in addition to the timeout, before a client counts as
     * stuck. This keeps a pause of the server from being mistaken for a client that has stopped reading.
     */
    private static final int STALL_CHECKS = 10;

    /** A piece of output. */
    sealed interface Segment {

        /** Returns the array that the segment keeps in memory. */
        byte[] array();

        /** Returns whether other segments may refer to the same array. */
        boolean shared();
    }

    /** A range of an array. */
    @SuppressWarnings("ArrayRecordComponent") // Segments are never compared.
    record Bytes(byte[] array, int offset, int length, boolean shared) implements Segment {}

    /** The events of a page that have the given indexes. */
    record Events(EventPage page, BitSet indexes) implements Segment {

        @Override
        public byte[] array() {
            return page.bytes();
        }

        @Override
        public boolean shared() {
            return true;
        }
    }

    /** A segment that the transport holds until the client has read {@code end} bytes. */
    record Sent(long end, Bytes segment) {}

    final ArrayDeque<Sent> sent = new ArrayDeque<>(4);
    final ArrayDeque<Segment> backlog = new ArrayDeque<>(0);

    /** The number of bytes passed to the transport. */
    long sentBytes;

    /** The memory that the segments hold, whether or not other connections share it. */
    long heldBytes;

    /** Whether the connection is closed as soon as the backlog has been sent. */
    boolean closing;

    private long readBytes;
    private long progressMillis = Long.MIN_VALUE;
    private int checks;

    /** @param pendingBytes the bytes that the transport already holds */
    UnreadOutput(long pendingBytes) {
        sentBytes = pendingBytes;
    }

    /** Returns whether the client has stopped reading. Must be called at every check, because it tracks progress. */
    boolean isStuck(long pendingBytes, long nowMillis, long timeoutMillis) {
        long readNow = sentBytes - pendingBytes;
        if (progressMillis == Long.MIN_VALUE || readNow > readBytes || pendingBytes == 0) {
            readBytes = readNow;
            progressMillis = nowMillis;
            checks = 0;
        }
        checks++;
        return nowMillis - progressMillis >= timeoutMillis && checks > STALL_CHECKS;
    }
}
