package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.SessionState;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats blocking work on a thread of its own, until the work is complete, the loop is closed or the client ends. No caller could handle a
 * failure, so each is logged and followed by a growing pause. Thread-safe.
 */
final class RetryLoop {
    private static final Logger LOG = LoggerFactory.getLogger(RetryLoop.class);

    /** One attempt. */
    interface Work {
        /** Returns whether the work is complete. */
        boolean attempt() throws InterruptedException;
    }

    private final Client client;
    private final String subject;
    private final Set<ChangeSignal> signals = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** @param subject the name of the work in log messages, such as "The membership /a" */
    RetryLoop(Client client, String subject) {
        this.client = client;
        this.subject = subject;
    }

    /** @param ended runs on the thread after the last attempt */
    void start(Work work, Runnable ended) {
        client.environment().startThread("zookit-recipe", () -> {
            try {
                run(work);
            } catch (InterruptedException interrupted) {
                LOG.warn("{} has ended, because its thread was interrupted", subject);
            } finally {
                ended.run();
            }
        });
    }

    private void run(Work work) throws InterruptedException {
        Backoff backoff = new Backoff(client);
        while (isActive()) {
            try {
                if (work.attempt()) {
                    return;
                }
                backoff.reset();
            } catch (RuntimeException failure) {
                try (ChangeSignal signal = signal()) {
                    if (isActive()) {
                        long millis = backoff.nextDelayMillis();
                        LOG.warn("{} has failed. Retrying in {} ms", subject, millis, failure);
                        signal.await(TimeUnit.MILLISECONDS.toNanos(millis));
                    }
                }
            }
        }
        if (!closed && client.state() != SessionState.CLOSED) {
            LOG.warn("{} has ended, because the session state is {}", subject, client.state());
        }
    }

    /** Returns a signal that {@link #close} also wakes. Check {@link #isActive} before waiting for it. */
    ChangeSignal signal() {
        return new ChangeSignal(client, new Deadline(client.environment(), Deadline.NO_LIMIT), signals);
    }

    boolean isActive() {
        return !closed && !client.state().isFinal();
    }

    void close() {
        closed = true;
        signals.forEach(ChangeSignal::signal);
    }
}
