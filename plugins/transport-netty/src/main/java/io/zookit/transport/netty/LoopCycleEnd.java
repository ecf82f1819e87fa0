package io.zookit.transport.netty;

import io.netty.buffer.Unpooled;
import io.netty.channel.SingleThreadEventLoop;
import io.zookit.spi.transport.ConnectionHandler;
import io.zookit.spi.transport.PeerFacts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs at the end of each event loop cycle, after reads and tasks and before the loop waits again. It notifies the
 * request pipeline that the current batch of requests is complete, then writes to each connection with pending output.
 * Not thread-safe; used only by the event loop, except for {@link #execute}.
 */
final class LoopCycleEnd implements Runnable, Executor {
    private static final Logger LOG = LoggerFactory.getLogger(LoopCycleEnd.class);

    /**
     * Large enough to read a client's pipelined requests in one system call, and small enough to stay in the CPU cache.
     */
    static final int RECEIVE_BYTES = 64 * 1024;
    /** Read size when memory is low; sufficient for short requests. */
    private static final int SMALL_RECEIVE_BYTES = 8 * 1024;
    /** Interval between checks of connections that are waiting for memory. */
    private static final int CHECK_MILLIS = 10;

    private final SingleThreadEventLoop loop;
    private final ConnectionHandler handler;
    private final InboundBufferBudget inboundBudget;
    private final InboundBufferBudget responseBudget;
    private final ReceiveBuffer receiveBuffer;
    private final SharedWriteBuffer piece = new SharedWriteBuffer(this::schedule);
    private final Set<NettyConnection> open = new HashSet<>();
    private final List<NettyConnection> touched = new ArrayList<>();
    private final List<Runnable> next = new ArrayList<>();
    private boolean scheduled;
    private boolean checkScheduled;
    private boolean delivered;
    private Runnable whenEmpty = () -> {};
    private boolean closing;

    /**
     * Creates the state of one event loop.
     *
     * @param inboundBudget the inbound buffer budget of this loop's connections
     */
    LoopCycleEnd(SingleThreadEventLoop loop, ConnectionHandler handler, InboundBufferBudget inboundBudget) {
        this.loop = loop;
        this.handler = handler;
        this.inboundBudget = inboundBudget;
        this.responseBudget = inboundBudget.withSeparateQueue();
        this.receiveBuffer = new ReceiveBuffer(
                Unpooled.directBuffer(RECEIVE_BYTES, RECEIVE_BYTES),
                Unpooled.directBuffer(SMALL_RECEIVE_BYTES, SMALL_RECEIVE_BYTES),
                inboundBudget);
    }

    /** Runs a task on this event loop. Thread-safe. */
    @Override
    public void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            LOG.debug("Dropped a task: the transport is closed");
        }
    }

    ConnectionHandler handler() {
        return handler;
    }

    /** Returns the receive buffer. All connections of the loop share it, because unconsumed bytes are copied out. */
    ReceiveBuffer receiveBuffer() {
        return receiveBuffer;
    }

    /** Returns the shared buffer through which heap bytes are written to sockets. */
    SharedWriteBuffer piece() {
        return piece;
    }

    /** Returns the budget for partially received requests, or for the responses on an outbound connection. */
    InboundBufferBudget inboundBudget(boolean outbound) {
        return outbound ? responseBudget : inboundBudget;
    }

    void opened(NettyConnection connection) {
        open.add(connection);
        if (closing) {
            connection.closeNow();
        }
    }

    void gone(NettyConnection connection) {
        open.remove(connection);
        notifyIfEmpty();
    }

    /** Records that the pipeline received bytes and must be notified when the batch ends. */
    void delivered() {
        delivered = true;
        schedule();
    }

    /** Registers a connection that has work at the end of the cycle. Called at most once per connection and cycle. */
    void touched(NettyConnection connection) {
        touched.add(connection);
        schedule();
    }

    /** Runs a task in the next cycle. */
    void inNextRound(Runnable task) {
        next.add(task);
        schedule();
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            loop.executeAfterEventLoopIteration(this);
        }
    }

    @Override
    public void run() {
        if (delivered) {
            delivered = false;
            endBatch();
        }
        // Iterate by index, because processing one connection may add another to the list.
        for (int i = 0; i < touched.size(); i++) {
            endRoundOf(touched.get(i));
        }
        touched.clear();
        piece.nextRound();
        scheduled = false;
        next.forEach(this::execute);
        next.clear();
        scheduleCheck();
    }

    private void scheduleCheck() {
        if ((inboundBudget.isWaitedFor() || responseBudget.isWaitedFor()) && !checkScheduled) {
            checkScheduled = true;
            var _ = loop.schedule(this::checkBudget, CHECK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void checkBudget() {
        checkScheduled = false;
        responseBudget.check(RECEIVE_BYTES);
        inboundBudget.check(RECEIVE_BYTES);
        // Schedule the next check here. If the connections that the budget allows to finish their partial requests are
        // idle, no further cycle may run in which to schedule the check.
        scheduleCheck();
    }

    private static void endRoundOf(NettyConnection connection) {
        try {
            connection.endRound();
        } catch (Throwable failure) {
            // Continue with the other connections, and make sure that the next cycle is scheduled.
            connection.failed(failure);
        }
    }

    private void endBatch() {
        try {
            handler.batchEnded();
        } catch (Throwable failure) {
            // A pipeline bug that is not tied to one connection. Still send the responses that are ready.
            LOG.error("The request pipeline failed at the end of a batch of requests", failure);
        }
    }

    /**
     * Closes all current and future connections after their pending output is written.
     *
     * @param whenEmpty runs once when no connection remains
     */
    void closeAll(Runnable whenEmpty) {
        this.whenEmpty = whenEmpty;
        closing = true;
        for (NettyConnection connection : List.copyOf(open)) {
            connection.closeNow();
        }
        notifyIfEmpty();
    }

    /** Aborts each connection for whose peer the function returns a reason. */
    void abortIf(Function<PeerFacts, Optional<String>> reasons) {
        for (NettyConnection connection : List.copyOf(open)) {
            reasons.apply(connection.peer()).ifPresent(reason -> {
                LOG.info("Closing the connection from {}: {}", connection.peer().remoteAddress(), reason);
                connection.abort();
            });
        }
    }

    private void notifyIfEmpty() {
        if (closing && open.isEmpty()) {
            Runnable callback = whenEmpty;
            whenEmpty = () -> {};
            callback.run();
        }
    }

    /** Releases the receive buffer. Call only after the event loop has stopped. */
    void release() {
        receiveBuffer.release();
    }
}
