package io.zookit.pipeline.member.largewrite;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.stage.decode.LargeWriteGate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalLong;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** The connections of one member whose next frame needs the {@link LargeWritePermit}, and the one that is using it. Thread-safe. */
final class LargeWriteQueue implements LargeWriteGate {
    private static final long NOT_DECODED = Long.MAX_VALUE;

    private final SequencedMap<ClientConnection, Integer> waiting = new LinkedHashMap<>();
    private final MemoryAccount memory;
    private volatile boolean hasWaiters;
    private @Nullable ClientConnection admitted;
    private int admittedLength;
    private boolean admittedIsArriving;

    /** The largest length for which the leader had memory when it granted the permit. */
    private long leaderBytesMax;

    /** The sum of the admitted connection's charges, up to and including its large write. */
    private long chargedBytes;

    LargeWriteQueue(MemoryAccount memory) {
        this.memory = memory;
    }

    /** Pauses a connection until {@link #admitNext} returns it. */
    @Override
    public synchronized OptionalLong admit(ClientConnection connection, int length, boolean isArriving) {
        if (connection == admitted && chargedBytes == NOT_DECODED) {
            admittedIsArriving = isArriving;
            // The writes ahead of this one may have used up the free memory.
            return OptionalLong.of(Math.min(memory.frameBytesMax(), leaderBytesMax));
        }
        connection.input().paused(true);
        waiting.put(connection, length);
        hasWaiters = true;
        return OptionalLong.empty();
    }

    @Override
    public synchronized void decoded(ClientConnection connection) {
        if (connection == admitted && chargedBytes == NOT_DECODED) {
            chargedBytes = connection.memory().chargedBytes();
        }
    }

    @Override
    public synchronized void abandon(ClientConnection connection) {
        remove(connection);
        if (connection == admitted && chargedBytes == NOT_DECODED) {
            admitted = null;
        }
    }

    private synchronized void remove(ClientConnection connection) {
        waiting.remove(connection);
        hasWaiters = !waiting.isEmpty();
    }

    /** Admits and returns the connection that has waited longest, if there is one. */
    synchronized @Nullable ClientConnection admitNext(long bytesMax) {
        leaderBytesMax = bytesMax;
        admittedLength = length();
        admittedIsArriving = false;
        admitted = waiting.isEmpty() ? null : waiting.firstEntry().getKey();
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

    /** Returns the length of the admitted write, or else of the next one. */
    synchronized int length() {
        return admitted != null || waiting.isEmpty()
                ? admittedLength
                : waiting.firstEntry().getValue();
    }

    /** Returns whether the client of the admitted write has yet to send the rest of it, or has unread output. */
    synchronized boolean waitsForClient() {
        return admitted != null && (admittedIsArriving || admitted.transport().pendingBytes() > 0);
    }

    synchronized void endAdmission() {
        admitted = null;
    }

    @Override
    public boolean hasWaiters() {
        return hasWaiters;
    }

    @Override
    public synchronized List<ClientConnection> waiting() {
        return List.copyOf(waiting.keySet());
    }
}
