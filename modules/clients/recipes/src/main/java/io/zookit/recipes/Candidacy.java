package io.zookit.recipes;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.ErrorCode;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A candidate of {@link Election#campaign}. It waits for the lead and watches its session on a thread of its own, which sends no request during
 * a term. Thread-safe.
 */
public final class Candidacy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Candidacy.class);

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

    private final String path;
    private final Supplier<Election> join;
    private final Elected elected;
    private final Runnable lost;
    private final RetryLoop loop;
    private final Runnable closeListener = this::close;

    // Guarded by this.
    private @Nullable Election election;
    private @Nullable Term term;

    private Candidacy(Client client, String path, Supplier<Election> join, Elected elected, Runnable lost) {
        this.path = path;
        this.join = join;
        this.elected = elected;
        this.lost = lost;
        this.loop = new RetryLoop(client, "The candidacy in " + path);
        this.election = join.get();
    }

    static Candidacy start(Client client, String path, Supplier<Election> join, Elected elected, Runnable lost) {
        Candidacy candidacy = new Candidacy(client, path, join, elected, lost);
        client.addCloseListener(candidacy.closeListener);
        candidacy.loop.start(candidacy::attempt, () -> {
            candidacy.resign();
            client.removeCloseListener(candidacy.closeListener);
        });
        return candidacy;
    }

    /** Returns whether a term has started and is certain to continue. It turns false before {@code lost} is called. */
    public synchronized boolean isLeader() {
        return term != null && loop.isActive() && term.isCertain();
    }

    /** Waits for the lead, and serves one term. */
    private boolean attempt() throws InterruptedException {
        Election joined = joined();
        if (!loop.isActive()) {
            return true;
        }
        try (ChangeSignal signal = loop.signal()) {
            joined.awaitLead();
            Term next = new Term(joined.entry(), signal, loop::isActive);
            try {
                if (next.prepare() && begin(next)) {
                    next.serve(elected, lost);
                }
            } finally {
                next.close();
            }
            if (next.failure() != null) {
                resign();
                throw new IllegalStateException("The leader has thrown an exception", next.failure());
            }
        } catch (ClientException failure) {
            if (failure.code() != ErrorCode.NO_NODE) {
                throw failure;
            }
            LOG.warn("Another client has deleted the candidate's znode in {}. Joining again", path);
            resign();
        }
        return false;
    }

    private Election joined() {
        synchronized (this) {
            if (election != null) {
                return election;
            }
        }
        Election next = join.get();
        synchronized (this) {
            election = next;
        }
        return next;
    }

    /** Publishes a term, unless the candidacy is closed. Either the term does not start, or {@link #close} waits for it. */
    private synchronized boolean begin(Term next) {
        boolean isActive = loop.isActive();
        if (isActive) {
            term = next;
        }
        return isActive;
    }

    private void resign() {
        Election resigning;
        synchronized (this) {
            resigning = election;
            election = null;
        }
        if (resigning != null) {
            resigning.close();
        }
    }

    /**
     * Ends the term, waits until both callbacks have returned, and resigns. {@link Client#close} does so too. If it is called by a callback, or
     * the callbacks take longer than the session timeout, this method returns early, and the candidate resigns when they have returned.
     */
    @Override
    public void close() {
        loop.close();
        Term last;
        synchronized (this) {
            last = term;
        }
        if (last == null || last.awaitEnd()) {
            resign();
        }
    }
}
