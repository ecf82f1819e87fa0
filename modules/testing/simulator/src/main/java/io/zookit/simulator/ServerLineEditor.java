package io.zookit.simulator;

import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.zab.membership.Membership;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A careless administrator, who edits the server lines of some or all servers and restarts some or all of them, while
 * reconfigurations and faults continue. No sequence of edits may violate a safety invariant. The last edit makes every server
 * a voter and is followed by a full restart, so it must apply (L24).
 */
final class ServerLineEditor {
    private static final long PAUSE_MICROS_MIN = 20_000;
    private static final long PAUSE_MICROS_MAX = 2_500_000;
    private static final long DOWN_MICROS_MAX = 2_000_000;

    private final World world;
    private final RandomStream random;
    private int edits;

    ServerLineEditor(World world) {
        this.world = world;
        random = world.random.named("line editor");
    }

    void start() {
        if (world.options.has(Feature.EDITED_LINES)) {
            world.again(() -> random.between(PAUSE_MICROS_MIN, PAUSE_MICROS_MAX), () -> world.healed, this::edit);
        }
    }

    private void edit() {
        // A server that has never joined cannot distinguish an edit from a new ensemble.
        if (world.servers.stream().anyMatch(server -> server.durableEpochs().current() == 0)) {
            return;
        }
        SortedMap<Long, Boolean> roles = new TreeMap<>();
        for (SimulatedServer server : world.servers) {
            if (random.percent(85)) {
                roles.put(server.id(), random.percent(80));
            }
        }
        roles.put(random.of(world.servers).id(), true);
        Membership lines = Ensemble.membership(roles, ".edit" + ++edits);
        boolean editsAll = random.percent(60);
        boolean restartsAll = random.percent(70);
        for (SimulatedServer server : world.servers) {
            if (roles.containsKey(server.id()) && (editsAll || random.coin())) {
                world.trace(server.id(), "edited lines", edits, lines.voters().size());
                server.editLines(lines);
            }
            if (restartsAll || random.coin()) {
                server.crash(random.coin() ? CrashMode.KEEPS_ALL : CrashMode.ADVERSARIAL);
                world.agenda.in(random.duration(1_000, 100_000, DOWN_MICROS_MAX), server::start);
            }
        }
    }

    /** Makes the last edit, and stops all servers. */
    void finish() {
        if (edits > 0) {
            for (SimulatedServer server : world.servers) {
                server.editLines(lastLines());
                server.crash(CrashMode.KEEPS_ALL);
            }
        }
    }

    private Membership lastLines() {
        SortedMap<Long, Boolean> roles = new TreeMap<>();
        world.servers.forEach(server -> roles.put(server.id(), true));
        return Ensemble.membership(roles, ".last");
    }

    /** Checks L24, once the servers serve again. */
    void check() {
        Membership active = world.checkers.members().now();
        if (edits > 0 && !active.withVersion(0).equals(lastLines())) {
            throw new Violation("L24", "after a full restart with edited lines, the members are " + active.text());
        }
    }
}
