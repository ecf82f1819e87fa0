package io.zookit.simulator;

import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Wipes the leader of a new ensemble while another voter has no transaction yet. That leader was elected with an empty log, so
 * the reports of its followers still fit it after the wipe. Randomly timed wipes almost never come this early.
 */
final class FirstLeaderWipe {
    private static final long STEP_MICROS_MAX = 3_000;
    private static final long DOWN_MICROS_MAX = 5_000;
    private static final int WIPE_PERCENT = 5;
    private static final int SLOWER_MAX = 40;

    private final World world;
    private final RandomStream random;
    private final Predicate<SimulatedServer> mayBeWiped;

    /** The voter that is partitioned before its first transaction. */
    private @Nullable SimulatedServer lagging;

    private boolean reconnected;
    private boolean done;

    FirstLeaderWipe(World world, Predicate<SimulatedServer> mayBeWiped) {
        this.world = world;
        this.random = world.random.named("young leader");
        this.mayBeWiped = mayBeWiped;
        this.done = !world.options.has(Feature.YOUNG_LEADER_WIPE);
    }

    void start() {
        if (!done) {
            world.again(() -> random.between(1, STEP_MICROS_MAX), () -> done || world.healed, this::step);
        }
    }

    private void step() {
        SimulatedServer leader = world.servers.stream()
                .filter(SimulatedServer::leads)
                .findFirst()
                .orElse(null);
        if (leader == null || !mayBeWiped.test(leader)) {
            return;
        }
        SimulatedServer behind = lagging;
        if (behind == null) {
            cutOffAVoter(leader);
        } else if (!reconnected && world.checkers.history().lastZxid() > 0) {
            // The restart discards the proposals that are in flight.
            reconnected = true;
            if (behind.isUp()) {
                behind.crash(CrashMode.LOSES_ALL);
                world.agenda.in(random.between(1, DOWN_MICROS_MAX), behind::start);
            }
            world.network.heal();
        } else if (reconnected && behind.isUp() && random.percent(WIPE_PERCENT)) {
            wipe(leader, behind);
        }
    }

    private void cutOffAVoter(SimulatedServer leader) {
        lagging = world.servers.stream()
                .filter(server -> server != leader
                        && server.isVoter()
                        && !server.storage().isDurable(1))
                .findFirst()
                .orElse(null);
        done = lagging == null;
        if (lagging != null) {
            world.network.block(leader.machine(), lagging.machine());
            world.agenda.in(Nemesis.APART_MICROS_MAX, world.network::heal);
        }
    }

    private void wipe(SimulatedServer leader, SimulatedServer behind) {
        done = true;
        world.trace(leader.id(), behind.storage().isDurable(1) ? "wipes the leader" : "wipes a young leader", 0, 0);
        if (random.coin()) {
            for (SimulatedServer other : world.servers) {
                if (other != leader && other != behind) {
                    world.network.slow(other.machine(), leader.machine(), random.below(SLOWER_MAX));
                    world.network.slow(other.machine(), behind.machine(), random.below(SLOWER_MAX));
                }
            }
            world.agenda.in(Nemesis.APART_MICROS_MAX / 2, world.network::heal);
        }
        leader.crash(random.coin() ? CrashMode.KEEPS_ALL : CrashMode.LOSES_ALL);
        leader.wipe();
        world.agenda.in(random.between(1, DOWN_MICROS_MAX), leader::start);
    }
}
