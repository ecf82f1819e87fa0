package io.zookit.simulator;

import io.zookit.member.state.EnsembleOptions;
import io.zookit.member.state.SessionScope;
import io.zookit.simulator.world.RandomStream;
import java.util.List;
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

    /**
     * The first seed that varies the deployment and tests availability. Lower seeds have global sessions and only
     * Zookit members, so recorded seeds keep their traces.
     */
    static final long FIRST_SEED = 300_000_000;

    /** The time without a leader after which a member enters read-only mode. It is short, so that runs reach that mode. */
    private static final int READ_ONLY_AFTER_MILLIS = 400;

    private static final int LOCAL_SESSIONS_PERCENT = 45;
    private static final int READ_ONLY_PERCENT = 30;
    private static final int MIXED_PERCENT = 50;
    private static final int VARIED_GATEWAY_PERCENT = 30;
    private static final int APACHE_PERCENT = 40;

    private static final Deployment DEFAULT = new Deployment(SessionScope.GLOBAL, false, Set.of(), false);

    /** Derives the deployment from a run's seed, unless the run has fixed features. */
    static Deployment of(SimulationOptions options) {
        FixedFeatures fixed = options.fixed();
        if (fixed != null) {
            return new Deployment(fixed.sessionScope(), false, fixed.apacheMembers(), false);
        } else if (options.seed() < FIRST_SEED) {
            return DEFAULT;
        }
        RandomStream chance = new RandomStream(options.seed()).named("deployment");
        boolean readOnlyMode = chance.percent(READ_ONLY_PERCENT);
        if (RecipeClients.takePartIn(options.seed())
                || KeeperScenario.isPartOf(options)
                || (GatewayScenario.isPartOf(options) && !chance.percent(VARIED_GATEWAY_PERCENT))) {
            // The invariants of these scenarios rely on global sessions, leases and logged session moves.
            return new Deployment(SessionScope.GLOBAL, readOnlyMode, Set.of(), false);
        }
        SessionScope scope = chance.percent(LOCAL_SESSIONS_PERCENT)
                ? chance.of(List.of(SessionScope.LOCAL, SessionScope.LOCAL_UNTIL_EPHEMERAL))
                : SessionScope.GLOBAL;
        Set<Long> apacheMembers = new TreeSet<>();
        boolean mixed = options.servers() > 1 && chance.percent(MIXED_PERCENT);
        while (mixed && apacheMembers.isEmpty()) {
            for (long id = 1; id <= options.servers(); id++) {
                if (chance.percent(APACHE_PERCENT)) {
                    apacheMembers.add(id);
                }
            }
        }
        return new Deployment(scope, readOnlyMode, apacheMembers, mixed && chance.coin());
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

    EnsembleOptions ensembleOptions() {
        return new EnsembleOptions(
                true,
                readOnlyMode ? READ_ONLY_AFTER_MILLIS * 3 / 4 : EnsembleOptions.DEFAULT.leaderWaitMillis(),
                readOnlyMode ? READ_ONLY_AFTER_MILLIS : EnsembleOptions.NEVER,
                sessionScope);
    }
}
