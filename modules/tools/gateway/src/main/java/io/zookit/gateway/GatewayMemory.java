package io.zookit.gateway;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps the memory of all connections within a limit, in three steps. It first shrinks their buffers, which pauses the
 * fastest senders, and lets large responses wait until earlier ones are written. It then discards the
 * largest copies of watches, whose sessions can no longer move. It closes a
 * connection only if that is not enough, and prefers one whose client does not read.
 *
 * <p>The connections themselves have a separate limit, at which only new ones are refused.
 */
final class GatewayMemory {
    /** The smallest copy of watches that is discarded. A smaller one would not free enough to be worth a later disconnect. */
    private static final int RELEASED_BYTES_MIN = 4 << 10;

    /** The heap of a gateway without clients, with room for garbage. */
    private static final int FIXED_BYTES = 16 << 20;

    /** The greatest connection is closed first: a stalled one before any other, and then the one with the most memory. */
    private static final Comparator<ClientHandler> EVICTION_PRIORITY = Comparator.comparing(ClientHandler::isStalled)
            .thenComparingLong(each -> each.bufferedBytes() + each.retainedBytes());

    private final Collection<ClientHandler> clients;

    /** The limit of the buffers and the copies of watches together: a quarter of the heap. */
    private final long bytesMax;

    /** The limit of the copies alone: three quarters of {@link #bytesMax}. */
    private final long retainedBytesMax;

    /** The limit of the connections themselves: half of the heap beyond {@link #FIXED_BYTES}, and at least an eighth of the heap. */
    private final long connectionBytesMax;

    private long connectionBytes;
    private long bufferedBytes;

    /** The size of the copies of watches. */
    private long retainedBytes;

    /** The part of the buffers that is output for clients that read it. */
    private long drainingBytes;

    /** The links whose responses wait for that output, in order of arrival. */
    private final Set<MemberLink> waiting = new LinkedHashSet<>();

    /** If the copies have stayed above their limit, the size beyond which discarding is tried again; otherwise 0. */
    private long nextReleaseBytes;

    private boolean enforcing;
    private final FrameBudget frames = new FrameBudget(this::bufferBytesMax);

    /** @param clients a view of all connections */
    GatewayMemory(Collection<ClientHandler> clients, long heapBytes) {
        this.clients = clients;
        this.bytesMax = heapBytes / 4;
        this.connectionBytesMax = Math.max(heapBytes / 8, (heapBytes - FIXED_BYTES) / 2);
        this.retainedBytesMax = bytesMax / 4 * 3;
    }

    /** Adjusts the counters, and resumes the waiting links once enough output has been written. */
    void add(long buffered, long draining, long retained) {
        bufferedBytes += buffered;
        drainingBytes += draining;
        retainedBytes += retained;
        // The links cannot wait forever: memory is low meanwhile, so each client either reads its output or is found
        // stalled.
        long resumeBytes = frames.outputBytes() / 2;
        if (!waiting.isEmpty() && drainingBytes <= resumeBytes) {
            List<MemberLink> resumed = List.copyOf(waiting);
            waiting.clear();
            resumed.forEach(MemberLink::resumeReading);
        }
    }

    /**
     * Returns whether responses must wait. They do from the time that output fills two thirds of its memory, until it has fallen to half. Output is
     * written only after all ready links have been read.
     */
    boolean isOutputFull() {
        long pauseBytes = frames.outputBytes() / 3 * 2;
        return !waiting.isEmpty() || drainingBytes > pauseBytes;
    }

    /** Resumes a paused link when output has been written. */
    void awaitOutput(MemberLink link) {
        waiting.add(link);
    }

    boolean awaitsOutput(MemberLink link) {
        return waiting.contains(link);
    }

    /** Charges a new connection if it fits, and returns whether it does. */
    boolean admitsConnection(int bytes) {
        boolean fits = connectionBytes + bytes <= connectionBytesMax;
        connectionBytes += fits ? bytes : 0;
        return fits;
    }

    void connectionEnded(int bytes) {
        connectionBytes -= bytes;
    }

    FrameBudget.Share newShare(Runnable resume) {
        return frames.new Share(resume);
    }

    long bytes() {
        return bufferedBytes + retainedBytes;
    }

    long bytesMax() {
        return bytesMax;
    }

    /** Returns the memory that the copies of watches leave for buffers. */
    private long bufferBytesMax() {
        return bytesMax - retainedBytes;
    }

    /** Returns whether the buffers use more than half of their memory. Connections should then buffer as little as possible. */
    boolean isLow() {
        return bufferedBytes > bufferBytesMax() / 2;
    }

    /** Returns whether the buffers use less than three eighths of their memory. A connection may then exceed its window. */
    boolean isPlentiful() {
        return bufferedBytes < bufferBytesMax() / 8 * 3;
    }

    /** If a limit is exceeded, discards copies of watches, and then closes connections until the total fits. */
    void enforceLimits() {
        boolean fits = bytes() <= bytesMax && retainedBytes <= Math.max(retainedBytesMax, nextReleaseBytes);
        if (enforcing || fits) {
            return;
        }
        enforcing = true;
        try {
            // Update the counters first, because output may have been written since it was charged.
            clients.forEach(ClientHandler::charge);
            releaseCopies();
            while (bytes() > bytesMax) {
                Collections.max(clients, EVICTION_PRIORITY).evict();
            }
        } finally {
            enforcing = false;
        }
    }

    /** Discards the largest copies of watches until the rest is below its limit by a margin. */
    private void releaseCopies() {
        // The margin keeps the next search, which sorts all connections, from following at once.
        long marginBytes = bytesMax / 32;
        long allowedBytes = Math.min(retainedBytesMax, bytesMax - bufferedBytes);
        if (retainedBytes > allowedBytes) {
            List<ClientHandler> largestFirst = clients.stream()
                    .filter(client -> client.retainedBytes() >= RELEASED_BYTES_MIN)
                    .sorted(Comparator.comparingLong(ClientHandler::retainedBytes)
                            .reversed())
                    .toList();
            for (int i = 0; i < largestFirst.size() && retainedBytes > allowedBytes - marginBytes; i++) {
                largestFirst.get(i).releaseRetained();
            }
        }
        nextReleaseBytes = retainedBytes > retainedBytesMax ? retainedBytes + marginBytes : 0;
    }
}
