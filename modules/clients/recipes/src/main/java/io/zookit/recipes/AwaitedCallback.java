package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one callback on the callback thread while the caller waits, without a deadlock between the two.
 *
 * <ul>
 *   <li>An earlier callback may be waiting for the caller. If the callback does not start in time, the caller runs it.
 *   <li>No other thread can run the code of a class that the caller is initializing, so the caller then runs the callback.
 *   <li>The callback itself may be waiting for the caller. The caller stops waiting after a timeout.
 * </ul>
 */
final class AwaitedCallback {
    private static final Logger LOG = LoggerFactory.getLogger(AwaitedCallback.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);

    private final Client client;
    private final Runnable callback;
    private final AtomicBoolean started = new AtomicBoolean();
    private final CompletableFuture<Boolean> returned = new CompletableFuture<>();

    AwaitedCallback(Client client, Runnable callback) {
        this.client = client;
        this.callback = callback;
    }

    /**
     * Runs the callback. The client logs its exception.
     *
     * @param startTimeout the time after which the caller runs a callback that has not started
     * @param timeout the time after which the caller stops waiting for a running callback
     * @throws ClientException if the caller is interrupted
     */
    void run(Duration startTimeout, Duration timeout) {
        if (client.isCallbackThread() || isInStaticInitializer()) {
            runUnlessStarted();
            return;
        }
        client.later(this::runUnlessStarted);
        // Adds up intervals instead of reading the clock, so that a pause of the whole process causes no timeout.
        for (Duration waited = CHECK_INTERVAL; !awaitReturn(); waited = waited.plus(CHECK_INTERVAL)) {
            if (!started.get()) {
                if (waited.compareTo(startTimeout) >= 0) {
                    runUnlessStarted();
                }
            } else if (waited.compareTo(timeout) >= 0) {
                LOG.warn(
                        "A listener has not returned after {} ms. The thread that added it continues.",
                        waited.toMillis());
                return;
            }
        }
    }

    private void runUnlessStarted() {
        if (started.getAndSet(true)) {
            return;
        }
        try {
            callback.run();
        } catch (RuntimeException thrown) {
            client.later(() -> {
                throw thrown;
            });
        } finally {
            returned.complete(true);
        }
    }

    private boolean awaitReturn() {
        try {
            return client.environment().await(returned, CHECK_INTERVAL.toNanos());
        } catch (InterruptedException interrupted) {
            // Client.await reports the interrupt.
            Thread.currentThread().interrupt();
            return Client.await(returned);
        }
    }

    private static boolean isInStaticInitializer() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("<clinit>")));
    }
}
