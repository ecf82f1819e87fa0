package io.zookit.consensus.zab;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/** Starts and tracks this plugin's threads, and joins them at shutdown. Thread-safe. */
final class PeerThreads {
    /** How long shutdown waits for each thread that may be blocked in a system call. */
    private static final long LOOSE_MILLIS = 50;

    private final Function<String, ThreadFactory> factories;
    private final Set<Thread> running = ConcurrentHashMap.newKeySet();
    private final Set<Thread> loose = ConcurrentHashMap.newKeySet();

    PeerThreads(Function<String, ThreadFactory> factories) {
        this.factories = factories;
    }

    /**
     * Starts a thread.
     *
     * @throws OutOfMemoryError if the operating system cannot create a thread, which may be temporary
     */
    Thread start(String role, Runnable work) {
        return start(running, role, work);
    }

    private Thread start(Set<Thread> threads, String role, Runnable work) {
        forgetEnded(threads);
        Thread thread = factories.apply(role).newThread(work);
        threads.add(thread);
        boolean started = false;
        try {
            thread.start();
            started = true;
        } finally {
            if (!started) {
                // A thread that never started never terminates, so it must not be waited for.
                threads.remove(thread);
            }
        }
        return thread;
    }

    /**
     * Starts a thread that may block in an uninterruptible system call. {@link #join} waits for it only briefly, so it
     * must hold no resources, terminate by itself, and tolerate that the server has already stopped.
     */
    void startLoose(String role, Runnable work) {
        start(loose, role, work);
    }

    /** Waits for all threads to terminate. Close whatever they block on first. Must not be called by one of them. */
    void join() {
        boolean interrupted = false;
        // A terminating thread may just have started another one.
        while (!running.isEmpty()) {
            for (Thread thread : running) {
                interrupted |= !joined(thread, 0);
            }
            forgetEnded(running);
        }
        for (Thread thread : loose) {
            interrupted |= !joined(thread, LOOSE_MILLIS);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Removes terminated threads from the set. Threads do not remove themselves, because shutdown could then miss a
     * thread that is still alive.
     */
    private static void forgetEnded(Set<Thread> threads) {
        threads.removeIf(thread -> thread.getState() == Thread.State.TERMINATED && !thread.isAlive());
    }

    private static boolean joined(Thread thread, long millis) {
        try {
            thread.join(millis);
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }
}
