package io.zookit.consensus.zab;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;

/** The threads of this plugin: started here, remembered while they run, and joined at the end. Safe for all threads. */
final class PeerThreads {
    /** How long the end waits for each thread that may hang in a call of the system. */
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
     * @throws OutOfMemoryError when the system has no thread left, which may be another matter a moment later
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
                // It never ends, so that nothing may wait for it.
                threads.remove(thread);
            }
        }
        return thread;
    }

    /**
     * Starts a thread that waits in a call of the system which nothing can end early. It must hold nothing, end by itself, and mind that the
     * server may have stopped meanwhile: {@link #join} gives it only a moment.
     */
    void startLoose(String role, Runnable work) {
        start(loose, role, work);
    }

    /** Waits for the end of all of them; whatever they wait for has been closed. Not called by one of them. */
    void join() {
        boolean interrupted = false;
        // One that ends may have started another one just before.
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

    /** A thread cannot take itself out: it would live on for a moment, and the end would not wait for it. */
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
