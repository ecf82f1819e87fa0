package io.zookit.server;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An in-process connection between a client and the server. Each of its two ends receives what the other sends. All
 * bytes are delivered in order, on the transport's thread.
 *
 * <p>For backpressure, an end that has too much unread input cannot deliver output until it reads that input. When one
 * end closes, the other end gets one chance to read the bytes already sent. Any bytes that the other end does not read
 * are dropped.
 */
final class InProcessConnection {
    private static final Logger LOG = LoggerFactory.getLogger(InProcessConnection.class);
    /** The number of unconsumed inbound bytes above which an end's own output is no longer delivered. */
    private static final long UNREAD_BYTES_MAX = 64 * 1024;

    private final PeerFacts peer;
    private final ConnectionHandler pipeline;
    private final Executor executor;
    private final Consumer<InProcessConnection> onClosed;
    private final End client;
    private final End server;
    // Accessed only by the transport's thread, or by the closing thread after the transport's thread has ended.
    private boolean closed;

    /**
     * @param pipeline the server's handler for the connection
     * @param clientReceiver the client's receiver
     * @param executor runs tasks in order on one thread
     * @param onClosed called when the connection has closed
     */
    InProcessConnection(
            PeerFacts peer,
            ConnectionHandler pipeline,
            ByteReceiver clientReceiver,
            Executor executor,
            Consumer<InProcessConnection> onClosed) {
        this.peer = peer;
        this.pipeline = pipeline;
        this.executor = executor;
        this.onClosed = onClosed;
        this.client = new End(clientReceiver);
        this.server = new End(null);
    }

    /** Returns the end through which the client sends bytes and closes the connection. */
    Connection clientEnd() {
        return client;
    }

    /** Registers the connection with the server. Bytes sent after this call are delivered after the registration. */
    void open() {
        executor.execute(() -> {
            if (!closed) {
                guarded(() -> server.receiver = pipeline.opened(server));
            }
        });
    }

    /** Closes both ends. Call on the transport's thread, or after that thread has ended. */
    void end() {
        if (closed) {
            return;
        }
        closed = true;
        onClosed.accept(this);
        server.notifyClosed();
        client.notifyClosed();
    }

    /** Runs a receiver callback. An exception closes only this connection. */
    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error failure) {
            LOG.warn("Closing the in-process connection from {} after an error", peer.remoteAddress(), failure);
            end();
        }
    }

    /** One end of the connection. Bytes sent through it go to the other end's receiver. */
    private final class End implements Connection {
        private @Nullable ByteReceiver receiver;
        /**
         * Bytes from the other end that the receiver has not consumed. The monitor of this deque guards the deque and
         * the next two fields.
         */
        private final Deque<ByteBuffer> incoming = new ArrayDeque<>();

        private long incomingBytes;
        private boolean deliveryScheduled;
        private volatile boolean closing;
        // The remaining fields are accessed only by the transport's thread.
        private boolean readingPaused;

        /** Whether delivery to this end waits for the other end, the sender, to read its own input. */
        private boolean blockedByBackpressure;

        End(@Nullable ByteReceiver receiver) {
            this.receiver = receiver;
        }

        private End other() {
            return this == client ? server : client;
        }

        @Override
        public PeerFacts peer() {
            return peer;
        }

        @Override
        public void send(ByteBuffer bytes) {
            if (!closing && bytes.hasRemaining()) {
                other().enqueue(ByteBuffer.allocate(bytes.remaining())
                        .put(bytes.duplicate())
                        .flip());
            }
        }

        @Override
        public void sendUnchanging(ByteBuffer bytes) {
            if (!closing && bytes.hasRemaining()) {
                other().enqueue(bytes.slice());
            }
        }

        private void enqueue(ByteBuffer bytes) {
            boolean mustSchedule;
            synchronized (incoming) {
                incoming.add(bytes);
                incomingBytes += bytes.remaining();
                mustSchedule = !deliveryScheduled;
                deliveryScheduled = true;
            }
            if (mustSchedule) {
                executor.execute(this::deliver);
            }
        }

        @Override
        public long pendingBytes() {
            return other().unreadBytes();
        }

        private long unreadBytes() {
            synchronized (incoming) {
                return incomingBytes;
            }
        }

        @Override
        public void resumeReading() {
            executor.execute(() -> {
                readingPaused = false;
                deliver();
            });
        }

        private void deliver() {
            synchronized (incoming) {
                deliveryScheduled = false;
            }
            blockedByBackpressure = other().unreadBytes() > UNREAD_BYTES_MAX;
            if (!closed && !closing && !readingPaused && !blockedByBackpressure) {
                guarded(this::deliverAll);
            }
        }

        private void deliverAll() {
            ByteReceiver target = receiver;
            if (target == null || unreadBytes() == 0) {
                return;
            }
            boolean wasAboveLimit = unreadBytes() > UNREAD_BYTES_MAX;
            ByteBuffer unconsumed = ByteBuffer.allocate(0);
            for (long pending = unreadBytes(); pending > 0 && !readingPaused; ) {
                ByteBuffer next = takeNextChunk();
                pending -= next.remaining();
                unconsumed = join(unconsumed, next);
                int before = unconsumed.remaining();
                readingPaused = !target.received(unconsumed);
                consumed(before - unconsumed.remaining());
            }
            putBack(unconsumed);
            if (this == server) {
                pipeline.batchEnded();
            }
            if (wasAboveLimit && unreadBytes() <= UNREAD_BYTES_MAX) {
                other().onOutputConsumed();
            }
        }

        /** Called when the other end has read enough of what this end sent. Resumes a delivery that backpressure has blocked. */
        private void onOutputConsumed() {
            ByteReceiver target = receiver;
            if (target != null) {
                target.taken();
            }
            if (blockedByBackpressure) {
                deliver();
            }
        }

        /** Joins the first small buffers. A large one is returned as it is, so that the receiver can discard it without a copy. */
        private ByteBuffer takeNextChunk() {
            synchronized (incoming) {
                ByteBuffer first = incoming.remove();
                int length = first.remaining();
                for (ByteBuffer next : incoming) {
                    if ((long) length + next.remaining() > UNREAD_BYTES_MAX) {
                        break;
                    }
                    length += next.remaining();
                }
                if (length == first.remaining()) {
                    return first;
                }
                ByteBuffer joined = ByteBuffer.allocate(length).put(first);
                while (joined.hasRemaining()) {
                    joined.put(incoming.remove());
                }
                return joined.flip();
            }
        }

        private static ByteBuffer join(ByteBuffer first, ByteBuffer second) {
            return first.hasRemaining()
                    ? ByteBuffer.allocate(first.remaining() + second.remaining())
                            .put(first)
                            .put(second)
                            .flip()
                    : second;
        }

        private void consumed(int length) {
            synchronized (incoming) {
                incomingBytes -= length;
            }
        }

        private void putBack(ByteBuffer unconsumed) {
            if (unconsumed.hasRemaining()) {
                synchronized (incoming) {
                    incoming.addFirst(unconsumed);
                }
            }
        }

        @Override
        public void close() {
            if (!closing) {
                closing = true;
                executor.execute(() -> {
                    other().deliver();
                    end();
                });
            }
        }

        private void notifyClosed() {
            closing = true;
            ByteReceiver target = receiver;
            if (target != null) {
                try {
                    target.closed();
                } catch (RuntimeException | Error failure) {
                    LOG.warn("Error while closing the in-process connection from {}", peer.remoteAddress(), failure);
                }
            }
        }
    }
}
