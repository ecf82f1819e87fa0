package io.zookit.simulator;

import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Checks that a gateway is no worse than a direct connection (invariant L23), and keeps no frozen client alive. Each member starts with a gateway
 * client and its direct twin, which have the same load and timeout, and then one outage or a series of random faults happens.
 *
 * <p>In an outage, one member fails for up to 5/4 of the session timeout, or all for up to half of it. Other runs slow
 * all disks, freeze all clients, or compare the throughput. A third inject their random faults, reconfigurations and
 * leader transfers again. The gateways do not use the production {@code MemberTable}; those of the fault suite do.
 *
 * <p>The comparison has these exceptions:
 *
 * <ul>
 *   <li>Under random faults, a gateway client may lose its connection after a move.
 *   <li>With slow disks, it may time out if its twin comes within one sync of a timeout. It may also be disconnected after a move, if the direct
 *       client of its new member is disconnected too, or if that member leads and then pauses.
 *   <li>A direct client may have to wait for faster disks if a commit outlasts its connect timeout. The comparison starts with its first response.
 *       A gateway client may have to wait if a member lacks the heartbeat extension and starting a log file exceeds {@code syncLimit}.
 *   <li>With slow links, a gateway client may be disconnected if writes evict the changes that an accepted move needs.
 * </ul>
 */
final class TwinScenario {
    private static final int RANDOM_FAULTS_PERCENT = 33;

    private static final long TIMEOUT_MICROS = 1_000L * TwinClient.TIMEOUT_MILLIS;

    /** Covers the rounding of expiry, the delay of renewals and the spread of the latencies. */
    private static final long EXPIRY_SLACK_MICROS = TIMEOUT_MICROS / 6;

    private static final long SYNC_LIMIT_MICROS = 1_000L * Ensemble.TICK_MILLIS * Ensemble.SYNC_LIMIT_TICKS;
    private static final long SLOW_FORCE_MICROS_MAX = SYNC_LIMIT_MICROS * 2 / 5;

    /** The five syncs that start a log file must take less than half a tick, after which a leader with a full backlog steps down. */
    private static final long MIXED_FORCE_MICROS = 1_000L * Ensemble.TICK_MILLIS / 12;

    private static final int MIXED_RESPONSES = 100;

    /** The outages, of which a run without random faults draws one. */
    enum Outage {
        CRASH,
        PAUSE,
        DISK_STALL,
        CUT_OFF_FROM_PEERS,
        CUT_OFF_FROM_CLIENTS,
        SLOW_CLIENT_LINKS,
        /** All disks are slow while members pause, and further twins connect during that time. */
        SLOW_DISKS,
        /** All clients freeze permanently, and a member may pause during that time. */
        FROZEN_CLIENTS,
        /** No outage: the twins mix each kind of read with writes. */
        MIXED_READS
    }

    private record Twins(TwinClient direct, TwinClient relayed) {}

    private final World world;
    private final AvailabilityScenario.Runner runner;
    private final RandomStream random;
    private final int machine;
    private final List<Twins> pairs = new ArrayList<>();

    /** The gateway clients that had moved to a leader before it paused. It rejoins the ensemble later than the member of their twin. */
    private final List<TwinClient> movedToPausedLeader = new ArrayList<>();

    private String situation = "before the outage";

    TwinScenario(World world, AvailabilityScenario.Runner runner) {
        this.world = world;
        this.runner = runner;
        this.random = world.random.named("twins");
        // The machine of the first client, which random partitions affect.
        this.machine = world.options.servers();
    }

    /** Returns whether a run injects random faults in place of an outage. */
    static boolean hasRandomFaults(SimulationOptions options) {
        return options.choice("twin faults").percent(RANDOM_FAULTS_PERCENT);
    }

    /**
     * Runs the comparison on a healthy ensemble.
     *
     * @param randomFaults injects the faults of the run for a number of microseconds, and waits until the ensemble has recovered
     */
    void compare(List<SimulatedServer> members, LongConsumer randomFaults) {
        addPairs(members);
        settle();
        boolean withRandomFaults = hasRandomFaults(world.options);
        if (withRandomFaults) {
            long micros = random.between(1, TIMEOUT_MICROS * 5 / 4);
            situation = "after random faults for " + micros / 1_000 + " ms";
            world.trace(0, "twins under random faults", 0, micros);
            randomFaults.accept(micros);
        } else {
            Outage outage = outageOf(world.options);
            situation = "after " + outage;
            world.trace(0, "twins " + outage, 0, 0);
            switch (outage) {
                case SLOW_DISKS -> slowDisks(members);
                case MIXED_READS -> compareThroughput(members);
                case FROZEN_CLIENTS -> {
                    compareExpiry(members);
                    clients().forEach(TwinClient::stop);
                    return;
                }
                default -> runOutage(outage, members);
            }
        }
        // Responses that the faults have delayed do not show that a session is still alive.
        runner.runUntil(() -> false, TIMEOUT_MICROS / 6);
        settle();
        pairs.forEach(twins -> compare(twins.direct(), twins.relayed(), withRandomFaults));
        clients().forEach(TwinClient::stop);
    }

    /** Returns the outage of a run without random faults. */
    static Outage outageOf(SimulationOptions options) {
        return options.choice("outage").of(List.of(Outage.values()));
    }

    private void addPairs(List<SimulatedServer> members) {
        for (int first = 0; first < members.size(); first++) {
            TwinClient.Load load = random.of(List.of(TwinClient.Load.values()));
            pairs.add(new Twins(
                    new TwinClient(world, machine, members, first, load, false),
                    new TwinClient(world, machine, members, first, load, true)));
        }
    }

    private void slowDisks(List<SimulatedServer> members) {
        slowForces(members, random.between(SYNC_LIMIT_MICROS / 4, SLOW_FORCE_MICROS_MAX));
        for (int i = 0; i < 3; i++) {
            SimulatedServer victim = random.of(members);
            if (victim.leads()) {
                pairs.stream()
                        .map(Twins::relayed)
                        .filter(relayed -> relayed.hasMovedTo(victim))
                        .forEach(movedToPausedLeader::add);
            }
            process(victim).pause(random.between(SYNC_LIMIT_MICROS / 2, SYNC_LIMIT_MICROS * 3 / 4));
            runner.runUntil(() -> false, 2 * SYNC_LIMIT_MICROS);
        }
        addPairs(members);
        for (TwinClient client : awaitService()) {
            boolean isDirect = pairs.stream().map(Twins::direct).anyMatch(client::equals);
            require((isDirect && outlastsConnectTimeout(members)) || deposesLeaders(members), client, "is not served");
        }
        slowForces(members, 0);
    }

    /**
     * Returns whether a commit can take longer than a direct client waits for its session. It waits for the running log write and for its own, and
     * with small log files each of them may start a file.
     */
    private static boolean outlastsConnectTimeout(List<SimulatedServer> members) {
        return members.stream()
                .anyMatch(
                        member -> 2 * process(member).disk().longestLogTaskMicros() > TIMEOUT_MICROS / members.size());
    }

    /** Returns whether slow disks cause elections. Only supervised members allow a log write to exceed {@code syncLimit}. */
    private boolean deposesLeaders(List<SimulatedServer> members) {
        return !Failovers.areAllSupervised(world)
                && members.stream()
                        .anyMatch(member -> process(member).disk().longestLogTaskMicros() > SYNC_LIMIT_MICROS);
    }

    private static void slowForces(List<SimulatedServer> members, long micros) {
        members.forEach(member -> process(member).disk().slowLogForces(micros));
    }

    /** A session that expires on a direct connection also expires through a gateway. Only a move may delay that, because it restarts the timeout. */
    private void compareExpiry(List<SimulatedServer> members) {
        clients().forEach(TwinClient::freeze);
        if (random.coin()) {
            runner.runUntil(() -> false, random.between(1, TIMEOUT_MICROS * 7 / 8));
            process(random.of(members)).pause(random.between(1, SYNC_LIMIT_MICROS * 3 / 4));
        }
        runner.runUntil(() -> pairs.stream().allMatch(twins -> twins.direct().isExpired()), 3 * TIMEOUT_MICROS);
        pairs.forEach(twins -> require(twins.direct().isExpired(), twins.direct(), "has kept its session"));
        runner.runUntil(() -> false, EXPIRY_SLACK_MICROS);
        pairs.stream()
                .map(Twins::relayed)
                .forEach(relayed -> require(
                        relayed.isExpired() || relayed.hasMoved(), relayed, "has kept its session, unlike its twin"));
        runner.runUntil(() -> clients().allMatch(TwinClient::isExpired), TIMEOUT_MICROS * 3 / 4);
        clients().forEach(client -> require(client.isExpired(), client, "has kept its session long after its move"));
    }

    /** Through a gateway, each kind of read mixed with writes reaches 0.8 of the throughput of a direct connection. */
    private void compareThroughput(List<SimulatedServer> members) {
        slowForces(members, MIXED_FORCE_MICROS);
        Twins twins = random.of(pairs);
        for (ClientOperation read : TwinReads.ALL) {
            int directBefore = twins.direct().responses();
            int relayedBefore = twins.relayed().responses();
            twins.direct().mix(read);
            twins.relayed().mix(read);
            runner.runUntil(() -> twins.direct().responses() - directBefore >= MIXED_RESPONSES, TIMEOUT_MICROS);
            int direct = twins.direct().responses() - directBefore;
            int relayed = twins.relayed().responses() - relayedBefore;
            world.trace(0, "twins: throughput", direct, relayed);
            require(
                    relayed * 5 >= direct * 4,
                    twins.relayed(),
                    "got " + relayed + " responses with operation " + read.opCode() + ", and its twin " + direct);
        }
        twins.direct().mix(null);
        twins.relayed().mix(null);
        slowForces(members, 0);
    }

    private static ServerProcess process(SimulatedServer server) {
        return Objects.requireNonNull(server.process(), "the server is running");
    }

    private void compare(TwinClient direct, TwinClient relayed, boolean withRandomFaults) {
        count("pairs", true);
        count("direct disconnected", direct.hasLostConnection());
        count("direct expired", direct.hasLostSession());
        count("gateway disconnected", relayed.hasLostConnection());
        count("gateway expired", relayed.hasLostSession());
        require(direct.hasLostSession() || !relayed.hasLostSession(), relayed, "has lost its session, unlike its twin");
        if (relayed.hasLostConnection()
                && !direct.hasLostConnection()
                && !relayed.wasDisconnectedBeforeServiceOf(direct)) {
            // After a move, the twins are on different members, and get different faults. With slow disks, their last
            // responses can be one sync apart, and the twin that was served first times out first.
            boolean byChance = withRandomFaults
                    ? relayed.hasMoved()
                    : (outageOf(world.options) == Outage.SLOW_DISKS
                            && (relayed.timedOutJustBefore(direct, SLOW_FORCE_MICROS_MAX)
                                    || movedToPausedLeader.contains(relayed)
                                    || pairs.stream().map(Twins::direct).anyMatch(relayed::wasDisconnectedWith)));
            // The history is bounded, so writes can use up its margin while a replay crosses a slow link.
            boolean replayTooSlow = outageOf(world.options) == Outage.SLOW_CLIENT_LINKS && relayed.wasHistoryEvicted();
            require(byChance || replayTooSlow, relayed, "has lost its connection, unlike its twin");
            count("only gateway disconnected", true);
        }
    }

    private void count(String outcome, boolean happened) {
        if (happened) {
            world.trace(0, "twins: " + outcome, 0, 0);
        }
    }

    private void runOutage(Outage outage, List<SimulatedServer> members) {
        boolean ofAll = random.percent(35);
        List<SimulatedServer> victims = ofAll ? members : List.of(random.of(members));
        // If no member served until shortly before a timeout, chance would decide which twin is in time.
        long micros = random.between(1, ofAll ? TIMEOUT_MICROS / 2 : TIMEOUT_MICROS * 5 / 4);
        situation = "after " + outage + " of "
                + victims.stream().map(SimulatedServer::id).toList() + " for " + micros / 1_000 + " ms";
        victims.forEach(victim -> inject(outage, victim, micros));
        runner.runUntil(() -> false, micros);
        world.network.heal();
        victims.forEach(SimulatedServer::start);
    }

    private void inject(Outage outage, SimulatedServer victim, long micros) {
        ServerProcess process = process(victim);
        switch (outage) {
            case CRASH -> victim.crash(CrashMode.KEEPS_ALL);
            case PAUSE -> process.pause(micros);
            case DISK_STALL -> process.disk().stall(micros);
            case CUT_OFF_FROM_PEERS -> world.servers.forEach(peer -> partition(victim.machine(), peer.machine()));
            case CUT_OFF_FROM_CLIENTS -> partition(victim.machine(), machine);
            case SLOW_CLIENT_LINKS -> {
                world.network.slow(victim.machine(), machine, (int) random.between(50, 400));
                world.network.slow(machine, victim.machine(), (int) random.between(50, 400));
            }
            default -> throw new IllegalArgumentException(outage + " has no victim");
        }
    }

    private void partition(int one, int other) {
        world.network.block(one, other);
        world.network.block(other, one);
    }

    /** Waits until each client is served, or has learned that its session has expired. */
    private void settle() {
        awaitService().forEach(client -> require(false, client, "is not served"));
    }

    /** Like {@link #settle}, but returns the clients that are still waiting. */
    private List<TwinClient> awaitService() {
        long start = world.agenda.nowMicros();
        runner.runUntil(() -> clients().allMatch(client -> client.isSettledSince(start)), 3 * TIMEOUT_MICROS);
        return clients().filter(client -> !client.isSettledSince(start)).toList();
    }

    private Stream<TwinClient> clients() {
        return pairs.stream().flatMap(twins -> Stream.of(twins.direct(), twins.relayed()));
    }

    private void require(boolean holds, TwinClient client, String otherwise) {
        if (!holds) {
            throw new Violation("L23", situation + ", " + client + " " + otherwise + "; " + world.deployment);
        }
    }
}
