package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.Network;
import io.zookit.simulator.world.RandomStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks that the ensemble keeps serving (invariants L3 and L11 to L18, L20 and L21). After the random faults have ended, this class injects
 * a single fault that the ensemble must tolerate, while one {@link AvailabilityProbe} uses each member. A closed connection does
 * not count as a response.
 */
final class AvailabilityScenario {

    /** The network latency during the single fault. It is far below every timeout, so it cannot cause an election. */
    static final Network.Latency LATENCY = new Network.Latency(50, 500, 3_000);

    private static final long SYNC_LIMIT_MICROS = 1_000L * Ensemble.TICK_MILLIS * Ensemble.SYNC_LIMIT_TICKS;

    /** The time within which a request completes if no fault affects it. */
    private static final long RESPONSE_MICROS_MAX = SYNC_LIMIT_MICROS / 4;

    /** The time within which a request completes if it has to wait for an election or for slow disks. */
    private static final long DELAYED_MICROS_MAX = 5_000_000;

    private static final int SLOW_WRITES = 12;
    private static final int BACKLOG_WRITES = 30;
    private static final int MOVES = 8;
    private static final int LARGE_WRITES = 4;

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
        LEADER_REPLACED_UNAWARE,
        SLOW_DISKS,
        LEADER_DISK_STALLS,
        ALL_DISKS_STALL,
        SESSIONS_MOVE,
        XID_REUSED,
        MEMBER_ISOLATED;

        /** Returns whether the fault needs sessions that can resume on another member. */
        boolean movesSessions() {
            return this == SESSIONS_MOVE || this == XID_REUSED;
        }
    }

    private final World world;
    private final Runner runner;
    private final RandomStream random;
    private final List<AvailabilityProbe> probes = new ArrayList<>();

    /** The invariant that the current fault tests, and the fault, for failure messages. */
    private String rule = "L11";

    private String situation = "after the faults have ended";

    AvailabilityScenario(World world, Runner runner) {
        this.world = world;
        this.runner = runner;
        this.random = world.random.named("availability");
    }

    /** Checks that each member completes a write. Its client retries, because an election may still be due (L11). */
    void writeOnEveryMember(Supplier<List<SimulatedServer>> members, long microsMax) {
        members.get().forEach(server -> probes.add(new AvailabilityProbe(world, server, false)));
        writeUntil(
                probes, probe -> probe.completedWrites() > 0 || !members.get().contains(probe.server()), microsMax);
        stopProbes();
    }

    /** Returns the fault that a run injects if its final membership has at least three voters. */
    static SingleFault faultOf(SimulationOptions options) {
        Deployment deployment = Deployment.of(options);
        List<SingleFault> faults = new ArrayList<>(List.of(SingleFault.values()));
        if (deployment.sessionScope() == SessionScope.LOCAL) {
            faults.removeIf(SingleFault::movesSessions);
        }
        if (!deployment.readOnlyMode()) {
            faults.remove(SingleFault.MEMBER_ISOLATED);
        }
        return options.choice("single fault").of(faults);
    }

    /** Returns whether this run injects a single fault, or the outage of {@link TwinScenario}. */
    boolean injectsFault() {
        return (world.options.has(Feature.SINGLE_FAULT) || world.options.has(Feature.TWINS))
                && world.checkers.members().now().voters().size() >= 3;
    }

    /** Injects the run's fault into a healthy ensemble, checks its effect on clients, and ends it. */
    void injectFault(List<SimulatedServer> members) {
        SingleFault fault = faultOf(world.options);
        rule = "L12";
        situation = "without a fault";
        members.forEach(server -> probes.add(new AvailabilityProbe(world, server, false)));
        await(probes, RESPONSE_MICROS_MAX);
        if (world.deployment.sessionScope() != SessionScope.LOCAL) {
            probes.stream()
                    .filter(probe -> fault.movesSessions() || random.coin())
                    .forEach(AvailabilityProbe::createEphemeral);
        }
        complete(probes, AvailabilityProbe::write, RESPONSE_MICROS_MAX);

        situation = "during the fault " + fault;
        SimulatedServer leader = leader();
        world.trace(leader.id(), "single fault " + fault, 0, 0);
        switch (fault) {
            case FOLLOWER_FAILS -> failFollower(leader);
            case LEADER_PAUSES, LEADER_DIES, LEADER_TRANSFER -> replaceLeader(leader, fault);
            case LEADER_REPLACED_UNAWARE -> replaceLeaderUnaware(leader);
            case SLOW_DISKS -> slowDisks();
            case LEADER_DISK_STALLS -> stallLeaderDisk(leader);
            case ALL_DISKS_STALL -> stallAllDisks();
            case SESSIONS_MOVE -> moveSessions(members);
            case XID_REUSED -> reuseXid(leader);
            case MEMBER_ISOLATED -> isolateForReadOnlyMode(random.of(members));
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
        SimulatedServer victim = random.of(otherVoters(leader));
        List<AvailabilityProbe> healthy =
                probes(server -> server != victim && process(server).node().upstream() != victim.id());
        if (world.options.has(Feature.SMALL_HISTORY)) {
            writeLargeValues(victim);
        }
        rule = "L12";
        switch (random.below(4)) {
            case 0 -> victim.crash(CrashMode.KEEPS_ALL);
            case 1 -> process(victim).pause(DELAYED_MICROS_MAX);
            case 2 -> process(victim).disk().stall(DELAYED_MICROS_MAX);
            default -> isolate(victim);
        }
        for (int i = 0; i < 6; i++) {
            complete(healthy, AvailabilityProbe::write, RESPONSE_MICROS_MAX);
            complete(healthy, AvailabilityProbe::sync, RESPONSE_MICROS_MAX);
            runFor(SYNC_LIMIT_MICROS / 3);
        }
        requireConnections(healthy);
        if (!victim.isUp() && otherVoters(leader).size() == 2 && Failovers.allSendHeartbeats(world)) {
            loseLastFollower(leader);
        }
    }

    /** Writes above the limit for a learner's lag disconnect no voter, even one that is briefly delayed (L20). */
    private void writeLargeValues(SimulatedServer delayed) {
        rule = "L20";
        List<AvailabilityProbe> writer = probes(SimulatedServer::leads);
        if (!world.options.has(Feature.OBSERVER_MASTERS)) {
            process(delayed).pause(1_000L * Ensemble.TICK_MILLIS / 4);
            for (int i = 0; i < LARGE_WRITES; i++) {
                complete(writer, probe -> probe.writeBytes(Ensemble.SMALL_LINK_BYTES_MAX + 1), DELAYED_MICROS_MAX);
            }
            complete(probes, AvailabilityProbe::write, DELAYED_MICROS_MAX);
            requireConnections(probes);
        }
    }

    /** While one of three voters is down, the leader keeps its clients through a pause and a restart of the other follower (L21). */
    private void loseLastFollower(SimulatedServer leader) {
        rule = "L21";
        SimulatedServer last = otherVoters(leader).stream()
                .filter(SimulatedServer::isUp)
                .findFirst()
                .orElseThrow();
        List<AvailabilityProbe> clients = probes(server -> server == leader);
        process(last).pause(SYNC_LIMIT_MICROS * 3 / 4);
        runFor(SYNC_LIMIT_MICROS * 2 / 3);
        require(clients, probe -> leader.leads(), "has lost its leader");
        complete(clients, AvailabilityProbe::write, DELAYED_MICROS_MAX);
        if (!world.deployment.readOnlyMode()) {
            last.crash(CrashMode.KEEPS_ALL);
            runFor(1_000L * world.deployment.ensembleOptions(world.options).leaderWaitMillis() + SYNC_LIMIT_MICROS);
            requireConnections(clients);
            last.start();
            int writesBefore = clients.get(0).completedWrites();
            writeUntil(clients, probe -> probe.completedWrites() > writesBefore, DELAYED_MICROS_MAX);
        }
    }

    /**
     * A short pause, the death or a transfer of the leader ends no session on a running member. Among Zookit members it
     * also closes no connection to the other voters (L13), unless that voter rejoins the same leader or the election outlasts the clients'
     * wait for a leader. Local sessions may end if read-only mode is enabled.
     */
    private void replaceLeader(SimulatedServer leader, SingleFault fault) {
        rule = "L13";
        Map<SimulatedServer, Integer> disruptionsBefore = otherVoters(leader).stream()
                .collect(Collectors.toMap(server -> server, AvailabilityScenario::disruptiveElections));
        probes.stream().filter(probe -> random.coin()).forEach(AvailabilityProbe::write);
        runFor(random.between(0, 2_000));
        switch (fault) {
            case LEADER_PAUSES -> process(leader).pause(random.between(1, SYNC_LIMIT_MICROS * 3 / 4));
            case LEADER_DIES -> leader.crash(CrashMode.KEEPS_ALL);
            default ->
                process(leader)
                        .member()
                        .transferLeadership(
                                random.of(otherVoters(leader)).id(),
                                result -> world.trace(leader.id(), "transfer " + result, 0, 0));
        }
        runFor(2 * SYNC_LIMIT_MICROS);
        List<AvailabilityProbe> running = probes(SimulatedServer::isUp);
        await(running, DELAYED_MICROS_MAX);
        complete(running, AvailabilityProbe::write, DELAYED_MICROS_MAX);
        // A slow election can start read-only mode, whose end also ends the local sessions.
        if (!world.deployment.readOnlyMode() || world.deployment.sessionScope() == SessionScope.GLOBAL) {
            require(running, probe -> probe.lostSessions() == 0, "has lost its session");
        }
        if (!world.deployment.isMixed()) {
            // An observer may try to connect to the former leader until its clients' wait is over, or lack session
            // fencing.
            requireConnections(probes(server -> disruptionsBefore.containsKey(server)
                    && disruptionsBefore.get(server) == disruptiveElections(server)));
        }
    }

    private static int disruptiveElections(SimulatedServer server) {
        return process(server).replica().disruptiveElections();
    }

    /** A leader that was replaced during a pause completes no sync, although its leases are still valid (I20). */
    private void replaceLeaderUnaware(SimulatedServer leader) {
        rule = "L13";
        AvailabilityProbe writer = random.of(probes(otherVoters(leader)::contains));
        List<AvailabilityProbe> stale = probes(server -> server == leader);
        int writesBefore = writer.completedWrites();
        isolate(leader);
        process(leader).pause(DELAYED_MICROS_MAX);
        writeUntil(List.of(writer), probe -> probe.completedWrites() > writesBefore, DELAYED_MICROS_MAX * 4 / 5);
        stale.forEach(AvailabilityProbe::sync);
        runFor(2 * LATENCY.most());
        process(leader).resume();
        runFor(RESPONSE_MICROS_MAX);
        rule = "I20";
        require(stale, probe -> probe.syncedZxid() >= writer.lastZxid(), "has missed a write despite a sync");
    }

    /**
     * Disks that sync within {@code syncLimit} slow writes down, but cause no election and no disconnection. No bookkeeping delays the log (L14).
     * With a member that lacks the heartbeat extension, the check ends when starting a log file exceeds {@code syncLimit}.
     */
    private void slowDisks() {
        rule = "L14";
        long forceMicros = random.between(SYNC_LIMIT_MICROS / 8, SYNC_LIMIT_MICROS * 2 / 5);
        situation += " (" + forceMicros / 1_000 + " ms for each fsync)";
        probes.forEach(probe -> process(probe.server()).disk().slowLogForces(forceMicros));
        int valuesBefore = valuesSavedByLogThreads();
        // Starting a new log file takes several fsyncs. Only supervised members allow those to exceed the limit.
        boolean supervised = Failovers.areAllSupervised(world);
        BooleanSupplier exceedsLimit = () -> !supervised
                && probes.stream()
                        .anyMatch(probe -> process(probe.server()).disk().longestLogTaskMicros() + forceMicros
                                > SYNC_LIMIT_MICROS * 9 / 10);
        for (int i = 0; i < SLOW_WRITES && !exceedsLimit.getAsBoolean(); i++) {
            AvailabilityProbe writer = random.of(probes);
            int writesBefore = writer.completedWrites();
            Predicate<AvailabilityProbe> done =
                    probe -> probe.completedWrites() > writesBefore || exceedsLimit.getAsBoolean();
            writeUntil(List.of(writer), done, DELAYED_MICROS_MAX);
            requireConnections(probes);
            if (valuesSavedByLogThreads() != valuesBefore) {
                throw new Violation(rule, situation + ", a log thread has delayed its log to save a value");
            }
        }
    }

    private int valuesSavedByLogThreads() {
        return probes.stream()
                .mapToInt(probe -> process(probe.server()).valuesSavedByLogThread())
                .sum();
    }

    /** While only the leader's disk is stalled, writes and syncs complete at its followers (L15). If the leader then
     * cannot keep any more transactions in memory, it steps down and writes continue (L3). */
    private void stallLeaderDisk(SimulatedServer leader) {
        rule = "L15";
        List<AvailabilityProbe> followers = probes(otherVoters(leader)::contains);
        process(leader).disk().stall(DELAYED_MICROS_MAX);
        complete(List.of(random.of(followers)), AvailabilityProbe::write, RESPONSE_MICROS_MAX);
        complete(followers, AvailabilityProbe::sync, RESPONSE_MICROS_MAX);
        requireConnections(followers);
        rule = "L3";
        writeUntil(followers, probe -> probe.completedWrites() > BACKLOG_WRITES, DELAYED_MICROS_MAX * 4 / 5);
    }

    /** While all disks are stalled and a write is pending, the other clients' reads and pings continue (L16). */
    private void stallAllDisks() {
        rule = "L16";
        long stallMicros = random.between(SYNC_LIMIT_MICROS / 2, 3 * SYNC_LIMIT_MICROS);
        long endMicros = world.agenda.nowMicros() + stallMicros;
        probes.forEach(probe -> process(probe.server()).disk().stall(stallMicros));
        AvailabilityProbe writer = random.of(probes);
        List<AvailabilityProbe> readers = probes(server -> server != writer.server());
        writer.write();
        while (world.agenda.nowMicros() < endMicros) {
            complete(readers, AvailabilityProbe::read, RESPONSE_MICROS_MAX);
            runFor(RESPONSE_MICROS_MAX);
        }
        complete(probes, AvailabilityProbe::write, DELAYED_MICROS_MAX);
        requireConnections(probes);
    }

    /** A session that resumes on another member stays connected there, even if that member's disk is slower (L12). */
    private void moveSessions(List<SimulatedServer> members) {
        members.stream()
                .filter(server -> !server.leads() && random.coin())
                .forEach(server -> process(server).disk().slowLogForces(RESPONSE_MICROS_MAX / 20));
        for (int i = 0; i < MOVES; i++) {
            probes.forEach(probe -> probe.moveTo(random.of(members)));
            await(probes, DELAYED_MICROS_MAX);
            complete(probes, AvailabilityProbe::write, DELAYED_MICROS_MAX);
            requireConnections(probes);
        }
    }

    /**
     * A session has a write with the same xid pending on two members, because its client has abandoned a connection.
     * The write of the current connection gets its own result, whichever reaches the leader first (L18).
     */
    private void reuseXid(SimulatedServer leader) {
        rule = "L18";
        List<AvailabilityProbe> client = List.of(random.of(probes));
        AvailabilityProbe probe = client.get(0);
        List<SimulatedServer> followers = otherVoters(leader);
        for (int i = 0; i < 2; i++) {
            SimulatedServer first = followers.get(i);
            SimulatedServer second = followers.get(1 - i);
            probe.moveTo(first);
            await(client, RESPONSE_MICROS_MAX);
            world.network.block(first.machine(), leader.machine());
            probe.setData();
            runFor(2 * LATENCY.most());
            probe.abandonFor(second);
            await(client, RESPONSE_MICROS_MAX);
            if (i == 0) {
                world.network.block(second.machine(), leader.machine());
            }
            probe.write();
            runFor(4 * LATENCY.most());
            world.network.unblock(first.machine(), leader.machine());
            runFor(4 * LATENCY.most());
            world.network.unblock(second.machine(), leader.machine());
            complete(client, AvailabilityProbe::write, RESPONSE_MICROS_MAX);
        }
        requireConnections(probes);
    }

    /** An isolated member serves reads in read-only mode (L17). */
    private void isolateForReadOnlyMode(SimulatedServer victim) {
        rule = "L17";
        stopProbes();
        isolate(victim);
        runFor(2 * SYNC_LIMIT_MICROS);
        probes.add(new AvailabilityProbe(world, victim, true));
        await(probes, DELAYED_MICROS_MAX);
        require(probes, AvailabilityProbe::isReadOnly, "is not in read-only mode");
        complete(probes, AvailabilityProbe::read, RESPONSE_MICROS_MAX);
    }

    private void isolate(SimulatedServer victim) {
        for (SimulatedServer other : world.servers) {
            world.network.block(victim.machine(), other.machine());
            world.network.block(other.machine(), victim.machine());
        }
    }

    // ---- checks

    /** Sends a request from each of the probes, and requires that all succeed in time on their connections. */
    private void complete(List<AvailabilityProbe> chosen, Consumer<AvailabilityProbe> request, long microsMax) {
        int lostBefore = lostConnections(chosen);
        require(chosen, AvailabilityProbe::isConnected, "is disconnected");
        chosen.forEach(request);
        await(chosen, microsMax);
        if (lostConnections(chosen) != lostBefore) {
            requireConnections(chosen);
        }
        require(chosen, probe -> probe.lastError() == ErrorCode.OK, "has a failed request");
    }

    /** Lets each of the probes write, on as many connections as it takes, until it is done. */
    private void writeUntil(List<AvailabilityProbe> chosen, Predicate<AvailabilityProbe> done, long microsMax) {
        runner.runUntil(
                () -> {
                    chosen.stream()
                            .filter(AvailabilityProbe::isReady)
                            .filter(done.negate())
                            .forEach(AvailabilityProbe::write);
                    return chosen.stream().allMatch(done);
                },
                microsMax);
        require(chosen, done, "does not complete its writes within " + microsMax / 1_000 + " ms");
    }

    private static int lostConnections(List<AvailabilityProbe> chosen) {
        return chosen.stream().mapToInt(AvailabilityProbe::lostConnections).sum();
    }

    /** Waits until the probes are connected and have all their responses. */
    private void await(List<AvailabilityProbe> chosen, long microsMax) {
        if (!runner.runUntil(() -> chosen.stream().allMatch(AvailabilityProbe::isIdle), microsMax)) {
            require(chosen, AvailabilityProbe::isIdle, "has no response after " + microsMax / 1_000 + " ms");
        }
    }

    private void requireConnections(List<AvailabilityProbe> chosen) {
        require(chosen, probe -> probe.lostSessions() == 0, "has lost its session");
        require(chosen, probe -> probe.lostConnections() == 0, "has lost its connection");
    }

    private void require(List<AvailabilityProbe> chosen, Predicate<AvailabilityProbe> condition, String otherwise) {
        for (AvailabilityProbe probe : chosen) {
            if (!condition.test(probe)) {
                throw new Violation(rule, situation + ", " + probe + " " + otherwise + "; " + world.deployment);
            }
        }
    }

    private void runFor(long micros) {
        runner.runUntil(() -> false, micros);
    }

    private void stopProbes() {
        probes.forEach(AvailabilityProbe::stop);
        probes.clear();
    }

    private List<AvailabilityProbe> probes(Predicate<SimulatedServer> of) {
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
