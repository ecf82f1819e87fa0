package io.zookit.simulator;

import static io.zookit.simulator.Feature.APACHE_MEMBERS;
import static io.zookit.simulator.Feature.CHANGE_STREAM;
import static io.zookit.simulator.Feature.DIVERGENCE;
import static io.zookit.simulator.Feature.FILE_DAMAGE;
import static io.zookit.simulator.Feature.GATEWAY;
import static io.zookit.simulator.Feature.HEARTBEATS;
import static io.zookit.simulator.Feature.KEEPER;
import static io.zookit.simulator.Feature.LOCAL_SESSIONS;
import static io.zookit.simulator.Feature.MAJORITY_LOSS;
import static io.zookit.simulator.Feature.READ_ONLY_MODE;
import static io.zookit.simulator.Feature.RECIPES;
import static io.zookit.simulator.Feature.SESSION_CLOSES;
import static io.zookit.simulator.Feature.SMALL_HISTORY;
import static io.zookit.simulator.Feature.STALLED_READERS;
import static io.zookit.simulator.Seeds.with;
import static io.zookit.simulator.Seeds.withFaults;
import static io.zookit.simulator.Seeds.withFork;
import static io.zookit.simulator.Seeds.withSingleFault;
import static io.zookit.simulator.Seeds.withTwins;
import static io.zookit.simulator.Seeds.without;

import io.zookit.simulator.Availability.SingleFault;
import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.mistake.GatewayMistakes;
import io.zookit.simulator.mistake.KeeperMistakes;
import io.zookit.simulator.mistake.Mutant;
import io.zookit.simulator.mistake.RecipeMistakes;
import io.zookit.simulator.mistake.RepairMistakes;
import java.util.function.Predicate;

/** The features, faults and options that a run needs to detect a mutant. */
final class MutantFeatures {
    private MutantFeatures() {}

    static Predicate<SimulationOptions> of(Mutant mutant) {
        return ofGroup(mutant).and(ofMutant(mutant));
    }

    private static Predicate<SimulationOptions> ofGroup(Mutant mutant) {
        if (GatewayMistakes.has(mutant)) {
            return with(GATEWAY, HEARTBEATS).and(without(APACHE_MEMBERS, LOCAL_SESSIONS));
        } else if (RepairMistakes.has(mutant)) {
            return with(HEARTBEATS).and(without(APACHE_MEMBERS)).and(RepairScenario::tampers);
        } else if (KeeperMistakes.has(mutant)) {
            return with(KEEPER);
        } else if (RecipeMistakes.has(mutant)) {
            return with(RECIPES);
        }
        return with();
    }

    private static Predicate<SimulationOptions> ofMutant(Mutant mutant) {
        return switch (mutant) {
            case BRANCHES_IGNORED, BRANCHES_NOT_COMPARED -> withFork(ForkScenario.Kind.RIVAL_COPY);
            case CLOSED_SESSION_EXPIRES_AT_ONCE, EXPIRY_REPORTED_BEFORE_THE_CLOSE -> with(SESSION_CLOSES);
            case LOG_NOT_COMPARED_WITH_THE_DURABLE_POSITION, SCRUBBER_WRITES_NO_SNAPSHOT -> with(FILE_DAMAGE);
            case REPAIR_LOSES_THE_MEMBERSHIP -> with(FILE_DAMAGE).and(withFaults(Fault.RECONFIG));
            case DIVERGENCE_DECIDED_WITHOUT_A_QUORUM, LEADER_EXEMPT_FROM_DIVERGENCE -> with(DIVERGENCE);
            case COMMIT_OVERTAKES_SYNC,
                    CUMULATIVE_COMMIT_TO_APACHE,
                    CUMULATIVE_ACK_TO_APACHE,
                    REJECTED_REVALIDATION_OVERTAKES -> with(APACHE_MEMBERS);
            case UNTRUSTED_GATEWAY_FORWARDS_A_CLIENT -> GatewayScenario::hasUntrustedGateway;
            case RELAY_RENEWS_A_FROZEN_CLIENT -> withTwins(TwinScenario.Outage.FROZEN_CLIENTS);
            case RELAY_SERIALIZES_WRITES_BEHIND_READS -> withTwins(TwinScenario.Outage.MIXED_READS);
            case MOVE_REPEATS_A_LISTING_IN_THE_PRESENT -> with(KEEPER);
            case MOVE_IGNORES_A_MISSING_EXTENSION -> with(KEEPER).and(KeeperScenario::isMixed);
            case CLIENT_XID_FORWARDED_WITHOUT_FENCING ->
                with(APACHE_MEMBERS).and(withSingleFault(SingleFault.XID_REUSED));
            case RESUMED_BEFORE_THE_MOVE_IS_APPLIED ->
                with(APACHE_MEMBERS).and(withSingleFault(SingleFault.SESSIONS_MOVE));
            case LEADER_WITHOUT_A_SUCCESSOR_STEPS_DOWN, CLIENTS_DISCONNECTED_IN_A_SHARED_OUTAGE ->
                withSingleFault(SingleFault.FOLLOWER_FAILS)
                        .and(with(HEARTBEATS))
                        .and(without(APACHE_MEMBERS, READ_ONLY_MODE))
                        .and(options -> options.voters() == 3);
            case LAGGING_MEMBER_DROPPED_AT_ONCE ->
                withSingleFault(SingleFault.FOLLOWER_FAILS).and(with(SMALL_HISTORY));
            case APPLY_WAITS_FOR_THE_LOCAL_DISK -> withSingleFault(SingleFault.LEADER_DISK_STALLS);
            case STUCK_LOG_CALLED_ALIVE ->
                withSingleFault(SingleFault.LEADER_DISK_STALLS).and(with(SMALL_HISTORY));
            case SYNC_WITHOUT_A_QUORUM -> withSingleFault(SingleFault.LEADER_REPLACED_UNAWARE);
            case COMMIT_FLOOR_SAVED_BY_THE_LOG_THREAD -> withSingleFault(SingleFault.SLOW_DISKS);
            case STALLED_LEADER_ALWAYS_STEPS_DOWN -> withSingleFault(SingleFault.ALL_DISKS_STALL);
            case ELECTION_ENDS_LOCAL_SESSIONS -> with(LOCAL_SESSIONS).and(withSingleFault(SingleFault.LEADER_DIES));
            case BARRIER_OF_A_CLOSED_CONNECTION_RELEASED -> with(LOCAL_SESSIONS).or(with(APACHE_MEMBERS));
            case READ_ONLY_MODE_ACCEPTS_ANY_CLIENT, REPLAY_COUNTS_AS_A_COMMIT -> with(READ_ONLY_MODE);
            case CHANGES_FORGOTTEN_SILENTLY,
                    CHANGES_OF_A_CUT_TRANSACTION_TOLD_TWICE,
                    STREAM_AHEAD_OF_ITS_SERVER_GOES_LIVE,
                    STREAM_TAKES_LAG_FOR_ANOTHER_HISTORY,
                    CHANGES_REPLAYED_AFTER_A_SKIPPED_ZXID -> with(CHANGE_STREAM).and(without(GATEWAY));
            case UNREAD_ANSWERS_WITHOUT_COMMON_BOUND -> with(STALLED_READERS);
            case LEASE_WITHOUT_A_QUORUM -> withFaults(Fault.OLD_LEADER).and(without(APACHE_MEMBERS, LOCAL_SESSIONS));
            case COMMIT_FLOOR_FORGOTTEN, SESSIONS_OUTRANK_DATA -> with(MAJORITY_LOSS);
            // A learner slowly receives a long part of the log while the log is purged.
            case PURGE_NOT_NOTICED ->
                withFaults(Fault.WIPE)
                        .and(options -> options.snapshotTransactions() < 20
                                && options.logSyncTransactions() > 0
                                && options.latency().usual() > 500);
            default -> with();
        };
    }
}
