package io.zookit.simulator;

import io.zookit.simulator.world.Chance;
import io.zookit.simulator.world.Network;
import java.util.EnumSet;
import java.util.Set;

/**
 * What a seed stands for. Every seed switches some faults off altogether, so that the bugs that hide behind another fault come to
 * light in the runs without it.
 *
 * @param seed the seed of all chance
 * @param voters servers that vote: 1, 3 or 5
 * @param observers servers that do not
 * @param clients clients
 * @param faults the kinds of fault there are
 * @param faultMillis how long it is from one fault to the next, on average
 * @param latency how long messages take
 * @param syncMicros how long the sync of a file usually takes
 * @param logKilobytes how large a file of the log is made
 * @param snapshotTransactions after how many transactions a snapshot is taken
 * @param historyTransactions how many transactions a leader keeps in memory for learners
 * @param logSyncTransactions how many transactions a learner may be sent from the log before a snapshot is thought cheaper
 * @param encoded whether messages go through their bytes on the way
 * @param hashSalt for the hash tables of tree and watches; must not change anything
 * @param steps how many steps with faults, before the world heals
 */
public record SimulationOptions(
        long seed,
        int voters,
        int observers,
        int clients,
        Set<Fault> faults,
        int faultMillis,
        Network.Latency latency,
        int syncMicros,
        int logKilobytes,
        int snapshotTransactions,
        int historyTransactions,
        int logSyncTransactions,
        boolean encoded,
        long hashSalt,
        int steps) {
    /** What goes wrong. */
    public enum Fault {
        /** One server loses power, and comes back later. */
        CRASH,
        /** All servers lose power at once. */
        CRASH_ALL,
        /** A server dies and leaves its machine running. */
        KILL,
        /** Nothing gets through between two sides. */
        PARTITION,
        /** Nothing gets through in one direction. */
        ONE_WAY,
        /** Connections break. */
        CUT,
        /** A direction becomes slow. */
        SLOW,
        /** A server stands still for a while. */
        PAUSE,
        /** The sync of a file fails. */
        SYNC_ERROR,
        /** The disk is full. */
        DISK_FULL,
        /** A clock is set. */
        CLOCK_JUMP,
        /** A client breaks its connection. */
        CLIENT_CUT,
        /** A disk does nothing for a while. */
        DISK_STALL,
        /** A leader is cut off from all other servers, and may hear of it later than they do; its clients still reach it. */
        OLD_LEADER,
        /** Requests of a client are stuck at a learner or in the network while the client moves on; the leader may die meanwhile. */
        STRANDED_REQUESTS,
        /** A server dies and loses all its data; never two before the first has everything again. */
        WIPE,
        /** The members change. Not together with losses: a single voter must not lose anything. */
        RECONFIG
    }

    /** The options of a seed. */
    public static SimulationOptions of(long seed, int steps) {
        Chance chance = new Chance(seed).named("options");
        Set<Fault> faults = EnumSet.noneOf(Fault.class);
        for (Fault fault : EnumSet.range(Fault.CRASH, Fault.CLIENT_CUT)) {
            if (chance.percent(60)) {
                faults.add(fault);
            }
        }
        // Later kinds have dice of their own, so that older seeds stay the stories they were.
        Chance later = new Chance(seed).named("later options");
        if (later.percent(40)) {
            faults.add(Fault.DISK_STALL);
        }
        if (later.percent(40)) {
            faults.add(Fault.OLD_LEADER);
        }
        Chance latest = new Chance(seed).named("latest options");
        if (latest.percent(50)) {
            faults.add(Fault.WIPE);
        } else if (latest.percent(70)) {
            faults.add(Fault.RECONFIG);
        }
        if (new Chance(seed).named("stranded requests").percent(50)) {
            faults.add(Fault.STRANDED_REQUESTS);
        }
        int size = chance.below(10);
        boolean fast = chance.coin();
        return new SimulationOptions(
                seed,
                size == 0 ? 1 : size < 8 ? 3 : 5,
                chance.below(3) == 0 ? 1 : 0,
                2 + chance.below(4),
                faults,
                (int) chance.between(40, 1200),
                fast ? new Network.Latency(50, 500, 20_000) : new Network.Latency(500, 8_000, 120_000),
                chance.coin() ? 500 : 8_000,
                4 * (int) chance.between(1, 3),
                snapshotTransactions(new Chance(seed).named("frequent snapshots"), (int) chance.between(20, 160)),
                (int) chance.between(2, 60),
                chance.percent(50) ? 0 : 80,
                chance.percent(10),
                0,
                steps);
    }

    /** In some runs they come so often that the log forgets what a learner is just being sent. */
    private static int snapshotTransactions(Chance often, int usual) {
        return often.percent(8) ? (int) often.between(5, 15) : usual;
    }

    /** The same with another salt for hash tables. */
    public SimulationOptions withHashSalt(long salt) {
        return changed(clients, faults, salt, steps);
    }

    /** The same with other faults. */
    public SimulationOptions withFaults(Set<Fault> others) {
        return changed(clients, others, hashSalt, steps);
    }

    /** The same with fewer or more clients. */
    public SimulationOptions withClients(int others) {
        return changed(others, faults, hashSalt, steps);
    }

    /** The same with another number of steps. */
    public SimulationOptions withSteps(int others) {
        return changed(clients, faults, hashSalt, others);
    }

    /** What the seed has decided stays, but for these. */
    private SimulationOptions changed(int newClients, Set<Fault> newFaults, long newHashSalt, int newSteps) {
        return new SimulationOptions(
                seed,
                voters,
                observers,
                newClients,
                newFaults,
                faultMillis,
                latency,
                syncMicros,
                logKilobytes,
                snapshotTransactions,
                historyTransactions,
                logSyncTransactions,
                encoded,
                newHashSalt,
                newSteps);
    }

    /** How many servers there are. */
    public int servers() {
        return voters + observers;
    }
}
