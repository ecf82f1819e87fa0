package io.zookit.pipeline.stage.decode;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.ConnectionMemory;
import io.zookit.pipeline.memory.MemoryAccount;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The connections that are not read because the request ring is full or their next request has no memory. Transport
 * threads add connections, and the state thread resumes them.
 */
public final class PausedConnections {

    /** A frame up to this length needs no reservation, because one read of the transport can hold as much. */
    static final int UNRESERVED_FRAME_BYTES = 8 << 10;

    /** A connection that waits for memory, and the length of its next request. */
    private record Waiter(ClientConnection connection, int length) {}

    private final MemoryAccount memory;

    /** Connections that got no slot of the ring. They precede those that got some, so that all make progress. */
    private final Queue<ClientConnection> withoutSlot = new ConcurrentLinkedQueue<>();

    private final Queue<ClientConnection> withSomeSlots = new ConcurrentLinkedQueue<>();
    private final Queue<Waiter> withoutMemory = new ConcurrentLinkedQueue<>();

    private final ArrivingFrames frames;
    private final LargeWriteGate largeWrites;

    private boolean starving;

    public PausedConnections(MemoryAccount memory, LargeWriteGate largeWrites) {
        this.memory = memory;
        this.largeWrites = largeWrites;
        this.frames = new ArrivingFrames(memory);
    }

    ArrivingFrames frames() {
        return frames;
    }

    LargeWriteGate largeWrites() {
        return largeWrites;
    }

    /** Releases what a connection has reserved for its next frame, because it is closed or closing. */
    public void closed(ClientConnection connection) {
        largeWrites.abandon(connection);
        frames.release(connection);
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
        if (frames.hasWaiters()) {
            frames.admitWaiting().forEach(ClientConnection::resumeReading);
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

    /**
     * Returns whether a connection without request memory waits for some, none was resumed last time, and the given connections hold most of
     * that memory. Closing them would not free the memory of other requests, which wait for the disk.
     */
    public boolean isStarvedBy(List<ClientConnection> holders) {
        return starving
                && holders.stream()
                                .mapToLong(each -> each.memory().requestBytes())
                                .sum()
                        > memory.requestBytes() / 2;
    }

    /** Returns whether any connection waits for memory. */
    public boolean anyWaitsForMemory() {
        return !withoutMemory.isEmpty() || frames.hasWaiters() || largeWrites.hasWaiters();
    }

    /** Calls a consumer for each connection that waits for memory. */
    public void forEachWaitingForMemory(Consumer<ClientConnection> consumer) {
        withoutMemory.forEach(waiter -> consumer.accept(waiter.connection()));
        frames.waiting().forEach(consumer);
        largeWrites.waiting().forEach(consumer);
    }

    /**
     * Lets others pass the slow senders, and returns the senders that must be closed for that. Call every 50 ms.
     *
     * @param canWait returns whether a paused connection is still far from its timeout
     */
    public List<ClientConnection> checkSlowSenders(Predicate<ClientConnection> canWait) {
        return frames.hasWaiters() ? frames.check(canWait) : List.of();
    }
}
