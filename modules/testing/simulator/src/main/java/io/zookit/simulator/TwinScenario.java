package io.zookit.simulator;

import io.zookit.pipeline.setup.SessionScope;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Checks that a gateway is no worse than a direct connection (invariant L23). Each member starts with a gateway client and its direct twin, which
 * have the same load and timeout, and then one outage happens.
 */
final class TwinScenario {
    static final long FIRST_SEED = 450_000_000;

    private static final long TIMEOUT_MICROS = 1_000L * TwinClient.TIMEOUT_MILLIS;

    /** The outages. Consecutive seeds take them in turn. */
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
        this.machine = world.options.servers() + world.options.clients();
    }

    /** Returns whether a run compares twins instead of injecting the single fault of {@link Availability}. */
    static boolean isPartOf(SimulationOptions options) {
        return GatewayScenario.isPartOf(options)
                && options.seed() >= FIRST_SEED
                && Deployment.of(options).sessionScope() != SessionScope.LOCAL;
    }

    /** Runs the comparison on a healthy ensemble. */
    void compare(List<SimulatedServer> members) {
        for (int first = 0; first < members.size(); first++) {
            TwinClient.Load load = chance.of(List.of(TwinClient.Load.values()));
            pairs.add(new Twins(
                    new TwinClient(world, machine, members, first, load, false),
                    new TwinClient(world, machine, members, first, load, true)));
        }
        settle();
        runOutage(members);
        settle();
        for (Twins twins : pairs) {
            require(
                    twins.direct().hasLostSession() || !twins.relayed().hasLostSession(),
                    twins.relayed(),
                    "has lost its session, unlike its twin");
            require(
                    twins.direct().hasLostConnection() || !twins.relayed().hasLostConnection(),
                    twins.relayed(),
                    "has lost its connection, unlike its twin");
            if (twins.direct().hasLostConnection() && !twins.relayed().hasLostConnection()) {
                world.trace(0, "twins differ", 0, 0);
            }
        }
        clients().forEach(TwinClient::stop);
    }

    private void runOutage(List<SimulatedServer> members) {
        Outage outage = Outage.values()[(int) (world.options.seed() % Outage.values().length)];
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
        // Responses that the outage has delayed do not show that a session is still alive.
        runner.runUntil(() -> false, TIMEOUT_MICROS / 6);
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
