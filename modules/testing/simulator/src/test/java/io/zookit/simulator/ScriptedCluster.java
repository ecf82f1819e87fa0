package io.zookit.simulator;

import io.zookit.model.Zxid;
import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.check.Checker;
import io.zookit.simulator.check.ServerView;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.CommitMark;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.StoredValue;
import io.zookit.wire.Unsynced;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * An ensemble in the simulator whose only faults are those of a script. All invariant checkers run. The seed varies the
 * latencies, the clock skew and the storage plugins, none of which a script may depend on.
 *
 * <p>A script fails in one of two ways. {@link #await} and {@link #confirm} throw an {@link AssertionError} if the
 * script has not produced the situation that it describes. {@link #require}, {@link #eventually} and the checkers throw a
 * {@link Violation} if the servers misbehave in that situation.
 */
final class ScriptedCluster {
    static final int SYNC_LIMIT_MILLIS = Ensemble.TICK_MILLIS * Ensemble.SYNC_LIMIT_TICKS;

    /** Enough time for a request to complete if nothing blocks it, and far less than any timeout. */
    static final int SETTLE_MILLIS = 60;

    private static final int WAIT_MILLIS_MAX = 15_000;
    private static final int SESSION_MILLIS = 10_000;
    private static final int CLIENT = 80;
    private static final int SYNC_MICROS = 200;
    private static final int LOG_KILOBYTES = 8;
    private static final int SNAPSHOT_TRANSACTIONS = 40;
    private static final int HISTORY_TRANSACTIONS = 2;
    private static final int LOG_SYNC_TRANSACTIONS = 200;

    private final World world;
    private final List<Received> received = new ArrayList<>();

    private record Received(long serverId, QuorumMessage message) {}

    /** Selects the ensemble. The default is three voters with global sessions, without heartbeats or plugins. */
    static final class Builder {
        private final long seed;
        private int voters = 3;
        private SessionScope sessionScope = SessionScope.GLOBAL;
        private final Set<Feature> features =
                EnumSet.of(Feature.MIXED_STORAGES, Feature.DATA_CHECKS, Feature.SNAPSHOT_AFTER_REPLAY);
        private Set<Long> apacheMembers = Set.of();
        private Set<Long> keeperMembers = Set.of();

        Builder(long seed) {
            this.seed = seed;
        }

        Builder voters(int count) {
            voters = count;
            return this;
        }

        Builder sessions(SessionScope scope) {
            sessionScope = scope;
            return this;
        }

        Builder heartbeats() {
            features.add(Feature.HEARTBEATS);
            return this;
        }

        Builder observerMasters() {
            features.add(Feature.OBSERVER_MASTERS);
            return this;
        }

        Builder smallHistory() {
            features.add(Feature.SMALL_HISTORY);
            return this;
        }

        Builder apacheMember(long id) {
            apacheMembers = Set.of(id);
            return this;
        }

        Builder keeperMember(long id) {
            keeperMembers = Set.of(id);
            return this;
        }

        /** Starts the ensemble. The server with the highest id leads. */
        ScriptedCluster start() {
            return new ScriptedCluster(new SimulationOptions(
                    seed,
                    voters,
                    0,
                    0,
                    Set.of(Fault.RECONFIG),
                    features,
                    0,
                    AvailabilityScenario.LATENCY,
                    SYNC_MICROS,
                    LOG_KILOBYTES,
                    SNAPSHOT_TRANSACTIONS,
                    HISTORY_TRANSACTIONS,
                    LOG_SYNC_TRANSACTIONS,
                    true,
                    0,
                    0,
                    new FixedDeployment(sessionScope, apacheMembers, keeperMembers)));
        }
    }

    private ScriptedCluster(SimulationOptions options) {
        world = new World(options, new Trace(Boolean.getBoolean("zookit.sim.trace") ? System.out::println : null));
        // Turns off the faults that the simulated parts inject by themselves.
        world.healed = true;
        world.checkers.add(new Checker() {
            @Override
            public void receives(ServerView server, long link, QuorumMessage message) {
                received.add(new Received(server.id(), message));
            }
        });
        int voters = options.voters();
        LongStream.rangeClosed(1, voters).forEach(id -> world.servers.add(new SimulatedServer(world, id)));
        // The smallest quorum can elect only its highest id.
        LongStream.rangeClosed(voters - voters / 2, voters).forEach(this::start);
        await("the first election ends", () -> leads(voters));
        recover();
        received.clear();
    }

    // ---- clients

    /** Opens a session that outlasts every fault. */
    ScriptedClient connect(long serverId) {
        return connect(serverId, SESSION_MILLIS);
    }

    ScriptedClient connect(long serverId, int timeoutMillis) {
        return new ScriptedClient(this, world, CLIENT, timeoutMillis).connectTo(serverId);
    }

    /** Opens a session through a gateway, which starts with the given server. */
    ScriptedClient connectThroughGateway(long serverId) {
        // A gateway passes raw responses to this client number.
        return new ScriptedClient(this, world, ChangeStreamClient.NUMBER, SESSION_MILLIS)
                .throughGateway()
                .connectTo(serverId);
    }

    /** Opens a session that may reconfigure the ensemble. */
    ScriptedClient connectOperator(long serverId) {
        return new ScriptedClient(this, world, SimulatedAuthScheme.OPERATOR, SESSION_MILLIS).connectTo(serverId);
    }

    // ---- faults

    void start(long id) {
        world.server(id).start();
    }

    /** Kills a server process. Its peers see their connections close. */
    void kill(long id) {
        world.server(id).crash(CrashMode.KEEPS_ALL);
    }

    void restart(long id) {
        kill(id);
        start(id);
    }

    void losePower(long id) {
        world.server(id).crash(CrashMode.LOSES_ALL);
    }

    /** Kills a server, and erases its disk. */
    void wipe(long id) {
        kill(id);
        world.server(id).wipe();
    }

    /** Like {@link #wipe}, but the peers do not see their connections close. */
    void wipeUnnoticed(long id) {
        world.network.cutSilently(world.server(id).machine());
        wipe(id);
    }

    /** Turns off the checkers, which assume a single history, because a majority is about to lose its data. */
    void expectMajorityLoss() {
        world.majorityLost = true;
        world.checkers.suspend();
    }

    /** Copies the disk of a stopped server, and returns the action that restores the copy. */
    Runnable backUp(long id) {
        var copy = world.server(id).disk().afterKill();
        return () -> world.server(id).restore(copy);
    }

    /** Clears the commit floor of a stopped server. ZooKeeper stores none. */
    void clearCommitFloor(long id) {
        storeValue(id, StoredValue.COMMITTED.key(), CommitMark.NONE.text());
    }

    /** Replaces a value of a stopped server. */
    void storeValue(long id, String key, String text) {
        changeStorage(id, storage -> storage.values().put(key, text.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Makes a running server write a snapshot of its whole log. */
    void takeSnapshot(long id) {
        long zxid = loggedZxid(id);
        process(id).enter(() -> process(id).consensus().takeSnapshot(zxid));
        await("the snapshot is stored", () -> world.server(id).storage().snapshotZxid() == zxid);
    }

    /** Stores the newest snapshot of a stopped server again under a later zxid, through a filter. */
    void copySnapshot(long id, long zxid, Function<SnapshotWriter, SnapshotSink> filter) {
        changeStorage(id, storage -> {
            long newest = storage.snapshots().zxids().get(0);
            try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
                storage.snapshots().read(newest, filter.apply(writer));
            }
        });
    }

    private void changeStorage(long id, Consumer<Storage> change) {
        SimulatedServer server = world.server(id);
        try (Storage storage = server.location(world.random).newStorage()) {
            storage.open();
            change.accept(storage);
        }
        server.restore(server.disk().afterKill());
    }

    /** Marks the data of a stopped server as diverged, so that it waits for a repair. */
    void markDiverged(long id) {
        SimulatedServer server = world.server(id);
        server.replaceDisk(server.disk().afterKill());
        storeValue(id, StoredValue.UNSYNCED.key(), Unsynced.DAMAGED.text());
    }

    String storedValue(long id, String key) {
        return world.server(id).storage().value(key);
    }

    /** Lets a stopped member log one session as a standalone server, and returns the znodes that it creates. */
    List<String> runStandalone(long id, int writes) {
        try (StandaloneRun run = new StandaloneRun(world.server(id), world.random)) {
            return Stream.generate(run::write).limit(writes).toList();
        }
    }

    /** Gives a server lines with the voters 1 to {@code voters}, for its next start. */
    void editLines(long id, int voters) {
        SortedMap<Long, Boolean> roles = new TreeMap<>();
        LongStream.rangeClosed(1, voters).forEach(voter -> roles.put(voter, true));
        world.server(id).editLines(Ensemble.membership(roles));
    }

    /** Resets the connections between two servers. */
    void reset(long one, long other) {
        world.network.resetBetween(
                world.server(one).machine(), world.server(other).machine());
    }

    void pause(long id, int millis) {
        process(id).pause(1_000L * millis);
    }

    void stallDisk(long id) {
        process(id).disk().stall(1_000L * WAIT_MILLIS_MAX);
    }

    void resumeDisk(long id) {
        process(id).disk().calm();
    }

    /** Holds or releases the logs and snapshots that a server reads for its learners. */
    void holdTransfers(long id, boolean held) {
        world.server(id).transfersHeld(held);
    }

    /** Holds the messages from one server to another. No connection closes. */
    void block(long from, long to) {
        world.network.block(world.server(from).machine(), world.server(to).machine());
    }

    void unblock(long from, long to) {
        world.network.unblock(world.server(from).machine(), world.server(to).machine());
    }

    /** Holds the messages between a server and all others. Its clients still reach it. */
    void isolate(long id) {
        for (SimulatedServer other : world.servers) {
            block(id, other.id());
            block(other.id(), id);
        }
    }

    /** Replaces the leader, server 3 of three, long before {@code syncLimit} lets it notice. */
    void replaceLeaderUnnoticed() {
        isolate(3);
        restart(1);
        restart(2);
        await("servers 1 and 2 elect a leader", () -> serves(1) && serves(2));
    }

    void transferLeadership(long from, long to) {
        process(from).member().transferLeadership(to, result -> world.trace(from, "transfer " + result, 0, 0));
        await("server " + to + " takes over", () -> leads(to));
    }

    /** Ends all network faults. */
    void heal() {
        world.network.heal();
    }

    /** Ends all faults, and requires that all servers serve with the same state (L2). */
    void recover() {
        heal();
        for (SimulatedServer server : world.servers) {
            server.start();
            resumeDisk(server.id());
        }
        eventually(
                "L2",
                "all servers converge",
                () -> world.servers.stream()
                        .allMatch(server -> serves(server.id())
                                && appliedZxid(server.id()) == loggedZxid(server.id())
                                && appliedZxid(server.id()) == appliedZxid(1)));
    }

    // ---- observations

    ServerProcess process(long id) {
        return Objects.requireNonNull(world.server(id).process(), () -> "server " + id + " is down");
    }

    boolean serves(long id) {
        return world.server(id).isUp() && process(id).replica().isServing();
    }

    boolean leads(long id) {
        return world.server(id).leads();
    }

    int voters(long id) {
        return process(id).node().membership().voters().size();
    }

    long epoch(long id) {
        return world.server(id).storage().epochs().current();
    }

    long loggedZxid(long id) {
        return world.server(id).storage().lastZxid();
    }

    long savedFloor(long id) {
        return world.server(id).storage().savedFloor();
    }

    long firstLoggedZxid(long id) {
        return world.server(id).storage().txns().get(0).zxid();
    }

    long appliedZxid(long id) {
        return process(id).replica().reportedZxid();
    }

    /** Returns the newest zxid that any server has applied. */
    long committedZxid() {
        return world.checkers.history().lastZxid();
    }

    boolean hasZnode(long id, String path) {
        return process(id).replica().state().tree().find(path) != null;
    }

    boolean hasSession(long id, ScriptedClient client) {
        return world.server(id).sessions().contains(client.sessionId());
    }

    /** Returns how many quorum messages of a type a server has received since the ensemble first converged. */
    long received(long id, Class<? extends QuorumMessage> type) {
        return received.stream()
                .filter(each -> each.serverId() == id && type.isInstance(each.message()))
                .count();
    }

    // ---- time and assertions

    void runFor(int millis) {
        runUntil(() -> false, millis);
    }

    /** Runs until a step of the script has happened, and no further. */
    void await(String event, BooleanSupplier happened) {
        confirm(event, runUntil(happened, WAIT_MILLIS_MAX));
    }

    /** Asserts that the script has produced a situation. */
    void confirm(String situation, boolean holds) {
        if (!holds) {
            throw new AssertionError("the scenario has not reached this: " + situation + "; " + this);
        }
    }

    /** Asserts a property of the servers, which is part of an invariant. */
    void require(String invariant, String property, boolean holds) {
        if (!holds) {
            throw new Violation(invariant, "expected that " + property + "; " + this);
        }
    }

    /** Runs until the servers have a property that an invariant demands. */
    void eventually(String invariant, String property, BooleanSupplier holds) {
        require(invariant, property, runUntil(holds, WAIT_MILLIS_MAX));
    }

    private boolean runUntil(BooleanSupplier condition, int millisMax) {
        long endMicros = world.agenda.nowMicros() + 1_000L * millisMax;
        boolean holds = condition.getAsBoolean();
        while (!holds && world.agenda.nowMicros() < endMicros && world.agenda.step()) {
            holds = condition.getAsBoolean();
        }
        return holds;
    }

    @Override
    public String toString() {
        return "seed " + world.options.seed() + " at " + world.agenda.nowMicros() / 1_000 + " ms: "
                + world.servers.stream()
                        .map(server -> server.id() + " "
                                + (server.isUp()
                                        ? process(server.id()).replica()
                                        : "is down at " + Zxid.text(loggedZxid(server.id()))))
                        .toList();
    }
}
