package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.tls.HandshakeFailure;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a client uses TLS and splits its input into TLS records. This is the first handler of every channel
 * that may use TLS.
 *
 * <p>The records of the handshake go to a {@link ServerHandshake} on the pool. Netty's TLS handler is then added after this
 * one. It receives one complete record at a time, so it never has to buffer input. This class
 * buffers the remaining bytes, which count against the memory limit for partially received requests.
 *
 * <p>Netty's handler closes a connection that has more than 64 KiB of unsent responses to TLS key updates, counting 256
 * bytes extra for each.
 *
 * <p>Not thread-safe; used only by the channel's event loop.
 */
final class TlsRecordFramer extends ChannelDuplexHandler {
    private static final int HEADER_BYTES = 5;
    /** TLS content types, stored in the first byte of a record. */
    private static final int CONTENT_TYPE_MIN = 20;

    private static final int ALERT = 21;
    private static final int HANDSHAKE = 22;
    private static final int CONTENT_TYPE_MAX = 23;
    /** The second byte of a record, which is the same in all TLS versions. */
    private static final int MAJOR_VERSION = 3;
    /** Maximum length of an encrypted record (RFC 5246). */
    private static final int RECORD_BYTES_MAX = 16 * 1024 + 2048;

    /** TLS 1.3 encrypts the type of a record. An unpadded alert has two bytes, the type, and the authentication tag. */
    private static final int ENCRYPTED_ALERT_BYTES = 2 + 1 + 16;

    /** The JDK adds this much to each TLS 1.3 record. */
    private static final int JDK_PADDING_BYTES = 16;

    /** Further records are added to a task of the handshake up to this size, because its input is not charged. */
    private static final int TASK_BYTES = 4 << 10;

    private final Encryption encryption;
    private final boolean acceptsPlaintext;
    private final ConnectionChannelHandler connectionHandler;
    private @Nullable ChannelHandlerContext context;
    private @Nullable ScheduledFuture<?> firstByteTimeout;
    private @Nullable InboundBuffer records;
    private @Nullable TlsState tlsState;

    /** Present until the handshake has ended. */
    private @Nullable ServerHandshake handshake;

    /** Whether the pool has the handshake, or the next record waits for responses. */
    private boolean busy;

    private boolean isNative;

    /** Whether the next record has already waited for responses. */
    private boolean hasWaited;

    /** The records that followed the handshake in its last task, until they are delivered. */
    private @Nullable ByteBuffer afterHandshake;

    private boolean firstTaskSubmitted;

    /** The first task of the handshake, until it has run. */
    private @Nullable Runnable firstTask;

    private @Nullable Object pendingShutdownEvent;

    /**
     * Creates the handler for one channel.
     *
     * @param acceptsPlaintext whether plaintext connections are also accepted
     * @param connectionHandler the last handler of the channel
     */
    TlsRecordFramer(Encryption encryption, boolean acceptsPlaintext, ConnectionChannelHandler connectionHandler) {
        this.encryption = encryption;
        this.acceptsPlaintext = acceptsPlaintext;
        this.connectionHandler = connectionHandler;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext removed) {
        cancelFirstByteTimeout();
        release();
    }

    @Override
    public void channelActive(ChannelHandlerContext active) {
        firstByteTimeout = active.executor()
                .schedule(this::onFirstByteTimeout, encryption.firstByteMillis(), TimeUnit.MILLISECONDS);
        active.fireChannelActive();
    }

    /**
     * Handles the first-byte timeout. A TLS-only port closes the connection. On a port that accepts both TLS and
     * plaintext, the connection stays open and is subject to the same timeouts as a plaintext connection.
     */
    private void onFirstByteTimeout() {
        firstByteTimeout = null;
        NettyConnection silent = connectionHandler.connection();
        if (!acceptsPlaintext && silent != null) {
            silent.close();
        }
    }

    private void cancelFirstByteTimeout() {
        if (firstByteTimeout != null) {
            firstByteTimeout.cancel(false);
            firstByteTimeout = null;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext handlerContext, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        NettyConnection connection = connectionHandler.connection();
        if (connection == null || connection.isClosing()) {
            release();
            bytes.release();
            return;
        }
        cancelFirstByteTimeout();
        if (records == null) {
            if ((bytes.getByte(bytes.readerIndex()) & 0xff) == HANDSHAKE) {
                startHandshake(handlerContext, connection);
            } else if (acceptsPlaintext) {
                connection.expectHandshake(false);
                handlerContext.pipeline().remove(this);
                handlerContext.fireChannelRead(message);
                return;
            } else {
                reject(connection, "the client does not use TLS; plaintext clients must connect to clientPort");
            }
        }
        try {
            if (records != null) {
                records.offer(bytes);
                publishState(connection);
            }
        } finally {
            bytes.release();
        }
    }

    private void reject(NettyConnection connection, String reason) {
        encryption.failures().report(connection.peer().remoteAddress(), reason);
        connection.close();
    }

    private void startHandshake(ChannelHandlerContext handlerContext, NettyConnection connection) {
        if (!encryption.tryBeginHandshake()) {
            reject(connection, "too many handshakes are in progress; see netty.server.outstandingHandshake.limit");
            return;
        }
        InetSocketAddress client = connection.peer().remoteAddress();
        handshake = new ServerHandshake(encryption.tls(), () -> encryption.engine(client));
        tlsState = new TlsState();
        records = new InboundBuffer(new Records(), handlerContext.alloc());
        connection.enableTls(tlsState);
        var _ = handlerContext.channel().closeFuture().addListener(closed -> abortHandshake());
    }

    /** Consumes complete records and leaves the remaining bytes. */
    private final class Records implements ByteReceiver {
        @Override
        public boolean received(ByteBuffer bytes) {
            return consumeRecords(bytes);
        }

        @Override
        public void closed() {}
    }

    /** Consumes complete records, and returns whether more input can be processed now. */
    private boolean consumeRecords(ByteBuffer bytes) {
        NettyConnection connection = connectionHandler.connection();
        while (!busy && bytes.remaining() >= HEADER_BYTES && connection != null && !connection.isClosing()) {
            int type = bytes.get(bytes.position());
            int length = recordLength(bytes, 0);
            boolean isRenegotiation = type == HANDSHAKE && handshake == null;
            if (type < CONTENT_TYPE_MIN
                    || type > CONTENT_TYPE_MAX
                    || bytes.get(bytes.position() + 1) != MAJOR_VERSION
                    || length > RECORD_BYTES_MAX
                    || isRenegotiation) {
                reject(
                        connection,
                        isRenegotiation
                                ? "the client requested a second handshake"
                                : "the client sent data that is not TLS");
                return false;
            }
            if (bytes.remaining() < HEADER_BYTES + length) {
                return true;
            }
            if (handshake != null) {
                submit(handshake, copyRecords(bytes, HEADER_BYTES + length));
            } else if (mayCloseOutput(type, length) && bytes.remaining() == HEADER_BYTES + length && !hasWaited) {
                awaitResponses(connection);
            } else {
                hasWaited = false;
                forwardRecord(bytes, HEADER_BYTES + length);
            }
        }
        return !busy;
    }

    /**
     * Returns whether a record may be an alert that closes the engine's output. At a client's {@code close_notify}, Netty's native engine closes both
     * directions, and so does the JDK's before TLS 1.3. No record follows that alert.
     */
    private boolean mayCloseOutput(int type, int length) {
        return type == ALERT
                || (isNative
                        && (length == ENCRYPTED_ALERT_BYTES || length == ENCRYPTED_ALERT_BYTES + JDK_PADDING_BYTES));
    }

    /** Returns the payload length in the record header that starts {@code offset} bytes after the buffer's position. */
    private static int recordLength(ByteBuffer bytes, int offset) {
        return bytes.getShort(bytes.position() + offset + 3) & 0xffff;
    }

    private void awaitResponses(NettyConnection connection) {
        busy = true;
        Objects.requireNonNull(tlsState).deferInput(() -> {
            busy = false;
            hasWaited = true;
            deliverRetained(connection);
        });
    }

    private void forwardRecord(ByteBuffer bytes, int length) {
        if (context == null) {
            throw new IllegalStateException("received TLS records before the channel was initialized");
        }
        ByteBuf record = context.alloc().directBuffer(length);
        record.writeBytes(bytes.slice(bytes.position(), length));
        bytes.position(bytes.position() + length);
        context.fireChannelRead(record);
    }

    /** Copies one record, and the complete ones behind it that fit into the same task. */
    private static ByteBuffer copyRecords(ByteBuffer bytes, int firstBytes) {
        int total = firstBytes;
        while (total + HEADER_BYTES <= bytes.remaining()) {
            int end = total + HEADER_BYTES + recordLength(bytes, total);
            if (end > Math.min(TASK_BYTES, bytes.remaining())) {
                break;
            }
            total = end;
        }
        byte[] copy = new byte[total];
        bytes.get(copy);
        return ByteBuffer.wrap(copy);
    }

    private void submit(ServerHandshake running, ByteBuffer input) {
        ChannelHandlerContext handlerContext = Objects.requireNonNull(context);
        Runnable work = () -> {
            ServerHandshake.Step step = running.advance(input);
            try {
                handlerContext.executor().execute(() -> onHandshakeStep(handlerContext, running, step, input));
            } catch (RejectedExecutionException transportClosed) {
                running.release();
            }
        };
        if (firstTaskSubmitted) {
            encryption.pool().execute(work);
        } else {
            encryption.pool().begin(work);
            firstTaskSubmitted = true;
            firstTask = work;
        }
        busy = true;
    }

    /** Drops the handshake of a client that has given up before it started. Returns whether there was one. */
    private boolean cancelHandshake() {
        Runnable queued = firstTask;
        firstTask = null;
        return queued != null && encryption.pool().cancel(queued);
    }

    private void abortHandshake() {
        if (handshake != null) {
            cancelHandshake();
            if (!busy) {
                handshake.release();
            }
            handshake = null;
            encryption.endHandshake(false);
        }
    }

    /** @param rest the records that followed the handshake */
    private void onHandshakeStep(
            ChannelHandlerContext handlerContext, ServerHandshake running, ServerHandshake.Step step, ByteBuffer rest) {
        busy = false;
        firstTask = null;
        NettyConnection connection = connectionHandler.connection();
        if (handshake == null || connection == null || connection.isClosing()) {
            running.release();
            return;
        }
        Exception failure = step.failure();
        if (failure != null) {
            reject(connection, HandshakeFailure.reason(failure));
        }
        if (step.output().hasRemaining()) {
            var _ = handlerContext.writeAndFlush(Unpooled.wrappedBuffer(step.output()));
        }
        // A failed write may have closed the channel.
        if (handshake == null || connection.isClosing()) {
            return;
        }
        SSLEngine established = step.established();
        if (established != null) {
            addHandler(handlerContext, established);
            afterHandshake = rest;
        }
        deliverRetained(connection);
    }

    private void deliverRetained(NettyConnection connection) {
        if (afterHandshake != null && consumeRecords(afterHandshake)) {
            afterHandshake = null;
        }
        Objects.requireNonNull(records).offerLeft();
        Objects.requireNonNull(context).fireChannelReadComplete();
        publishState(connection);
        forwardShutdownEvent();
    }

    private void addHandler(ChannelHandlerContext handlerContext, SSLEngine established) {
        handshake = null;
        encryption.endHandshake(true);
        isNative = established instanceof ReferenceCountedOpenSslEngine;
        SslHandler handler = new SslHandler(established);
        handler.setHandshakeTimeoutMillis(0);
        handlerContext.pipeline().addAfter(handlerContext.name(), null, handler);
        Objects.requireNonNull(tlsState).use(handler);
        // Makes the handler notice that the handshake is complete.
        handlerContext.channel().flush();
    }

    private void publishState(NettyConnection connection) {
        if (tlsState != null && records != null) {
            // Reading continues until more bytes arrive, so that a close is noticed.
            tlsState.updateInbound(records.leftBytes(), busy && records.leftBytes() > 0);
            connection.tlsStateChanged();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext handlerContext, Object event) {
        if (event instanceof ChannelInputShutdownEvent && cancelHandshake()) {
            var _ = handlerContext.close();
        } else if (event instanceof ChannelInputShutdownEvent) {
            // Hold the event until the bytes received before it have been delivered.
            pendingShutdownEvent = event;
            forwardShutdownEvent();
        } else {
            handlerContext.fireUserEventTriggered(event);
        }
    }

    private void forwardShutdownEvent() {
        if (pendingShutdownEvent != null && !busy && context != null) {
            Object event = pendingShutdownEvent;
            pendingShutdownEvent = null;
            context.fireUserEventTriggered(event);
        }
    }

    /** Ignores read requests from Netty's TLS handler while the connection has paused reading. */
    @Override
    public void read(ChannelHandlerContext handlerContext) {
        if (handlerContext.channel().config().isAutoRead()) {
            handlerContext.read();
        }
    }

    /** Turns a close by Netty's TLS handler into a graceful close, so that the client receives the TLS alert. */
    @Override
    public void close(ChannelHandlerContext handlerContext, ChannelPromise promise) {
        NettyConnection connection = connectionHandler.connection();
        if (connection == null) {
            var _ = handlerContext.close(promise);
        } else {
            connection.close();
            promise.trySuccess();
        }
    }

    private void release() {
        if (records != null) {
            records.release();
        }
    }
}
