package io.zookit.simulator;

import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.zab.membership.Membership;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Stops servers and tampers with their data, which the production {@code DataRepair} must detect and repair.
 *
 * <p>Some repairs lack disk space or are interrupted by a crash. The features of a run select the tampering:
 *
 * <ul>
 *   <li>{@link Feature#FILE_DAMAGE} damages the logs, snapshots and values of a stopped server, or the newest snapshot of a running one. It
 *       omits undetectable damage, and only one server at a time loses state. A membership is not damaged while its
 *       second copy is outdated. No server is emptied while the newest snapshot of any server is damaged.
 *   <li>{@link Feature#DIVERGENCE} adds a znode to the snapshot of a follower or of the next leader. I13 is not checked.
 *   <li>{@link Feature#RESTARTS} alone tampers with nothing. Only such runs reconfigure to fewer than three voters.
 * </ul>
 */
final class RepairScenario {
    /** The smallest ensemble that keeps a quorum while one member is repaired. */
    static final int VOTERS_MIN = 3;

    private static final long INTERVAL_MICROS_MAX = 500_000;
    private static final long DOWN_MICROS_MAX = 2_000_000;
    private static final int NO_ROOM_PERCENT = 30;
    private static final int FILES_MAX = 3;

    private final World world;
    private final RandomStream random;
    private final boolean damages;
    private final boolean diverges;
    private final DamageInjector damage;

    /** Whether a server is exempt from tampering until it has a snapshot, which frequent repairs would delay. */
    private final boolean awaitsSnapshot;

    RepairScenario(World world) {
        this.world = world;
        random = world.random.named("repairs");
        damages = world.options.has(Feature.FILE_DAMAGE);
        diverges = world.options.has(Feature.DIVERGENCE);
        damage = new DamageInjector(world);
        awaitsSnapshot = !damages || random.coin();
    }

    static boolean tampers(SimulationOptions options) {
        return options.has(Feature.FILE_DAMAGE) || options.has(Feature.DIVERGENCE);
    }

    /** Returns whether no server has lost data or has wrong data. */
    static boolean isAtFullStrength(World world) {
        return world.servers.stream().noneMatch(server -> server.hasLostData() || server.isWrong());
    }

    void start() {
        if (diverges) {
            world.checkers.history().ignoreDigests();
        }
        if (damages || diverges || world.options.has(Feature.RESTARTS)) {
            world.again(() -> random.between(1, INTERVAL_MICROS_MAX), () -> world.healed, this::strike);
        }
    }

    private void strike() {
        world.servers.forEach(damage::copyFiles);
        SimulatedServer victim = random.of(world.servers);
        ServerProcess process = victim.process();
        if (process == null
                || !process.replica().isServing()
                || !mayTamper()
                || (awaitsSnapshot && victim.storage().snapshotZxid() == 0)) {
            return;
        }
        if (diverges && random.coin()) {
            tamperWithNextLeader();
            return;
        }
        if (random.coin()) {
            process.repair().shutDown();
        }
        victim.crash(CrashMode.ADVERSARIAL);
        if (!victim.storage().isUnsynced()) {
            tamperWith(victim);
        }
        if (random.percent(NO_ROOM_PERCENT)) {
            victim.lackRoomFor(random.between(1, DOWN_MICROS_MAX));
        }
        world.agenda.in(random.duration(1_000, 50_000, DOWN_MICROS_MAX), victim::start);
    }

    /** Restarts all servers, because a wrong follower would be outvoted before it could become the leader. */
    private void tamperWithNextLeader() {
        world.servers.forEach(server -> server.crash(CrashMode.ADVERSARIAL));
        if (world.servers.stream().noneMatch(server -> server.storage().isUnsynced())) {
            world.servers.stream()
                    .filter(SimulatedServer::isVoter)
                    .max(Comparator.comparingLong(
                                    (SimulatedServer server) -> server.storage().lastZxid())
                            .thenComparingLong(SimulatedServer::id))
                    .ifPresent(this::tamperWith);
        }
        world.servers.forEach(SimulatedServer::start);
    }

    private boolean mayTamper() {
        long version = world.checkers.members().now().version();
        return isAtFullStrength(world)
                && world.servers.stream().allMatch(server -> {
                    ServerProcess process = server.process();
                    // A member that has missed a reconfiguration may be unable to vote, which would be a second
                    // failure.
                    boolean hasMembership = process == null
                            ? version == 0
                            : process.node().status().membership().version() == version
                                    && process.node().status().proposed() == null;
                    return hasMembership
                            && server.storage().epochs().current() > 0
                            && !server.storage().isUnsynced();
                });
    }

    private void tamperWith(SimulatedServer victim) {
        if (damages) {
            damage.checkDeletions(victim);
            for (int left = 1 + random.below(FILES_MAX); left > 0 && !victim.hasLostData(); left--) {
                damage.inject(victim);
            }
        } else if (diverges && DivergenceInjector.inject(victim)) {
            world.trace(victim.id(), "wrong snapshot", 0, 0);
            victim.wrong(true);
        }
    }

    /**
     * Returns whether one of the members has yet to be repaired (L19). Wrong data may stay if a member publishes
     * no attributes, or if the voters with correct and confirmed data are no quorum.
     */
    boolean awaitsRepair(List<SimulatedServer> members) {
        Set<Long> witnesses = new TreeSet<>();
        for (SimulatedServer server : members) {
            ServerProcess process = server.process();
            if (process == null || server.hasLostData()) {
                return true;
            }
            if (!server.isWrong() && !process.repair().data().isUnconfirmed()) {
                witnesses.add(server.id());
            }
        }
        Membership membership = world.checkers.members().now();
        return Failovers.areAllSupervised(world)
                && membership.quorum().contains(witnesses)
                && members.stream().anyMatch(server -> server.isWrong() && membership.member(server.id()) != null);
    }
}
