package io.zookit.jobs;

/** Utility for joining the server's own threads. */
public final class Threads {
    private Threads() {}

    /** Waits uninterruptibly for a thread to end, then restores the caller's interrupt status. Does not wait for the calling thread. */
    public static void join(Thread thread) {
        if (thread == Thread.currentThread()) {
            return;
        }
        boolean interrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException again) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
