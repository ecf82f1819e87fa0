package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.zookit.spi.transport.ByteReceiver;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a client uses TLS and splits its input into TLS records. This is the first handler of every channel
 * that may use TLS.
 *
 * <p>If the first byte starts a handshake, Netty's TLS handler is added after this one. That handler receives one
 * complete record at a time, and none while a handshake task is running, so it never has to buffer input. This class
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
    private static final int FIRST_KIND = 20;

    private static final int HANDSHAKE = 22;
    private static final int LAST_KIND = 23;
    /** The second byte of a record, which is the same in all TLS versions. */
    private static final int MAJOR_VERSION = 3;
    /** Maximum length of an encrypted record (RFC 5246). */
    private static final int RECORD_BYTES_MAX = 16 * 1024 + 2048;

    private final Encryption encryption;
    private final boolean takesPlain;
    private final ConnectionChannelHandler connection;
    private @Nullable ChannelHandlerContext context;
    private @Nullable ScheduledFuture<?> silence;
    private @Nullable InboundBuffer records;
    private @Nullable TlsState side;
    private @Nullable SslHandler tls;
    /** Number of handshake tasks that are running on other threads. */
    private int tasks;

    private boolean hasBegun;

    /** The first task of the handshake, until it has run. */
    private @Nullable Runnable firstTask;

    private @Nullable Object inputEnd;

    /**
     * Creates the handler for one channel.
     *
     * @param takesPlain whether plaintext connections are also accepted
     * @param connection the last handler of the channel
     */
    TlsRecordFramer(Encryption encryption, boolean takesPlain, ConnectionChannelHandler connection) {
        this.encryption = encryption;
        this.takesPlain = takesPlain;
        this.connection = connection;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext removed) {
        cancelHandshake();
        endSilence();
        release();
    }

    @Override
    public void channelActive(ChannelHandlerContext active) {
        silence = active.executor().schedule(this::wasSilent, encryption.firstByteMillis(), TimeUnit.MILLISECONDS);
        active.fireChannelActive();
    }

    /**
     * Handles the first-byte timeout. A TLS-only port closes the connection. On a port that accepts both TLS and
     * plaintext, the connection stays open and is subject to the same timeouts as a plaintext connection.
     */
    private void wasSilent() {
        silence = null;
        NettyConnection silent = connection.connection();
        if (!takesPlain && silent != null) {
            silent.close();
        }
    }

    private void endSilence() {
        if (silence != null) {
            silence.cancel(false);
            silence = null;
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext reading, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        NettyConnection to = connection.connection();
        if (to == null || to.isClosing()) {
            release();
            bytes.release();
            return;
        }
        endSilence();
        if (records == null) {
            if ((bytes.getByte(bytes.readerIndex()) & 0xff) == HANDSHAKE) {
                begin(reading, to);
            } else if (takesPlain) {
                to.expectHandshake(false);
                reading.pipeline().remove(this);
                reading.fireChannelRead(message);
                return;
            } else {
                encryption
                        .failures()
                        .report(
                                to.peer().remoteAddress(),
                                "the client does not use TLS; plaintext clients must connect to clientPort");
                to.close();
            }
        }
        try {
            if (records != null) {
                records.offer(bytes);
                publishState(to);
            }
        } finally {
            bytes.release();
        }
    }

    private void begin(ChannelHandlerContext reading, NettyConnection to) {
        if (!encryption.tryBeginHandshake()) {
            encryption
                    .failures()
                    .report(
                            to.peer().remoteAddress(),
                            "too many handshakes are in progress; see netty.server.outstandingHandshake.limit");
            to.close();
            return;
        }
        SslHandler handler = encryption.handler(to.peer(), this::runElsewhere);
        tls = handler;
        side = new TlsState(handler);
        records = new InboundBuffer(new Records(), reading.alloc());
        reading.pipeline().addAfter(reading.name(), null, handler);
        to.byTls(side);
    }

    /** Consumes complete records and leaves the remaining bytes. */
    private final class Records implements ByteReceiver {
        @Override
        public boolean received(ByteBuffer bytes) {
            return take(bytes);
        }

        @Override
        public void closed() {}
    }

    private boolean take(ByteBuffer bytes) {
        NettyConnection to = connection.connection();
        while (tasks == 0 && bytes.remaining() >= HEADER_BYTES && to != null && !to.isClosing()) {
            int kind = bytes.get(bytes.position());
            int length = bytes.getShort(bytes.position() + 3) & 0xffff;
            boolean again =
                    kind == HANDSHAKE && tls != null && tls.handshakeFuture().isSuccess();
            if (kind < FIRST_KIND
                    || kind > LAST_KIND
                    || bytes.get(bytes.position() + 1) != MAJOR_VERSION
                    || length > RECORD_BYTES_MAX
                    || again) {
                encryption
                        .failures()
                        .report(
                                to.peer().remoteAddress(),
                                again
                                        ? "the client requested a second handshake"
                                        : "the client sent data that is not TLS");
                to.close();
                return false;
            }
            if (bytes.remaining() < HEADER_BYTES + length) {
                return true;
            }
            pass(bytes, HEADER_BYTES + length);
        }
        return tasks == 0;
    }

    private void pass(ByteBuffer bytes, int length) {
        if (context == null) {
            throw new IllegalStateException("received TLS records before the channel was initialized");
        }
        ByteBuf record = context.alloc().directBuffer(length);
        record.writeBytes(bytes.slice(bytes.position(), length));
        bytes.position(bytes.position() + length);
        context.fireChannelRead(record);
    }

    /** Runs a slow handshake task, such as signing or certificate validation, on the TLS thread pool. */
    private void runElsewhere(Runnable task) {
        ChannelHandlerContext here = context;
        if (here == null) {
            throw new IllegalStateException("the handshake began before the channel was initialized");
        }
        Runnable work = () -> {
            try {
                // Netty's task submits its own continuation to the event loop, so that continuation runs before
                // wasDone().
                task.run();
            } finally {
                here.executor().execute(this::wasDone);
            }
        };
        if (hasBegun) {
            encryption.pool().execute(work);
        } else {
            encryption.pool().begin(work);
            hasBegun = true;
            firstTask = work;
        }
        tasks++;
    }

    /** Drops the handshake of a client that has given up before it started. Returns whether there was one. */
    private boolean cancelHandshake() {
        Runnable queued = firstTask;
        firstTask = null;
        return queued != null && encryption.pool().cancel(queued);
    }

    private void wasDone() {
        tasks--;
        firstTask = null;
        NettyConnection to = connection.connection();
        if (tasks > 0 || context == null || context.isRemoved() || records == null || to == null) {
            return;
        }
        records.offerLeft();
        context.fireChannelReadComplete();
        publishState(to);
        passEnd();
    }

    private void publishState(NettyConnection to) {
        if (side != null && records != null) {
            // Reading continues until more bytes arrive, so that a close is noticed.
            side.keeps(records.leftBytes(), tasks > 0 && records.leftBytes() > 0);
            to.belowChanged();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext handlerContext, Object event) {
        if (event instanceof ChannelInputShutdownEvent && cancelHandshake()) {
            var unused = handlerContext.close();
        } else if (event instanceof ChannelInputShutdownEvent) {
            // Hold the event until the bytes received before it have been delivered.
            inputEnd = event;
            passEnd();
        } else {
            handlerContext.fireUserEventTriggered(event);
        }
    }

    private void passEnd() {
        if (inputEnd != null && tasks == 0 && context != null) {
            Object event = inputEnd;
            inputEnd = null;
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
        NettyConnection to = connection.connection();
        if (to == null) {
            var unused = handlerContext.close(promise);
        } else {
            to.close();
            promise.trySuccess();
        }
    }

    private void release() {
        if (records != null) {
            records.release();
        }
    }
}
