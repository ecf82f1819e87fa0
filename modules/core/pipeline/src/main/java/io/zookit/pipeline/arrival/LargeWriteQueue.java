package io.zookit.pipeline.arrival;

import io.zookit.pipeline.connection.ClientConnection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The connections of one member whose next frame needs the {@link LargeWritePermit}, and the one that is using it. Thread-safe. */
final class LargeWriteQueue {
    private static final long NOT_DECODED = Long.MAX_VALUE;

    private final Set<ClientConnection> waiting = new LinkedHashSet<>();
    private volatile boolean hasWaiters;
    private @Nullable ClientConnection admitted;

    /** The sum of the admitted connection's charges, up to and including its large write. */
    private long chargedBytes;

    /** Returns whether a connection may decode its large write now. Otherwise pauses it until {@link #admitNext} returns it. */
    synchronized boolean admits(ClientConnection connection) {
        if (connection == admitted && chargedBytes == NOT_DECODED) {
            return true;
        }
        connection.input().paused(true);
        waiting.add(connection);
        hasWaiters = true;
        return false;
    }

    /** Records that a connection has decoded a frame, which may be the admitted write. */
    synchronized void decoded(ClientConnection connection) {
        if (connection == admitted && chargedBytes == NOT_DECODED) {
            chargedBytes = connection.memory().chargedBytes();
        }
    }

    synchronized void remove(ClientConnection connection) {
        waiting.remove(connection);
        hasWaiters = !waiting.isEmpty();
    }

    /** Admits and returns the connection that has waited longest, if there is one. */
    synchronized @Nullable ClientConnection admitNext() {
        admitted = waiting.isEmpty() ? null : waiting.iterator().next();
        chargedBytes = NOT_DECODED;
        if (admitted != null) {
            remove(admitted);
        }
        return admitted;
    }

    /** Returns whether the admitted write still needs its memory. */
    synchronized boolean isInProgress() {
        return admitted != null
                && (chargedBytes == NOT_DECODED
                        ? !admitted.isClosed()
                        : admitted.memory().releasedBytes() < chargedBytes);
    }

    synchronized void endAdmission() {
        admitted = null;
    }

    boolean hasWaiters() {
        return hasWaiters;
    }

    synchronized List<ClientConnection> waiting() {
        return List.copyOf(waiting);
    }
}
