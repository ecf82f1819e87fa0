package io.zookit.simulator;

import io.zookit.simulator.world.Network;
import io.zookit.simulator.world.RandomStream;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a run, derived from a seed. Each seed disables some kinds of fault, which exposes bugs that those
 * faults would otherwise mask.
 *
 * @param seed the seed of all randomness
 * @param voters the number of voters: 1, 3 or 5
 * @param observers the number of observers
 * @param clients the number of clients
 * @param faults the enabled kinds of fault
 * @param features the optional parts of the run
 * @param faultMillis the average interval between faults
 * @param latency the network latency
 * @param syncMicros the typical duration of an fsync
 * @param logKilobytes the size of a log file
 * @param snapshotTransactions the number of transactions between snapshots
 * @param historyTransactions the number of transactions that a leader keeps in memory for learners
 * @param logSyncTransactions the most transactions sent to a learner from the log before a snapshot is preferred
 * @param encoded whether messages are encoded and decoded in transit
 * @param hashSalt the salt for the hash tables of the tree and watches, which must not affect the result
 * @param steps the number of steps in the fault phase
 * @param fixed the deployment of a scripted scenario, or {@code null} if the seed selects it
 */
public record SimulationOptions(
        long seed,
        int voters,
        int observers,
        int clients,
        Set<Fault> faults,
        Set<Feature> features,
        int faultMillis,
        Network.Latency latency,
        int syncMicros,
        int logKilobytes,
        int snapshotTransactions,
        int historyTransactions,
        int logSyncTransactions,
        boolean encoded,
        long hashSalt,
        int steps,
        @Nullable FixedDeployment fixed) {
    /** The kinds of fault. */
    public enum Fault {
        /** One server loses power and restarts later. */
        CRASH,
        /** All servers lose power at once. */
        CRASH_ALL,
        /** A server process is killed while its machine stays up. */
        KILL,
        /** The network is split into two sides. */
        PARTITION,
        /** The network is blocked in one direction. */
        ONE_WAY,
        /** Connections break. */
        CUT,
        /** One direction of a network link becomes slow. */
        SLOW,
        /** A server process pauses. */
        PAUSE,
        /** An fsync fails. */
        SYNC_ERROR,
        /** The disk is full. */
        DISK_FULL,
        /** A wall clock jumps. */
        CLOCK_JUMP,
        /** A client breaks its connection. */
        CLIENT_CUT,
        /** A disk stalls. */
        DISK_STALL,
        /**
         * The leader is isolated from the other servers and may detect the isolation later than they do. Clients can
         * still reach the leader.
         */
        OLD_LEADER,
        /**
         * A client's requests are delayed at a learner or in the network while the client reconnects elsewhere. The
         * leader may crash during that time.
         */
        STRANDED_REQUESTS,
        /** A server crashes and loses all its data. No other server is wiped until this one has caught up. */
        WIPE,
        /** The ensemble is reconfigured. Never combined with data loss, which a single voter cannot survive. */
        RECONFIG
    }

    /** Derives the options from a seed. */
    public static SimulationOptions of(long seed, int steps) {
        RandomStream random = new RandomStream(seed).named("options");
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (Fault fault : EnumSet.range(Fault.CRASH, Fault.CLIENT_CUT)) {
            if (random.percent(60)) {
                faults.add(fault);
            }
        }
        if (random.percent(40)) {
            faults.add(Fault.DISK_STALL);
        }
        if (random.percent(40)) {
            faults.add(Fault.OLD_LEADER);
        }
        if (random.percent(50)) {
            faults.add(Fault.STRANDED_REQUESTS);
        }
        if (random.percent(50)) {
            faults.add(Fault.WIPE);
        } else if (random.percent(70)) {
            faults.add(Fault.RECONFIG);
        }
        int size = random.below(10);
        int voters = size == 0 ? 1 : size < 8 ? 3 : 5;
        boolean fast = random.coin();
        return new SimulationOptions(
                seed,
                voters,
                random.below(3) == 0 ? 1 : 0,
                2 + random.below(4),
                faults,
                Feature.draw(seed, voters, faults),
                (int) random.between(40, 1200),
                fast ? new Network.Latency(50, 500, 20_000) : new Network.Latency(500, 8_000, 120_000),
                random.coin() ? 500 : 8_000,
                4 * (int) random.between(1, 3),
                snapshotTransactions(random),
                (int) random.between(2, 60),
                random.percent(50) ? 0 : 80,
                random.percent(10),
                0,
                steps,
                null);
    }

    /** In some runs, snapshots are so frequent that the log is purged while it is being sent to a learner. */
    private static int snapshotTransactions(RandomStream random) {
        return (int) (random.percent(8) ? random.between(5, 15) : random.between(20, 160));
    }

    /** Returns a copy with a different hash salt. */
    public SimulationOptions withHashSalt(long salt) {
        return changed(clients, faults, features, salt, steps);
    }

    /** Returns a copy with different faults. */
    public SimulationOptions withFaults(Set<Fault> others) {
        return changed(clients, others, features, hashSalt, steps);
    }

    /** Returns a copy with exactly these features and those that they imply. */
    public SimulationOptions withFeatures(Set<Feature> others) {
        Set<Feature> all = EnumSet.noneOf(Feature.class);
        for (Feature feature : others) {
            all.add(feature);
            all.addAll(feature.prerequisites());
        }
        return changed(clients, faults, all, hashSalt, steps);
    }

    /** Returns a copy with a different number of clients. */
    public SimulationOptions withClients(int others) {
        return changed(others, faults, features, hashSalt, steps);
    }

    /** Returns a copy with a different number of steps. */
    public SimulationOptions withSteps(int others) {
        return changed(clients, faults, features, hashSalt, others);
    }

    private SimulationOptions changed(
            int newClients, Set<Fault> newFaults, Set<Feature> newFeatures, long newHashSalt, int newSteps) {
        return new SimulationOptions(
                seed,
                voters,
                observers,
                newClients,
                newFaults,
                newFeatures,
                faultMillis,
                latency,
                syncMicros,
                logKilobytes,
                snapshotTransactions,
                historyTransactions,
                logSyncTransactions,
                encoded,
                newHashSalt,
                newSteps,
                fixed);
    }

    /** Returns whether the run has a feature. */
    public boolean has(Feature feature) {
        return features.contains(feature);
    }

    /** Returns the random stream for one choice of the run. The same name always yields the same stream. */
    RandomStream choice(String name) {
        return new RandomStream(seed).named(name);
    }

    /** Returns the total number of servers. */
    public int servers() {
        return voters + observers;
    }
}
