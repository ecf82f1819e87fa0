package io.zookit.simulator;

import io.zookit.simulator.check.ReferenceTree;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.tree.DataTree;
import io.zookit.tree.Znode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * An optional scenario at the end of a run, in which a majority of the voters lose their data. All servers stop. The
 * wiped voters restart first and can reach only each other, and the servers with data start later. No data may be lost,
 * and all servers must soon have the data again (invariants I24 and L8).
 *
 * <p>In some runs, clients open sessions on the empty servers in the meantime. Those sessions start a second
 * transaction history, which the servers must discard in favor of the original history.
 */
final class MajorityLoss {
    private static final int SESSIONS_PERCENT = 35;
    private static final long FIRST_MICROS_MAX = 200_000;
    private static final long LATER_MICROS_MAX = 5_000_000;
    private static final long RESTART_MICROS_MAX = 3_000_000;
    private static final long SESSION_MICROS_MAX = 800_000;
    private static final int SESSION_TIMEOUT_MILLIS = 1_000;

    /**
     * The time by which all servers have started, and every server has stopped ignoring the data in the others' votes.
     */
    static final long OVER_MICROS = LATER_MICROS_MAX + 2_000_000;

    private final World world;
    private final RandomStream random;
    private boolean opensSessions;

    MajorityLoss(World world) {
        this.world = world;
        random = world.random.named("majority loss");
    }

    /** Returns whether this run includes the scenario. It needs data to lose. */
    boolean happens() {
        return world.options.has(Feature.MAJORITY_LOSS)
                && world.checkers.reference().persistentZnodes().size() > 1;
    }

    void begin() {
        world.majorityLost = true;
        List<SimulatedServer> losers = losers();
        for (SimulatedServer server : world.servers) {
            server.crash(random.coin() ? CrashMode.KEEPS_ALL : CrashMode.LOSES_ALL);
            if (losers.contains(server)) {
                server.wipe();
            }
        }
        opensSessions = random.percent(SESSIONS_PERCENT);
        if (opensSessions) {
            world.checkers.suspend();
            long endMicros = world.agenda.nowMicros() + LATER_MICROS_MAX;
            world.again(
                    () -> random.between(1, SESSION_MICROS_MAX),
                    () -> world.agenda.nowMicros() > endMicros,
                    this::openSession);
        }
        boolean deaf = !opensSessions && random.coin();
        for (SimulatedServer server : world.servers) {
            boolean lost = losers.contains(server);
            server.deaf(lost && deaf);
            world.agenda.in(random.between(1, lost ? FIRST_MICROS_MAX : LATER_MICROS_MAX), server::start);
            if (lost && random.below(3) == 0) {
                world.agenda.in(random.between(FIRST_MICROS_MAX, RESTART_MICROS_MAX), () -> startAgain(server));
            }
        }
        world.agenda.in(OVER_MICROS, () -> world.servers.forEach(server -> server.deaf(false)));
    }

    private void openSession() {
        SimulatedServer server = random.of(world.servers);
        ServerProcess process = server.process();
        if (process != null) {
            SimulatedConnection<ClientFrame> connection =
                    world.network.connect(world.options.servers(), server.machine());
            process.enter(() -> process.replica().accept(0, connection));
            connection.send(true, new ClientFrame.Connect(0, 0, SESSION_TIMEOUT_MILLIS));
        }
    }

    /**
     * Returns whether clients open sessions on the empty servers. That may start a second history, so comparing zxids
     * cannot show whether the original data was recovered.
     */
    boolean opensSessions() {
        return opensSessions;
    }

    /** Returns whether every server holds the persistent znodes that existed before the loss. */
    boolean allHaveTheData() {
        Map<String, ReferenceTree.Znode> expected = world.checkers.reference().persistentZnodes();
        return world.servers.stream()
                .map(SimulatedServer::process)
                .allMatch(process -> process != null && holds(process, expected));
    }

    private static boolean holds(ServerProcess process, Map<String, ReferenceTree.Znode> expected) {
        DataTree tree = process.replica().state().tree();
        return expected.entrySet().stream().allMatch(entry -> {
            Znode found = tree.find(entry.getKey());
            return found != null && found.stat().mzxid() == entry.getValue().mzxid();
        });
    }

    /** Selects the servers that lose their data: a majority of the voters, but not all, and possibly observers. */
    private List<SimulatedServer> losers() {
        int voters = world.options.voters();
        List<SimulatedServer> left = new ArrayList<>(world.servers.subList(0, voters));
        List<SimulatedServer> losers = new ArrayList<>();
        for (int count = (int) random.between(voters / 2 + 1, voters - 1); count > 0; count--) {
            losers.add(left.remove(random.below(left.size())));
        }
        for (SimulatedServer observer : world.servers.subList(voters, world.servers.size())) {
            losers.addAll(random.coin() ? List.of(observer) : Collections.emptyList());
        }
        return losers;
    }

    private void startAgain(SimulatedServer server) {
        if (server.isUp()) {
            server.crash(CrashMode.LOSES_ALL);
            server.start();
        }
    }
}
