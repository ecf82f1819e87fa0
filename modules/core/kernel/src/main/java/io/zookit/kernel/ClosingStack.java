package io.zookit.kernel;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A stack of resources that are closed in the reverse of their start order. {@link #close} closes all resources even if
 * some fail to close, and does so only once: a concurrent caller waits for the first caller and then finds the stack
 * empty. Thread-safe.
 *
 * <p>Push each resource before starting it, so that the same close cleans up after a partial startup.
 */
public final class ClosingStack implements AutoCloseable {
    /** An action that releases a resource. It must be safe to run even if the resource was never started. */
    @FunctionalInterface
    public interface Closing {
        /** Releases the resource. */
        void close() throws Exception;
    }

    private final Deque<Closing> closings = new ArrayDeque<>();
    private boolean closed;

    /** Creates an empty stack. */
    public ClosingStack() {}

    /**
     * Pushes an action, which will run before all actions pushed earlier.
     *
     * @throws IllegalStateException if the stack is already closed; the caller then still owns the resource
     */
    public synchronized void push(Closing closing) {
        if (closed) {
            throw new IllegalStateException("the server is being closed and cannot start anything more");
        }
        closings.push(closing);
    }

    /**
     * Runs all actions, the most recently pushed first.
     *
     * @throws RuntimeException the first failure, with later ones as suppressed exceptions; a checked exception is
     *     wrapped, and an error is rethrown as it is
     */
    @Override
    public synchronized void close() {
        Throwable first = closeAll();
        if (first instanceof RuntimeException unchecked) {
            throw unchecked;
        }
        if (first instanceof Error error) {
            throw error;
        }
        if (first != null) {
            throw new IllegalStateException("closing failed: " + first.getMessage(), first);
        }
    }

    /**
     * Runs all actions and returns the first failure. Errors are caught too, so that a missing plugin class or an
     * exhausted heap does not leak a port or a lock. The interrupt status is cleared for each action and restored at
     * the end, because an action that is interrupted leaves its threads and connections open.
     */
    private @Nullable Throwable closeAll() {
        closed = true;
        Throwable first = null;
        boolean interrupted = false;
        while (!closings.isEmpty()) {
            interrupted |= Thread.interrupted();
            try {
                closings.pop().close();
            } catch (Exception | Error failed) {
                interrupted |= failed instanceof InterruptedException;
                if (first == null) {
                    first = failed;
                } else if (first != failed) {
                    first.addSuppressed(failed);
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return first;
    }
}
