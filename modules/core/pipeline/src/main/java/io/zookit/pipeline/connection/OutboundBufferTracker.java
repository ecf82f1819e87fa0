package io.zookit.pipeline.connection;

import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.connection.UnreadOutput.Bytes;
import io.zookit.pipeline.connection.UnreadOutput.Events;
import io.zookit.pipeline.connection.UnreadOutput.Segment;
import io.zookit.pipeline.connection.UnreadOutput.Sent;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes output to the transport, and charges it to the {@link MemoryAccount} until the client has read it. An array
 * that several clients receive, such as znode data or a page of events, is charged once. Small responses to clients
 * that keep up are not tracked.
 *
 * <p>Not thread-safe; used only by the state thread, except for {@link #markDrained}.
 */
public final class OutboundBufferTracker {

    /** A client is tracked once its unread output, or a single response to it, exceeds this size. */
    public static final int LARGE_BYTES = 32 << 10;

    /** The unread output at which a client's requests wait. Below this amount, transports keep reading from it. */
    public static final int WINDOW_BYTES = 192 << 10;

    /** The bytes that one cycle takes from the backlogs. */
    private static final int BACKLOG_BYTES_PER_CYCLE = 8 << 20;

    /** The heap of a segment, in addition to its array. */
    private static final int SEGMENT_BYTES = 96;

    private final MemoryAccount memory;
    private final LimitListener limits;

    /** The number of segments that refer to each shared array. The first is charged for the array, and the last releases it. */
    private final IdentityHashMap<byte[], Integer> refCounts = new IdentityHashMap<>();

    private final Set<ClientConnection> tracked = new LinkedHashSet<>();

    /** The connections that have a backlog, and whose transport may be able to take some of it. */
    private final SequencedSet<ClientConnection> sendable = new LinkedHashSet<>();

    private final Queue<ClientConnection> drained = new ConcurrentLinkedQueue<>();
    private final JuteWriter events = new JuteWriter(0, LARGE_BYTES);

    public OutboundBufferTracker(MemoryAccount memory, LimitListener limits) {
        this.memory = memory;
        this.limits = limits;
    }

    /** Returns whether any client has much unread output. */
    public boolean hasTrackedClients() {
        return !tracked.isEmpty();
    }

    /** Returns the clients that have much unread output. */
    public List<ClientConnection> trackedClients() {
        return List.copyOf(tracked);
    }

    /** Returns the memory that a client's unread output holds, including what it shares with other clients. */
    public long heldBytes(ClientConnection connection) {
        UnreadOutput output = connection.unread();
        return output == null ? 0 : output.heldBytes;
    }

    /** Returns whether a client must read some of its output before more of its requests start. */
    public boolean mustReadFirst(ClientConnection connection) {
        UnreadOutput output = refresh(connection);
        if (output == null) {
            return false;
        }
        long unread = Math.max(connection.transport().pendingBytes(), output.backlog.isEmpty() ? 0 : output.heldBytes);
        return unread >= (memory.isOutputFull() ? LARGE_BYTES : WINDOW_BYTES);
    }

    /** Returns whether a tracked client has read nothing for the given time. Call once in each periodic check. */
    public boolean isStuck(ClientConnection connection, long nowMillis, long timeoutMillis) {
        UnreadOutput output = connection.unread();
        return output != null && output.isStuck(connection.transport().pendingBytes(), nowMillis, timeoutMillis);
    }

    // ---- sending

    /** Sends a client's buffered output, or appends it to the client's backlog if there is one. */
    public void send(ClientConnection connection, JuteWriter writer) {
        if (connection.isClosed()) {
            return;
        }
        UnreadOutput existing = refresh(connection);
        if (existing == null && writer.size() <= LARGE_BYTES) {
            connection.transport().send(writer.toByteBuffer());
            if (connection.transport().pendingBytes() > LARGE_BYTES) {
                track(connection);
            }
        } else if (existing == null || !existing.closing) {
            UnreadOutput output = track(connection);
            chargeParts(
                    output,
                    writer,
                    output.backlog.isEmpty() ? part -> transmit(connection, output, part) : output.backlog::add);
            abortLargestWhileExhausted();
        }
    }

    /** Appends the current event of {@code frame} to a client's backlog. */
    public void defer(ClientConnection connection, EventFrame frame) {
        if (connection.isClosed()) {
            return;
        }
        UnreadOutput output = track(connection);
        if (output.closing) {
            return;
        }
        EventPage page = frame.page();
        // One transaction can cause the same event twice for a persistent watch. The second needs a new segment.
        if (output.backlog.peekLast() instanceof Events last
                && last.page() == page
                && !last.indexes().get(page.last())) {
            last.indexes().set(page.last());
            return;
        }
        Events segment = new Events(page, new BitSet());
        segment.indexes().set(page.last());
        charge(output, segment);
        output.backlog.add(segment);
        sendable.add(connection);
        abortLargestWhileExhausted();
    }

    /** Passes a bounded amount of the backlogs to the transport, one connection after another. */
    public void sendBacklogs() {
        long remainingBytes = BACKLOG_BYTES_PER_CYCLE;
        while (remainingBytes > 0 && !sendable.isEmpty()) {
            ClientConnection next = sendable.removeFirst();
            UnreadOutput output = refresh(next);
            if (output != null) {
                remainingBytes -= sendBacklog(next, output);
            }
        }
    }

    /** Returns whether {@link #sendBacklogs} has more to do. */
    public boolean hasSendableBacklogs() {
        return !sendable.isEmpty();
    }

    private long sendBacklog(ClientConnection connection, UnreadOutput output) {
        // Sending copies the events, so all connections together get only half of the remaining memory.
        long window = Math.clamp(memory.outputHeadroomBytes() / 2 / tracked.size(), 1, WINDOW_BYTES);
        long before = output.sentBytes;
        while (!output.backlog.isEmpty() && connection.transport().pendingBytes() < window) {
            Segment segment = output.backlog.remove();
            if (segment instanceof Events deferred) {
                deferred.page().write(deferred.indexes(), events);
                chargeParts(output, events, part -> transmit(connection, output, part));
                events.clear();
                release(output, deferred);
            } else {
                transmit(connection, output, (Bytes) segment);
            }
        }
        if (output.closing && output.backlog.isEmpty()) {
            connection.transport().close();
        }
        return output.sentBytes - before;
    }

    /** Splits a writer's content into segments, charges each, and passes it on. Copies the parts whose array may change. */
    private void chargeParts(UnreadOutput output, JuteWriter writer, Consumer<Bytes> consumer) {
        writer.takeParts((source, offset, length, unchanging) -> {
            Bytes part = unchanging
                    ? new Bytes(source, offset, length, true)
                    : new Bytes(Arrays.copyOfRange(source, offset, offset + length), 0, length, false);
            charge(output, part);
            consumer.accept(part);
        });
    }

    private static void transmit(ClientConnection connection, UnreadOutput output, Bytes part) {
        connection.transport().sendUnchanging(ByteBuffer.wrap(part.array(), part.offset(), part.length()));
        output.sentBytes += part.length();
        output.sent.add(new Sent(output.sentBytes, part));
    }

    /** Closes a connection after its backlog has been sent. Later output is discarded. */
    public void close(ClientConnection connection) {
        UnreadOutput output = connection.unread();
        if (output == null || output.backlog.isEmpty()) {
            connection.transport().close();
        } else {
            output.closing = true;
            connection.abandon();
        }
    }

    /** Reports that a client may have read some of its output. Thread-safe. */
    public void markDrained(ClientConnection connection) {
        drained.add(connection);
    }

    /** Returns the next client that was reported to {@link #markDrained}, or {@code null} if there is none. */
    public @Nullable ClientConnection nextDrained() {
        return drained.poll();
    }

    /** Releases the output that a client has read, and continues with its backlog at the end of the cycle. */
    public void poll(ClientConnection connection) {
        UnreadOutput output = refresh(connection);
        if (output != null && !output.backlog.isEmpty()) {
            sendable.add(connection);
        }
    }

    // ---- accounting

    /** Reserves memory for a future response, or releases a reservation if the number is negative. */
    public void reserve(ClientConnection connection, long bytes) {
        connection.addReservedBytes(bytes);
        memory.chargeOutput(bytes);
    }

    /** Closes a connection immediately, and discards its output and the requests that have not started. */
    public void abort(ClientConnection connection) {
        byte[] lastFrame = refresh(connection) == null
                ? connection.protocol().end(Closure.FINAL, "the server is short of memory")
                : null;
        connection.abandon();
        connection.markClosed();
        if (lastFrame == null) {
            connection.transport().abort();
        } else {
            // A reset would look like a crash. It is needed only to free unread output.
            connection.transport().send(ByteBuffer.wrap(lastFrame));
            connection.transport().close();
        }
        closed(connection);
    }

    /** Releases the output of a closed connection. */
    public void closed(ClientConnection connection) {
        UnreadOutput output = connection.unread();
        if (output != null) {
            output.sent.forEach(part -> release(output, part.segment()));
            output.backlog.forEach(segment -> release(output, segment));
            untrack(connection);
        }
    }

    private void abortLargestWhileExhausted() {
        if (memory.outputHeadroomBytes() >= 0) {
            return;
        }
        trackedClients().forEach(this::refresh);
        while (memory.outputHeadroomBytes() < 0 && !tracked.isEmpty()) {
            ClientConnection largest = Collections.max(tracked, Comparator.comparingLong(this::heldBytes));
            long bytes = heldBytes(largest);
            limits.exceeded(
                    Limit.SLOW_CLIENT,
                    () -> largest.peer().remoteAddress()
                            + " closed: client memory is exhausted, and this client has the most unread output, "
                            + bytes + " bytes");
            abort(largest);
        }
    }

    /** Releases the output that a client has read. Returns the rest, or {@code null} if it is no longer tracked. */
    private @Nullable UnreadOutput refresh(ClientConnection connection) {
        UnreadOutput output = connection.unread();
        if (output == null) {
            return null;
        }
        long pending = connection.transport().pendingBytes();
        Sent first;
        while ((first = output.sent.peek()) != null && first.end() <= output.sentBytes - pending) {
            release(output, output.sent.remove().segment());
        }
        if (pending <= LARGE_BYTES && output.sent.isEmpty() && output.backlog.isEmpty()) {
            untrack(connection);
            return null;
        }
        return output;
    }

    private UnreadOutput track(ClientConnection connection) {
        UnreadOutput output = connection.unread();
        if (output == null) {
            output = new UnreadOutput(connection.transport().pendingBytes());
            connection.unread(output);
            tracked.add(connection);
        }
        return output;
    }

    private void untrack(ClientConnection connection) {
        connection.unread(null);
        tracked.remove(connection);
        sendable.remove(connection);
    }

    private void charge(UnreadOutput output, Segment segment) {
        boolean first = !segment.shared() || refCounts.merge(segment.array(), 1, Integer::sum) == 1;
        output.heldBytes += SEGMENT_BYTES + segment.array().length;
        memory.chargeOutput(SEGMENT_BYTES + (first ? segment.array().length : 0));
    }

    private void release(UnreadOutput output, Segment segment) {
        boolean last = !segment.shared()
                || refCounts.computeIfPresent(segment.array(), (array, count) -> count == 1 ? null : count - 1) == null;
        output.heldBytes -= SEGMENT_BYTES + segment.array().length;
        memory.chargeOutput(-(SEGMENT_BYTES + (last ? segment.array().length : 0)));
    }
}
