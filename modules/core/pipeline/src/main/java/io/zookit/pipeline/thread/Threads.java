package io.zookit.pipeline.thread;

/** Utility for joining the server's own threads. */
final class Threads {
    private Threads() {}

    /** Waits uninterruptibly for a thread to end, then restores the caller's interrupt status. */
    static void join(Thread thread) {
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
