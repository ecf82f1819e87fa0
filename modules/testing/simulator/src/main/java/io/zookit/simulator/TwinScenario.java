package io.zookit.simulator;

import io.zookit.member.state.SessionScope;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Checks that a gateway is no worse than a direct connection (invariant L23). Each member starts with a gateway client and its direct twin, which
 * have the same load and timeout, and then one outage or a series of random faults happens.
 */
final class TwinScenario {
    static final long FIRST_SEED = 450_000_000;

    private static final long TIMEOUT_MICROS = 1_000L * TwinClient.TIMEOUT_MILLIS;

    /** The outages. Even seeds take them in turn, and odd seeds inject random faults. */
    enum Outage {
        CRASH,
        PAUSE,
        DISK_STALL,
        CUT_OFF_FROM_PEERS,
        CUT_OFF_FROM_CLIENTS,
        SLOW_CLIENT_LINKS
    }

    private record Twins(TwinClient direct, TwinClient relayed) {}

    private final World world;
    private final Availability.Runner runner;
    private final RandomStream chance;
    private final int machine;
    private final List<Twins> pairs = new ArrayList<>();
    private String situation = "before the outage";

    TwinScenario(World world, Availability.Runner runner) {
        this.world = world;
        this.runner = runner;
        this.chance = world.chance.named("twins");
        // The machine of the first client, which random partitions affect.
        this.machine = world.options.servers();
    }

    /** Returns whether a run compares twins instead of injecting the single fault of {@link Availability}. */
    static boolean isPartOf(SimulationOptions options) {
        return GatewayScenario.isPartOf(options)
                && options.seed() >= FIRST_SEED
                && Deployment.of(options).sessionScope() != SessionScope.LOCAL;
    }

    /**
     * Runs the comparison on a healthy ensemble.
     *
     * @param randomFaults injects the faults of the run for a number of microseconds, and waits until the ensemble has recovered
     */
    void compare(List<SimulatedServer> members, LongConsumer randomFaults) {
        for (int first = 0; first < members.size(); first++) {
            TwinClient.Load load = chance.of(List.of(TwinClient.Load.values()));
            pairs.add(new Twins(
                    new TwinClient(world, machine, members, first, load, false),
                    new TwinClient(world, machine, members, first, load, true)));
        }
        settle();
        boolean random = world.options.seed() % 2 == 1;
        if (random) {
            long micros = chance.between(1, TIMEOUT_MICROS * 5 / 4);
            situation = "after random faults for " + micros / 1_000 + " ms";
            world.trace(0, "twins under random faults", 0, micros);
            randomFaults.accept(micros);
        } else {
            runOutage(members);
        }
        // Responses that the faults have delayed do not show that a session is still alive.
        runner.runUntil(() -> false, TIMEOUT_MICROS / 6);
        settle();
        pairs.forEach(twins -> compare(twins.direct(), twins.relayed(), random));
        clients().forEach(TwinClient::stop);
    }

    private void compare(TwinClient direct, TwinClient relayed, boolean random) {
        count("pairs", true);
        count("direct disconnected", direct.hasLostConnection());
        count("direct expired", direct.hasLostSession());
        count("gateway disconnected", relayed.hasLostConnection());
        count("gateway expired", relayed.hasLostSession());
        require(direct.hasLostSession() || !relayed.hasLostSession(), relayed, "has lost its session, unlike its twin");
        if (relayed.hasLostConnection() && !direct.hasLostConnection()) {
            // After a move, the twins are on different members, and meet different faults.
            require(random && relayed.hasMoved(), relayed, "has lost its connection, unlike its twin");
            count("only gateway disconnected", true);
        }
    }

    private void count(String outcome, boolean happened) {
        if (happened) {
            world.trace(0, "twins: " + outcome, 0, 0);
        }
    }

    private void runOutage(List<SimulatedServer> members) {
        Outage outage = Outage.values()[(int) (world.options.seed() / 2 % Outage.values().length)];
        boolean ofAll = chance.percent(35);
        List<SimulatedServer> victims = ofAll ? members : List.of(chance.of(members));
        // If no member served until shortly before a timeout, chance would decide which twin is in time.
        long micros = chance.between(1, ofAll ? TIMEOUT_MICROS / 2 : TIMEOUT_MICROS * 5 / 4);
        situation = "after " + outage + " of "
                + victims.stream().map(SimulatedServer::id).toList() + " for " + micros / 1_000 + " ms";
        world.trace(0, "twins " + outage, victims.size(), micros);
        victims.forEach(victim -> inject(outage, victim, micros));
        runner.runUntil(() -> false, micros);
        world.network.heal();
        victims.forEach(SimulatedServer::start);
    }

    private void inject(Outage outage, SimulatedServer victim, long micros) {
        ServerProcess process = Objects.requireNonNull(victim.process(), "the server is running");
        switch (outage) {
            case CRASH -> victim.crash(CrashMode.KEEPS_ALL);
            case PAUSE -> process.pause(micros);
            case DISK_STALL -> process.disk().stall(micros);
            case CUT_OFF_FROM_PEERS -> world.servers.forEach(peer -> partition(victim.machine(), peer.machine()));
            case CUT_OFF_FROM_CLIENTS -> partition(victim.machine(), machine);
            case SLOW_CLIENT_LINKS -> {
                world.network.slow(victim.machine(), machine, (int) chance.between(50, 400));
                world.network.slow(machine, victim.machine(), (int) chance.between(50, 400));
            }
        }
    }

    private void partition(int one, int other) {
        world.network.block(one, other);
        world.network.block(other, one);
    }

    /** Waits until each client is served, or has learned that its session has expired. */
    private void settle() {
        long start = world.agenda.nowMicros();
        runner.runUntil(() -> clients().allMatch(client -> client.isSettledSince(start)), 3 * TIMEOUT_MICROS);
        clients().forEach(client -> require(client.isSettledSince(start), client, "is not served"));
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
