package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.pipeline.setup.SessionScope;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.Network;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks that the ensemble keeps serving (invariants L11 to L17). After the random faults have ended, this class injects
 * a single fault that the ensemble must tolerate, while one {@link Probe} uses each member. A closed connection does
 * not count as a response.
 */
final class Availability {

    /** The network latency during the single fault. It is far below every timeout, so it cannot cause an election. */
    static final Network.Latency LATENCY = new Network.Latency(50, 500, 3_000);

    private static final long SYNC_LIMIT_MICROS = 1_000L * Ensemble.TICK_MILLIS * Ensemble.SYNC_LIMIT_TICKS;

    /** The time within which a request completes if no fault affects it. */
    private static final long RESPONSE_MICROS_MAX = SYNC_LIMIT_MICROS / 4;

    /** The time within which a request completes if it has to wait for an election or for slow disks. */
    private static final long DELAYED_MICROS_MAX = 5_000_000;

    private static final int SLOW_WRITES = 8;
    private static final int MOVES = 8;

    /** Advances the simulation. */
    interface Runner {

        /** Runs until a condition holds or the time has passed, and returns whether the condition holds. */
        boolean runUntil(BooleanSupplier condition, long microsMax);
    }

    /** The faults that an ensemble must tolerate. */
    enum SingleFault {
        FOLLOWER_FAILS,
        LEADER_PAUSES,
        LEADER_DIES,
        LEADER_TRANSFER,
        SLOW_DISKS,
        LEADER_DISK_STALLS,
        ALL_DISKS_STALL,
        SESSIONS_MOVE,
        MEMBER_ISOLATED
    }

    private final World world;
    private final Runner runner;
    private final RandomStream chance;
    private final List<Probe> probes = new ArrayList<>();

    /** The invariant that the current fault tests, and the fault, for failure messages. */
    private String rule = "L11";

    private String situation = "after the faults have ended";

    Availability(World world, Runner runner) {
        this.world = world;
        this.runner = runner;
        this.chance = world.chance.named("availability");
    }

    /** Checks that each member completes a write. Its client retries, because an election may still be due (L11). */
    void writeOnEveryMember(Supplier<List<SimulatedServer>> members, long microsMax) {
        members.get().forEach(server -> probes.add(new Probe(world, server, false)));
        Predicate<Probe> done =
                probe -> probe.completedWrites() > 0 || !members.get().contains(probe.server());
        runner.runUntil(
                () -> {
                    probes.stream().filter(Probe::isReady).filter(done.negate()).forEach(Probe::write);
                    return probes.stream().allMatch(done);
                },
                microsMax);
        require(probes, done, "completes no write");
        stopProbes();
    }

    /** Returns the fault that a run injects if its final membership has at least three voters. */
    static SingleFault faultOf(SimulationOptions options) {
        Deployment deployment = Deployment.of(options);
        List<SingleFault> faults = new ArrayList<>(List.of(SingleFault.values()));
        if (deployment.sessionScope() == SessionScope.LOCAL) {
            faults.remove(SingleFault.SESSIONS_MOVE);
        }
        if (!deployment.readOnlyMode()) {
            faults.remove(SingleFault.MEMBER_ISOLATED);
        }
        return new RandomStream(options.seed()).named("single fault").of(faults);
    }

    /** Returns whether this run injects a single fault. */
    boolean injectsFault() {
        return world.options.seed() >= Deployment.FIRST_SEED
                && world.checkers.members().now().voters().size() >= 3;
    }

    /** Injects the run's fault into a healthy ensemble, checks its effect on clients, and ends it. */
    void injectFault(List<SimulatedServer> members) {
        SingleFault fault = faultOf(world.options);
        rule = "L12";
        situation = "without a fault";
        members.forEach(server -> probes.add(new Probe(world, server, false)));
        await(probes, RESPONSE_MICROS_MAX);
        if (world.deployment.sessionScope() != SessionScope.LOCAL) {
            probes.stream()
                    .filter(probe -> fault == SingleFault.SESSIONS_MOVE || chance.coin())
                    .forEach(Probe::createEphemeral);
        }
        complete(probes, Probe::write, RESPONSE_MICROS_MAX);

        situation = "during the fault " + fault;
        SimulatedServer leader = leader();
        world.trace(leader.id(), "single fault " + fault, 0, 0);
        switch (fault) {
            case FOLLOWER_FAILS -> failFollower(leader);
            case LEADER_PAUSES, LEADER_DIES, LEADER_TRANSFER -> replaceLeader(leader, fault);
            case SLOW_DISKS -> slowDisks();
            case LEADER_DISK_STALLS -> stallLeaderDisk(leader);
            case ALL_DISKS_STALL -> stallAllDisks();
            case SESSIONS_MOVE -> moveSessions(members);
            case MEMBER_ISOLATED -> isolateForReadOnlyMode(chance.of(members));
        }
        stopProbes();
        world.network.heal();
        for (SimulatedServer server : world.servers) {
            server.start();
            process(server).resume();
            process(server).disk().calm();
        }
    }

    // ---- faults

    /** The failure of one follower does not affect the clients of the other members (L12). */
    private void failFollower(SimulatedServer leader) {
        SimulatedServer victim = chance.of(otherVoters(leader));
        List<Probe> healthy =
                probes(server -> server != victim && process(server).node().upstream() != victim.id());
        switch (chance.below(4)) {
            case 0 -> victim.crash(CrashMode.KEEPS_ALL);
            case 1 -> process(victim).pause(DELAYED_MICROS_MAX);
            case 2 -> process(victim).disk().stall(DELAYED_MICROS_MAX);
            default -> isolate(victim);
        }
        for (int i = 0; i < 6; i++) {
            complete(healthy, Probe::write, RESPONSE_MICROS_MAX);
            complete(healthy, Probe::sync, RESPONSE_MICROS_MAX);
            runFor(SYNC_LIMIT_MICROS / 3);
        }
        requireConnections(healthy);
    }

    /**
     * A short pause, the death or a transfer of the leader ends no session on a running member. Among Zookit members it
     * also closes no connection to the other members (L13).
     */
    private void replaceLeader(SimulatedServer leader, SingleFault fault) {
        rule = "L13";
        probes.stream().filter(probe -> chance.coin()).forEach(Probe::write);
        runFor(chance.between(0, 2_000));
        switch (fault) {
            case LEADER_PAUSES -> process(leader).pause(chance.between(1, SYNC_LIMIT_MICROS * 3 / 4));
            case LEADER_DIES -> leader.crash(CrashMode.KEEPS_ALL);
            default ->
                process(leader)
                        .member()
                        .transferLeadership(
                                chance.of(otherVoters(leader)).id(),
                                result -> world.trace(leader.id(), "transfer " + result, 0, 0));
        }
        runFor(2 * SYNC_LIMIT_MICROS);
        boolean elected = !leader.leads();
        List<Probe> running = probes(SimulatedServer::isUp);
        await(running, DELAYED_MICROS_MAX);
        complete(running, Probe::write, DELAYED_MICROS_MAX);
        if (!world.deployment.isMixed() || !elected) {
            require(running, probe -> probe.lostSessions() == 0, "has lost its session");
            requireConnections(probes(server -> server != leader));
        }
    }

    /** Disks that sync within {@code syncLimit} slow writes down, but cause no election and no disconnection (L14). */
    private void slowDisks() {
        rule = "L14";
        long forceMicros = chance.between(SYNC_LIMIT_MICROS / 4, SYNC_LIMIT_MICROS * 2 / 5);
        situation += " (" + forceMicros / 1_000 + " ms for each fsync)";
        probes.forEach(probe -> process(probe.server()).disk().slowLogForces(forceMicros));
        for (int i = 0; i < SLOW_WRITES; i++) {
            complete(List.of(chance.of(probes)), Probe::write, DELAYED_MICROS_MAX);
            requireConnections(probes);
        }
    }

    /** While only the leader's disk is stalled, writes and syncs complete at its followers (L15). */
    private void stallLeaderDisk(SimulatedServer leader) {
        rule = "L15";
        List<Probe> followers = probes(otherVoters(leader)::contains);
        process(leader).disk().stall(DELAYED_MICROS_MAX);
        complete(List.of(chance.of(followers)), Probe::write, RESPONSE_MICROS_MAX);
        complete(followers, Probe::sync, RESPONSE_MICROS_MAX);
        requireConnections(followers);
    }

    /** While all disks are stalled and a write is pending, the other clients' reads and pings continue (L16). */
    private void stallAllDisks() {
        rule = "L16";
        long stallMicros = chance.between(SYNC_LIMIT_MICROS / 2, 3 * SYNC_LIMIT_MICROS);
        long endMicros = world.agenda.nowMicros() + stallMicros;
        probes.forEach(probe -> process(probe.server()).disk().stall(stallMicros));
        Probe writer = chance.of(probes);
        List<Probe> readers = probes(server -> server != writer.server());
        writer.write();
        while (world.agenda.nowMicros() < endMicros) {
            complete(readers, Probe::read, RESPONSE_MICROS_MAX);
            runFor(RESPONSE_MICROS_MAX);
        }
        complete(probes, Probe::write, DELAYED_MICROS_MAX);
        requireConnections(probes);
    }

    /** A session that resumes on another member stays connected there, even if that member's disk is slower (L12). */
    private void moveSessions(List<SimulatedServer> members) {
        members.stream()
                .filter(server -> !server.leads() && chance.coin())
                .forEach(server -> process(server).disk().slowLogForces(RESPONSE_MICROS_MAX / 20));
        for (int i = 0; i < MOVES; i++) {
            probes.forEach(probe -> probe.moveTo(chance.of(members)));
            await(probes, DELAYED_MICROS_MAX);
            complete(probes, Probe::write, DELAYED_MICROS_MAX);
            requireConnections(probes);
        }
    }

    /** An isolated member serves reads in read-only mode (L17). */
    private void isolateForReadOnlyMode(SimulatedServer victim) {
        rule = "L17";
        stopProbes();
        isolate(victim);
        runFor(2 * SYNC_LIMIT_MICROS);
        probes.add(new Probe(world, victim, true));
        await(probes, DELAYED_MICROS_MAX);
        require(probes, Probe::isReadOnly, "is not in read-only mode");
        complete(probes, Probe::read, RESPONSE_MICROS_MAX);
    }

    private void isolate(SimulatedServer victim) {
        for (SimulatedServer other : world.servers) {
            world.network.block(victim.machine(), other.machine());
            world.network.block(other.machine(), victim.machine());
        }
    }

    // ---- checks

    /** Sends a request from each of the probes, and requires that all succeed in time on their connections. */
    private void complete(List<Probe> chosen, Consumer<Probe> request, long microsMax) {
        int lostBefore = lostConnections(chosen);
        require(chosen, Probe::isConnected, "is disconnected");
        chosen.forEach(request);
        await(chosen, microsMax);
        if (lostConnections(chosen) != lostBefore) {
            requireConnections(chosen);
        }
        require(chosen, probe -> probe.lastError() == ErrorCode.OK, "has a failed request");
    }

    private static int lostConnections(List<Probe> chosen) {
        return chosen.stream().mapToInt(Probe::lostConnections).sum();
    }

    /** Waits until the probes are connected and have all their responses. */
    private void await(List<Probe> chosen, long microsMax) {
        if (!runner.runUntil(() -> chosen.stream().allMatch(Probe::isIdle), microsMax)) {
            require(chosen, Probe::isIdle, "has no response after " + microsMax / 1_000 + " ms");
        }
    }

    private void requireConnections(List<Probe> chosen) {
        require(chosen, probe -> probe.lostSessions() == 0, "has lost its session");
        require(chosen, probe -> probe.lostConnections() == 0, "has lost its connection");
    }

    private void require(List<Probe> chosen, Predicate<Probe> condition, String otherwise) {
        for (Probe probe : chosen) {
            if (!condition.test(probe)) {
                throw new Violation(rule, situation + ", " + probe + " " + otherwise + "; " + world.deployment);
            }
        }
    }

    private void runFor(long micros) {
        runner.runUntil(() -> false, micros);
    }

    private void stopProbes() {
        probes.forEach(Probe::stop);
        probes.clear();
    }

    private List<Probe> probes(Predicate<SimulatedServer> of) {
        return probes.stream().filter(probe -> of.test(probe.server())).toList();
    }

    private SimulatedServer leader() {
        return world.servers.stream()
                .filter(SimulatedServer::leads)
                .findFirst()
                .orElseThrow(() -> new Violation(rule, "the leader has stepped down " + situation));
    }

    private List<SimulatedServer> otherVoters(SimulatedServer leader) {
        return world.servers.stream()
                .filter(server -> server != leader && server.isVoter())
                .toList();
    }

    private static ServerProcess process(SimulatedServer server) {
        return Objects.requireNonNull(server.process(), "the server is running");
    }
}
