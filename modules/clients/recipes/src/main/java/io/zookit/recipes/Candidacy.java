package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import org.jspecify.annotations.Nullable;

/**
 * A candidate of {@link Election#campaign}. It waits for the lead and watches its session on a thread of its own, which sends no request during
 * a term. Thread-safe.
 */
public final class Candidacy implements AutoCloseable {
    /** The application's code for the start of a term. */
    @FunctionalInterface
    public interface Elected {
        /**
         * Starts the leader's work and returns, or does that work until the thread is interrupted. Returning does not end the term.
         *
         * @param token the fencing token, which is larger for each later leader
         * @throws Exception to resign and join again at the end of the queue
         */
        void lead(long token) throws Exception;
    }

    private final Client client;
    private final Election election;
    private final Elected elected;
    private final Runnable lost;
    private final RetryLoop loop;
    private volatile @Nullable Term term;

    Candidacy(Client client, String path, Election election, Elected elected, Runnable lost) {
        this.client = client;
        this.election = election;
        this.elected = elected;
        this.lost = lost;
        this.loop = new RetryLoop(client, "The candidacy in " + path);
    }

    Candidacy start() {
        Runnable closeListener = () -> close(true);
        client.addCloseListener(closeListener);
        loop.start(this::attempt, () -> {
            election.close();
            client.removeCloseListener(closeListener);
        });
        return this;
    }

    /** Returns whether a term has started and is certain to continue. It turns false before {@code lost} is called. */
    public boolean isLeader() {
        Term last = term;
        return last != null && last.isCertain();
    }

    /** Waits for the lead, and serves one term. */
    private boolean attempt() throws InterruptedException {
        try (ChangeSignal signal = loop.signal()) {
            election.awaitLead();
            Term next = new Term(election.latestEntry(), signal, loop::isActive);
            // A concurrent close either finds this term and waits for it, or prevents the call of the leader.
            term = next;
            next.serve(elected, lost);
            return false;
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE) {
                // Another client has deleted the candidate's znode. The next attempt joins again.
                election.latestEntry().close();
            }
            throw failure;
        }
    }

    /**
     * Ends the term, waits until both callbacks have returned, and resigns. {@link Client#close} does so too. If it is called by a callback, or
     * the callbacks take longer than the session timeout, this method returns early, and the candidate resigns when they have returned.
     */
    @Override
    public void close() {
        close(false);
    }

    private void close(boolean endsSession) {
        loop.close();
        Term last = term;
        if (last == null || last.awaitEnd(endsSession)) {
            election.close();
        }
    }
}
