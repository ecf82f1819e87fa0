package io.zookit.jobs;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A thread that runs the steps of one job. An exception of a step ends the thread as an uncaught exception. */
public final class JobThread implements JobRunner.Handle {
    private final Thread thread;

    private JobThread(Thread thread) {
        this.thread = thread;
    }

    /** Starts a job on a new thread. */
    public static JobThread start(ThreadFactory threads, JobRunner.Job job) {
        Thread thread = threads.newThread(() -> run(job));
        thread.start();
        return new JobThread(thread);
    }

    private static void run(JobRunner.Job job) {
        for (long delayMillis = job.work(); delayMillis != JobRunner.OVER; delayMillis = job.work()) {
            // Clears an interrupt from a plugin or an embedding application, which would keep the thread from parking.
            Thread.interrupted();
            if (delayMillis == JobRunner.UNTIL_WOKEN) {
                LockSupport.park(job);
            } else if (delayMillis > 0) {
                LockSupport.parkNanos(job, TimeUnit.MILLISECONDS.toNanos(delayMillis));
            }
        }
    }

    @Override
    public void wake() {
        LockSupport.unpark(thread);
    }

    @Override
    public void join() {
        Threads.join(thread);
    }
}
