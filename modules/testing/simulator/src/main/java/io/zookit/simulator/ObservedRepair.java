package io.zookit.simulator;

import io.zookit.integrity.DataRepair;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.integrity.Scrubber;
import io.zookit.integrity.StateReader;
import io.zookit.replication.MemberSettings;
import io.zookit.simulator.storage.SimulatedStorageLocation;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipText;
import io.zookit.wire.PeerState;
import io.zookit.wire.StoredValue;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.LongConsumer;

/**
 * Runs the production {@link DataRepair} and {@link Scrubber} of one process, and checks the invariants I35 to I38.
 * Without {@link Feature#DATA_CHECKS}, the process uses its storage directly.
 */
final class ObservedRepair {
    private static final long SAVE_MICROS_MAX = 600_000;
    private static final int SCRUB_PERCENT = 30;
    private static final int INTERRUPTED_PERCENT = 40;
    private static final int SET_ASIDE_FORCES = 16;
    private static final long RESTART_MICROS_MAX = 200_000;

    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final RandomStream random;
    private final DataRepair repair;
    private final Storage storage;

    /** By candidate, the servers that have supported it. A candidate's own support is included only once it leads. */
    private final Map<Long, Set<Long>> supporters = new TreeMap<>();

    ObservedRepair(World world, SimulatedServer server, ServerProcess process, SimulatedStorageLocation location) {
        this.world = world;
        this.server = server;
        this.process = process;
        random = process.random().named("repair");
        Storage files = location.newStorage();
        repair = new DataRepair(files, location, options(world));
        if (world.options.has(Feature.DATA_CHECKS)) {
            location.unfinishedSetAside().ifPresent(kept -> world.trace(server.id(), "resumes a repair", 0, 0));
            repair.open();
            storage = repair.storage();
        } else {
            files.open();
            files.log().sync();
            storage = files;
        }
    }

    private static IntegrityOptions options(World world) {
        return new IntegrityOptions(world.options.servers(), true);
    }

    /** Applies the checks of a startup to a copy of a disk, and returns the storage that the server would use. */
    static Storage recover(World world, SimulatedStorageLocation location) {
        DataRepair repair = new DataRepair(location.newStorage(), location, options(world));
        repair.open();
        Storage storage = repair.storage();
        return repair.recover(() -> {
            StateReader reader = new StateReader(storage, skipped -> {});
            var _ = reader.loadSnapshot(zxid -> {
                storage.snapshots().read(zxid, SnapshotSink.discarding(() -> {}));
                return zxid;
            });
            reader.replay((zxid, record) -> {});
            return storage;
        });
    }

    DataRepair data() {
        return repair;
    }

    Storage storage() {
        return storage;
    }

    /** Starts the work of the integrity thread. */
    void start(LongConsumer requestSnapshot) {
        if (!world.options.has(Feature.DATA_CHECKS)) {
            return;
        }
        checkNoFalseAlarm();
        world.again(
                () -> random.between(1, SAVE_MICROS_MAX),
                process::isDead,
                () -> process.disk().soon(() -> {
                    repair.savePosition(false);
                    if ((server.isTampered() || random.percent(SCRUB_PERCENT))
                            && process.replica().isServing()
                            && !server.disk().hasFailed()) {
                        if (!world.healed
                                && world.options.has(Feature.FILE_DAMAGE)
                                && RepairScenario.isAtFullStrength(world)) {
                            DamageInjector.corruptSnapshot(
                                    server, random.named("snapshot " + world.agenda.nowMicros()));
                        }
                        scrub(requestSnapshot);
                    }
                }));
    }

    /** The only thread cannot wait for a snapshot, so the check is canceled after the request, and the next one sees the result. */
    private void scrub(LongConsumer requestSnapshot) {
        Scrubber scrubber = new Scrubber(
                repair,
                () -> {
                    process.report(() -> requestSnapshot.accept(0));
                    throw new CancellationException("a snapshot is requested");
                },
                () -> {});
        try {
            if (!scrubber.run(() -> {})
                    || process.storage().validSnapshotZxid()
                            != process.storage().snapshotZxid()) {
                throw server.breaks("I38", "completes a background check without replacing a damaged file");
            }
        } catch (CancellationException requested) {
            world.trace(server.id(), "replaces a damaged file", 0, 0);
        }
        checkNoFalseAlarm();
    }

    private void checkNoFalseAlarm() {
        if (repair.damageCount() > 0 && repair.repairCount() == 0 && !server.isTampered()) {
            throw server.breaks("I35", "finds damage in files that were not tampered with");
        }
    }

    /** Records the end of the log and completes all disk calls, as an orderly shutdown does. */
    void shutDown() {
        repair.savePosition(true);
        boolean pending = true;
        while (pending) {
            pending = server.disk().letThrough();
        }
    }

    /** Fails if the server does something that requires trusted data while it waits for its repair. */
    void requireTrust(String action) {
        if (repair.state().awaitsRepair()) {
            throw server.breaks(
                    "I36", action + " although its data is " + repair.state().text());
        }
    }

    void voteReceived(long peer, ElectionNotification vote) {
        if (vote.leader() != peer || vote.state() == PeerState.LEADING) {
            supporters.computeIfAbsent(vote.leader(), leader -> new TreeSet<>()).add(peer);
        }
    }

    /** Called when the pipeline decides that its data has diverged. */
    void diverged() {
        if (!DivergenceInjector.isWrong(process)) {
            throw server.breaks("I35", "gives up correct data as diverged");
        }
        world.trace(server.id(), "diverged " + process.replica().role(), 0, 0);
        supporters.clear();
        server.distrustsData();
    }

    /**
     * Called when the server keeps its data for lack of proof. If the damage came before it had stored its origin, only an
     * operator can decide. Any other refusal lasts, and so violates L19.
     */
    void refused(String reason) {
        world.trace.log("server " + server.id() + " keeps its data: " + reason);
        if (world.healed && reason.startsWith("no record shows")) {
            world.agenda.in(RESTART_MICROS_MAX, this::resync);
        }
    }

    /** Does what {@code zkTool.sh resync} does. Where that refuses or waits, the operator tries again later. */
    private void resync() {
        if (process.isDead() || !repair.state().awaitsRepair()) {
            return;
        }
        long acceptedEpoch = process.storage().epochs().accepted();
        ServerProcess leader = world.servers.stream()
                .filter(SimulatedServer::leads)
                .map(each -> Objects.requireNonNull(each.process()))
                .filter(each -> mayJoin(each, acceptedEpoch))
                .findFirst()
                .orElse(null);
        if (leader == null) {
            world.agenda.in(RESTART_MICROS_MAX, this::resync);
            return;
        }
        world.trace(server.id(), "is resynchronized by an operator", 0, 0);
        long epoch = Math.min(acceptedEpoch, leader.storage().epochs().current());
        MemberSettings settings = server.settings();
        MembershipText members = leader.node().status().membership().toText();
        String membership = MembershipRules.valueAfterResync(
                server.id(),
                settings.configured().toText(),
                process.storage().value(StoredValue.MEMBERSHIP.key()),
                settings.zab().reconfigEnabled() ? members : members.withVersion(0));
        server.setsDataAside();
        server.crash(CrashMode.KEEPS_ALL);
        SimulatedStorageLocation location = server.location(random);
        try (DataRepair tool = new DataRepair(location.newStorage(), location, options(world))) {
            tool.open();
            var _ = tool.resync(epoch, membership);
        }
        world.checkers.dispatch(checker -> checker.resynchronized(server, epoch));
        server.start();
    }

    /** A quorum of the other voters must serve in the leader's epoch, and all of them if this server has accepted a later one. */
    private boolean mayJoin(ServerProcess leader, long acceptedEpoch) {
        long epoch = leader.storage().epochs().current();
        Set<Long> serving = new TreeSet<>();
        for (SimulatedServer other : world.servers) {
            ServerProcess running = other.process();
            if (running != null
                    && running.replica().isServing()
                    && running.storage().epochs().accepted() == epoch) {
                serving.add(other.id());
            }
        }
        Membership members = leader.node().status().membership();
        return members.quorum().contains(serving)
                && (acceptedEpoch <= epoch
                        || members.voters().stream().allMatch(id -> id == server.id() || serving.contains(id)));
    }

    /** Runs the replica's call that sets the data aside, and sometimes crashes the server before that is durable. */
    void setAside(Runnable call) {
        checkAllowed();
        StoredDataView data = process.storage();
        long acceptedEpoch = data.epochs().accepted();
        String membership = data.value(StoredValue.MEMBERSHIP.key());
        world.trace(server.id(), "sets data aside", 0, 0);
        server.setsDataAside();
        process.cutBegins(0);
        try {
            call.run();
        } finally {
            data.replaced();
        }
        process.cutAfter(0);
        if (!data.isUnsynced()
                || data.epochs().accepted() < acceptedEpoch
                || !data.value(StoredValue.MEMBERSHIP.key()).equals(membership)) {
            throw server.breaks(
                    "I37", "lacks its sync mark, accepted epoch or membership after setting its data aside");
        }
        if (random.percent(INTERRUPTED_PERCENT)) {
            world.agenda.in(random.between(1, (long) SET_ASIDE_FORCES * world.options.syncMicros()), this::interrupt);
        }
    }

    private void checkAllowed() {
        Membership members = process.node().status().membership();
        boolean hasLeader = supporters.entrySet().stream()
                .anyMatch(support -> support.getValue().contains(support.getKey())
                        && members.quorum().contains(support.getValue()));
        if (!hasLeader || !server.hasRoom() || !repair.state().awaitsRepair()) {
            throw server.breaks(
                    "I37",
                    "sets its data aside in the state " + repair.state() + ", with the votes " + supporters
                            + (server.hasRoom() ? "" : " and without room"));
        }
    }

    private void interrupt() {
        if (!process.isDead() && !world.healed) {
            server.crash(random.of(List.of(CrashMode.values())));
            world.agenda.in(random.between(1_000, RESTART_MICROS_MAX), server::start);
        }
    }
}
