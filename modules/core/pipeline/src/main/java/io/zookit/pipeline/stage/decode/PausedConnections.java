package io.zookit.pipeline.stage.decode;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.ConnectionMemory;
import io.zookit.pipeline.memory.MemoryAccount;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * The connections that are not read because the request ring is full or their next request has no memory. Transport
 * threads add connections, and the state thread resumes them.
 */
public final class PausedConnections {

    /** A frame up to this length needs no reservation, because one read of the transport can hold as much. */
    static final int UNRESERVED_FRAME_BYTES = 8 << 10;

    private static final int MEDIUM_FRAME_BYTES = 64 << 10;

    /** A longer frame requires a raised {@code jute.maxbuffer}. */
    private static final int LARGE_FRAME_BYTES = 2 << 20;

    /** A connection that waits for memory, and the length of its next request. */
    private record Waiter(ClientConnection connection, int length) {}

    private final MemoryAccount memory;

    /** Connections that got no slot of the ring. They precede those that got some, so that all make progress. */
    private final Queue<ClientConnection> withoutSlot = new ConcurrentLinkedQueue<>();

    private final Queue<ClientConnection> withSomeSlots = new ConcurrentLinkedQueue<>();
    private final Queue<Waiter> withoutMemory = new ConcurrentLinkedQueue<>();

    // Separate queues keep frames from waiting behind much larger ones.
    private final FrameReservations mediumFrames;
    private final FrameReservations largeFrames;
    private final FrameReservations hugeFrames;
    private final List<FrameReservations> allFrames;
    private final LargeWriteGate largeWrites;

    private boolean starving;

    public PausedConnections(MemoryAccount memory, LargeWriteGate largeWrites) {
        this.memory = memory;
        this.largeWrites = largeWrites;
        this.mediumFrames = new FrameReservations(() -> memory.arrivingBytesMax() / 2);
        this.largeFrames = new FrameReservations(memory::arrivingBytesMax);
        this.hugeFrames = new FrameReservations(() -> memory.arrivingBytesMax() / 2);
        this.allFrames = List.of(mediumFrames, largeFrames, hugeFrames);
    }

    /** Returns the reservations for frames of a length. */
    FrameReservations frames(int length) {
        if (length <= MEDIUM_FRAME_BYTES) {
            return mediumFrames;
        }
        return length <= LARGE_FRAME_BYTES ? largeFrames : hugeFrames;
    }

    LargeWriteGate largeWrites() {
        return largeWrites;
    }

    /** Releases what a connection has reserved for its next frame, because it is closed or closing. */
    public void closed(ClientConnection connection) {
        largeWrites.abandon(connection);
        allFrames.forEach(frames -> frames.release(connection));
    }

    void awaitSlot(ClientConnection connection, boolean gotSome) {
        connection.input().paused(true);
        (gotSome ? withSomeSlots : withoutSlot).add(connection);
    }

    /** Records that a connection is not read until there is memory for a request of the given length. */
    public void awaitMemory(ClientConnection connection, int length) {
        connection.input().paused(true);
        withoutMemory.add(new Waiter(connection, length));
    }

    /** Resumes the connections that can continue. Call at the end of a cycle, when the ring has been emptied. */
    public void resume() {
        resumeAll(withoutSlot);
        resumeAll(withSomeSlots);
        if (anyWaitsForFrame()) {
            allFrames.forEach(frames -> frames.admitWaiting().forEach(ClientConnection::resumeReading));
        }
        starving = false;
        if (!withoutMemory.isEmpty()) {
            resumeWithMemory();
        }
    }

    private static void resumeAll(Queue<ClientConnection> paused) {
        for (int left = paused.size(); left > 0; left--) {
            paused.remove().resumeReading();
        }
    }

    private void resumeWithMemory() {
        long promisedBytes = 0;
        boolean waits = false;
        for (Iterator<Waiter> waiters = withoutMemory.iterator(); waiters.hasNext(); ) {
            Waiter next = waiters.next();
            ConnectionMemory own = next.connection().memory();
            // Counting half of the connection's memory again lets it continue with more than a single request.
            if (next.connection().isClosed()
                    || memory.admitsRequest(own, next.length(), promisedBytes + own.requestBytes() / 2)) {
                promisedBytes += next.length();
                waiters.remove();
                next.connection().resumeReading();
            } else {
                waits |= own.requestBytes() == 0;
            }
        }
        starving = waits && promisedBytes == 0;
    }

    /** Returns whether a connection that holds no request memory waits for some, and none was resumed last time. */
    public boolean isStarving() {
        return starving;
    }

    /** Returns whether any connection waits for memory. */
    public boolean anyWaitsForMemory() {
        return !withoutMemory.isEmpty() || anyWaitsForFrame() || largeWrites.hasWaiters();
    }

    private boolean anyWaitsForFrame() {
        return mediumFrames.hasWaiters() || largeFrames.hasWaiters() || hugeFrames.hasWaiters();
    }

    /** Calls a consumer for each connection that waits for memory. */
    public void forEachWaitingForMemory(Consumer<ClientConnection> consumer) {
        withoutMemory.forEach(waiter -> consumer.accept(waiter.connection()));
        allFrames.forEach(frames -> frames.waiting().forEach(consumer));
        largeWrites.waiting().forEach(consumer);
    }

    /**
     * Returns the connections that have stalled in a frame for the given number of calls, while others waited for
     * their memory. Counting calls keeps a pause of the server from being mistaken for an idle client.
     */
    public List<ClientConnection> stalledInFrame(int checks) {
        return allFrames.stream()
                .flatMap(frames -> frames.stalled(checks).stream())
                .toList();
    }
}
