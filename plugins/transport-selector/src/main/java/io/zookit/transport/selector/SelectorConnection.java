package io.zookit.transport.selector;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection. The methods of {@link Connection} are thread-safe; all others are used only by the selector
 * thread.
 *
 * <p>{@link #close} writes all pending output, shuts down the output side, and discards input until the peer closes
 * too. Closing a socket with unread bytes would send a reset, which can overtake the last response. If the peer does
 * not close in time, the connection is aborted.
 */
final class SelectorConnection implements Connection {
    private static final Logger LOG = LoggerFactory.getLogger(SelectorConnection.class);

    /**
     * Reading pauses while more than this many copied bytes are waiting to be written. Immutable bytes that are queued
     * without a copy do not count.
     */
    private static final long WRITE_HIGH_BYTES = 256 * 1024;
    /** Reading resumes when at most this many copied bytes are pending. */
    private static final long WRITE_LOW_BYTES = 64 * 1024;
    /** Maximum number of buffers in one gathering write. */
    private static final int GATHERED_BUFFERS_MAX = 64;
    /** Maximum size of one write. The JDK copies the data to a direct buffer of that size and caches the buffer. */
    private static final int WRITTEN_BYTES_MAX = 64 * 1024;
    /** Maximum number of writes per selector cycle, for fairness between connections. */
    private static final int WRITES_PER_CYCLE_MAX = 16;

    private final SelectorLoop loop;
    private final SocketChannel channel;
    private final SelectionKey key;
    private final PeerFacts peer;
    /** Pending output. Its monitor guards the queue and every update of the two byte counters below. */
    private final ArrayDeque<OutputBuffer> outgoing = new ArrayDeque<>();

    private volatile long pendingBytes;
    /** The number of pending bytes that were copied. */
    private long copiedBytes;
    /** Set by the closing thread. Afterwards, no further bytes are accepted for sending or delivered. */
    private volatile boolean closing;

    /** Received bytes that the receiver has not consumed yet. */
    private @Nullable ByteBuffer unconsumed;

    private @Nullable ByteReceiver receiver;
    private long closeDeadlineNanos;
    private boolean hasCloseDeadline;
    private boolean updateScheduled;
    private boolean pausedByReceiver;
    /** Set while too much copied output is pending. Requests are not delivered until the client catches up. */
    private boolean slowReader;
    /** Whether to notify the request pipeline when pending output falls to the low watermark. */
    private boolean notifyWhenDrained;

    private boolean inputEnded;
    private boolean outputEnded;
    private volatile boolean hasSent;
    private boolean waitsForPeerClose = true;
    private boolean closed;

    /** A pending output buffer, and whether it is a copy. */
    private record OutputBuffer(ByteBuffer bytes, boolean copied) {}

    private SelectorConnection(SelectorLoop loop, SocketChannel channel, SelectionKey key, PeerFacts peer) {
        this.loop = loop;
        this.channel = channel;
        this.key = key;
        this.peer = peer;
    }

    /**
     * Configures an accepted channel and registers it for reading.
     *
     * @throws IOException if the peer has already disconnected
     */
    static SelectorConnection of(SocketChannel channel, Selector selector, SelectorLoop loop) throws IOException {
        SocketAddress remote = channel.getRemoteAddress();
        SocketAddress local = channel.getLocalAddress();
        if (!(remote instanceof InetSocketAddress from) || !(local instanceof InetSocketAddress to)) {
            throw new ClosedChannelException();
        }
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, loop.settings().tcpKeepAlive());
        channel.configureBlocking(false);
        SelectionKey key = channel.register(selector, SelectionKey.OP_READ);
        SelectorConnection connection = new SelectorConnection(loop, channel, key, new PeerFacts(from, to, List.of()));
        key.attach(connection);
        return connection;
    }

    /** Registers the connection with the request pipeline and obtains the receiver for inbound bytes. */
    void open(ConnectionHandler handler) {
        try {
            receiver = handler.opened(this);
        } catch (RuntimeException | Error failure) {
            pipelineFailed(failure);
        }
    }

    @Override
    public PeerFacts peer() {
        return peer;
    }

    @Override
    public void send(ByteBuffer bytes) {
        if (closing || !bytes.hasRemaining()) {
            return;
        }
        send(new OutputBuffer(copyOf(bytes), true));
    }

    @Override
    public void sendUnchanging(ByteBuffer bytes) {
        if (!closing && bytes.hasRemaining()) {
            send(new OutputBuffer(bytes.duplicate(), false));
        }
    }

    private void send(OutputBuffer sent) {
        hasSent = true;
        synchronized (outgoing) {
            outgoing.add(sent);
            pendingBytes += sent.bytes().remaining();
            copiedBytes += sent.copied() ? sent.bytes().remaining() : 0;
        }
        scheduleUpdateFromAnyThread();
    }

    @Override
    public long pendingBytes() {
        return pendingBytes;
    }

    @Override
    public void resumeReading() {
        // Always resume in a separate task. The caller may be inside received(), and the return value of that call
        // could otherwise pause reading again right after it was resumed.
        loop.execute(() -> {
            pausedByReceiver = false;
            deliverUnconsumed();
        });
    }

    @Override
    public void close() {
        if (!closing) {
            closing = true;
            scheduleUpdateFromAnyThread();
        }
    }

    @Override
    public void abort() {
        closing = true;
        synchronized (outgoing) {
            // Release the memory now. The byte count stays, so that the connection ends with a reset.
            outgoing.clear();
        }
        loop.execute(this::closeSocket);
    }

    /** Closes the connection on transport shutdown: writes pending output, but does not wait for the peer to close. */
    void closeNow() {
        closing = true;
        waitsForPeerClose = false;
        scheduleUpdate();
    }

    private void scheduleUpdateFromAnyThread() {
        if (loop.isOnThread()) {
            scheduleUpdate();
        } else {
            loop.execute(this::scheduleUpdate);
        }
    }

    /** Schedules {@link #endCycle} for the end of the current selector cycle. */
    private void scheduleUpdate() {
        if (!updateScheduled && !closed) {
            updateScheduled = true;
            loop.touched(this);
        }
    }

    /**
     * Handles a readable or writable socket.
     *
     * @param input the read buffer, valid only during this call
     */
    void ready(ByteBuffer input) {
        scheduleUpdate();
        if (!key.isValid() || !key.isReadable()) {
            return;
        }
        try {
            if (channel.read(input) < 0) {
                inputEnded = true;
            } else if (!closing && input.flip().hasRemaining()) {
                deliver(unconsumed == null ? input : appended(unconsumed, input));
            }
        } catch (IOException reset) {
            LOG.debug("Connection from {} ended: {}", peer.remoteAddress(), reset.toString());
            closeSocket();
        }
    }

    private void deliverUnconsumed() {
        if (unconsumed != null && !closing && !isPaused()) {
            deliver(unconsumed);
        }
        scheduleUpdate();
    }

    private void deliver(ByteBuffer bytes) {
        if (receiver != null) {
            loop.delivered();
            try {
                pausedByReceiver = !receiver.received(bytes);
            } catch (RuntimeException | Error failure) {
                pipelineFailed(failure);
            }
        }
        if (!bytes.hasRemaining()) {
            setUnconsumed(null);
        } else if (bytes != unconsumed || bytes.remaining() < bytes.capacity() / 4) {
            // The shared read buffer is reused, and a mostly consumed buffer of this connection wastes memory.
            setUnconsumed(copyOf(bytes));
        }
    }

    private void setUnconsumed(@Nullable ByteBuffer bytes) {
        int before = keptBytes();
        unconsumed = bytes;
        loop.addKeptBytes(keptBytes() - before);
    }

    /** Returns the capacity of the buffer that holds the unconsumed bytes. */
    int keptBytes() {
        return unconsumed == null ? 0 : unconsumed.capacity();
    }

    private static ByteBuffer copyOf(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    /**
     * Appends input to the unconsumed bytes. When it is full, the buffer grows by 50%, so a request that arrives in
     * many reads is copied in linear time.
     */
    private ByteBuffer appended(ByteBuffer kept, ByteBuffer input) {
        int end = kept.limit();
        int length = input.remaining();
        if (length <= kept.capacity() - end) {
            return kept.limit(end + length).put(end, input, input.position(), length);
        }
        long grown = Math.min(kept.remaining() * 3L / 2, loop.settings().partialRequestBytes());
        ByteBuffer larger = ByteBuffer.allocate(
                        Math.max(kept.remaining() + length, (int) Math.min(grown, Integer.MAX_VALUE / 2)))
                .put(kept)
                .put(input)
                .flip();
        setUnconsumed(larger);
        return larger;
    }

    private void pipelineFailed(Throwable failure) {
        LOG.warn("Closing the connection from {} after a pipeline failure", peer.remoteAddress(), failure);
        closing = true;
        scheduleUpdate();
    }

    private boolean isPaused() {
        return pausedByReceiver || slowReader;
    }

    /** Writes pending output and updates the interest set at the end of a cycle in which this connection had work. */
    void endCycle() {
        updateScheduled = false;
        try {
            if (!closed) {
                write();
                updateInterestOps();
            }
        } catch (IOException reset) {
            LOG.debug("Connection from {} ended: {}", peer.remoteAddress(), reset.toString());
            closeSocket();
        }
    }

    private void write() throws IOException {
        notifyWhenDrained = notifyWhenDrained || pendingBytes > WRITE_LOW_BYTES;
        long copied;
        synchronized (outgoing) {
            long written = 1;
            for (int calls = 0; calls < WRITES_PER_CYCLE_MAX && !outgoing.isEmpty() && written > 0; calls++) {
                written = writeSome();
                pendingBytes -= written;
                while (!outgoing.isEmpty() && !outgoing.element().bytes().hasRemaining()) {
                    outgoing.remove();
                }
            }
            copied = copiedBytes;
        }
        if (copied > WRITE_HIGH_BYTES) {
            slowReader = true;
        } else if (slowReader && copied <= WRITE_LOW_BYTES) {
            slowReader = false;
            deliverUnconsumed();
        }
        if (notifyWhenDrained && pendingBytes <= WRITE_LOW_BYTES) {
            notifyWhenDrained = false;
            notifyTaken();
        }
    }

    private long writeSome() throws IOException {
        OutputBuffer first = outgoing.element();
        ByteBuffer bytes = first.bytes();
        long written;
        if (bytes.remaining() >= WRITTEN_BYTES_MAX) {
            int limit = bytes.limit();
            written = channel.write(bytes.limit(bytes.position() + WRITTEN_BYTES_MAX));
            bytes.limit(limit);
            copiedBytes -= first.copied() ? written : 0;
        } else {
            written = writeGathered();
        }
        return written;
    }

    private long writeGathered() throws IOException {
        List<OutputBuffer> gathered = new ArrayList<>();
        long length = 0;
        for (OutputBuffer next : outgoing) {
            length += next.bytes().remaining();
            if (length > WRITTEN_BYTES_MAX || gathered.size() == GATHERED_BUFFERS_MAX) {
                break;
            }
            gathered.add(next);
        }
        long copiedBefore = remainingCopiedBytes(gathered);
        long written = channel.write(gathered.stream().map(OutputBuffer::bytes).toArray(ByteBuffer[]::new));
        copiedBytes -= copiedBefore - remainingCopiedBytes(gathered);
        return written;
    }

    private static long remainingCopiedBytes(List<OutputBuffer> buffers) {
        long bytes = 0;
        for (OutputBuffer each : buffers) {
            bytes += each.copied() ? each.bytes().remaining() : 0;
        }
        return bytes;
    }

    private void notifyTaken() {
        try {
            if (receiver != null) {
                receiver.taken();
            }
        } catch (RuntimeException | Error failure) {
            pipelineFailed(failure);
        }
    }

    private void updateInterestOps() throws IOException {
        if (inputEnded && !isPaused()) {
            closing = true;
        }
        if (closing) {
            continueClosing();
        }
        if (!closed) {
            // While closing, keep reading to detect the peer's close. The data is discarded.
            boolean reads = !inputEnded && (closing || !isPaused());
            key.interestOps((reads ? SelectionKey.OP_READ : 0) | (pendingBytes > 0 ? SelectionKey.OP_WRITE : 0));
        }
    }

    /** Performs the next step of closing. Called again after every state change. */
    private void continueClosing() throws IOException {
        setUnconsumed(null);
        boolean allWritten = pendingBytes == 0;
        // If nothing was ever sent, a reset cannot lose any output. Close immediately in that case, so that a rejected
        // client cannot keep a socket open.
        if (allWritten && (inputEnded || !waitsForPeerClose || receiver == null || !hasSent)) {
            closeSocket();
            return;
        }
        if (!hasCloseDeadline) {
            hasCloseDeadline = true;
            closeDeadlineNanos = System.nanoTime()
                    + TimeUnit.MILLISECONDS.toNanos(loop.settings().closeTimeoutMillis());
            loop.trackCloseDeadline(this);
        }
        if (allWritten && !outputEnded) {
            outputEnded = true;
            channel.shutdownOutput();
        }
    }

    void closeIfOverdue(long nowNanos) {
        if (nowNanos - closeDeadlineNanos >= 0) {
            closeSocket();
        }
    }

    /** Closes the socket immediately and discards pending output. */
    void closeSocket() {
        if (closed) {
            return;
        }
        closed = true;
        closing = true;
        setUnconsumed(null);
        boolean complete;
        synchronized (outgoing) {
            complete = pendingBytes == 0;
            outgoing.clear();
            pendingBytes = 0;
            copiedBytes = 0;
        }
        loop.deregister(this);
        try {
            if (!complete) {
                // Send a reset, so that the peer does not mistake truncated output for complete output.
                channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            }
            channel.close();
        } catch (IOException failure) {
            LOG.debug("Could not close the socket to {}", peer.remoteAddress(), failure);
        }
        try {
            if (receiver != null) {
                receiver.closed();
            }
        } catch (RuntimeException | Error failure) {
            LOG.warn("The pipeline failed while closing the connection from {}", peer.remoteAddress(), failure);
        }
    }
}
