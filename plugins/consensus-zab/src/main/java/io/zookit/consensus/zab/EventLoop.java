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
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of the consensus plugin. It serializes access to the Zab state machine and to all related state,
 * unless that state is documented as belonging to another thread. Events are processed in batches called
 * <em>cycles</em>. One cycle runs at a time, and its output is written to the peer connections when it ends.
 *
 * <p>A cycle runs on whichever thread holds the loop's lock. The reader thread of a peer connection takes
 * the lock and processes its own packets, so a single client write wakes no other thread. If the lock is already held,
 * the holder processes those packets instead. The loop also has a dedicated thread, for timers and for events from
 * threads that cannot run a cycle.
 * <pre>
 * thread   calls                                         and may process
 * any      submit                                        nothing
 * reader   enqueue, then runCycles                       all events
 * state    enqueueRequest, then runRequests or handOff   pipeline requests
 * log      runOrSubmit                                   its own event
 * </pre>
 *
 * <p>The event queue is unbounded, because each source of events is already limited. Reader threads need permits, the
 * request pipeline has its own flow control, and all other events are completions of work that the loop has requested.
 */
final class EventLoop {
    /** The maximum number of events per cycle, which limits the output waiting to be written. */
    private static final int CYCLE_EVENTS_MAX = 1024;

    /** The maximum number of consecutive cycles that a thread runs before it returns to its own work. */
    private static final int CONSECUTIVE_CYCLES_MAX = 16;

    private static final long LONGEST_WAIT_MILLIS = 60_000;

    /** How long the dedicated thread parks when a cycle is due but another thread holds the lock. */
    private static final long BUSY_WAIT_MILLIS = 10;

    /** The callbacks that the loop invokes in each cycle. */
    interface Handler {
        /** Called at the start of each cycle with the current time. */
        void tick(long nowMillis);

        /** Called after all events of the cycle have been handled. */
        void endCycle();

        /** Returns when the next cycle is due if no event arrives. */
        long nextDeadlineMillis();

        /** Called after the cycle, once the calling thread has released the lock. */
        void afterCycle();
    }

    /** Wraps an event that was queued by {@link #enqueueRequest} and never blocks. */
    private record PipelineRequest(Runnable event) implements Runnable {
        @Override
        public void run() {
            event.run();
        }
    }

    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final ServerClock clock;
    private final Handler handler;
    private final Consumer<Throwable> fatal;
    private final ObjLongConsumer<Object> parkNanos;
    private final Consumer<@Nullable Thread> unpark;

    /** The lock for running a cycle. The semaphore has no permit before {@link #run} starts or after it returns. */
    private final Semaphore lock = new Semaphore(0);
    /** The dedicated thread while it is parked or about to park, so that other threads can wake it. */
    private final AtomicReference<@Nullable Thread> parkedThread = new AtomicReference<>();

    /** The time until which the dedicated thread is parked. */
    private volatile long parkedUntilMillis = Long.MIN_VALUE;
    /** The time at which the next cycle is due without an event, as computed by the last cycle. */
    private volatile long deadlineMillis = Long.MIN_VALUE;

    /**
     * The thread that is currently in {@link #runOrSubmit}. Not volatile, because a thread reads this field only to check
     * whether it is that thread.
     */
    private @Nullable Thread inlineLogThread;

    private volatile boolean stopped;

    /**
     * Creates the loop.
     *
     * @param fatal receives an unexpected exception that has stopped the loop
     */
    EventLoop(ServerClock clock, Handler handler, Consumer<Throwable> fatal) {
        this(clock, handler, fatal, LockSupport::parkNanos, LockSupport::unpark);
    }

    /** Creates a loop with replacements for the methods of {@link LockSupport}, for model checking. */
    EventLoop(
            ServerClock clock,
            Handler handler,
            Consumer<Throwable> fatal,
            ObjLongConsumer<Object> parkNanos,
            Consumer<@Nullable Thread> unpark) {
        this.clock = clock;
        this.handler = handler;
        this.fatal = fatal;
        this.parkNanos = parkNanos;
        this.unpark = unpark;
    }

    /** Queues an event and ensures that a thread processes it. Thread-safe. */
    void submit(Runnable event) {
        events.add(event);
        handOff();
    }

    /** Ensures that another thread processes the queued events. */
    void handOff() {
        // Wake the dedicated thread only if the lock is free. A lock holder rechecks the queue after releasing the
        // lock.
        if (isUnlocked()) {
            wake();
        }
    }

    /** Queues an event without waking a thread. The caller must call {@link #runCycles} before it does anything slow. */
    void enqueue(Runnable event) {
        events.add(event);
    }

    /** Processes the queued events, unless another thread holds the lock and will process them. */
    void runCycles() {
        for (int cycles = 0; cycles < CONSECUTIVE_CYCLES_MAX; cycles++) {
            if (events.isEmpty() || !tryLock()) {
                return;
            }
            runCycle(events.poll(), CYCLE_EVENTS_MAX, false);
        }
        if (!events.isEmpty()) {
            handOff();
        }
    }

    /** Queues a non-blocking request from the pipeline. It is processed by {@link #runRequests} or by any other cycle. */
    void enqueueRequest(Runnable event) {
        events.add(new PipelineRequest(event));
    }

    /**
     * Processes queued pipeline requests on the calling thread, and stops at the first event of another kind. Other
     * events are left to another thread, because such an event may block on a full log queue, which would delay the
     * clients that the calling thread serves. If the caller is the log thread inside {@link #runOrSubmit}, all events are left
     * to another thread.
     */
    void runRequests() {
        if (inlineLogThread != Thread.currentThread() && events.peek() instanceof PipelineRequest && tryLock()) {
            runCycle(next(true), CYCLE_EVENTS_MAX, true);
        }
        if (!events.isEmpty()) {
            handOff();
        }
    }

    /**
     * Processes an event on the calling thread if no other event is queued, and otherwise queues it. Called only by the
     * log thread. That thread must not run other events, because they may block on a full log queue, which only the log
     * thread drains.
     *
     * @param mayRun evaluated with the lock held; whether the calling thread may process the event
     */
    void runOrSubmit(Runnable event, BooleanSupplier mayRun) {
        if (tryLock()) {
            if (events.isEmpty() && mayRun.getAsBoolean()) {
                inlineLogThread = Thread.currentThread();
                runCycle(event, 1, false);
                inlineLogThread = null;
                if (!events.isEmpty() && isUnlocked()) {
                    wake();
                }
                return;
            }
            lock.release();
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
        lock.release();
        while (!stopped) {
            if (clock.monotonicMillis() >= deadlineMillis && events.isEmpty()) {
                events.add(() -> {});
            }
            runCycles();
            park();
        }
        lock.acquireUninterruptibly();
    }

    private boolean isUnlocked() {
        return lock.availablePermits() > 0;
    }

    private boolean tryLock() {
        return !stopped && lock.tryAcquire();
    }

    /** Runs one cycle. The caller must hold the lock, which is released before this method returns. */
    private void runCycle(@Nullable Runnable first, int eventsMax, boolean requestsOnly) {
        processEvents(first, eventsMax, requestsOnly);
        handler.afterCycle();
    }

    /** Returns the next event to process, or {@code null}. The caller must hold the lock. */
    private @Nullable Runnable next(boolean requestsOnly) {
        return requestsOnly && !(events.peek() instanceof PipelineRequest) ? null : events.poll();
    }

    private void processEvents(@Nullable Runnable first, int eventsMax, boolean requestsOnly) {
        try {
            handler.tick(clock.monotonicMillis());
            Runnable event = first;
            for (int count = 1; event != null && !stopped; count++) {
                event.run();
                event = count < eventsMax ? next(requestsOnly) : null;
            }
            handler.endCycle();
            long next = handler.nextDeadlineMillis();
            deadlineMillis = next;
            if (next < parkedUntilMillis) {
                wake();
            }
        } catch (RuntimeException | Error bug) {
            stop();
            fatal.accept(bug);
        } finally {
            lock.release();
        }
    }

    private void wake() {
        if (parkedThread.get() != null) {
            Thread parked = parkedThread.getAndSet(null);
            unpark.accept(parked);
        }
    }

    /** Parks unless there is work. Publishes {@code parkedThread} before the last check, so that no wakeup is lost. */
    private void park() {
        long until = deadlineMillis;
        long remainingMillis = until == Long.MAX_VALUE ? LONGEST_WAIT_MILLIS : until - clock.monotonicMillis();
        if (remainingMillis <= 0 && isUnlocked()) {
            return;
        }
        parkedUntilMillis = until;
        parkedThread.set(Thread.currentThread());
        boolean hasWork = !events.isEmpty() && isUnlocked();
        if (!hasWork && !stopped && deadlineMillis >= until) {
            long wait = remainingMillis <= 0 ? BUSY_WAIT_MILLIS : Math.min(remainingMillis, LONGEST_WAIT_MILLIS);
            parkNanos.accept(this, TimeUnit.MILLISECONDS.toNanos(wait));
        }
        parkedThread.set(null);
        parkedUntilMillis = Long.MIN_VALUE;
    }
}
