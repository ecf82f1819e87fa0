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
    private final CompletableFuture<Boolean> lossReported = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    /** Set by whichever comes first: the call of the leader, or the end of the term. */
    private final AtomicBoolean isDecided = new AtomicBoolean();

    private volatile @Nullable Thread leaderThread;
    private volatile @Nullable Throwable failure;
    private volatile boolean isOver;

    /**
     * Watches the entry's znode, which must be the first in its queue.
     *
     * @param signal reports changes of the session state and of {@code isWanted}
     */
    Term(WaitQueueEntry entry, ChangeSignal signal, BooleanSupplier isWanted) {
        this.entry = entry;
        this.session = entry.session();
        this.environment = session.environment();
        this.signal = signal;
        this.isWanted = isWanted;
        Requests.of(session).retry(() -> session.get(entry.path(), this));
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

    private long remainingNanos() {
        return isOver || !isWanted.getAsBoolean()
                ? 0
                : session.remainingCertainty().toNanos() - marginNanos();
    }

    private long marginNanos() {
        return session.sessionTimeout().toNanos() / MARGINS_PER_TIMEOUT;
    }

    /**
     * Runs the term, and returns when both callbacks have returned. Only pauses if the session is uncertain from the start.
     *
     * @throws IllegalStateException if the leader has thrown an exception during the term. The entry is then closed
     */
    void serve(Candidacy.Elected elected, Runnable lost) throws InterruptedException {
        try {
            if (isCertain()) {
                supervise(environment.startThread("zookit-leader", () -> lead(elected)), lost);
            } else {
                isOver = true;
                signal.await(marginNanos());
            }
        } finally {
            isOver = true;
            ended.complete(true);
            session.unwatch(entry.path(), this);
        }
        if (failure != null) {
            entry.close();
            throw new IllegalStateException("The leader has thrown an exception", failure);
        }
    }

    private void supervise(Runnable interruptLeader, Runnable lost) throws InterruptedException {
        // The end of the term if no further response arrives. The session cannot expire earlier, even after a
        // disconnect.
        long endNanos = environment.nanoTime();
        try {
            while (true) {
                long now = environment.nanoTime();
                long nanos = remainingNanos();
                if (nanos <= 0) {
                    break;
                }
                endNanos = now + nanos;
                signal.await(nanos);
            }
        } finally {
            isOver = true;
            if (isDecided.getAndSet(true)) {
                interruptLeader.run();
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
            LOG.warn("The term of {} has ended, but its callback is still running. Waiting for it", entry.path());
            environment.await(leaderReturned, Deadline.NO_LIMIT.toNanos());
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

    private void call(Runnable lost) {
        try {
            lost.run();
        } catch (RuntimeException | Error thrown) {
            LOG.error("The callback for the lost lead of {} threw an exception", entry.path(), thrown);
        }
        lossReported.complete(true);
        // An interrupt that the callback leaves behind would end the candidacy.
        Thread.interrupted();
    }

    /**
     * Waits up to the session timeout until the callbacks have returned, unless one of them is the caller. Returns whether they have.
     *
     * @param endsSession whether the caller closes the session next. The leader then waits for {@code lost}, which must precede the next leader
     */
    boolean awaitEnd(boolean endsSession) {
        boolean isLeader = Thread.currentThread() == leaderThread;
        if (isLeader ? endsSession : Thread.currentThread() != candidateThread) {
            awaitUninterruptibly(isLeader ? lossReported : ended, new Deadline(environment, session.sessionTimeout()));
        }
        return ended.isDone();
    }

    /** A thread often closes its resources because it was interrupted, and the end of the term interrupts the leader. */
    private void awaitUninterruptibly(CompletableFuture<Boolean> future, Deadline deadline) {
        try {
            environment.await(future, deadline.remainingNanos());
        } catch (InterruptedException _) {
            awaitUninterruptibly(future, deadline);
            Thread.currentThread().interrupt();
        }
    }
}
