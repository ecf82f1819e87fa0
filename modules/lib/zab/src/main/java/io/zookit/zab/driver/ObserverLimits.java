package io.zookit.zab.driver;

/**
 * Limits the load that observers cause when many of them connect at once, as after an election. Voters are never
 * delayed, because the quorum may need them.
 *
 * @param snapshotSyncsMax an observer that needs a snapshot waits while this many learners are receiving one
 *     ({@code leader.maxConcurrentSnapSyncs})
 * @param diffSyncsMax the same limit for learners that need only transactions ({@code leader.maxConcurrentDiffSyncs})
 * @param electionDelayMillis the bound of the random delay before a disconnected observer looks for a leader
 *     ({@code observer.election.DelayMs})
 * @param reconnectDelayMillis the bound of the random delay before an observer connects to the leader or an observer
 *     master ({@code observer.reconnectDelayMs})
 * @param shadow whether this server is a shadow: an observer that is not a member, and must not affect the ensemble
 */
public record ObserverLimits(
        int snapshotSyncsMax, int diffSyncsMax, int electionDelayMillis, int reconnectDelayMillis, boolean shadow) {
    /** ZooKeeper's limits on synchronization, and no delays. */
    public static final ObserverLimits DEFAULT = new ObserverLimits(10, 100, 0, 0);

    /** Creates the limits of a member. */
    public ObserverLimits(int snapshotSyncsMax, int diffSyncsMax, int electionDelayMillis, int reconnectDelayMillis) {
        this(snapshotSyncsMax, diffSyncsMax, electionDelayMillis, reconnectDelayMillis, false);
    }
}
