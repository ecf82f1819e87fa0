package io.zookit.simulator;

import static io.zookit.simulator.Feature.APACHE_MEMBERS;
import static io.zookit.simulator.Feature.CHANGE_STREAM;
import static io.zookit.simulator.Feature.DIVERGENCE;
import static io.zookit.simulator.Feature.FILE_DAMAGE;
import static io.zookit.simulator.Feature.FLAPPING;
import static io.zookit.simulator.Feature.FORKS;
import static io.zookit.simulator.Feature.GATEWAY;
import static io.zookit.simulator.Feature.HEARTBEATS;
import static io.zookit.simulator.Feature.KEEPER;
import static io.zookit.simulator.Feature.LOCAL_SESSIONS;
import static io.zookit.simulator.Feature.MAJORITY_LOSS;
import static io.zookit.simulator.Feature.MIXED_STORAGES;
import static io.zookit.simulator.Feature.READ_ONLY_MODE;
import static io.zookit.simulator.Feature.RECIPES;
import static io.zookit.simulator.Feature.SESSION_CLOSES;
import static io.zookit.simulator.Feature.SESSION_SECRET;
import static io.zookit.simulator.Feature.SINGLE_FAULT;
import static io.zookit.simulator.Feature.SMALL_HISTORY;
import static io.zookit.simulator.Feature.STALLED_READERS;
import static io.zookit.simulator.Feature.TWINS;
import static io.zookit.simulator.Seeds.draws;
import static io.zookit.simulator.Seeds.withFaults;

import io.zookit.simulator.AvailabilityScenario.SingleFault;
import io.zookit.simulator.RecipeClients.Focus;
import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.TwinScenario.Outage;
import io.zookit.simulator.mutant.AvailabilityMutants;
import io.zookit.simulator.mutant.GatewayMutants;
import io.zookit.simulator.mutant.KeeperMutants;
import io.zookit.simulator.mutant.Mutant;
import io.zookit.simulator.mutant.RecipeMutants;
import io.zookit.simulator.mutant.RepairMutants;
import io.zookit.simulator.mutant.StrangerMutants;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a run needs to detect a mutant. Its features are forced on and all others off, which keeps the run short. Seeds
 * that have drawn unsuitable faults or other options are skipped.
 */
public final class MutantFeatures {
    private static final Predicate<SimulationOptions> FREQUENT_FAULTS = options -> options.faultMillis() < 300;
    private static final Predicate<SimulationOptions> SLOW_SYNCS = options -> options.syncMicros() > 500;
    private static final Predicate<SimulationOptions> FAST_NETWORK =
            options -> options.latency().usual() <= 500;

    private final Set<Feature> features = EnumSet.of(MIXED_STORAGES);
    private Predicate<SimulationOptions> suitable = options -> options.voters() >= 3;

    private MutantFeatures() {}

    /** Returns what a mutant needs. */
    public static MutantFeatures of(Mutant mutant) {
        return new MutantFeatures().ofGroup(mutant).ofMutant(mutant);
    }

    /** Returns the options of a seed with the features forced on. */
    public SimulationOptions options(long seed) {
        return SimulationOptions.of(seed, Seeds.STEPS).withFeatures(features);
    }

    /** Returns the suitable seeds from the given one. */
    Stream<Long> seeds(long first) {
        return Seeds.from(first)
                .filter(options -> features.stream().allMatch(each -> each.fits(options.voters(), options.faults())))
                .map(options -> options.withFeatures(features))
                .filter(suitable)
                .map(SimulationOptions::seed);
    }

    private MutantFeatures on(Feature... needed) {
        features.addAll(List.of(needed));
        return this;
    }

    private MutantFeatures when(Predicate<SimulationOptions> condition) {
        suitable = suitable.and(condition);
        return this;
    }

    private MutantFeatures faults(Fault... faults) {
        return when(withFaults(faults));
    }

    private MutantFeatures singleFault(SingleFault fault) {
        return on(HEARTBEATS, SINGLE_FAULT).when(draws(fault));
    }

    private MutantFeatures ofGroup(Mutant mutant) {
        if (GatewayMutants.has(mutant)) {
            return on(GATEWAY, HEARTBEATS);
        } else if (RepairMutants.has(mutant) || AvailabilityMutants.has(mutant)) {
            return on(HEARTBEATS);
        } else if (StrangerMutants.has(mutant)) {
            return on(SESSION_SECRET).when(options -> AdmissionScenario.hasStranger(options.withFeatures(features)));
        } else if (KeeperMutants.has(mutant)) {
            // Members report their plugins through the heartbeat extension.
            return on(KEEPER, HEARTBEATS);
        } else if (RecipeMutants.has(mutant)) {
            // With few other clients, the recipes get most of the steps.
            return on(RECIPES).when(options -> options.clients() == 2);
        }
        return this;
    }

    private MutantFeatures ofMutant(Mutant mutant) {
        return switch (mutant) {
            // The disk.
            case TRUNCATION_WITHOUT_SYNC, TRUNCATION_KEEPS_LATER_SEGMENTS, LEARNER_UNDERSTATES_ITS_HISTORY ->
                faults(Fault.OLD_LEADER, Fault.PARTITION).when(options -> options.logKilobytes() == 4);
            case RECOVERY_LEAVES_THE_TORN_TAIL, RECOVERY_SKIPS_A_TORN_RECORD ->
                faults(Fault.CRASH, Fault.CRASH_ALL).when(FREQUENT_FAULTS).when(SLOW_SYNCS);
            case FAILED_SYNC_TRIED_AGAIN -> faults(Fault.SYNC_ERROR).when(FREQUENT_FAULTS);
            case FAILED_WRITE_IGNORED -> faults(Fault.DISK_FULL).when(FREQUENT_FAULTS);
            case ACLS_LOST_BY_SNAPSHOTS ->
                on(KEEPER, HEARTBEATS, CHANGE_STREAM)
                        .faults(Fault.CRASH, Fault.KILL)
                        .when(options -> options.snapshotTransactions() < 40);
            case HOLE_TAKEN_FOR_HISTORY ->
                faults(Fault.CRASH, Fault.KILL)
                        .when(options -> options.snapshotTransactions() < 40 && options.logSyncTransactions() == 0);
            // A learner slowly receives a long part of the log while the log is purged.
            case PURGE_NOT_NOTICED ->
                faults(Fault.WIPE)
                        .when(FAST_NETWORK.negate())
                        .when(options -> options.snapshotTransactions() < 20 && options.logSyncTransactions() > 0);

            // Consensus.
            case RECONFIGURATION_COUNTED_BY_NEW_MEMBERS, REMOVED_LEADER_GOES_ON -> faults(Fault.RECONFIG);
            case BROKEN_SNAPSHOT_BELIEVED -> faults(Fault.CUT, Fault.WIPE);
            case LOST_ELECTION_LINK_ENDS_ALL -> on(FLAPPING);
            case COMMIT_FLOOR_FORGOTTEN, SESSIONS_OUTRANK_DATA -> on(MAJORITY_LOSS);
            case BRANCHES_IGNORED, BRANCHES_NOT_COMPARED -> on(FORKS).when(draws(ForkScenario.Kind.RIVAL_COPY));
            case COMMIT_OVERTAKES_SYNC,
                    CUMULATIVE_COMMIT_TO_APACHE,
                    CUMULATIVE_ACK_TO_APACHE,
                    REJECTED_REVALIDATION_OVERTAKES -> on(APACHE_MEMBERS);

            // Sessions.
            case WRITE_FORGOTTEN_BY_AN_ELECTION,
                    OLD_WRITE_RETRIED_AFTER_A_MOVE,
                    MOVE_TO_THE_LEADER_WITHOUT_A_BARRIER,
                    WRITE_ACCEPTED_FROM_A_FORMER_OWNER,
                    CLIENT_TAKEN_BACK_IN_TIME -> faults(Fault.STRANDED_REQUESTS, Fault.SLOW);
            case CLOSED_SESSION_EXPIRES_AT_ONCE, EXPIRY_REPORTED_BEFORE_THE_CLOSE -> on(SESSION_CLOSES, RECIPES);
            case BARRIER_OF_A_CLOSED_CONNECTION_RELEASED ->
                on(LOCAL_SESSIONS, APACHE_MEMBERS).faults(Fault.STRANDED_REQUESTS, Fault.CLIENT_CUT);
            case READ_ONLY_MODE_ACCEPTS_ANY_CLIENT, REPLAY_COUNTS_AS_A_COMMIT -> on(READ_ONLY_MODE);
            case UNREAD_ANSWERS_WITHOUT_COMMON_BOUND -> on(STALLED_READERS);
            case CHANGES_FORGOTTEN_SILENTLY,
                    CHANGES_OF_A_CUT_TRANSACTION_TOLD_TWICE,
                    STREAM_AHEAD_OF_ITS_SERVER_GOES_LIVE,
                    STREAM_TAKES_LAG_FOR_ANOTHER_HISTORY,
                    CHANGES_REPLAYED_AFTER_A_SKIPPED_ZXID -> on(CHANGE_STREAM);

            // The session secret.
            case PUBLIC_PASSWORD_OPENS_A_PROTECTED_SESSION, NEW_LEADER_GENERATES_ANOTHER_SECRET ->
                on(SESSION_SECRET).when(draws(SecretScenario.Kind.NEW_ENSEMBLE));
            case NEW_ENSEMBLE_WAITS_FOR_ALL_MEMBERS -> on(SESSION_SECRET).when(draws(SecretScenario.Kind.LATE_MEMBER));
            case SECRET_IGNORES_LEGACY_MEMBERS -> on(SESSION_SECRET, APACHE_MEMBERS);
            case MEMBER_WITHOUT_THE_SECRET_REPORTS_AN_EXPIRY ->
                on(SESSION_SECRET)
                        .faults(Fault.WIPE)
                        .when(FAST_NETWORK.negate())
                        .when(draws(SecretScenario.Kind.NEW_ENSEMBLE));
            case ROLLBACK_KEEPS_CLIENTS_CONNECTED -> on(SESSION_SECRET).when(draws(SecretScenario.Kind.ROLLBACK));

            // The admission of servers.
            case ANY_RESPONSE_IS_A_SIGNATURE, NEW_ENSEMBLE_ADMITS_ANY_SERVER_AT_FIRST, CREDENTIALS_PROTECT_NOTHING ->
                when(AdmissionScenario::requiresCredentials).when(draws(SecretScenario.Kind.LATE_MEMBER));
            case FORGED_MEMBERSHIP_IS_ADOPTED, EMPTY_SERVER_ADOPTS_A_FORGED_MEMBERSHIP, SECRET_IS_NO_PROOF ->
                faults(Fault.RECONFIG);
            case WIPED_MEMBER_GETS_NO_TOKEN -> faults(Fault.WIPE);
            case RULE_STARTS_DURING_AN_UPGRADE -> when(draws(SecretScenario.Kind.UPGRADE));

            // Availability.
            case CLIENT_XID_FORWARDED_WITHOUT_FENCING -> on(APACHE_MEMBERS).singleFault(SingleFault.XID_REUSED);
            case RESUMED_BEFORE_THE_MOVE_IS_APPLIED -> on(APACHE_MEMBERS).singleFault(SingleFault.SESSIONS_MOVE);
            case LEADER_WITHOUT_A_SUCCESSOR_STEPS_DOWN, CLIENTS_DISCONNECTED_IN_A_SHARED_OUTAGE ->
                singleFault(SingleFault.FOLLOWER_FAILS).when(options -> options.voters() == 3);
            case LAGGING_MEMBER_DROPPED_AT_ONCE -> on(SMALL_HISTORY).singleFault(SingleFault.FOLLOWER_FAILS);
            case APPLY_WAITS_FOR_THE_LOCAL_DISK -> singleFault(SingleFault.LEADER_DISK_STALLS);
            case STUCK_LOG_CALLED_ALIVE -> on(SMALL_HISTORY).singleFault(SingleFault.LEADER_DISK_STALLS);
            case SYNC_WITHOUT_A_QUORUM -> singleFault(SingleFault.LEADER_REPLACED_UNAWARE);
            case COMMIT_FLOOR_SAVED_BY_THE_LOG_THREAD -> singleFault(SingleFault.SLOW_DISKS);
            case STALLED_LEADER_ALWAYS_STEPS_DOWN -> singleFault(SingleFault.ALL_DISKS_STALL);
            case ELECTION_ENDS_LOCAL_SESSIONS -> on(LOCAL_SESSIONS).singleFault(SingleFault.LEADER_DIES);

            // Gateways. The model of Keeper's operations predicts each response and event.
            case RELAY_REPEATS_DELIVERED_EVENTS,
                    RELAY_CURSOR_PASSES_A_PARTIAL_TRANSACTION,
                    MOVE_EXECUTES_A_WRITE_AGAIN,
                    MOVE_REPLAYS_NO_EVENTS,
                    MOVE_REPEATS_A_READ_IN_THE_PRESENT,
                    MOVE_REPEATS_A_LISTING_IN_THE_PRESENT -> on(KEEPER);
            case MOVE_TAKES_AN_UNKNOWN_WRITE_FOR_UNEXECUTED -> on(KEEPER).faults(Fault.STRANDED_REQUESTS, Fault.KILL);
            case MOVE_IGNORES_A_MISSING_EXTENSION -> on(KEEPER).when(KeeperScenario::isMixed);
            case UNTRUSTED_GATEWAY_FORWARDS_A_CLIENT -> when(GatewayScenario::hasUntrustedGateway);
            case RELAY_RENEWS_A_FROZEN_CLIENT -> on(TWINS).when(draws(Outage.FROZEN_CLIENTS));
            case RELAY_SERIALIZES_WRITES_BEHIND_READS -> on(TWINS).when(draws(Outage.MIXED_READS));

            // Damage and repair.
            case DIVERGENCE_DECIDED_WITHOUT_A_QUORUM -> on(DIVERGENCE);
            // The wrong leader must keep its role until the faults end.
            case LEADER_EXEMPT_FROM_DIVERGENCE ->
                on(DIVERGENCE)
                        .when(options -> options.faultMillis() > 700
                                && options.snapshotTransactions() < 50
                                && !options.faults().contains(Fault.STRANDED_REQUESTS));
            case REPAIR_LOSES_THE_MEMBERSHIP -> on(FILE_DAMAGE).faults(Fault.RECONFIG);

            // Recipes.
            case LEASE_COUNTED_FROM_RECEIPT,
                    LOCK_CERTAIN_AFTER_CLOSE,
                    LOCK_HIDDEN_FROM_OTHER_LIBRARIES,
                    READER_IGNORES_FOREIGN_WRITERS,
                    TOKEN_DOES_NOT_INCREASE -> when(draws(Focus.LOCKS));
            case PUT_TAKES_ANY_EXISTING_ZNODE_FOR_ITS_OWN, DONE_AFTER_CLOSE_DELETES_ANOTHER_CLAIM ->
                when(draws(Focus.QUEUE));
            case LISTENER_CALLED_DURING_ITS_FIRST_CALL, PUBLISH_TAKES_AN_EQUAL_WRITE_FOR_ITS_OWN ->
                when(draws(Focus.PUBLISHING));

            default -> RepairMutants.has(mutant) ? on(FILE_DAMAGE) : this;
        };
    }
}
