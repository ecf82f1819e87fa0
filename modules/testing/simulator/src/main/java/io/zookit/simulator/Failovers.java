package io.zookit.simulator;

import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.RandomStream;
import io.zookit.spi.consensus.TransferResult;
import io.zookit.wire.PeerState;
import io.zookit.zab.driver.ZabSettings;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Tests heartbeats and leader transfer. While faults are being injected, this class transfers the leadership at random.
 * Afterwards it freezes or isolates the leader without closing any connection, and checks that the ensemble reacts long
 * before {@code syncLimit} expires (invariant L10).
 *
 * <p>The check does not apply if an idle election link has broken unnoticed.
 */
final class Failovers {
    private static final int HEARTBEAT_TIMEOUT_MILLIS = 210;
    private static final int MIXED_PERCENT = 20;
    private static final long TRANSFER_INTERVAL_MICROS_MAX = 1_500_000;

    /**
     * The time within which the ensemble must react to a lost leader. It is too short for {@code syncLimit} to be the
     * cause of the reaction, because that timeout fires at most one ping interval early.
     */
    private static final long REACTION_MICROS_MAX = 1_000L * Ensemble.TICK_MILLIS * (Ensemble.SYNC_LIMIT_TICKS - 1);

    /**
     * The highest network latency at which the reaction time is tested. On slower networks, a few delayed messages take
     * as long as the sync limit.
     */
    private static final long LATENCY_MICROS_MAX = 1_000;

    /**
     * The time for which the old leader is frozen or isolated. It exceeds most session timeouts, so that the new leader
     * expires sessions before the old one returns.
     */
    private static final long ABSENCE_MICROS = 2_500_000;

    private final World world;
    private final RandomStream random;

    Failovers(World world) {
        this.world = world;
        this.random = world.random.named("failovers");
    }

    /** Returns a server's heartbeat timeout. In some runs, server 1 has disabled heartbeats or lacks the extension. */
    static int heartbeatTimeoutMillis(SimulationOptions options, long serverId) {
        RandomStream mixed = options.choice("heartbeats");
        // These features rely on leases, which an observer lacks if its master has no extension.
        boolean needsExtension = options.has(Feature.SESSION_CLOSES)
                || (options.has(Feature.OBSERVER_MASTERS) && options.has(Feature.RECIPES));
        if (Deployment.of(options).isApache(serverId)) {
            return ZabSettings.NO_SUPERVISION;
        } else if (!options.has(Feature.HEARTBEATS)) {
            return needsExtension ? 0 : ZabSettings.NO_SUPERVISION;
        } else if (options.fixed() == null && serverId == 1 && mixed.percent(MIXED_PERCENT)) {
            return mixed.coin() || needsExtension ? 0 : ZabSettings.NO_SUPERVISION;
        }
        return HEARTBEAT_TIMEOUT_MILLIS;
    }

    /** Returns whether every server has the extension for heartbeats, member reports and relayed requests. */
    static boolean areAllSupervised(World world) {
        return areAllSupervised(world.options);
    }

    static boolean areAllSupervised(SimulationOptions options) {
        return LongStream.rangeClosed(1, options.servers()).allMatch(id -> isSupervised(options, id));
    }

    static boolean isSupervised(SimulationOptions options, long serverId) {
        return heartbeatTimeoutMillis(options, serverId) != ZabSettings.NO_SUPERVISION;
    }

    /** Returns whether an observer may lack session fencing and leases, because its master or the leader lacks the extension. */
    static boolean mayHaveUnfencedObserver(SimulationOptions options) {
        return options.has(Feature.OBSERVER_MASTERS) && !areAllSupervised(options);
    }

    static boolean allSendHeartbeats(World world) {
        return heartbeatTimeoutMillis(world.options, 1) > 0 && !world.deployment.isMixed();
    }

    /** Starts the transfers, which end with the other faults. */
    void start() {
        if (world.options.has(Feature.LEADER_TRANSFERS)) {
            world.again(() -> random.between(1, TRANSFER_INTERVAL_MICROS_MAX), () -> world.healed, this::transfer);
        }
    }

    private void transfer() {
        SimulatedServer leader = leader();
        ServerProcess process = leader == null ? null : leader.process();
        if (process != null) {
            long target = random.of(world.servers).id();
            process.member().transferLeadership(target, result -> transferred(target, result));
        }
    }

    private void transferred(long target, TransferResult result) {
        world.trace(target, "transfer " + result, 0, 0);
    }

    /** Returns whether this run ends with the loss of its leader. */
    boolean losesLeader() {
        return world.options.has(Feature.LEADER_LOSS) && allSendHeartbeats(world);
    }

    /**
     * Freezes or isolates the leader while all servers are serving, and later lets that leader rejoin.
     *
     * @param runFor advances the simulation by a number of microseconds
     */
    void loseLeader(LongConsumer runFor) {
        SimulatedServer leader = leader();
        ServerProcess process = leader == null ? null : leader.process();
        if (leader == null
                || process == null
                || world.checkers.members().now().voters().size() < 3) {
            return;
        }
        List<SimulatedServer> others =
                world.servers.stream().filter(server -> server != leader).toList();
        // An idle election link can break unnoticed. Replacing it takes longer than the simulated syncLimit.
        boolean canVote = others.stream()
                .map(SimulatedServer::process)
                .noneMatch(other -> other != null && other.election().hasBrokenLink());
        boolean frozen = random.coin();
        world.trace(leader.id(), frozen ? "leader freezes" : "leader is isolated", 0, 0);
        if (frozen) {
            process.pause(ABSENCE_MICROS);
        } else {
            for (SimulatedServer other : others) {
                world.network.block(leader.machine(), other.machine());
                world.network.block(other.machine(), leader.machine());
            }
        }
        runFor.accept(REACTION_MICROS_MAX);
        if (world.options.latency().usual() <= LATENCY_MICROS_MAX) {
            if (canVote && others.stream().noneMatch(Failovers::isElected)) {
                throw new Violation("L10", "no successor is elected although leader " + leader.id() + " is silent");
            } else if (!frozen && isElected(leader)) {
                throw new Violation("L10", "server " + leader.id() + " still leads although it is isolated");
            }
        }
        runFor.accept(ABSENCE_MICROS - REACTION_MICROS_MAX);
        world.network.heal();
    }

    private static boolean isElected(SimulatedServer server) {
        ServerProcess process = server.process();
        return process != null && process.node().state() == PeerState.LEADING;
    }

    private @Nullable SimulatedServer leader() {
        return world.servers.stream().filter(SimulatedServer::leads).findFirst().orElse(null);
    }
}
