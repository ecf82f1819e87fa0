package io.zookit.relay;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Holds the frames and the connection close that arrive from a session's current member during a move. The <em>candidate</em> is
 * the member that the relay has asked to take over the session. It replays from an earlier position, so this input is discarded if
 * the move succeeds, and handled if the move fails. Not thread-safe.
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

    /** Removes and returns all frames, oldest first. */
    List<byte[]> takeFrames() {
        List<byte[]> taken = List.copyOf(frames);
        frames.clear();
        bytes = 0;
        return taken;
    }

    /** Returns whether the member has neither sent a frame nor closed the connection. */
    boolean isEmpty() {
        return frames.isEmpty() && !closed;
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
