package io.zookit.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.ScheduledFuture;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One client connection. The methods of {@link Connection} are thread-safe; all others are used only by the
 * connection's event loop.
 *
 * <p>{@link #close} writes all pending output, shuts down the output side, and discards input until the peer closes
 * too. Closing a socket with unread bytes would send a reset, which can overtake the last response. If the peer does
 * not close in time, the connection is aborted.
 *
 * <p>A client may close its output and then wait for a response, as with four-letter commands. With epoll, its
 * remaining input (at most the socket's receive buffer) is then read at once, even if reading is paused.
 */
final class NettyConnection implements Connection, ChannelFutureListener, InboundBufferBudget.Reader {
    private static final Logger LOG = LoggerFactory.getLogger(NettyConnection.class);

    private final ChannelHandlerContext context;
    private final LoopCycleEnd cycle;
    private final NettySettings settings;
    private volatile PeerFacts peer;
    private volatile int extraHeapBytes;
    private final OutboundQueue outgoing;
    private @Nullable InboundBuffer incoming;
    private @Nullable ByteReceiver receiver;
    private @Nullable ScheduledFuture<?> closeTimeout;
    /** The TLS state, or {@code null} on a plaintext connection. */
    private @Nullable TlsState tls;
    /** Set by the closing thread. Afterwards, no further bytes are accepted for sending or delivered. */
    private volatile boolean closing;

    private boolean reading = true;
    private long receivedBytes;
    /** Bytes charged to the {@link InboundBufferBudget} for this connection. */
    private int chargedBytes;

    private boolean pausedByReceiver;
    private boolean outbound;
    /** Set while too much copied output is pending. Requests are not delivered until the client catches up. */
    private boolean slowReader;
    /** Whether to notify the request pipeline when pending output falls to the low watermark. */
    private boolean notifyWhenDrained;

    private boolean inputEnded;
    private boolean outputEnded;
    private volatile boolean hasSent;
    private boolean updateScheduled;
    private boolean waitsForPeerClose = true;
    private boolean closed;

    NettyConnection(ChannelHandlerContext context, LoopCycleEnd cycle, NettySettings settings, PeerFacts peer) {
        this.context = context;
        this.cycle = cycle;
        this.settings = settings;
        this.peer = peer;
        this.outgoing = new OutboundQueue(context.alloc());
    }

    @Override
    public PeerFacts peer() {
        return peer;
    }

    @Override
    public int extraHeapBytes() {
        return extraHeapBytes;
    }

    @Override
    public void send(ByteBuffer bytes) {
        if (closing || !bytes.hasRemaining()) {
            return;
        }
        hasSent = true;
        if (context.executor().inEventLoop()) {
            outgoing.append(bytes);
            scheduleUpdate();
        } else if (outgoing.appendForeign(bytes, false)) {
            cycle.execute(this::scheduleUpdate);
        }
    }

    @Override
    public void sendUnchanging(ByteBuffer bytes) {
        if (closing || !bytes.hasRemaining()) {
            return;
        }
        hasSent = true;
        if (context.executor().inEventLoop()) {
            outgoing.appendUnchanging(bytes);
            scheduleUpdate();
        } else if (outgoing.appendForeign(bytes, true)) {
            cycle.execute(this::scheduleUpdate);
        }
    }

    @Override
    public long pendingBytes() {
        return outgoing.pendingBytes();
    }

    @Override
    public void resumeReading() {
        // Always resume in a separate task. The caller may be inside received(), and the return value of that call
        // could otherwise pause reading again right after it was resumed.
        cycle.execute(this::resume);
    }

    @Override
    public void close() {
        if (closing) {
            return;
        }
        closing = true;
        if (context.executor().inEventLoop()) {
            scheduleUpdate();
        } else {
            cycle.execute(this::scheduleUpdate);
        }
    }

    @Override
    public void abort() {
        closing = true;
        if (context.executor().inEventLoop()) {
            // Netty releases its buffers now, and reports the closed channel in a later task.
            closeChannel();
            outgoing.release();
        } else {
            cycle.execute(this::closeChannel);
        }
    }

    /** Registers the connection with the request pipeline and obtains the receiver for inbound bytes. */
    void open(Function<NettyConnection, ByteReceiver> receivers) {
        cycle.opened(this);
        try {
            ByteReceiver created = receivers.apply(this);
            receiver = created;
            incoming = new InboundBuffer(created, context.alloc());
        } catch (Throwable failure) {
            pipelineFailed(failure);
        }
    }

    /** Handles received bytes. The caller keeps ownership of the buffer. */
    void arrived(ByteBuf input) {
        InboundBuffer buffer = incoming;
        if (closing || buffer == null) {
            return;
        }
        receivedBytes += input.readableBytes();
        if (isPaused()) {
            buffer.keep(input);
            updateInboundCharge();
            return;
        }
        cycle.delivered();
        try {
            pauseUnless(buffer.offer(input));
        } catch (Throwable failure) {
            pipelineFailed(failure);
        }
        updateInboundCharge();
    }

    /** Keeps reading while output is pending. If both ends of a connection paused, they would deadlock. */
    void markOutbound() {
        outbound = true;
    }

    /** Sets whether a TLS handshake may follow, so that its memory is charged before it starts. */
    void expectHandshake(boolean possible) {
        extraHeapBytes = possible ? TlsHeap.HANDSHAKE_BYTES : 0;
    }

    /** Switches the connection to TLS for all further traffic. */
    void enableTls(TlsState state) {
        expectHandshake(true);
        tls = state;
        var _ = context.channel().closeFuture().addListener(future -> {
            if (outbound && state.isHandshaking()) {
                // The TLS handler would close its engine, and so wait for a task that may be blocked on a revocation
                // check.
                // Its removal passes on raw input, which a closing connection discards.
                closing = true;
                context.pipeline().remove(SslHandler.class);
            }
        });
    }

    /** Stores the client certificates after the handshake, before the first application byte is delivered. */
    void setPeerCertificates(List<X509Certificate> certificates) {
        peer = new PeerFacts(peer.remoteAddress(), peer.localAddress(), certificates);
        extraHeapBytes = TlsHeap.establishedBytes(certificates);
    }

    /** Called when the TLS layer's buffered bytes or waiting state have changed. */
    void tlsStateChanged() {
        updateInboundCharge();
        scheduleUpdate();
    }

    boolean isClosing() {
        return closing;
    }

    private void updateInboundCharge() {
        int now = (incoming == null ? 0 : incoming.leftBytes()) + (tls == null || closed ? 0 : tls.keptBytes());
        if (now != chargedBytes) {
            cycle.inboundBudget(outbound).add(now - chargedBytes);
            chargedBytes = now;
            scheduleUpdate();
        }
    }

    @Override
    public long receivedBytes() {
        return receivedBytes;
    }

    @Override
    public int heldBytes() {
        return chargedBytes;
    }

    @Override
    public void retryRead() {
        scheduleUpdate();
    }

    @Override
    public void giveUp() {
        LOG.warn(
                "Closing the connection from {}: its partial request has stalled and blocks other clients",
                peer.remoteAddress());
        closeChannel();
    }

    /** Called when the peer has closed its output. All earlier bytes have been delivered or are retained. */
    void inputEnded() {
        // Delivered requests may get a response at the end of this event loop cycle, so close only after the cycle.
        inputEnded = true;
        scheduleUpdate();
    }

    /** Aborts the connection after an I/O error or an unexpected exception. */
    void failed(Throwable failure) {
        if (failure instanceof IOException) {
            LOG.debug("Connection from {} ended: {}", peer.remoteAddress(), failure.toString());
        } else {
            LOG.warn("Closing the connection from {} after a failure of the transport", peer.remoteAddress(), failure);
        }
        closeChannel();
    }

    /** Releases all resources after the channel has closed. */
    void gone() {
        if (closed) {
            return;
        }
        closed = true;
        closing = true;
        if (closeTimeout != null) {
            closeTimeout.cancel(false);
        }
        outgoing.release();
        if (incoming != null) {
            incoming.release();
        }
        if (tls != null) {
            tls.release();
        }
        updateInboundCharge();
        cycle.inboundBudget(outbound).leave(this);
        try {
            if (receiver != null) {
                receiver.closed();
            }
        } catch (Throwable failure) {
            LOG.warn("The pipeline failed while closing the connection from {}", peer.remoteAddress(), failure);
        } finally {
            cycle.gone(this);
        }
    }

    /** Closes the connection on transport shutdown: writes pending output, but does not wait for the peer to close. */
    void closeNow() {
        closing = true;
        waitsForPeerClose = false;
        scheduleUpdate();
    }

    /** Writes pending output and updates the read state at the end of a cycle in which this connection had work. */
    void endRound() {
        updateScheduled = false;
        if (closed) {
            return;
        }
        notifyWhenDrained = notifyWhenDrained || outgoing.pendingBytes() > settings.writeLowBytes();
        if (tls == null) {
            outgoing.write(context, cycle.piece(), this);
        } else if (!tls.write(context, outgoing, cycle.piece(), this)) {
            cycle.inNextRound(this::scheduleUpdate);
        }
        if (closed) {
            return;
        }
        slowReader = slowReader || (!outbound && outgoing.copiedBytes() > settings.writeHighBytes());
        if (inputEnded && !isPaused()) {
            closing = true;
        }
        if (tls != null && tls.hasDeferredInput() && (closing || (!isPaused() && outgoing.pendingBytes() == 0))) {
            tls.resumeInput(cycle);
        }
        if (closing) {
            continueClosing();
        } else {
            setAutoRead(mayRead());
        }
    }

    /** Returns whether reading may continue: it is not paused, and there is memory for any partial request. */
    private boolean mayRead() {
        InboundBufferBudget budget = cycle.inboundBudget(outbound);
        // Pausing the socket takes two system calls. Most paused clients wait for a response and send nothing, so the
        // socket is paused only after bytes have arrived that cannot be delivered.
        boolean mustPause = tls == null ? isPaused() && chargedBytes > 0 : isPaused() || tls.waitsForHandshakeTask();
        if (mustPause || chargedBytes == 0) {
            budget.leave(this);
            return !mustPause;
        }
        return budget.mayRead(this);
    }

    /** Called when a chunk has been written, or dropped because the channel is closed. */
    @Override
    public void operationComplete(ChannelFuture chunk) {
        outgoing.left((OutboundQueue.WrittenPromise) chunk);
        if (closing) {
            scheduleUpdate();
            return;
        }
        if (tls != null && !tls.isWriting() && (outgoing.pendingBytes() > 0 || tls.hasDeferredInput())) {
            scheduleUpdate();
        }
        if (slowReader && outgoing.copiedBytes() <= settings.writeLowBytes()) {
            cycle.execute(this::resumeSlowReader);
        }
        if (notifyWhenDrained && outgoing.pendingBytes() <= settings.writeLowBytes()) {
            notifyWhenDrained = false;
            notifyTaken();
        }
    }

    private void notifyTaken() {
        try {
            if (receiver != null) {
                receiver.taken();
            }
        } catch (Throwable failure) {
            pipelineFailed(failure);
        }
    }

    private void resumeSlowReader() {
        if (slowReader) {
            slowReader = false;
            deliverRetained();
        }
    }

    private void resume() {
        pausedByReceiver = false;
        deliverRetained();
    }

    private void deliverRetained() {
        InboundBuffer buffer = incoming;
        if (closing || buffer == null || isPaused()) {
            return;
        }
        if (buffer.hasLeft()) {
            cycle.delivered();
            try {
                pauseUnless(buffer.offerLeft());
            } catch (Throwable failure) {
                pipelineFailed(failure);
            }
            updateInboundCharge();
        }
        scheduleUpdate();
    }

    private void pauseUnless(boolean keepReading) {
        if (!keepReading) {
            pausedByReceiver = true;
            scheduleUpdate();
        }
    }

    private boolean isPaused() {
        return pausedByReceiver || slowReader;
    }

    private void pipelineFailed(Throwable failure) {
        LOG.warn("Closing the connection from {} after a pipeline failure", peer.remoteAddress(), failure);
        closing = true;
        scheduleUpdate();
    }

    /** Schedules {@link #endRound} for the end of the current event loop cycle. */
    private void scheduleUpdate() {
        if (!updateScheduled && !closed) {
            updateScheduled = true;
            cycle.touched(this);
        }
    }

    private void setAutoRead(boolean on) {
        if (reading != on) {
            reading = on;
            context.channel().config().setAutoRead(on);
        }
    }

    /** Performs the next step of closing. Called again after every state change. */
    private void continueClosing() {
        if (incoming != null) {
            incoming.release();
            updateInboundCharge();
        }
        boolean allWritten = outgoing.pendingBytes() == 0;
        // If nothing was ever sent, a reset cannot lose any output. Close immediately in that case, so that a rejected
        // client cannot keep a socket open.
        if (allWritten && (inputEnded || !waitsForPeerClose || receiver == null || !hasSent)) {
            closeChannel();
            return;
        }
        if (closeTimeout == null) {
            scheduleCloseTimeout();
        }
        if (allWritten && !outputEnded) {
            outputEnded = true;
            DuplexChannel channel = (DuplexChannel) context.channel();
            if (tls == null) {
                // With half-closure disabled, the end of the peer's input closes the channel.
                channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
                var _ = channel.shutdownOutput();
            } else {
                tls.endOutput(channel);
            }
        }
        // Keep reading to detect the peer's close. The data is discarded.
        setAutoRead(true);
    }

    private void scheduleCloseTimeout() {
        long pending = outgoing.pendingBytes();
        closeTimeout = context.executor()
                .schedule(() -> onCloseTimeout(pending), settings.closeTimeoutMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Handles the close timeout. Restarts the timeout if more output has been written since the timeout started, and
     * otherwise aborts the connection. A slow peer thus receives all output, except during transport shutdown.
     */
    private void onCloseTimeout(long pendingBefore) {
        if (waitsForPeerClose && outgoing.pendingBytes() < pendingBefore) {
            scheduleCloseTimeout();
        } else {
            closeChannel();
        }
    }

    private void closeChannel() {
        if (outgoing.pendingBytes() > 0 && context.channel().isActive()) {
            // Send a reset, so that the peer does not mistake truncated output for complete output.
            context.channel().config().setOption(ChannelOption.SO_LINGER, 0);
        } else if (tls != null
                && !tls.isHandshaking()
                && !outputEnded
                && context.channel().isActive()) {
            tls.sendCloseNotify();
        }
        // Close from the first handler, which bypasses the close handling of the TLS handlers.
        ChannelHandlerContext first = context.pipeline().firstContext();
        if (first != null) {
            var _ = first.close();
        }
    }

    /** Returns a description for log messages. */
    @Override
    public String toString() {
        Channel channel = context.channel();
        return "connection from " + peer.remoteAddress() + " on " + channel.id().asShortText();
    }
}
