package io.zookit.simulator;

import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.simulator.world.RandomStream;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The session options of the simulated ensemble, and the members that emulate Apache ZooKeeper
 * ({@link ApacheEmulation}).
 *
 * @param sessionScope whether new sessions are global or local
 * @param readOnlyMode whether a member without a leader serves read-only clients
 * @param apacheMembers the ids of the members that negotiate no extension of the quorum protocol
 * @param earlyRevalidation whether such a member, as the leader, revalidates a session without waiting for earlier
 *     proposals
 */
record Deployment(SessionScope sessionScope, boolean readOnlyMode, Set<Long> apacheMembers, boolean earlyRevalidation) {

    /** The time without a leader after which a member enters read-only mode. It is short, so that runs reach that mode. */
    private static final int READ_ONLY_AFTER_MILLIS = 400;

    private static final int APACHE_PERCENT = 40;

    /** Derives the deployment from a run's features and seed, unless a script has fixed it. */
    static Deployment of(SimulationOptions options) {
        FixedDeployment fixed = options.fixed();
        if (fixed != null) {
            return new Deployment(fixed.sessionScope(), false, fixed.apacheMembers(), false);
        }
        RandomStream random = options.choice("deployment");
        SessionScope scope = SessionScope.GLOBAL;
        if (options.has(Feature.LOCAL_SESSIONS)) {
            // Twins need sessions that can resume on another member.
            scope = random.coin() || options.has(Feature.TWINS)
                    ? SessionScope.LOCAL_UNTIL_EPHEMERAL
                    : SessionScope.LOCAL;
        }
        Set<Long> apacheMembers = new TreeSet<>();
        boolean mixed = options.has(Feature.APACHE_MEMBERS);
        while (mixed && apacheMembers.isEmpty()) {
            for (long id = 1; id <= options.servers(); id++) {
                if (random.percent(APACHE_PERCENT)) {
                    apacheMembers.add(id);
                }
            }
        }
        return new Deployment(scope, options.has(Feature.READ_ONLY_MODE), apacheMembers, mixed && random.coin());
    }

    boolean isApache(long serverId) {
        return apacheMembers.contains(serverId);
    }

    boolean isMixed() {
        return !apacheMembers.isEmpty();
    }

    boolean hasLocalSessions() {
        return sessionScope != SessionScope.GLOBAL;
    }

    EnsembleOptions ensembleOptions(SimulationOptions options) {
        return new EnsembleOptions(
                true,
                readOnlyMode ? READ_ONLY_AFTER_MILLIS * 3 / 4 : EnsembleOptions.DEFAULT.leaderWaitMillis(),
                readOnlyMode ? READ_ONLY_AFTER_MILLIS : EnsembleOptions.NEVER,
                sessionScope,
                true,
                1,
                Map.of(),
                AdmissionScenario.verifiesMembers(options));
    }
}
