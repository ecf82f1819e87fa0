package io.zookit.simulator;

import io.zookit.simulator.Availability.SingleFault;
import io.zookit.simulator.RepairScenario.Tampering;
import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.mistake.AvailabilityMistakes;
import io.zookit.simulator.mistake.GatewayMistakes;
import io.zookit.simulator.mistake.KeeperMistakes;
import io.zookit.simulator.mistake.MistakenServers;
import io.zookit.simulator.mistake.MistakenServers.Found;
import io.zookit.simulator.mistake.Mutant;
import io.zookit.simulator.mistake.RecipeMistakes;
import io.zookit.simulator.mistake.RepairMistakes;
import io.zookit.simulator.mistake.ScenarioMistakes;
import io.zookit.simulator.mistake.StorageMistakes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Finds the seeds that detect mutants, and records them in {@code MUTANTS.md}. Runs in the module's directory. */
public final class MutantSeeds {

    private static final Path PAGE = Path.of("MUTANTS.md");
    private static final int STEPS = 8_000;

    /** The number of seeds that {@link #main} tries for each mutant; {@code -Dzookit.sim.seeds} sets it. */
    private static final int SEARCH_SEEDS_MAX = Integer.getInteger("zookit.sim.seeds", 4_000);

    private MutantSeeds() {}

    /**
     * Updates the rows whose seed no longer detects their mutant, and exits with 1 if a mutant stays undetected.
     *
     * @param arguments the names of the mutants; none for all
     */
    public static void main(String[] arguments) throws IOException {
        List<Mutant> mutants = arguments.length == 0
                ? detectedBySeeds()
                : Arrays.stream(arguments).map(Mutant::valueOf).toList();
        boolean allDetected = true;
        for (Mutant mutant : mutants) {
            Found found = find(mutant, LongStream.concat(recorded(mutant), candidates(mutant, 1, SEARCH_SEEDS_MAX)));
            if (found == null) {
                System.out.println(mutant + " is not detected within " + SEARCH_SEEDS_MAX + " seeds");
                allDetected = false;
            } else {
                System.out.println(row(mutant, found));
                Files.writeString(PAGE, rowIn(page(), mutant).replaceFirst(row(mutant, found)));
            }
        }
        System.exit(allDetected ? 0 : 1);
    }

    /** Returns the mutants that have a recorded seed. */
    static List<Mutant> detectedBySeeds() {
        return Arrays.stream(Mutant.values())
                .filter(mutant -> !ScenarioMistakes.has(mutant))
                .toList();
    }

    /**
     * Returns the first of the seeds that detects a mutant, or {@code null} if none does.
     *
     * @throws SimulationFailure if that seed also fails without the mutant, which is a bug of the server or the simulator
     */
    static @Nullable Found find(Mutant mutant, LongStream seeds) {
        long[] tried = seeds.toArray();
        Found found = StorageMistakes.has(mutant)
                ? StorageMistakes.with(mutant, () -> firstFailure(tried))
                : MistakenServers.find(mutant, tried, STEPS);
        if (found != null) {
            Simulation.run(SimulationOptions.of(found.seed(), STEPS));
        }
        return found;
    }

    private static @Nullable Found firstFailure(long[] seeds) {
        for (long seed : seeds) {
            try {
                Simulation.run(SimulationOptions.of(seed, STEPS));
            } catch (SimulationFailure failure) {
                return new Found(seed, failure.rule());
            }
        }
        return null;
    }

    /** Returns the seed that the page records for a mutant, if any. */
    static LongStream recorded(Mutant mutant) {
        Matcher row = rowIn(page(), mutant);
        return row.find() ? LongStream.of(Long.parseLong(row.group(1))) : LongStream.empty();
    }

    /** Returns the first seeds, from the given one, whose options can reveal a mutant. */
    static LongStream candidates(Mutant mutant, long from, int count) {
        long first = GatewayMistakes.has(mutant)
                ? GatewayScenario.FIRST_SEED + from % (GatewayScenario.SEEDS / 2)
                : RepairMistakes.has(mutant) ? RepairScenario.FIRST_SEED + from % (RepairScenario.SEEDS / 2) : from;
        if (needsForks(mutant)) {
            first = ForkScenario.FIRST_SEED + from % (ForkScenario.SEEDS / 2);
        }
        return LongStream.iterate(Math.max(first, firstSeed(mutant)), seed -> seed + 1)
                .filter(seed -> mayReveal(mutant, SimulationOptions.of(seed, STEPS)))
                .limit(count);
    }

    private static long firstSeed(Mutant mutant) {
        if (mutant == Mutant.CLOSED_SESSION_EXPIRES_AT_ONCE || mutant == Mutant.EXPIRY_REPORTED_BEFORE_THE_CLOSE) {
            return SessionCloser.FIRST_SEED;
        }
        if (mutant == Mutant.RELAY_RENEWS_A_FROZEN_CLIENT || mutant == Mutant.RELAY_SERIALIZES_WRITES_BEHIND_READS) {
            return TwinScenario.FIRST_SEED;
        }
        if (AvailabilityMistakes.has(mutant) || mutant == Mutant.SYNC_WITHOUT_A_QUORUM) {
            return Deployment.FIRST_SEED;
        }
        return KeeperMistakes.has(mutant) ? KeeperScenario.FIRST_SEED : 1;
    }

    private static boolean needsForks(Mutant mutant) {
        return mutant == Mutant.BRANCHES_IGNORED || mutant == Mutant.BRANCHES_NOT_COMPARED;
    }

    private static boolean mayReveal(Mutant mutant, SimulationOptions options) {
        if (needsForks(mutant)) {
            return ForkScenario.isPartOf(options) && ForkScenario.kindOf(options) == ForkScenario.Kind.RIVAL_COPY;
        }
        if (KeeperMistakes.has(mutant)) {
            return KeeperScenario.isPartOf(options);
        }
        boolean dataLost = options.faults().contains(Fault.WIPE);
        Deployment deployment = Deployment.of(options);
        SingleFault fault = Availability.faultOf(options);
        Tampering tampering = RepairScenario.tampering(options);
        return switch (mutant) {
            case LOG_NOT_COMPARED_WITH_THE_DURABLE_POSITION, SCRUBBER_WRITES_NO_SNAPSHOT ->
                tampering == Tampering.FILE_DAMAGE;
            case REPAIR_LOSES_THE_MEMBERSHIP ->
                tampering == Tampering.FILE_DAMAGE && options.faults().contains(Fault.RECONFIG);
            case DIVERGENCE_DECIDED_WITHOUT_A_QUORUM, LEADER_EXEMPT_FROM_DIVERGENCE ->
                tampering == Tampering.DIVERGENCE && !deployment.isMixed();
            case COMMIT_OVERTAKES_SYNC,
                    CUMULATIVE_COMMIT_TO_APACHE,
                    CUMULATIVE_ACK_TO_APACHE,
                    REJECTED_REVALIDATION_OVERTAKES -> deployment.isMixed();
            case UNTRUSTED_GATEWAY_FORWARDS_A_CLIENT -> GatewayScenario.hasUntrustedGateway(options);
            case RELAY_RENEWS_A_FROZEN_CLIENT -> hasTwins(options, TwinScenario.Outage.FROZEN_CLIENTS);
            case RELAY_SERIALIZES_WRITES_BEHIND_READS -> hasTwins(options, TwinScenario.Outage.MIXED_READS);
            case MOVE_REPEATS_A_LISTING_IN_THE_PRESENT -> KeeperScenario.isPartOf(options);
            case CLIENT_XID_FORWARDED_WITHOUT_FENCING -> deployment.isMixed() && fault == SingleFault.XID_REUSED;
            case RESUMED_BEFORE_THE_MOVE_IS_APPLIED -> deployment.isMixed() && fault == SingleFault.SESSIONS_MOVE;
            case LEADER_WITHOUT_A_SUCCESSOR_STEPS_DOWN, CLIENTS_DISCONNECTED_IN_A_SHARED_OUTAGE ->
                fault == SingleFault.FOLLOWER_FAILS && !deployment.isMixed();
            case LAGGING_MEMBER_DROPPED_AT_ONCE ->
                fault == SingleFault.FOLLOWER_FAILS && Ensemble.hasSmallHistory(options);
            case APPLY_WAITS_FOR_THE_LOCAL_DISK -> fault == SingleFault.LEADER_DISK_STALLS;
            case STUCK_LOG_CALLED_ALIVE -> fault == SingleFault.LEADER_DISK_STALLS && Ensemble.hasSmallHistory(options);
            case SYNC_WITHOUT_A_QUORUM -> fault == SingleFault.LEADER_REPLACED_UNAWARE;
            case COMMIT_FLOOR_SAVED_BY_THE_LOG_THREAD -> fault == SingleFault.SLOW_DISKS;
            case STALLED_LEADER_ALWAYS_STEPS_DOWN -> fault == SingleFault.ALL_DISKS_STALL;
            case ELECTION_ENDS_LOCAL_SESSIONS -> deployment.hasLocalSessions() && fault == SingleFault.LEADER_DIES;
            case BARRIER_OF_A_CLOSED_CONNECTION_RELEASED -> deployment.hasLocalSessions() || deployment.isMixed();
            case READ_ONLY_MODE_ACCEPTS_ANY_CLIENT -> deployment.readOnlyMode();
            case UNREAD_ANSWERS_WITHOUT_COMMON_BOUND -> StalledReaders.takePartIn(options.seed());
            case LEASE_WITHOUT_A_QUORUM -> options.faults().contains(Fault.OLD_LEADER);
            // A learner slowly receives a long part of the log while the log is purged.
            case PURGE_NOT_NOTICED ->
                dataLost
                        && options.snapshotTransactions() < 20
                        && options.logSyncTransactions() > 0
                        && options.latency().usual() > 500;
            default -> !RecipeMistakes.has(mutant) || RecipeClients.takePartIn(options.seed());
        };
    }

    private static boolean hasTwins(SimulationOptions options, TwinScenario.Outage outage) {
        return TwinScenario.isPartOf(options) && options.seed() % 2 == 0 && TwinScenario.outageOf(options) == outage;
    }

    static String row(Mutant mutant, Found found) {
        return "| `" + mutant + "` | " + found.seed() + " | " + found.rule() + " |";
    }

    private static Matcher rowIn(String page, Mutant mutant) {
        return Pattern.compile("\\| `" + mutant + "` \\| ([0-9]+) \\| \\w+ \\|").matcher(page);
    }

    static String page() {
        try {
            return Files.readString(PAGE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
