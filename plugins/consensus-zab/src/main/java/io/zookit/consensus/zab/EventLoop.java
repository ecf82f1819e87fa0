package io.zookit.consensus.zab;

import io.zookit.spi.ServerClock;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of the consensus plugin. It serializes access to the Zab state machine and to all related state,
 * unless that state is documented as belonging to another thread. Events are processed in batches called
 * <em>cycles</em>. One cycle runs at a time, and its output is written to the peer connections when it ends.
 *
 * <p>A cycle runs on whichever thread holds the loop's lock, {@code turn}. The reader thread of a peer connection takes
 * the lock and processes its own packets, so a single client write wakes no other thread. If the lock is already held,
 * the holder processes those packets instead. The loop also has a dedicated thread, for timers and for events from
 * threads that cannot run a cycle.
 *
 * <p>The event queue is unbounded, because each source of events is already limited. Reader threads need permits, the
 * request pipeline has its own flow control, and all other events are completions of work that the loop has requested.
 */
final class EventLoop {
    /** The maximum number of events per cycle, which limits the output waiting to be written. */
    private static final int ROUND_EVENTS_MAX = 1024;

    /** The maximum number of consecutive cycles that a thread runs before it returns to its own work. */
    private static final int VISIT_ROUNDS_MAX = 16;

    private static final long LONGEST_WAIT_MILLIS = 60_000;

    /** How long the dedicated thread sleeps when a cycle is due but another thread holds the lock. */
    private static final long BUSY_WAIT_MILLIS = 10;

    /** The callbacks that the loop invokes in each cycle. */
    interface Driven {
        /** Called at the start of each cycle with the current time. */
        void beginRound(long nowMillis);

        /** Called after all events of the cycle have been handled. */
        void endRound();

        /** Returns when the next cycle is due if no event arrives. */
        long nextDeadlineMillis();

        /** Called after the cycle, once the calling thread has released the lock. */
        void released();
    }

    /** Wraps an event that was queued by {@link #queueRequest} and never blocks. */
    private record PipelineRequest(Runnable event) implements Runnable {
        @Override
        public void run() {
            event.run();
        }
    }

    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final ServerClock clock;
    private final Driven driven;
    private final Consumer<Throwable> fatal;

    /** The lock for running a cycle. The semaphore has no permit before {@link #run} starts or after it returns. */
    private final Semaphore turn = new Semaphore(0);
    /** The dedicated thread while it is parked or about to park, so that other threads can wake it. */
    private final AtomicReference<@Nullable Thread> sleeper = new AtomicReference<>();

    /** The time until which the dedicated thread is parked. */
    private volatile long sleepsUntilMillis = Long.MIN_VALUE;
    /** The time at which the next cycle is due without an event, as computed by the last cycle. */
    private volatile long deadlineMillis = Long.MIN_VALUE;

    /**
     * The thread that is currently in {@link #take}. Not volatile, because a thread reads this field only to check
     * whether it is that thread.
     */
    private @Nullable Thread takingThread;

    private volatile boolean stopped;

    /**
     * Creates the loop.
     *
     * @param fatal receives an unexpected exception that has stopped the loop
     */
    EventLoop(ServerClock clock, Driven driven, Consumer<Throwable> fatal) {
        this.clock = clock;
        this.driven = driven;
        this.fatal = fatal;
    }

    /** Queues an event and ensures that a thread processes it. Thread-safe. */
    void submit(Runnable event) {
        events.add(event);
        workElsewhere();
    }

    /** Ensures that another thread processes the queued events. */
    void workElsewhere() {
        // Wake the dedicated thread only if the lock is free. A lock holder rechecks the queue after releasing the
        // lock.
        if (isFree()) {
            wake();
        }
    }

    /** Queues an event without waking a thread. The caller must call {@link #work} before it does anything slow. */
    void add(Runnable event) {
        events.add(event);
    }

    /** Processes the queued events, unless another thread holds the lock and will process them. */
    void work() {
        for (int rounds = 0; rounds < VISIT_ROUNDS_MAX; rounds++) {
            if (events.isEmpty() || !begin()) {
                return;
            }
            round(events.poll(), ROUND_EVENTS_MAX, false);
        }
        if (!events.isEmpty()) {
            workElsewhere();
        }
    }

    /** Queues a non-blocking request from the pipeline. It is processed by {@link #visit} or by any other cycle. */
    void queueRequest(Runnable event) {
        events.add(new PipelineRequest(event));
    }

    /**
     * Processes queued pipeline requests on the calling thread, and stops at the first event of another kind. Other
     * events are left to another thread, because such an event may block on a full log queue, which would delay the
     * clients that the calling thread serves. If the caller is the log thread inside {@link #take}, all events are left
     * to another thread.
     */
    void visit() {
        if (takingThread != Thread.currentThread() && events.peek() instanceof PipelineRequest && begin()) {
            round(next(true), ROUND_EVENTS_MAX, true);
        }
        if (!events.isEmpty()) {
            workElsewhere();
        }
    }

    /**
     * Processes an event on the calling thread if no other event is queued, and otherwise queues it. Called only by the
     * log thread. That thread must not run other events, because they may block on a full log queue, which only the log
     * thread drains.
     *
     * @param here evaluated with the lock held; whether the calling thread may process the event
     */
    void take(Runnable event, BooleanSupplier here) {
        if (begin()) {
            if (events.isEmpty() && here.getAsBoolean()) {
                takingThread = Thread.currentThread();
                round(event, 1, false);
                takingThread = null;
                if (!events.isEmpty() && isFree()) {
                    wake();
                }
                return;
            }
            turn.release();
        }
        submit(event);
    }

    /** Stops the loop after the current event. Thread-safe. */
    void stop() {
        stopped = true;
        wake();
    }

    /** Runs the dedicated thread until the loop is stopped. When this returns, no thread is running a cycle. */
    void run() {
        turn.release();
        while (!stopped) {
            if (clock.monotonicMillis() >= deadlineMillis && events.isEmpty()) {
                events.add(() -> {});
            }
            work();
            sleep();
        }
        turn.acquireUninterruptibly();
    }

    private boolean isFree() {
        return turn.availablePermits() > 0;
    }

    private boolean begin() {
        return !stopped && turn.tryAcquire();
    }

    /** Runs one cycle. The caller must hold the lock, which is released before this method returns. */
    private void round(@Nullable Runnable first, int eventsMax, boolean requestsOnly) {
        handle(first, eventsMax, requestsOnly);
        driven.released();
    }

    /** Returns the next event to process, or {@code null}. The caller must hold the lock. */
    private @Nullable Runnable next(boolean requestsOnly) {
        return requestsOnly && !(events.peek() instanceof PipelineRequest) ? null : events.poll();
    }

    private void handle(@Nullable Runnable first, int eventsMax, boolean requestsOnly) {
        try {
            driven.beginRound(clock.monotonicMillis());
            Runnable event = first;
            for (int count = 1; event != null && !stopped; count++) {
                event.run();
                event = count < eventsMax ? next(requestsOnly) : null;
            }
            driven.endRound();
            long next = driven.nextDeadlineMillis();
            deadlineMillis = next;
            if (next < sleepsUntilMillis) {
                wake();
            }
        } catch (RuntimeException | Error bug) {
            stop();
            fatal.accept(bug);
        } finally {
            turn.release();
        }
    }

    private void wake() {
        if (sleeper.get() != null) {
            Thread sleeping = sleeper.getAndSet(null);
            LockSupport.unpark(sleeping);
        }
    }

    /** Parks unless there is work. Publishes {@code sleeper} before the last check, so that no wakeup is lost. */
    private void sleep() {
        long until = deadlineMillis;
        long rest = until == Long.MAX_VALUE ? LONGEST_WAIT_MILLIS : until - clock.monotonicMillis();
        if (rest <= 0 && isFree()) {
            return;
        }
        sleepsUntilMillis = until;
        sleeper.set(Thread.currentThread());
        boolean left = !events.isEmpty() && isFree();
        if (!left && !stopped && deadlineMillis >= until) {
            long wait = rest <= 0 ? BUSY_WAIT_MILLIS : Math.min(rest, LONGEST_WAIT_MILLIS);
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(wait));
        }
        sleeper.set(null);
        sleepsUntilMillis = Long.MIN_VALUE;
    }
}
