package io.zookit.consensus.zab;

import io.zookit.consensus.zab.Sockets.Target;
import io.zookit.spi.PeerSockets;
import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Opens one connection to another server. An attempt that started during a network outage can hang long after the
 * outage has ended, because the operating system retransmits a lost SYN with exponential backoff. A new attempt
 * therefore starts every second, rotating through the server's addresses, and the first to succeed is used. The dial
 * fails when every address has failed or the timeout expires.
 */
final class Dial {
    private static final int ATTEMPT_INTERVAL_MILLIS = 1000;

    /** The maximum number of attempts per dial. */
    private static final int ATTEMPTS_MAX = 32;

    /**
     * The result of a connection attempt. An outcome with neither a socket nor a failure only wakes the dialing thread,
     * so that the thread retries or stops.
     */
    private record Outcome(
            @Nullable Socket socket, @Nullable IOException failure, int target) {
        static final Outcome WAKE_UP = new Outcome(null, null, -1);
    }

    private final PeerSockets sockets;
    private final PeerResolver resolver;
    private final PeerThreads threads;
    private final ServerClock clock;
    private final String role;
    private final List<Target> targets;
    private final int timeoutMillis;
    private final LinkedBlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>(ATTEMPTS_MAX);
    private boolean finished;

    /**
     * Creates a dial.
     *
     * @param role the name of its threads
     * @param targets the addresses, the preferred one first
     * @param timeoutMillis the timeout for all attempts together
     */
    Dial(
            PeerSockets sockets,
            PeerResolver resolver,
            PeerThreads threads,
            ServerClock clock,
            String role,
            List<Target> targets,
            int timeoutMillis) {
        this.sockets = sockets;
        this.resolver = resolver;
        this.threads = threads;
        this.clock = clock;
        this.role = role;
        this.targets = targets;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Starts a new attempt immediately. Called when another link has connected, which shows that the network works.
     * Thread-safe.
     */
    void retryNow() {
        outcomes.offer(Outcome.WAKE_UP);
    }

    List<Target> targets() {
        return targets;
    }

    /** Cancels the dial; {@link #open} fails shortly afterwards. Thread-safe. */
    synchronized void close() {
        finished = true;
        outcomes.offer(Outcome.WAKE_UP);
    }

    /**
     * Blocks until the connection is established.
     *
     * @throws IOException if the last attempt failed, there is no address, the timeout expired, or the dial was
     *     canceled
     */
    Socket open() throws IOException {
        try {
            return race();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the connecting thread was interrupted");
        } finally {
            end();
        }
    }

    private Socket race() throws IOException, InterruptedException {
        long deadlineMillis = clock.monotonicMillis() + timeoutMillis;
        BitSet failed = new BitSet();
        IOException failure = new IOException("no address is known");
        int attempts = 0;
        while (failed.cardinality() < targets.size()) {
            long remainingMillis = deadlineMillis - clock.monotonicMillis();
            if (remainingMillis <= 0 || isFinished()) {
                throw new IOException(
                        isFinished() ? "the connection attempt was canceled" : "the connection attempt timed out");
            }
            if (attempts < ATTEMPTS_MAX) {
                int elapsedIntervals = (int) ((timeoutMillis - remainingMillis) / ATTEMPT_INTERVAL_MILLIS);
                startAttempt(selectTarget(elapsedIntervals, failed), (int) remainingMillis);
                attempts++;
            }
            Outcome outcome = outcomes.poll(Math.min(ATTEMPT_INTERVAL_MILLIS, remainingMillis), TimeUnit.MILLISECONDS);
            if (outcome != null && outcome.socket() != null) {
                return outcome.socket();
            } else if (outcome != null && outcome.failure() != null) {
                failure = outcome.failure();
                failed.set(outcome.target());
            }
        }
        throw failure;
    }

    /**
     * Selects an address in round-robin order, skipping those that have failed. Only time advances the order, so that an
     * {@linkplain #retryNow early attempt} cannot overtake a preferred address that works.
     */
    private int selectTarget(int interval, BitSet failed) {
        int target = interval % targets.size();
        while (failed.get(target)) {
            target = (target + 1) % targets.size();
        }
        return target;
    }

    private void startAttempt(int target, int remainingMillis) {
        try {
            threads.startLoose(role, () -> report(connect(target, remainingMillis)));
        } catch (OutOfMemoryError noThread) {
            report(new Outcome(null, new IOException(noThread.getMessage(), noThread), target));
        }
    }

    private Outcome connect(int target, int remainingMillis) {
        try {
            Target peer = targets.get(target);
            InetSocketAddress address = new InetSocketAddress(resolver.resolve(peer.host()), peer.port());
            return new Outcome(sockets.dial(address, remainingMillis), null, target);
        } catch (IOException e) {
            return new Outcome(null, e, target);
        }
    }

    private synchronized boolean isFinished() {
        return finished;
    }

    /** Reports the result of an attempt, and closes its socket if it is no longer needed. */
    private synchronized void report(Outcome outcome) {
        boolean queued = !finished && outcomes.offer(outcome);
        if (!queued && outcome.socket() != null) {
            Sockets.close(outcome.socket());
        }
    }

    private synchronized void end() {
        finished = true;
        for (Outcome late = outcomes.poll(); late != null; late = outcomes.poll()) {
            if (late.socket() != null) {
                Sockets.close(late.socket());
            }
        }
    }
}
