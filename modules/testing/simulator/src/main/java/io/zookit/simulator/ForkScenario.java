package io.zookit.simulator;

import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.tck.SimulatedDisk;
import io.zookit.zab.driver.VotingState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * Ends a run with standalone servers, copies of their disks and crashes. Servers whose histories fit must form an ensemble (L26). Of two
 * histories with writes, neither may overwrite the other (I41).
 */
final class ForkScenario {
    private static final long WAIT_MICROS_MAX = 30_000_000;
    private static final long SETTLE_MICROS = 500_000;

    /** The situations, of which a run draws one. */
    enum Kind {
        /** All servers are new, and each has had sessions as a standalone server. */
        TRIED_STANDALONE,
        /** One member continues standalone, and the others are replaced with its backups. */
        SEEDED_FROM_BACKUPS,
        /** The same, but one of the copies also accepts writes as a standalone server. */
        RIVAL_COPY,
        /** One member accepts writes as a standalone server, while the others continue. */
        RIVAL_MEMBER
    }

    private final World world;
    private final AvailabilityScenario.Runner runner;
    private final RandomStream random;

    /** The voters in random order, and then the observers. */
    private final List<SimulatedServer> servers = new ArrayList<>();

    ForkScenario(World world, AvailabilityScenario.Runner runner) {
        this.world = world;
        this.runner = runner;
        random = world.random.named("forked histories");
        for (SimulatedServer server : world.servers) {
            servers.add(server.isVoter() ? random.below(servers.size() + 1) : servers.size(), server);
        }
    }

    static Kind kindOf(SimulationOptions options) {
        return options.choice("fork").of(List.of(Kind.values()));
    }

    /** Runs the scenario on an ensemble that is at rest. */
    void run() {
        Kind kind = kindOf(world.options);
        world.trace(0, "fork " + kind, 0, 0);
        world.majorityLost = true;
        world.checkers.suspend();
        // Time must pass while all servers are down.
        world.again(() -> SETTLE_MICROS, () -> false, () -> {});
        // A restart that an earlier fault has scheduled must not start a server that this scenario has stopped.
        runner.runUntil(() -> false, Nemesis.DOWN_MICROS_MAX);
        stop(servers);
        SimulatedServer rival = servers.get(world.options.voters() - 1);
        List<SimulatedServer> others =
                servers.stream().filter(server -> server != rival).toList();
        switch (kind) {
            case TRIED_STANDALONE -> tryEachStandalone();
            case SEEDED_FROM_BACKUPS -> grow(servers, seedFromBackups());
            case RIVAL_COPY -> {
                List<String> writes = seedFromBackups();
                grow(others, writes);
                meetRival(rival, others, writes);
            }
            case RIVAL_MEMBER -> {
                grow(others, List.of());
                meetRival(rival, others, List.of());
            }
        }
    }

    private void tryEachStandalone() {
        for (SimulatedServer server : servers) {
            server.wipe();
            for (int runs = random.below(4); runs > 0; runs--) {
                new StandaloneRun(server, random).close();
            }
        }
        for (SimulatedServer server : servers) {
            server.start();
            pause();
        }
        crashSome(servers);
        awaitEnsemble("L26", servers, List.of());
    }

    /** Runs the first server standalone, and returns its writes. The others get copies from before, during or after any run. */
    private List<String> seedFromBackups() {
        SimulatedServer survivor = servers.get(0);
        List<String> writes = new ArrayList<>();
        List<SimulatedDisk> backups = new ArrayList<>();
        for (int runs = 1 + random.below(3); runs > 0; runs--) {
            backups.add(survivor.disk().afterKill());
            try (StandaloneRun run = new StandaloneRun(survivor, random)) {
                for (int count = random.below(5); count > 0; count--) {
                    writes.add(run.write());
                    backups.add(survivor.disk().afterKill());
                }
            }
        }
        backups.add(survivor.disk().afterKill());
        servers.stream().skip(1).forEach(server -> server.restoreFrom(survivor, random.of(backups)));
        return writes;
    }

    /** Starts the smallest quorum, which needs the first server. The others join later, possibly under another leader. */
    private void grow(List<SimulatedServer> members, List<String> writes) {
        for (int count = world.options.voters() / 2 + 1; count <= members.size(); count++) {
            List<SimulatedServer> running = members.subList(0, count);
            running.forEach(SimulatedServer::start);
            crashSome(running);
            awaitEnsemble("L26", running, writes);
        }
    }

    private void meetRival(SimulatedServer rival, List<SimulatedServer> others, List<String> writes) {
        String rivalWrite;
        try (StandaloneRun run = new StandaloneRun(rival, random)) {
            rivalWrite = run.write();
        }
        rival.start();
        await(
                "I41",
                "the rival records the conflict",
                () -> process(rival).node().votingState() == VotingState.CONFLICTING);
        runner.runUntil(() -> false, SETTLE_MICROS);
        crashSome(servers);
        awaitEnsemble("I41", others, writes);
        await(
                "I41",
                "only the rival has its write",
                () -> servers.stream().allMatch(server -> has(server, rivalWrite) == (server == rival)));

        boolean keepsRival = random.coin();
        List<SimulatedServer> emptied = keepsRival ? others : List.of(rival);
        stop(emptied);
        emptied.forEach(SimulatedServer::wipe);
        emptied.forEach(SimulatedServer::start);
        awaitEnsemble("L26", servers, keepsRival ? List.of(rivalWrite) : writes);
    }

    private void stop(List<SimulatedServer> group) {
        group.forEach(server -> server.crash(CrashMode.KEEPS_ALL));
        runner.runUntil(() -> false, SETTLE_MICROS);
    }

    private void crashSome(List<SimulatedServer> group) {
        for (int crashes = random.below(4); crashes > 0; crashes--) {
            pause();
            SimulatedServer victim = random.of(group);
            victim.crash(random.of(List.of(CrashMode.values())));
            pause();
            victim.start();
        }
    }

    private void pause() {
        runner.runUntil(() -> false, random.duration(100, 50_000, SETTLE_MICROS));
    }

    /** Waits until the servers have the given znodes, have committed a further write, and have equal trees. */
    private void awaitEnsemble(String invariant, List<SimulatedServer> group, List<String> writes) {
        await(
                invariant,
                "all serve with " + writes,
                () -> group.stream()
                        .allMatch(server -> process(server).replica().isServing()
                                && writes.stream().allMatch(path -> has(server, path))));
        new AvailabilityScenario(world, runner).writeOnEveryMember(() -> group, WAIT_MICROS_MAX);
        await(
                invariant,
                "the trees are equal",
                () -> group.stream()
                                .map(server ->
                                        process(server).replica().state().tree().digest())
                                .distinct()
                                .count()
                        == 1);
    }

    private void await(String invariant, String property, BooleanSupplier holds) {
        if (!runner.runUntil(holds, WAIT_MICROS_MAX)) {
            List<String> states = servers.stream()
                    .filter(SimulatedServer::isUp)
                    .map(server -> server.id() + " " + process(server).node().votingState() + " "
                            + process(server).replica())
                    .toList();
            throw new Violation(invariant, kindOf(world.options) + ": expected that " + property + "; " + states);
        }
    }

    private static boolean has(SimulatedServer server, String path) {
        return process(server).replica().state().tree().find(path) != null;
    }

    private static ServerProcess process(SimulatedServer server) {
        return Objects.requireNonNull(server.process(), "the server is running");
    }
}
