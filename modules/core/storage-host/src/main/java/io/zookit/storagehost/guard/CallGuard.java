package io.zookit.storagehost.guard;

import io.zookit.spi.storage.StorageException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the calls in progress into one storage plugin, and runs them with the plugin's context class loader. A native
 * engine crashes the process if it is closed during a call. Thread-safe.
 */
public final class CallGuard {
    private static final long ABORT_MILLIS = 1_000;

    private final ClassLoader loader;
    private final AtomicInteger calls = new AtomicInteger();

    /** The readers and writers that the plugin has opened and the server has yet to close. */
    private final Map<Object, Runnable> resources = new ConcurrentHashMap<>();

    private volatile boolean closed;

    /** Creates a guard for a plugin with the given class loader. */
    public CallGuard(ClassLoader loader) {
        this.loader = loader;
    }

    /**
     * Begins a call, without allocating.
     *
     * @return the argument for {@link #leave}
     * @throws StorageException if the storage is closed
     */
    public ClassLoader enter() {
        if (!tryBegin()) {
            throw closedFailure();
        }
        return swapLoader(loader);
    }

    /** Ends a call. */
    public void leave(ClassLoader before) {
        swapLoader(before);
        end();
    }

    <T extends @Nullable Object> T call(Supplier<T> code) {
        ClassLoader before = enter();
        try {
            return code.get();
        } finally {
            leave(before);
        }
    }

    void run(Runnable code) {
        ClassLoader before = enter();
        try {
            code.run();
        } finally {
            leave(before);
        }
    }

    /** Makes a call unless the storage is closed. */
    <T> Optional<T> callIfOpen(Supplier<T> code) {
        if (!tryBegin()) {
            return Optional.empty();
        }
        try {
            return Optional.of(callAnyTime(code));
        } finally {
            end();
        }
    }

    /** Calls a method that does not depend on whether the storage is open. */
    <T> T callAnyTime(Supplier<T> code) {
        ClassLoader before = swapLoader(loader);
        try {
            return code.get();
        } finally {
            swapLoader(before);
        }
    }

    /** Records an open resource under its wrapper. Call this within the call that has opened it. */
    <T> T opened(T wrapper, Runnable close) {
        resources.put(wrapper, close);
        return wrapper;
    }

    /** Closes a resource once. If the storage is closing, {@link #close} does that instead. */
    void release(Object wrapper) {
        var _ = callIfOpen(() -> {
            Optional.ofNullable(resources.remove(wrapper)).ifPresent(Runnable::run);
            return true;
        });
    }

    /** Aborts a long call that the storage's closing is waiting for. */
    void checkOpen() {
        if (closed) {
            throw closedFailure();
        }
    }

    /**
     * Refuses new calls, waits for those in progress, and closes the remaining resources and then the storage.
     *
     * @param abortCalls runs each second while calls remain
     */
    public synchronized void close(Runnable abortCalls, Runnable closeStorage) {
        closed = true;
        boolean interrupted = false;
        while (calls.get() > 0) {
            try {
                wait(ABORT_MILLIS);
                abortCalls.run();
            } catch (InterruptedException notYet) {
                interrupted = true;
            }
        }
        ClassLoader before = swapLoader(loader);
        try {
            try {
                resources.values().forEach(Runnable::run);
            } finally {
                resources.clear();
                closeStorage.run();
            }
        } finally {
            swapLoader(before);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private boolean tryBegin() {
        calls.incrementAndGet();
        if (closed) {
            end();
            return false;
        }
        return true;
    }

    private void end() {
        if (calls.decrementAndGet() == 0 && closed) {
            synchronized (this) {
                notifyAll();
            }
        }
    }

    private static StorageException closedFailure() {
        return new StorageException("the storage is closed", null);
    }

    private static ClassLoader swapLoader(ClassLoader next) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(next);
        return before;
    }
}
