package io.zookit.jobs;

/** Runs background jobs: each on its own thread in a server, and in steps that the seed orders in a simulation. */
public interface JobRunner {
    /** Returned by {@link Job#work} when the job has finished. */
    long OVER = -1;
    /** Returned by {@link Job#work} when the job is idle until it is woken. */
    long UNTIL_WOKEN = Long.MAX_VALUE;

    /** A job that runs in steps. */
    @FunctionalInterface
    interface Job {
        /**
         * Runs the next step and returns the delay in milliseconds before the following one: 0 for no delay, or
         * {@link #UNTIL_WOKEN}, or {@link #OVER}. The following step may also run earlier.
         */
        long work();

        /** Requests the end of a long step. {@link Worker#stop} calls this before it waits for the job. */
        default void cancel() {}

        /** Does the final work. {@link Worker#stop} calls this after the last step. */
        default void afterStop() {}
    }

    /** A handle to a running job. Thread-safe. */
    interface Handle {
        /** Wakes the job so that it runs its next step. A step that blocks may consume the wakeup. */
        void wake();

        /** Waits until the job has finished. */
        void join();
    }

    /**
     * Starts a job. Use a {@link Worker} for a job that must be stopped.
     *
     * @param role the purpose of the job, used in the thread name
     */
    Handle begin(String role, Job job);
}
