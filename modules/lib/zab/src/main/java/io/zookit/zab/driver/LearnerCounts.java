package io.zookit.zab.driver;

/**
 * The numbers of a leader's learners, by state. All are 0 on a server that is not leading.
 *
 * @param learners learner connections in any state
 * @param syncedVoters synchronized voting followers
 * @param syncedNonVoters synchronized non-voting followers
 * @param syncedObservers synchronized observers
 * @param pendingSyncs sync requests that are waiting for a response
 */
public record LearnerCounts(
        int learners, int syncedVoters, int syncedNonVoters, int syncedObservers, int pendingSyncs) {
    public static final LearnerCounts NONE = new LearnerCounts(0, 0, 0, 0, 0);
}
