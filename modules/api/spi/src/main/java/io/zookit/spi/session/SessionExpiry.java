package io.zookit.spi.session;

import java.util.function.LongConsumer;

/**
 * Detects sessions that have been inactive for longer than their timeout. The plugin only reports the expired sessions;
 * the server then closes each of them with an ordinary transaction.
 *
 * <p>Implementations receive the time as an argument, in milliseconds of the monotonic clock, which is unrelated to the
 * time of day. An implementation that needs the time of day adds the difference between
 * {@link io.zookit.spi.ServerClock#wallMillis} and {@link io.zookit.spi.ServerClock#monotonicMillis}.
 *
 * <p>Implementations need not be thread-safe. They are called only by the state thread, the thread that currently owns
 * the replicated state.
 */
public interface SessionExpiry {
    /**
     * Records that a session was created or was active.
     *
     * @param sessionId the session id; an unknown session is added
     * @param timeoutMillis the session timeout, greater than 0
     * @param nowMillis the time of the activity
     */
    void touch(long sessionId, int timeoutMillis, long nowMillis);

    /** Stops tracking a session. An unknown session is ignored. */
    void remove(long sessionId);

    /**
     * Passes every session that has expired by {@code nowMillis} to the consumer and stops tracking it. A session must
     * not be reported before its timeout has elapsed since its last touch. The consumer may touch and remove any
     * session during the callback.
     */
    void expired(long nowMillis, LongConsumer sessionId);

    /**
     * Returns the earliest time at which {@link #expired} could report a session, or {@link Long#MAX_VALUE} if no
     * session is tracked. The server calls {@code expired} at that time. After that call, this method must return a
     * time later than the call's {@code nowMillis}, so a session that did not expire needs a new deadline.
     */
    long nextDeadlineMillis();

    /**
     * Returns the time at which a session expires if it stays inactive. Used by the {@code dump} command.
     *
     * @return the time in milliseconds of the monotonic clock, or -1 for an unknown session
     */
    long deadlineMillis(long sessionId);
}
