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
    private static final long LEFT_BYTES_MAX = 64 * 1024;

    private final PeerFacts peer;
    private final ConnectionHandler pipeline;
    private final Executor home;
    private final Consumer<InProcessConnection> ended;
    private final End client;
    private final End server;
    // Accessed only by the transport's thread, or by the closing thread after the transport's thread has ended.
    private boolean gone;

    /**
     * @param pipeline the server's handler for the connection
     * @param answers the client's receiver
     * @param home runs tasks in order on one thread
     * @param ended called when the connection has closed
     */
    InProcessConnection(
            PeerFacts peer,
            ConnectionHandler pipeline,
            ByteReceiver answers,
            Executor home,
            Consumer<InProcessConnection> ended) {
        this.peer = peer;
        this.pipeline = pipeline;
        this.home = home;
        this.ended = ended;
        this.client = new End(answers);
        this.server = new End(null);
    }

    /** Returns the end through which the client sends bytes and closes the connection. */
    Connection clientEnd() {
        return client;
    }

    /** Registers the connection with the server. Bytes sent after this call are delivered after the registration. */
    void open() {
        home.execute(() -> {
            if (!gone) {
                guarded(() -> server.receiver = pipeline.opened(server));
            }
        });
    }

    /** Closes both ends. Call on the transport's thread, or after that thread has ended. */
    void end() {
        if (gone) {
            return;
        }
        gone = true;
        ended.accept(this);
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
        private boolean offerScheduled;
        private volatile boolean closing;
        // The remaining fields are accessed only by the transport's thread.
        private boolean stopped;
        private boolean heldBack;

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
                other().take(ByteBuffer.allocate(bytes.remaining())
                        .put(bytes.duplicate())
                        .flip());
            }
        }

        @Override
        public void sendUnchanging(ByteBuffer bytes) {
            if (!closing && bytes.hasRemaining()) {
                other().take(bytes.slice());
            }
        }

        private void take(ByteBuffer bytes) {
            boolean mustSchedule;
            synchronized (incoming) {
                incoming.add(bytes);
                incomingBytes += bytes.remaining();
                mustSchedule = !offerScheduled;
                offerScheduled = true;
            }
            if (mustSchedule) {
                home.execute(this::offer);
            }
        }

        @Override
        public long pendingBytes() {
            return other().leftBytes();
        }

        private long leftBytes() {
            synchronized (incoming) {
                return incomingBytes;
            }
        }

        @Override
        public void resumeReading() {
            home.execute(() -> {
                stopped = false;
                offer();
            });
        }

        private void offer() {
            synchronized (incoming) {
                offerScheduled = false;
            }
            heldBack = other().leftBytes() > LEFT_BYTES_MAX;
            if (!gone && !closing && !stopped && !heldBack) {
                guarded(this::offerAll);
            }
        }

        private void offerAll() {
            ByteReceiver to = receiver;
            if (to == null || leftBytes() == 0) {
                return;
            }
            boolean wasMuch = leftBytes() > LEFT_BYTES_MAX;
            ByteBuffer rest = ByteBuffer.allocate(0);
            for (long left = leftBytes(); left > 0 && !stopped; ) {
                ByteBuffer next = takeSome();
                left -= next.remaining();
                rest = join(rest, next);
                int before = rest.remaining();
                stopped = !to.received(rest);
                consumed(before - rest.remaining());
            }
            leave(rest);
            if (this == server) {
                pipeline.batchEnded();
            }
            if (wasMuch && leftBytes() <= LEFT_BYTES_MAX) {
                other().wasTaken();
            }
        }

        private void wasTaken() {
            ByteReceiver from = receiver;
            if (from != null) {
                from.taken();
            }
            if (heldBack) {
                offer();
            }
        }

        /** Joins the first small buffers. A large one is returned as it is, so that the receiver can discard it without a copy. */
        private ByteBuffer takeSome() {
            synchronized (incoming) {
                ByteBuffer first = incoming.remove();
                int length = first.remaining();
                for (ByteBuffer next : incoming) {
                    if ((long) length + next.remaining() > LEFT_BYTES_MAX) {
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

        private void leave(ByteBuffer rest) {
            if (rest.hasRemaining()) {
                synchronized (incoming) {
                    incoming.addFirst(rest);
                }
            }
        }

        @Override
        public void close() {
            if (!closing) {
                closing = true;
                home.execute(() -> {
                    other().offer();
                    end();
                });
            }
        }

        private void notifyClosed() {
            closing = true;
            ByteReceiver to = receiver;
            if (to != null) {
                try {
                    to.closed();
                } catch (RuntimeException | Error failure) {
                    LOG.warn("Error while closing the in-process connection from {}", peer.remoteAddress(), failure);
                }
            }
        }
    }
}
