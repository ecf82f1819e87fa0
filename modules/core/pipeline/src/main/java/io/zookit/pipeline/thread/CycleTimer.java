package io.zookit.pipeline.thread;

import io.zookit.jobs.JobRunner;
import io.zookit.jobs.Worker;
import io.zookit.spi.ServerClock;
import java.util.concurrent.atomic.AtomicLong;

/** Schedules a cycle of the state thread when a deadline passes, in case no other event triggers one. */
public final class CycleTimer implements AutoCloseable {
    private static final long NEVER = Long.MAX_VALUE;

    private final ServerClock clock;
    private final Runnable announce;
    private final Workers workers;
    private final AtomicLong deadlineMillis = new AtomicLong(NEVER);
    private final Worker worker = new Worker();

    public CycleTimer(ServerClock clock, Runnable announce, Workers workers) {
        this.clock = clock;
        this.announce = announce;
        this.workers = workers;
    }

    /** Starts the timer. Call before the first cycle. */
    public void start() {
        worker.start(workers, "timer", this::work);
    }

    /**
     * Sets the deadline for the next cycle, in milliseconds of the monotonic clock. The state thread calls this at the
     * end of each cycle.
     */
    public void at(long millis) {
        long before = deadlineMillis.getAndSet(millis);
        if (millis < before) {
            worker.wake();
        }
    }

    private long work() {
        long deadline = deadlineMillis.get();
        if (deadline == NEVER) {
            return JobRunner.UNTIL_WOKEN;
        }
        long rest = deadline - clock.monotonicMillis();
        if (rest > 0) {
            return rest;
        }
        if (deadlineMillis.compareAndSet(deadline, NEVER)) {
            announce.run();
        }
        return 0;
    }

    @Override
    public void close() {
        worker.stop();
    }
}
