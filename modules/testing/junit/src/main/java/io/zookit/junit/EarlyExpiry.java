package io.zookit.junit;

import io.zookit.spi.ServerClock;
import io.zookit.spi.session.SessionExpiry;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A session expiry wrapper that also expires sessions at a test's request. The rest of the server sees no difference:
 * such a session is closed by the same transaction as one that timed out.
 *
 * <p>The server calls the {@link SessionExpiry} methods from a single thread. {@link #expire} is thread-safe.
 */
final class EarlyExpiry implements SessionExpiry {
    /** The interval at which an idle server polls for expiry requests, because nothing else would wake it. */
    private static final int POLL_MILLIS = 10;

    private final SessionExpiry expiry;
    private final ServerClock clock;
    /** The sessions that this server tracks, each with a future that completes when the session is removed. */
    private final Map<Long, CompletableFuture<Void>> ends = new ConcurrentHashMap<>();
    /** The futures of tests that are waiting for a session to close, including sessions that another server tracks. */
    private final Map<Long, CompletableFuture<Void>> farewells = new ConcurrentHashMap<>();
    /** Completes in the server's first cycle, in which it starts tracking the sessions from before a restart. */
    private final CompletableFuture<Void> begun = new CompletableFuture<>();

    private final Queue<Long> expiryRequests = new ConcurrentLinkedQueue<>();

    EarlyExpiry(SessionExpiry expiry, ServerClock clock) {
        this.expiry = expiry;
        this.clock = clock;
    }

    /** Returns a future that completes when the server is tracking the sessions that it recovered at startup. */
    CompletableFuture<Void> begun() {
        return begun;
    }

    /** Returns whether this server tracks the expiry of a session. */
    boolean knows(long sessionId) {
        return ends.containsKey(sessionId);
    }

    /**
     * Requests the expiry of a session.
     *
     * @return a future that completes when the session is closed, or empty if this server does not track the session
     */
    Optional<CompletableFuture<Void>> expire(long sessionId) {
        Optional<CompletableFuture<Void>> end = Optional.ofNullable(ends.get(sessionId));
        end.ifPresent(known -> expiryRequests.add(sessionId));
        return end;
    }

    /**
     * Returns a future that completes when this server has applied the close of a session or has stopped serving. This
     * also works on a follower, which does not track expiry but is notified when a session closes.
     */
    CompletableFuture<Void> farewell(long sessionId) {
        return farewells.computeIfAbsent(sessionId, _ -> new CompletableFuture<>());
    }

    static IllegalArgumentException noSuchSession(long sessionId, String whoHas) {
        return new IllegalArgumentException(whoHas + " no session 0x" + Long.toHexString(sessionId)
                + ". It has ended, or belongs to another server.");
    }

    static String hasNotEnded(long sessionId) {
        return "session 0x" + Long.toHexString(sessionId) + " has not ended";
    }

    @Override
    public void touch(long sessionId, int timeoutMillis, long nowMillis) {
        ends.computeIfAbsent(sessionId, _ -> new CompletableFuture<>());
        expiry.touch(sessionId, timeoutMillis, nowMillis);
    }

    @Override
    public void remove(long sessionId) {
        expiry.remove(sessionId);
        complete(ends.remove(sessionId));
        complete(farewells.remove(sessionId));
    }

    private static void complete(@Nullable CompletableFuture<Void> step) {
        if (step != null) {
            step.complete(null);
        }
    }

    @Override
    public void expired(long nowMillis, LongConsumer sessionId) {
        for (Long early = expiryRequests.poll(); early != null; early = expiryRequests.poll()) {
            // The session may have been closed since the request.
            if (ends.containsKey(early)) {
                expiry.remove(early);
                sessionId.accept(early);
            }
        }
        expiry.expired(nowMillis, sessionId);
    }

    @Override
    public long nextDeadlineMillis() {
        begun.complete(null);
        long next = expiry.nextDeadlineMillis();
        if (!expiryRequests.isEmpty()) {
            return Math.min(next, clock.monotonicMillis());
        }
        return ends.isEmpty() ? next : Math.min(next, clock.monotonicMillis() + POLL_MILLIS);
    }

    @Override
    public long deadlineMillis(long sessionId) {
        return expiry.deadlineMillis(sessionId);
    }
}
