package io.zookit.pipeline.stage.prepare;

import io.zookit.operation.Request;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.spi.ServerClock;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Shares the state thread among the connections. It gives short <em>turns</em> to the connections in the order of the
 * {@link RunQueue}, charges each for the time that its turn took, and stops when the time for one cycle is used up.
 * The cost of a request is measured instead of estimated, so every kind of work counts.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RequestScheduler {

    private static final long CYCLE_NANOS = 2_000_000;
    private static final long TURN_NANOS = 200_000;
    private static final int TURN_REQUESTS_MAX = 128;

    /** The number of simple requests after which the clock is read. After any other request it is always read. */
    private static final int CLOCK_INTERVAL = 16;

    /** Starts what the scheduler selects. {@link io.zookit.pipeline.RequestPipeline#startNext} implements it. */
    public interface Starter {
        /** Starts the oldest entry of a connection's queue. */
        void startNext(ClientConnection connection);
    }

    private final RunQueue runQueue;
    private final StartConditions conditions;
    private final Starter starter;
    private final ServerClock clock;

    public RequestScheduler(RunQueue runQueue, StartConditions conditions, Starter starter, ServerClock clock) {
        this.runQueue = runQueue;
        this.conditions = conditions;
        this.starter = starter;
        this.clock = clock;
    }

    /**
     * Starts requests until all have to wait or the time is used up.
     *
     * @param emptied called for a closed connection when its last request has started
     */
    public void run(Consumer<ClientConnection> emptied) {
        conditions.wakeHeld();
        if (!hasWork()) {
            return;
        }
        long nowNanos = clock.monotonicNanos();
        long endNanos = nowNanos + CYCLE_NANOS;
        do {
            ClientConnection next = Objects.requireNonNull(runQueue.beginTurn(), "next");
            long startNanos = nowNanos;
            boolean interrupted = turn(next, startNanos + TURN_NANOS);
            nowNanos = clock.monotonicNanos();
            runQueue.endTurn(next, nowNanos - startNanos);
            if (interrupted) {
                runQueue.wake(next);
            }
            if (next.isClosed() && next.queue().isEmpty()) {
                emptied.accept(next);
            }
        } while (nowNanos < endNanos && hasWork());
    }

    /** Returns whether a connection is runnable, after waking those whose resources have become available. */
    public boolean hasWork() {
        boolean woken = conditions.wakeNext();
        while (woken && runQueue.isEmpty()) {
            woken = conditions.wakeNext();
        }
        return !runQueue.isEmpty();
    }

    /** Starts requests of one connection. Returns false if its next request has to wait, or if it has none. */
    private boolean turn(ClientConnection connection, long endNanos) {
        for (int count = 1; count <= TURN_REQUESTS_MAX; count++) {
            Request request = connection.queue().first();
            if (!conditions.mayStart(connection)) {
                return false;
            }
            starter.startNext(connection);
            boolean simple = request != null && request.isSimple();
            if ((!simple || count % CLOCK_INTERVAL == 0) && clock.monotonicNanos() >= endNanos) {
                break;
            }
        }
        return true;
    }
}
