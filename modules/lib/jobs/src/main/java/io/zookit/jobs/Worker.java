package io.zookit.jobs;

import io.zookit.jobs.JobRunner.Handle;
import io.zookit.jobs.JobRunner.Job;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Starts, wakes and stops one job. The methods may be called in any order, so an owner can register {@link #stop}
 * before it starts the job. Thread-safe.
 *
 * <p>A worker never interrupts its thread, because an interrupt closes any {@code FileChannel} in use. A job with long steps implements
 * {@link Job#cancel} instead.
 */
public final class Worker {
    private record Started(Job job, Handle handle) {}

    private volatile @Nullable Started started;
    private volatile boolean stopped;

    /** Creates a worker without a job. */
    public Worker() {}

    /**
     * Starts a job, unless this worker has already been started or stopped.
     *
     * @param role see {@link JobRunner#begin}
     */
    public synchronized void start(JobRunner runner, String role, Job job) {
        if (started == null && !stopped) {
            started = new Started(job, runner.begin(role, () -> step(job)));
        }
    }

    /** Like {@link #start(JobRunner, String, Job)}, on a {@link JobThread}. */
    public void start(ThreadFactory threads, Job job) {
        start((role, steps) -> JobThread.start(threads, steps), "", job);
    }

    private long step(Job job) {
        long delayMillis = stopped ? JobRunner.OVER : job.work();
        // The step may have consumed the wakeup from stop().
        return stopped ? JobRunner.OVER : delayMillis;
    }

    /** Makes the job run its next step now. Does nothing before the start. */
    public void wake() {
        Started current = started;
        if (current != null) {
            current.handle().wake();
        }
    }

    /** Waits until the job has finished by itself. Does nothing before the start. */
    public void join() {
        Started current = started;
        if (current != null) {
            current.handle().join();
        }
    }

    /** Prevents further steps, and waits for the current one without interrupting it. */
    public void stop() {
        Started current;
        synchronized (this) {
            stopped = true;
            current = started;
        }
        if (current != null) {
            current.job().cancel();
            current.handle().wake();
            current.handle().join();
            current.job().afterStop();
        }
    }
}
