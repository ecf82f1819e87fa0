package io.zookit.simulator;

import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.spi.consensus.Role;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the links of one voter fail intermittently, possibly in one direction only, while all other servers are
 * healthy. The healthy majority must keep its leader (invariant L4).
 */
final class LinkFlapping {
    private static final long PAUSE_MICROS_MAX = 700_000;
    private static final long DOWN_MICROS_MAX = 300_000;

    private final World world;
    private final RandomStream random;
    private final SimulatedServer victim;
    private boolean stopped;

    /** Selects a voter other than the leader. */
    LinkFlapping(World world) {
        this.world = world;
        random = world.random.named("flapping");
        List<SimulatedServer> followers = new ArrayList<>();
        for (SimulatedServer server : world.servers) {
            ServerProcess process = server.process();
            if (server.isVoter() && process != null && process.replica().role() != Role.LEADING) {
                followers.add(server);
            }
        }
        victim = random.of(followers);
    }

    void start() {
        world.trace(victim.id(), "flaps", 0, 0);
        world.checkers.dispatch(checker -> checker.minorityFlaps(true));
        world.again(() -> random.duration(10_000, 200_000, PAUSE_MICROS_MAX), () -> stopped, this::strike);
    }

    private void strike() {
        SimulatedServer other = random.of(world.servers);
        int here = victim.machine();
        switch (random.below(6)) {
            case 0 -> world.network.cutBetween(here, other.machine());
            case 1 -> world.network.block(here, other.machine());
            case 2 -> world.network.block(other.machine(), here);
            case 3 -> {
                for (SimulatedServer each : world.servers) {
                    world.network.block(here, each.machine());
                    world.network.block(each.machine(), here);
                    world.network.cutBetween(here, each.machine());
                }
            }
            case 4 -> {
                victim.crash(CrashMode.KEEPS_ALL);
                world.agenda.in(random.between(1_000, DOWN_MICROS_MAX), victim::start);
            }
            default -> world.network.heal();
        }
    }

    /** Stops the fault and heals the network. */
    void stop() {
        stopped = true;
        world.network.heal();
        victim.start();
        world.checkers.dispatch(checker -> checker.minorityFlaps(false));
    }
}
