package io.zookit.pipeline.setup;

/**
 * Role-dependent options of an ensemble member.
 *
 * @param leaderServes whether the server accepts clients while it is the leader
 * @param leaderWaitMillis how long clients stay connected while waiting for a new leader
 * @param readOnlyAfterMillis the time without a leader after which the server enters read-only mode, or -1 for
 *     never
 * @param sessionScope whether new sessions are global or local
 * @param observerMasters whether observers may reach the leader through a follower
 */
public record EnsembleOptions(
        boolean leaderServes,
        int leaderWaitMillis,
        int readOnlyAfterMillis,
        SessionScope sessionScope,
        boolean observerMasters) {
    /** The value of {@code readOnlyAfterMillis} that disables read-only mode. */
    public static final int NEVER = -1;

    /** The options of a standalone server, and the defaults of an ensemble member. */
    public static final EnsembleOptions DEFAULT = new EnsembleOptions(true, 1_000, NEVER, SessionScope.GLOBAL);

    /** Creates options that allow for observer masters. */
    public EnsembleOptions(
            boolean leaderServes, int leaderWaitMillis, int readOnlyAfterMillis, SessionScope sessionScope) {
        this(leaderServes, leaderWaitMillis, readOnlyAfterMillis, sessionScope, true);
    }
}
