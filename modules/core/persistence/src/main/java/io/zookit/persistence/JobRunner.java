package io.zookit.persistence;

/** Runs background jobs: each on its own thread in a server, and in steps that the seed orders in a simulation. */
public interface JobRunner {
    /** Returned by {@link Job#work} when the job has finished. */
    long OVER = -1;
    /** Returned by {@link Job#work} when the job is idle until {@link Worker#wake} is called. */
    long UNTIL_WOKEN = Long.MAX_VALUE;

    /** A job that runs in steps. */
    @FunctionalInterface
    interface Job {
        /**
         * Runs the next step and returns the delay in milliseconds before the following one: 0 for no delay, or
         * {@link #UNTIL_WOKEN}, or {@link #OVER}.
         */
        long work();
    }

    /** A handle to a running job. */
    interface Worker {
        /** Wakes the job so that it runs its next step. Thread-safe. */
        void wake();

        /** Waits until the job has finished. */
        void join();
    }

    /**
     * Starts a job.
     *
     * @param role the purpose of the job, used in the thread name
     */
    Worker begin(String role, Job job);
}
