package io.zookit.pipeline.member.state;

import java.util.List;
import java.util.Map;

/**
 * Role-dependent options of an ensemble member.
 *
 * @param leaderServes whether the server accepts clients while it is the leader
 * @param leaderWaitMillis how long clients stay connected while waiting for a new leader
 * @param readOnlyAfterMillis the time without a leader after which the server enters read-only mode, or -1 for
 *     never
 * @param sessionScope whether new sessions are global or local
 * @param observerMasters whether observers may reach the leader through a follower
 * @param logSlotsMin the minimum size of the log ring; a power of two. One sync covers at most the transactions in
 *     the ring, so a member with a slow disk needs many more slots than credits to keep up with a faster quorum
 * @param sharedSettings the values that the other members must have too, by key
 * @param verifiesMembers whether servers must prove their membership if the ensemble protects data
 */
public record EnsembleOptions(
        boolean leaderServes,
        int leaderWaitMillis,
        int readOnlyAfterMillis,
        SessionScope sessionScope,
        boolean observerMasters,
        int logSlotsMin,
        Map<String, List<String>> sharedSettings,
        boolean verifiesMembers) {
    /** The size of a log ring that is large enough for slow disks. */
    public static final int DEFAULT_LOG_SLOTS = 1 << 15;

    /** The value of {@code readOnlyAfterMillis} that disables read-only mode. */
    public static final int NEVER = -1;

    /** The defaults, but with a log ring that only covers the credits. */
    public static final EnsembleOptions DEFAULT =
            new EnsembleOptions(true, 1_000, NEVER, SessionScope.GLOBAL, true, 1, Map.of(), true);
}
