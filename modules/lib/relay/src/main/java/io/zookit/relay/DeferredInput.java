package io.zookit.relay;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * What a member has done while a candidate decides on a move. The candidate replays from an earlier position, so this is discarded if the move
 * succeeds, and handled if it fails. Not thread-safe.
 */
final class DeferredInput {
    private static final int BYTES_MAX = 256 << 10;

    private final Deque<byte[]> frames = new ArrayDeque<>(0);
    private long bytes;
    private boolean closed;

    /** Adds a frame. Returns false if the limit is exceeded, so that the attempt must be abandoned. */
    boolean add(byte[] frame) {
        frames.add(frame);
        bytes += Frames.heapBytes(frame);
        return bytes <= BYTES_MAX;
    }

    /** Removes the oldest frame, if there is one. */
    byte @Nullable [] poll() {
        byte[] frame = frames.poll();
        bytes -= frame == null ? 0 : Frames.heapBytes(frame);
        return frame;
    }

    /** Records that the member has closed the connection. */
    void markClosed() {
        closed = true;
    }

    boolean isClosed() {
        return closed;
    }

    /** Returns whether the member has closed the connection, and forgets that. */
    boolean takeClosed() {
        boolean wasClosed = closed;
        closed = false;
        return wasClosed;
    }

    long bytes() {
        return bytes;
    }

    void clear() {
        frames.clear();
        bytes = 0;
        closed = false;
    }
}
