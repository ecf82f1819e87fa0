package io.zookit.client;

/**
 * Gives a {@link Client} access to its two threads: the I/O thread, which runs the session, and the callback thread.
 * Thread-safe.
 */
interface SessionExecutor {
    /** Starts the threads, if there are any. */
    default void start() {}

    /** Runs a task on the thread that owns the session. */
    void execute(Runnable task);

    /** Runs a task on the callback thread, after all callbacks queued so far. */
    void later(Runnable task);

    /** Returns whether the calling thread is the callback thread. */
    boolean isCallbackThread();

    /** Like {@link #execute}, for a task that may throw. */
    void direct(Runnable task);

    /** Returns whether the calling thread is the I/O thread. */
    boolean isIoThread();

    /** Waits for the threads to end after the session was closed. */
    void awaitTermination(long timeoutMillis);
}
