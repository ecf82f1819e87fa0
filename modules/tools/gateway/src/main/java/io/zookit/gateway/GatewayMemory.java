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
    /** Discarding a smaller copy would not free enough to be worth a later disconnect. */
    private static final int RELEASED_BYTES_MIN = 4 << 10;

    /** The heap of a gateway without clients, with room for garbage. */
    private static final int FIXED_BYTES = 16 << 20;

    private final Collection<ClientHandler> clients;
    private final long bytesMax;
    private final long retainedBytesMax;
    private final long connectionBytesMax;
    private long connectionBytes;
    private long bufferedBytes;
    private long retainedBytes;

    /** The part of the buffers that is output for clients that read it. */
    private long drainingBytes;

    /** The links whose responses wait for that output, in order of arrival. */
    private final Set<MemberLink> waiting = new LinkedHashSet<>();

    private long nextReleaseBytes;
    private boolean enforcing;
    private final FrameBudget frames = new FrameBudget(() -> bytesMax() - retainedBytes);

    /** @param clients a view of all connections */
    GatewayMemory(Collection<ClientHandler> clients, long heapBytes) {
        this.clients = clients;
        this.bytesMax = heapBytes / 4;
        this.connectionBytesMax = Math.max(heapBytes / 8, (heapBytes - FIXED_BYTES) / 2);
        this.retainedBytesMax = bytesMax / 4 * 3;
    }

    void add(long buffered, long draining, long retained) {
        bufferedBytes += buffered;
        drainingBytes += draining;
        retainedBytes += retained;
        // Until then, memory is low, so each client either reads its output or is found stalled.
        if (!waiting.isEmpty() && drainingBytes <= frames.outputBytes() / 2) {
            List<MemberLink> resumed = List.copyOf(waiting);
            waiting.clear();
            resumed.forEach(MemberLink::resumeReading);
        }
    }

    /** Returns whether responses must wait. Output is written only after all ready links have been read. */
    boolean isOutputFull() {
        return !waiting.isEmpty() || drainingBytes > frames.outputBytes() / 3 * 2;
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

    /** Returns whether connections should buffer as little as possible. */
    boolean isLow() {
        return bufferedBytes > (bytesMax - retainedBytes) / 2;
    }

    /** Returns whether a connection may exceed its window, because memory is far from {@linkplain #isLow low}. */
    boolean isPlentiful() {
        return bufferedBytes < (bytesMax - retainedBytes) / 8 * 3;
    }

    void enforceLimits() {
        if (enforcing || (bytes() <= bytesMax && retainedBytes <= Math.max(retainedBytesMax, nextReleaseBytes))) {
            return;
        }
        enforcing = true;
        try {
            // Output may have been written since it was charged.
            clients.forEach(ClientHandler::charge);
            releaseCopies();
            while (bytes() > bytesMax) {
                Collections.max(
                                clients,
                                Comparator.comparing(ClientHandler::isStalled)
                                        .thenComparingLong(each -> each.bufferedBytes() + each.retainedBytes()))
                        .evict();
            }
        } finally {
            enforcing = false;
        }
    }

    private void releaseCopies() {
        // The margin keeps the next search, which sorts all connections, from following at once.
        long marginBytes = bytesMax / 32;
        long allowedBytes = Math.min(retainedBytesMax, bytesMax - bufferedBytes);
        if (retainedBytes > allowedBytes) {
            clients.stream()
                    .filter(client -> client.retainedBytes() >= RELEASED_BYTES_MIN)
                    .sorted(Comparator.comparingLong(ClientHandler::retainedBytes)
                            .reversed())
                    .toList()
                    .forEach(client -> {
                        if (retainedBytes > allowedBytes - marginBytes) {
                            client.releaseRetained();
                        }
                    });
        }
        nextReleaseBytes = retainedBytes > retainedBytesMax ? retainedBytes + marginBytes : 0;
    }
}
