package io.zookit.simulator;

import io.zookit.simulator.world.EventQueue;
import io.zookit.simulator.world.RandomStream;
import io.zookit.tck.SimulatedDisk;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Simulates the threads that write to the disk, running one task at a time. A task issues all its file operations
 * immediately, but the operations reach the disk one by one with delays, so the server can crash between any two. The
 * task's results are reported after its last operation has reached the disk. Queued tasks are lost when the process
 * dies.
 */
final class DiskThread {
    private static final long STALL_POLL_MICROS = 10_000;
    private static final long CALM_MICROS_MAX = 1_000;

    private final EventQueue agenda;
    private final RandomStream random;
    private final SimulatedDisk disk;
    private final ServerProcess owner;
    private final Deque<Runnable> queue = new ArrayDeque<>();
    private final Deque<Runnable> reports = new ArrayDeque<>();
    private boolean busy;
    private boolean working;
    private boolean dead;
    private long stalledUntilMicros;
    private long usualMicros;
    private long slowest = 60;

    /** The duration of each force of the log thread, or 0 for the usual duration. */
    private long logForceMicros;

    /** Whether the calls that are reaching the disk come from the log thread. */
    private boolean logTask;

    private long taskBeganMicros;
    private long longestLogTaskMicros;

    DiskThread(EventQueue agenda, RandomStream random, int syncMicros, SimulatedDisk disk, ServerProcess owner) {
        this.agenda = agenda;
        this.random = random;
        this.usualMicros = syncMicros;
        this.disk = disk;
        this.owner = owner;
    }

    /** Queues a storage task. */
    void soon(Runnable work) {
        queue.addLast(work);
        next();
    }

    /** Marks the running task as work of the log thread. */
    void markLogTask() {
        taskBeganMicros = logTask ? taskBeganMicros : agenda.nowMicros();
        logTask = true;
    }

    /** Returns whether the running task is work of the log thread. */
    boolean isLogTask() {
        return logTask;
    }

    /** Runs a task immediately, because another thread is waiting for it. */
    void now(Runnable work) {
        run(work);
        if (!busy) {
            busy = true;
            reachDisk();
        }
    }

    private void run(Runnable work) {
        boolean before = working(true);
        try {
            work.run();
        } finally {
            working(before);
        }
    }

    /** Sets whether the code that follows runs as the disk thread, and returns the previous value. */
    boolean working(boolean now) {
        boolean before = working;
        working = now;
        return before;
    }

    /** Returns whether a task is running. */
    boolean isWorking() {
        return working;
    }

    /** Defers an event until the calls of the running task have reached the disk. */
    void report(Runnable event) {
        reports.addLast(event);
    }

    /** Makes the disk fast enough to keep up from now on, even while purging many small files. */
    void calm() {
        stalledUntilMicros = 0;
        usualMicros = Math.min(usualMicros, CALM_MICROS_MAX);
        slowest = 2;
        logForceMicros = 0;
    }

    /**
     * Makes each force of the log thread take the given time. Snapshots keep their speed, because they share this queue
     * with the log, whereas a real server writes them concurrently.
     */
    void slowLogForces(long micros) {
        logForceMicros = micros;
        longestLogTaskMicros = 0;
    }

    /** Returns the duration of the longest task of the log thread since {@link #slowLogForces}, or of the running one. */
    long longestLogTaskMicros() {
        return Math.max(longestLogTaskMicros, logTask ? agenda.nowMicros() - taskBeganMicros : 0);
    }

    /** Stalls the disk for the given time. */
    void stall(long micros) {
        stalledUntilMicros = agenda.nowMicros() + micros;
    }

    void die() {
        dead = true;
        queue.clear();
        reports.clear();
    }

    private void next() {
        if (busy || dead || queue.isEmpty()) {
            return;
        }
        busy = true;
        agenda.in(random.duration(1, 50, 500), this::begin);
    }

    private void begin() {
        if (dead) {
            return;
        }
        run(queue.removeFirst());
        reachDisk();
    }

    private void reachDisk() {
        long wait = stalledUntilMicros > agenda.nowMicros()
                ? STALL_POLL_MICROS
                : Math.max(
                        random.duration(5, usualMicros, slowest * usualMicros),
                        logTask && disk.isForceNext() ? logForceMicros : 0);
        agenda.in(wait, () -> {
            if (dead) {
                return;
            }
            if (stalledUntilMicros > agenda.nowMicros() || disk.letThrough()) {
                reachDisk();
            } else {
                finish();
            }
        });
    }

    private void finish() {
        busy = false;
        longestLogTaskMicros = longestLogTaskMicros();
        logTask = false;
        owner.settled();
        List<Runnable> pendingReports = List.copyOf(reports);
        reports.clear();
        pendingReports.forEach(owner::enter);
        next();
    }
}
