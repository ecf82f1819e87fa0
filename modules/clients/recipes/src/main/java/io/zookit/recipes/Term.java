package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientEnvironment;
import io.zookit.client.WatchEvent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One period in which a {@link Candidacy} leads. It ends on a timer, a twelfth of the session timeout before the session can become uncertain.
 * A ping is sent a third of the timeout before that, so its response has a quarter of the timeout.
 */
final class Term implements Consumer<WatchEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(Term.class);
    private static final int MARGINS_PER_TIMEOUT = 12;

    private final WaitQueueEntry entry;
    private final Client session;
    private final ClientEnvironment environment;
    private final ChangeSignal signal;
    private final BooleanSupplier isWanted;
    private final Thread candidateThread = Thread.currentThread();
    private final CompletableFuture<Boolean> leaderReturned = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    /** Set by whichever comes first: the call of the leader, or the end of the term. */
    private final AtomicBoolean isDecided = new AtomicBoolean();

    private volatile @Nullable Thread leaderThread;
    private volatile @Nullable Throwable failure;
    private volatile boolean isOver;

    /** @param signal reports changes of the session state and of {@code isWanted} */
    Term(WaitQueueEntry entry, ChangeSignal signal, BooleanSupplier isWanted) {
        this.entry = entry;
        this.session = entry.session();
        this.environment = session.environment();
        this.signal = signal;
        this.isWanted = isWanted;
    }

    /** Watches the entry's znode, and returns whether the term can start. If not, it pauses first. */
    boolean prepare() throws InterruptedException {
        Requests.of(session).retry(() -> session.get(entry.path(), this));
        if (remainingNanos() > 0) {
            return true;
        }
        signal.await(marginNanos());
        return false;
    }

    /** Ends the term, because the entry's znode may be gone. */
    @Override
    public void accept(WatchEvent event) {
        isOver = true;
        signal.signal();
    }

    boolean isCertain() {
        return remainingNanos() > 0;
    }

    /** Returns the exception with which the leader has ended the term. */
    @Nullable
    Throwable failure() {
        return failure;
    }

    private long remainingNanos() {
        return isOver ? 0 : session.remainingCertainty().toNanos() - marginNanos();
    }

    private long marginNanos() {
        return session.sessionTimeout().toNanos() / MARGINS_PER_TIMEOUT;
    }

    /** Runs the term, and returns when both callbacks have returned. */
    void serve(Candidacy.Elected elected, Runnable lost) throws InterruptedException {
        // The end of the term if no further response arrives. The session cannot expire earlier, even after a
        // disconnect.
        long endNanos = environment.nanoTime() + remainingNanos();
        Runnable interrupt = environment.startThread("zookit-leader", () -> lead(elected));
        try {
            while (true) {
                long now = environment.nanoTime();
                long nanos = remainingNanos();
                endNanos = nanos > 0 ? now + nanos : endNanos;
                if (nanos <= 0 || !isWanted.getAsBoolean()) {
                    break;
                }
                signal.await(nanos);
            }
        } finally {
            isOver = true;
            if (isDecided.getAndSet(true)) {
                interrupt.run();
                reportLoss(lost, endNanos);
            }
        }
    }

    private void reportLoss(Runnable lost, long endNanos) throws InterruptedException {
        // The leader may use the first half of the margin to return.
        long graceNanos = Math.min(0, endNanos - environment.nanoTime()) + marginNanos() / 2;
        boolean hasReturned = environment.await(leaderReturned, Math.max(0, graceNanos));
        call(lost);
        if (!hasReturned) {
            awaitLeader();
            // The leader may have started its work after the first call.
            call(lost);
        }
    }

    private void lead(Candidacy.Elected elected) {
        leaderThread = Thread.currentThread();
        try {
            if (isCertain() && !isDecided.getAndSet(true)) {
                elected.lead(entry.token());
            } else {
                isOver = true;
            }
        } catch (Exception | Error thrown) {
            if (isCertain()) {
                failure = thrown;
            } else {
                LOG.debug("The former leader of {} has thrown an exception", entry.path(), thrown);
            }
            isOver = true;
        } finally {
            leaderReturned.complete(true);
            signal.signal();
        }
    }

    private void awaitLeader() throws InterruptedException {
        if (!environment.await(leaderReturned, session.sessionTimeout().toNanos())) {
            LOG.warn("The former leader of {} ignores its interrupt. The candidate waits for it", entry.path());
            environment.await(leaderReturned, Deadline.NO_LIMIT.toNanos());
        }
    }

    private void call(Runnable lost) {
        try {
            lost.run();
        } catch (RuntimeException | Error thrown) {
            LOG.error("The callback for the lost lead of {} threw an exception", entry.path(), thrown);
        }
        // An interrupt that the callback leaves behind would end the candidacy.
        Thread.interrupted();
    }

    /** Waits up to the session timeout until the callbacks have returned, unless one of them is the caller. Returns whether they have. */
    boolean awaitEnd() {
        Thread current = Thread.currentThread();
        if (ended.isDone() || current == candidateThread || current == leaderThread) {
            return ended.isDone();
        }
        // A thread often closes its resources because it was interrupted, and must still wait then.
        boolean wasInterrupted = Thread.interrupted();
        try {
            return environment.await(ended, session.sessionTimeout().toNanos());
        } catch (InterruptedException interrupted) {
            wasInterrupted = true;
            return false;
        } finally {
            if (wasInterrupted) {
                current.interrupt();
            }
        }
    }

    void close() {
        ended.complete(true);
        session.unwatch(entry.path(), this);
    }
}
