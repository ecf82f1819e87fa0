package io.zookit.http;

import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.ssl.SslHandler;
import io.zookit.spi.ServerClock;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tls.ServerTls;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the single request of one connection. The handler runs on a pool thread; all other methods run on the event loop.
 *
 * <p>A timeout applies whenever the exchange waits for the client. The handler itself has no time limit.
 */
final class HttpExchange extends SimpleChannelInboundHandler<HttpObject> {
    /** The time a request waits for a handler thread before it is rejected with 503. */
    static final long QUEUE_MILLIS = 10_000;
    /** The time a client has to send or read each part of a body. */
    static final long TRANSFER_MILLIS = 60_000;
    /**
     * The minimum age at which a connection may be evicted, that is, closed to make room for a new one. During a burst,
     * the requests of newer connections may still be in transit.
     */
    static final long EVICTION_GRACE_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(HttpExchange.class);
    /** After the response, input is discarded for this long. Closing with unread input would reset the connection and lose the response. */
    private static final long LINGER_MILLIS = 5_000;

    private enum State {
        READING_HEADERS,
        QUEUED,
        HANDLING,
        /** The last part of the response is written, but not yet accepted by the socket. */
        FLUSHING,
        LINGERING
    }

    private final SocketChannel channel;
    private final HttpPort.Options options;
    private final ServerClock clock;
    private final HandlerPools pools;
    private final long acceptedMillis;
    private final Deadline deadline;
    private final Deadline queueDeadline;
    private final AtomicReference<State> state = new AtomicReference<>(State.READING_HEADERS);

    private boolean headersOnly;
    private @Nullable RequestBody body;
    private @Nullable Runnable task;

    HttpExchange(SocketChannel channel, HttpPort.Options options, HandlerPools pools) {
        this.channel = channel;
        this.options = options;
        this.clock = options.clock();
        this.pools = pools;
        this.acceptedMillis = clock.monotonicMillis();
        this.deadline = new Deadline(clock);
        this.queueDeadline = new Deadline(clock);
        deadline.set(options.requestMillis());
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject message) {
        State current = state.get();
        if (current == State.READING_HEADERS && message instanceof io.netty.handler.codec.http.HttpRequest head) {
            dispatch(head);
        } else if ((current == State.QUEUED || current == State.HANDLING) && body != null) {
            // Input is read only on demand, which bounds what a client can make the server buffer.
            channel.config().setAutoRead(false);
            if (message instanceof HttpContent content) {
                body.add(content);
            }
        }
    }

    private void dispatch(io.netty.handler.codec.http.HttpRequest head) {
        state.set(State.QUEUED);
        deadline.clear();
        queueDeadline.set(QUEUE_MILLIS);
        headersOnly = head.method().equals(HttpMethod.HEAD);
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            if (tls == null && !options.tls().allowsPlaintext()) {
                throw new BadRequestException(
                        HttpResponseStatus.BAD_REQUEST.code(), "this port requires TLS; use https");
            }
            if (tls != null
                    && !options.tls()
                            .accepts(channel.remoteAddress(), tls.engine().getSession())) {
                throw new BadRequestException(
                        HttpResponseStatus.FORBIDDEN.code(), "the client certificate is no longer valid");
            }
            body = new RequestBody(channel, deadline, HttpUtil.is100ContinueExpected(head));
            HttpRequest request = RequestValidator.validate(head, peer(tls), tls != null, body);
            task = () -> handle(request);
            if (!pools.submit(request.path(), task)) {
                rejectIfQueued();
            }
        } catch (BadRequestException invalid) {
            respond(HttpAnswer.text(invalid.status(), invalid.getMessage() + "\n"));
        }
    }

    private PeerFacts peer(@Nullable SslHandler tls) {
        return new PeerFacts(
                channel.remoteAddress(),
                channel.localAddress(),
                tls == null
                        ? List.of()
                        : ServerTls.peerCertificates(tls.engine().getSession()));
    }

    /** Runs on a pool thread. */
    private void handle(HttpRequest request) {
        if (!state.compareAndSet(State.QUEUED, State.HANDLING)) {
            return;
        }
        boolean sent = false;
        try {
            ChannelFuture lastWrite = new ResponseWriter(channel, deadline, clock).stream(invoke(request), headersOnly);
            channel.eventLoop().execute(() -> finish(lastWrite));
            sent = true;
        } catch (IOException | RejectedExecutionException closed) {
            LOG.debug("Response to {} was not completed", channel.remoteAddress(), closed);
        } catch (RuntimeException bug) {
            LOG.warn("Writing the response to {} failed", channel.remoteAddress(), bug);
        } finally {
            if (!sent && channel.isOpen()) {
                close();
            }
        }
    }

    private HttpAnswer invoke(HttpRequest request) {
        try {
            return options.handler().apply(request);
        } catch (Throwable bug) {
            // Catch Error too, so that the client always gets a response. The path is quoted because the client chose
            // it.
            LOG.warn("HTTP request {} {} failed", request.method(), Json.text(request.path()), bug);
            return HttpAnswer.text(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR.code(), "internal error; see the server log\n");
        }
    }

    private void rejectIfQueued() {
        if (state.compareAndSet(State.QUEUED, State.FLUSHING)) {
            if (task != null) {
                pools.cancel(task);
            }
            respond(overloaded());
        }
    }

    private static HttpAnswer overloaded() {
        return HttpAnswer.text(HttpResponseStatus.SERVICE_UNAVAILABLE.code(), "too many concurrent requests\n")
                .with("Retry-After", "1");
    }

    private void respond(HttpAnswer answer) {
        finish(new ResponseWriter(channel, deadline, clock).sendShort(answer, headersOnly));
    }

    /** Ends the response: waits for the last write, sends the TLS close_notify if necessary, and then lingers. */
    private void finish(ChannelFuture lastWrite) {
        state.set(State.FLUSHING);
        deadline.set(TRANSFER_MILLIS);
        ChannelFuture _ = lastWrite.addListener(written -> {
            SslHandler tls = channel.pipeline().get(SslHandler.class);
            if (!written.isSuccess()) {
                close();
            } else if (tls == null) {
                linger();
            } else {
                ChannelFuture unusedNotify = tls.closeOutbound().addListener(notified -> linger());
            }
        });
    }

    private void linger() {
        if (channel.isInputShutdown()) {
            close();
            return;
        }
        state.set(State.LINGERING);
        deadline.set(LINGER_MILLIS);
        var _ = channel.shutdownOutput();
        channel.config().setAutoRead(true);
    }

    /** Rejects or closes the connection if its deadline has passed. */
    void checkDeadline() {
        if (deadline.hasPassed()) {
            close();
        } else if (queueDeadline.hasPassed()) {
            rejectIfQueued();
        }
    }

    /** Returns whether the connection only waits for its client, and may be evicted for a new one. */
    boolean isIdle() {
        return switch (Objects.requireNonNull(state.get())) {
            case QUEUED, HANDLING -> false;
            case READING_HEADERS, FLUSHING, LINGERING ->
                clock.monotonicMillis() - acceptedMillis >= EVICTION_GRACE_MILLIS;
        };
    }

    /** Closes an idle connection. On a plaintext port, a client that has no response yet gets 503 first. */
    void evict() {
        if (state.get() == State.READING_HEADERS && !options.tls().allowsTls()) {
            respond(overloaded());
        }
        close();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            // Tools such as nc half-close after the request and still expect the response.
            endInput();
            if (state.get() == State.READING_HEADERS || state.get() == State.LINGERING) {
                close();
            }
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        endInput();
        if (task != null && state.compareAndSet(State.QUEUED, State.LINGERING)) {
            pools.cancel(task);
        }
    }

    private void endInput() {
        if (body != null) {
            body.endOfInput();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        LOG.debug("Closing HTTP connection from {}", channel.remoteAddress(), failure);
        close();
    }

    /** Closes the socket at once. Closing through the TLS handler would wait for a client that does not read. */
    void close() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        var _ = first == null ? channel.close() : first.close();
    }
}
