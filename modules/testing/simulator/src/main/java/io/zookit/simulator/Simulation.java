package io.zookit.simulator;

import io.zookit.model.Zxid;
import io.zookit.simulator.check.Violation;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.StorageException;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.MembershipStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a whole cluster on the calling thread. The options determine the run completely. Faults are injected in a
 * first phase, and a second phase without faults lasts until the cluster is quiescent. All invariants are checked
 * throughout.
 *
 * <p>Labels such as L1 name the liveness invariants in the module's {@code INVARIANTS.md}.
 */
public final class Simulation {
    private static final int FORK_EVERY = 64;
    private static final long FLAPPING_MICROS = 8_000_000;
    /**
     * The time within which a connected quorum must serve (L1): the init and sync limits for each of three attempts,
     * plus the time to detect broken links.
     */
    private static final long SERVING_MICROS_MAX =
            4_000L * Ensemble.TICK_MILLIS * (Ensemble.INIT_LIMIT_TICKS + Ensemble.SYNC_LIMIT_TICKS);
    /**
     * The time within which all servers must agree, and every request must complete or lose its connection (L2, L5).
     */
    private static final long REST_MICROS_MAX = SERVING_MICROS_MAX;

    private static final long SETTLING_MICROS = 1_000_000;

    private final SimulationOptions options;
    private final World world;
    private final ClientLedger ledger = new ClientLedger();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final Nemesis nemesis;
    private final Operator operator;
    private final ServerLineEditor editor;
    private final ChangeStreamClient follower;
    private final RecipeClients recipes;
    private final PowerLossChecker forks;
    private final MajorityLoss majorityLoss;
    private final Failovers failovers;
    private final KeeperScenario keeper;
    private final RepairScenario repairs;
    private boolean majorityLost;
    private long steps;

    private Simulation(SimulationOptions options, @Nullable Consumer<String> listener) {
        this.options = options;
        world = new World(options, new Trace(listener));
        for (long id = 1; id <= options.servers(); id++) {
            world.servers.add(new SimulatedServer(world, id));
        }
        for (int i = 0; i < options.clients(); i++) {
            clients.add(new SimulatedClient(world, i, ledger));
        }
        nemesis = new Nemesis(world, clients);
        operator = new Operator(world);
        editor = new ServerLineEditor(world);
        follower = new ChangeStreamClient(world);
        recipes = new RecipeClients(world);
        forks = new PowerLossChecker(world);
        majorityLoss = new MajorityLoss(world);
        failovers = new Failovers(world);
        keeper = new KeeperScenario(world);
        repairs = new RepairScenario(world);
    }

    /**
     * Runs a simulation.
     *
     * @throws SimulationFailure if an invariant is violated
     */
    public static SimulationResult run(SimulationOptions options) {
        return new Simulation(options, null).run();
    }

    /**
     * Runs a simulation and passes one trace line per event to the listener.
     *
     * @throws SimulationFailure if an invariant is violated
     */
    public static SimulationResult run(SimulationOptions options, Consumer<String> listener) {
        return new Simulation(options, listener).run();
    }

    private SimulationResult run() {
        try {
            runWithFaults();
            editor.finish();
            nemesis.stop();
            operator.stop();
            heal();
            editor.check();
            awaitRepairs();
            if (world.servers.stream().anyMatch(SimulatedServer::isWrong)) {
                // The remaining scenarios assume that no member leaves its role by itself.
                world.trace(0, "undecided divergence", 0, 0);
                rest();
            } else {
                loseLeader();
                flap();
                rest();
                world.secrets.check(this::runUntil, SERVING_MICROS_MAX);
                world.admission.check(this::runUntil, SERVING_MICROS_MAX);
                checkAvailability();
                forkHistory();
                loseMajority();
            }
            awaitIdleAccounts();
            ledger.checkHistories();
        } catch (Violation violation) {
            throw new SimulationFailure(options, steps, violation);
        } catch (StorageException unreadable) {
            String message = "what a server has stored cannot be read: " + unreadable.getMessage();
            throw new SimulationFailure(options, steps, new Violation("L7", message, unreadable));
        } finally {
            recipes.close();
        }
        return new SimulationResult(
                steps,
                forks.recoveries(),
                world.checkers.history().txns().size(),
                ledger.answered(),
                ledger.undecided(),
                world.trace.counts(),
                world.trace.hash());
    }

    private void step() {
        steps++;
        if (!world.agenda.step()) {
            throw new Violation("L1", "nothing more will ever happen");
        }
        recipes.afterStep();
        if (majorityLost) {
            // Skip the crash checks. A majority has already lost its data, so another power loss could legitimately
            // lose the last copy.
            return;
        }
        if (steps % FORK_EVERY == 0) {
            forks.next();
        }
        if (world.forksNow) {
            world.forksNow = false;
            forks.all();
        }
    }

    private void runWithFaults() {
        world.servers.forEach(SimulatedServer::start);
        clients.forEach(SimulatedClient::start);
        nemesis.start();
        operator.start();
        editor.start();
        new StalledReaders(world).start();
        failovers.start();
        follower.start();
        recipes.start();
        keeper.start();
        repairs.start();
        new SessionCloser(world).start();
        world.secrets.start();
        world.admission.start();
        while (steps < options.steps()) {
            step();
        }
    }

    /** Waits until every server serves, which must happen soon after the faults end (L1). */
    private void heal() {
        long until = world.agenda.nowMicros() + SERVING_MICROS_MAX;
        while (!allServe()) {
            if (world.agenda.nowMicros() > until) {
                throw new Violation(
                        "L1",
                        "everything works again and not every server serves: "
                                + world.servers.stream().map(this::state).toList());
            }
            step();
        }
    }

    /** Waits until the ensemble is at full strength (L19). Only a write reveals a wrong snapshot. */
    private void awaitRepairs() {
        if (!RepairScenario.tampers(options)) {
            return;
        }
        new AvailabilityScenario(world, this::runUntil).writeOnEveryMember(this::members, SERVING_MICROS_MAX);
        if (!runUntil(() -> allServe() && !repairs.awaitsRepair(members()), SERVING_MICROS_MAX)) {
            throw new Violation(
                    "L19",
                    "a member is not repaired: "
                            + world.servers.stream()
                                    .map(server -> state(server) + (server.isWrong() ? " with wrong data" : ""))
                                    .toList());
        }
    }

    /** In some runs, makes the leader unresponsive, which must be detected within the heartbeat timeout (L10). */
    private void loseLeader() {
        if (failovers.losesLeader()) {
            // Wait until all scheduled partitions have expired. Each one heals the whole network when it expires, which
            // would also end the leader's isolation.
            runFor(Nemesis.APART_MICROS_MAX);
            heal();
            failovers.loseLeader(this::runFor);
            heal();
        }
    }

    /**
     * In some runs, makes the links of a minority of the servers fail and recover repeatedly (flap), which must not
     * affect the other servers (L4).
     */
    private void flap() {
        if (world.checkers.members().now().voters().size() < 3 || !options.has(Feature.FLAPPING)) {
            return;
        }
        // Give the followers of a deposed leader time to detect that it was deposed.
        runFor(2_000L * Ensemble.TICK_MILLIS * Ensemble.SYNC_LIMIT_TICKS);
        heal();
        if (world.checkers.members().now().voters().size() < 3) {
            // The last reconfiguration has only now committed, and leaves too few voters to form a minority that can
            // fail.
            return;
        }
        LinkFlapping flapping = new LinkFlapping(world);
        flapping.start();
        runFor(FLAPPING_MICROS);
        flapping.stop();
        heal();
    }

    /** Checks that every member completes a write (L11) and, in some runs, the availability under single faults. */
    private void checkAvailability() {
        AvailabilityScenario availability = new AvailabilityScenario(world, this::runUntil);
        availability.writeOnEveryMember(this::members, SERVING_MICROS_MAX);
        if (availability.injectsFault()) {
            leave();
            // Wait until scheduled faults have expired and broken links have been detected.
            world.network.latency(AvailabilityScenario.LATENCY);
            runFor(Nemesis.APART_MICROS_MAX);
            heal();
        }
        // A reconfiguration that was still in progress may have left too few voters.
        if (availability.injectsFault()) {
            if (options.has(Feature.TWINS)) {
                new TwinScenario(world, this::runUntil).compare(members(), this::injectFaultsAgain);
            } else {
                availability.injectFault(members());
            }
            heal();
        }
    }

    private void injectFaultsAgain(long micros) {
        world.healed = false;
        nemesis.start();
        operator.start();
        failovers.start();
        runFor(micros);
        nemesis.stop();
        operator.stop();
        heal();
        // Wait until the scheduled faults have expired.
        runFor(Nemesis.APART_MICROS_MAX);
    }

    /** Checks that each server has released the memory of all requests (L22). Pings continue, so it may take a moment. */
    private void awaitIdleAccounts() {
        for (SimulatedServer server : world.servers) {
            BooleanSupplier isIdle =
                    () -> transientCharges(server).values().stream().allMatch(bytes -> bytes == 0);
            if (!runUntil(isIdle, REST_MICROS_MAX)) {
                throw new Violation(
                        "L22", "server " + server.id() + " is idle, but has charged " + transientCharges(server));
            }
        }
    }

    private Map<String, Long> transientCharges(SimulatedServer server) {
        ServerProcess process = server.process();
        return process == null || isLeftOut(server)
                ? Map.of()
                : process.replica().transientCharges();
    }

    /** Returns the servers that are expected to serve. */
    private List<SimulatedServer> members() {
        return world.servers.stream().filter(server -> !isLeftOut(server)).toList();
    }

    private void leave() {
        clients.forEach(SimulatedClient::leave);
        follower.leave();
        keeper.leave();
    }

    private void forkHistory() {
        if (options.has(Feature.FORKS)) {
            prepareForDataLoss();
            new ForkScenario(world, this::runUntil).run();
        }
    }

    /** Disconnects the clients, and waits until every member has the whole history on its disk. */
    private void prepareForDataLoss() {
        majorityLost = true;
        // Writes to servers without data would start a second history, but the other invariants assume a single one.
        leave();
        // Give a newly synchronized server time to record its synchronization durably. Until then that server does not
        // vote, and after the wipe it may be the only server with data.
        runFor(SETTLING_MICROS);
        rest();
        // A follower applies a transaction before it has synced it. Wiping the quorum now would erase every durable
        // copy.
        if (!runUntil(() -> isAtRest() && isDurableEverywhere(), REST_MICROS_MAX)) {
            throw new Violation(
                    "L2",
                    "the servers do not sync their logs: "
                            + world.servers.stream().map(this::state).toList());
        }
    }

    /** In some runs, wipes a majority of the voters and checks that the data is recovered nevertheless (L8). */
    private void loseMajority() {
        if (!majorityLoss.happens()) {
            return;
        }
        prepareForDataLoss();
        majorityLoss.begin();
        runFor(MajorityLoss.OVER_MICROS);
        // The empty servers may need one election for each epoch until they reach that of the server with the data.
        long epochs = Zxid.epoch(world.checkers.history().lastZxid());
        long until = world.agenda.nowMicros() + SERVING_MICROS_MAX + epochs * 1_000 * Ensemble.NOTIFICATION_MILLIS_MAX;
        while (!allServe() || !(majorityLoss.opensSessions() ? majorityLoss.allHaveTheData() : isAtRest())) {
            if (world.agenda.nowMicros() > until) {
                throw new Violation(
                        "L8",
                        "a server has all data, and not every server has it again: "
                                + world.servers.stream().map(this::state).toList());
            }
            step();
        }
    }

    private boolean isDurableEverywhere() {
        long newest = world.checkers.history().lastZxid();
        return members().stream().allMatch(server -> server.storage().isDurable(newest));
    }

    private void runFor(long micros) {
        runUntil(() -> false, micros);
    }

    private boolean runUntil(BooleanSupplier condition, long microsMax) {
        long until = world.agenda.nowMicros() + microsMax;
        while (!condition.getAsBoolean() && world.agenda.nowMicros() < until) {
            step();
        }
        return condition.getAsBoolean();
    }

    private String state(SimulatedServer server) {
        ServerProcess process = server.process();
        return process == null
                ? server.id() + " is down"
                : server.id() + " " + process.node().state() + " "
                        + process.node().phase() + " " + process.storage().epochs() + " " + process.replica()
                        + members(process.node().status());
    }

    /** Describes a server's membership. Together with the last zxids, this explains why there is no leader. */
    private static String members(MembershipStatus standing) {
        Membership proposed = standing.proposed();
        return " goes by " + text(standing.membership()) + (proposed == null ? "" : " and perhaps " + text(proposed));
    }

    private static String text(Membership membership) {
        return membership.voters() + " of " + membership.members().keySet() + " since "
                + Zxid.text(membership.version());
    }

    private boolean allServe() {
        int leaders = 0;
        for (SimulatedServer server : world.servers) {
            ServerProcess process = server.process();
            if (isLeftOut(server)) {
                continue;
            }
            if (process == null || !process.replica().isServing()) {
                return false;
            }
            leaders += process.replica().role() == Role.LEADING ? 1 : 0;
        }
        return leaders == 1;
    }

    /**
     * Returns whether a non-voter must wait for a later epoch, because it accepted an epoch from a server that never
     * became leader. A leader steps down if a voter is in this state, but not if a non-voter is; otherwise a removed
     * server could depose the leader. A server that is no member also waits if it lacks the secret.
     */
    private boolean isLeftOut(SimulatedServer server) {
        ServerProcess process = server.process();
        if (process == null || server.isVoter() || process.replica().isServing()) {
            return false;
        }
        long promised = process.storage().epochs().accepted();
        boolean isUnlisted = world.checkers.members().now().member(server.id()) == null;
        return world.servers.stream()
                .filter(SimulatedServer::leads)
                .allMatch(leader -> leader.storage().epochs().current() < promised
                        || (isUnlisted
                                && Objects.requireNonNull(leader.process())
                                        .node()
                                        .verifiesMembers()
                                && world.secrets.lacksKeyOf(server, leader)));
    }

    /**
     * Stops new requests, then waits until all requests have completed (L5) and all servers have the same state (L2).
     */
    private void rest() {
        clients.forEach(SimulatedClient::retire);
        keeper.retire();
        long until = world.agenda.nowMicros() + REST_MICROS_MAX;
        while (!isAtRest()) {
            if (world.agenda.nowMicros() > until) {
                throw new Violation(
                        clients.stream().allMatch(SimulatedClient::isDone) && keeper.isDone() ? "L2" : "L5",
                        "the servers do not come to rest: "
                                + world.servers.stream().map(this::state).toList() + " clients wait for "
                                + clients.stream()
                                        .map(SimulatedClient::outstanding)
                                        .toList()
                                + " " + follower + " " + recipes);
            }
            step();
        }
    }

    private boolean isAtRest() {
        for (SimulatedClient client : clients) {
            if (!client.isDone()) {
                return false;
            }
        }
        if (!follower.isDone() || !recipes.isDone() || !keeper.isDone()) {
            return false;
        }
        long newest = world.checkers.history().lastZxid();
        for (SimulatedServer server : world.servers) {
            ServerProcess process = server.process();
            if (isLeftOut(server)) {
                continue;
            }
            if (process == null
                    || !process.replica().isServing()
                    || process.replica().reportedZxid() != newest
                    || process.replica().newestZxid() != newest) {
                return false;
            }
        }
        return true;
    }
}
