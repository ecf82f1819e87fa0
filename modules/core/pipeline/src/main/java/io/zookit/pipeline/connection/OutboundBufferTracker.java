package io.zookit.pipeline.connection;

import io.zookit.spi.transport.Connection;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the memory of outbound data that clients have not yet read, per client and in total. Znode data is passed to
 * the transport without copying, so data that is sent to several clients is counted only once. Small responses to
 * clients that keep up are not tracked.
 *
 * <p>A <em>cycle</em> is one pass of the state thread over its pending work.
 *
 * <p>Not thread-safe; used only by the state thread, except for {@link #markDrained}.
 */
public final class OutboundBufferTracker {
    /** A client is tracked once its unread output, or a single response to it, exceeds this size. */
    public static final int LARGE_BYTES = 32 << 10;
    /**
     * The amount of unread output at which a client's requests are deferred. Below this amount, transports keep reading
     * from the client.
     */
    public static final int WINDOW_BYTES = 192 << 10;

    /**
     * The bytes that large responses may copy per cycle, so that small responses do not wait for hundreds of large
     * ones.
     */
    private static final int CYCLE_BYTES_MAX = 1 << 20;

    /**
     * The number of checks without progress that must pass, in addition to the timeout, before a client counts as
     * stuck. This keeps a pause of the server from being mistaken for a client that has stopped reading.
     */
    private static final int STALL_CHECKS = 10;

    /** The largest response. A frame length has 31 bits, and this leaves a margin for headers. */
    private static final long ANSWER_BYTES_MAX = 1L << 30;

    private long bytesMax;
    private final IdentityHashMap<byte[], Integer> shared = new IdentityHashMap<>();
    private final Set<ClientConnection> tracked = new LinkedHashSet<>();
    private final Queue<ClientConnection> drained = new ConcurrentLinkedQueue<>();
    private long bytes;
    private long copiedInCycle;

    /**
     * Creates a tracker.
     *
     * @param bytesMax the total size of unread responses at which large responses are deferred for all clients
     */
    public OutboundBufferTracker(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Changes the total size of unread responses at which large responses are deferred. */
    public void bytesMax(long newBytesMax) {
        bytesMax = newBytesMax;
    }

    /** The unread output of one client. */
    static final class Ledger {
        private final ArrayDeque<Part> parts = new ArrayDeque<>(4);
        private long sentBytes;
        private long promisedBytes;
        private long eventBytes;
        private long takenBytes;
        private long progressMillis = Long.MIN_VALUE;
        private int checks;
        private boolean givenUp;

        /**
         * Returns whether the client has stopped reading. Must be called at every check, because it tracks progress.
         */
        private boolean isStuck(long pendingBytes, long nowMillis, long stallTimeoutMillis) {
            long takenNow = sentBytes - pendingBytes;
            if (progressMillis == Long.MIN_VALUE || takenNow > takenBytes || pendingBytes == 0) {
                takenBytes = takenNow;
                progressMillis = nowMillis;
                checks = 0;
            }
            checks++;
            return nowMillis - progressMillis >= stallTimeoutMillis && checks > STALL_CHECKS;
        }
    }

    /**
     * A part of a response.
     *
     * @param end the number of bytes sent to the client up to and including this part
     * @param bytes the array that backs the part
     * @param shared whether other responses may refer to the same array
     */
    private record Part(long end, byte[] bytes, boolean shared) {}

    /** Resets the per-cycle copy budget at the start of a cycle. */
    public void beginCycle() {
        copiedInCycle = 0;
    }

    /** Charges the per-cycle copy budget for bytes that were encoded into a shared array. */
    public void countEncoded(long length) {
        copiedInCycle += length;
    }

    /** Returns whether large responses must wait, either until clients read more or until the next cycle. */
    public boolean isFull() {
        return bytes >= bytesMax || copiedInCycle >= CYCLE_BYTES_MAX;
    }

    /** Returns whether large responses must wait only until the next cycle. */
    public boolean isFullForThisCycle() {
        return bytes < bytesMax && copiedInCycle >= CYCLE_BYTES_MAX;
    }

    /** Returns whether a response fits both the total limit for unread output and a frame. */
    public boolean fits(long answerBytes) {
        return answerBytes <= Math.min(bytesMax, ANSWER_BYTES_MAX);
    }

    /** Returns the memory of unread responses in bytes, including reservations. */
    public long bytes() {
        return bytes;
    }

    /** Returns whether any client is tracked because it has much unread output or is receiving a large response. */
    public boolean hasTrackedClients() {
        return !tracked.isEmpty();
    }

    /** Calls a consumer for each tracked client. */
    public void forEachTracked(Consumer<ClientConnection> consumer) {
        tracked.forEach(consumer);
    }

    /** Returns whether a client must read some of its output before it gets more responses. */
    public boolean mustReadFirst(ClientConnection connection) {
        Ledger ledger = refresh(connection);
        return ledger != null && connection.transport().pendingBytes() + ledger.promisedBytes >= WINDOW_BYTES;
    }

    /** Sends a client's buffered output, and tracks it if necessary. */
    public void send(ClientConnection connection, JuteWriter writer) {
        Connection transport = connection.transport();
        if (writer.length() > LARGE_BYTES || refresh(connection) != null) {
            Ledger ledger = begin(connection);
            writer.takeParts((source, offset, length, unchanging) -> {
                byte[] part = unchanging ? source : Arrays.copyOfRange(source, offset, offset + length);
                transport.sendUnchanging(ByteBuffer.wrap(part, unchanging ? offset : 0, length));
                add(ledger, part, length, unchanging);
            });
        } else {
            transport.send(writer.toByteBuffer());
            if (transport.pendingBytes() > LARGE_BYTES) {
                begin(connection);
            }
        }
    }

    /** Counts a watch event. Events cannot be deferred, so the server can only limit how much stays unread. */
    void event(ClientConnection connection, int length) {
        Ledger ledger = connection.unread();
        if (ledger != null) {
            ledger.eventBytes += length;
        }
    }

    /** Reserves memory for a future response, because that response cannot be deferred once it is due. */
    public void reserve(ClientConnection connection, long answerBytes) {
        if (!connection.isClosed()) {
            begin(connection).promisedBytes += answerBytes;
            bytes += answerBytes;
        }
    }

    /** Releases a reservation because the response has been written or abandoned. */
    public void releaseReservation(ClientConnection connection, long answerBytes) {
        Ledger ledger = connection.unread();
        if (ledger != null && answerBytes > 0) {
            ledger.promisedBytes -= answerBytes;
            bytes -= answerBytes;
            markDrained(connection);
        }
    }

    /** Reports that a client may have read enough to get responses again. Thread-safe. */
    public void markDrained(ClientConnection connection) {
        drained.add(connection);
    }

    /** Returns the next client that was reported to {@link #markDrained}, or {@code null} if there is none. */
    @Nullable
    public ClientConnection nextDrained() {
        return drained.poll();
    }

    /** Releases everything counted for a closed connection, whose transport buffers have been freed. */
    public void closed(ClientConnection connection) {
        Ledger ledger = connection.unread();
        if (ledger != null) {
            ledger.parts.forEach(this::release);
            bytes -= ledger.promisedBytes;
            end(connection);
        }
    }

    /**
     * Checks all tracked clients and returns those that read too slowly.
     *
     * @param patience returns how many milliseconds a client may go without reading
     * @param eventBytesMax the maximum size of unread events per client, even if the total is below its limit
     * @return the clients that exceed a limit; each client is returned only once
     */
    public List<ClientConnection> tooSlow(long nowMillis, ReadTimeout patience, long eventBytesMax) {
        List<ClientConnection> slow = new ArrayList<>();
        // Events cannot be deferred. While the total is over its limit, each client may hold only an equal share.
        long excess = bytes - bytesMax;
        for (ClientConnection connection : List.copyOf(tracked)) {
            Ledger ledger = refresh(connection);
            if (ledger != null && !ledger.givenUp) {
                long pending = connection.transport().pendingBytes();
                long events = Math.min(ledger.eventBytes, pending);
                ledger.givenUp = ledger.isStuck(pending, nowMillis, patience.millis(connection))
                        || events > eventBytesMax
                        || (excess >= 0 && events > bytesMax / tracked.size());
                if (ledger.givenUp) {
                    excess -= pending;
                    slow.add(connection);
                }
            }
        }
        return slow;
    }

    /** Returns how long a client may go without reading. */
    @FunctionalInterface
    public interface ReadTimeout {
        long millis(ClientConnection connection);
    }

    /** Releases the output that a client has read. Returns its ledger, or {@code null} if it is no longer tracked. */
    @Nullable
    public Ledger refresh(ClientConnection connection) {
        Ledger ledger = connection.unread();
        if (ledger == null) {
            return null;
        }
        long pending = connection.transport().pendingBytes();
        long takenBytes = ledger.sentBytes - pending;
        Part first;
        while ((first = ledger.parts.peek()) != null && first.end() <= takenBytes) {
            release(ledger.parts.poll());
        }
        if (ledger.promisedBytes == 0 && pending <= LARGE_BYTES && ledger.parts.isEmpty()) {
            end(connection);
            return null;
        }
        return ledger;
    }

    private Ledger begin(ClientConnection connection) {
        Ledger ledger = connection.unread();
        if (ledger == null) {
            ledger = new Ledger();
            ledger.sentBytes = connection.transport().pendingBytes();
            connection.unread(ledger);
            tracked.add(connection);
        }
        return ledger;
    }

    private void end(ClientConnection connection) {
        connection.unread(null);
        tracked.remove(connection);
    }

    private void add(Ledger ledger, byte[] part, int length, boolean unchanging) {
        ledger.sentBytes += length;
        ledger.parts.add(new Part(ledger.sentBytes, part, unchanging));
        copiedInCycle += unchanging ? 0 : length;
        if (!unchanging || shared.merge(part, 1, Integer::sum) == 1) {
            bytes += part.length;
        }
    }

    private void release(Part part) {
        if (!part.shared()
                || shared.computeIfPresent(part.bytes(), (data, holders) -> holders == 1 ? null : holders - 1)
                        == null) {
            bytes -= part.bytes().length;
        }
    }
}
