package io.zookit.simulator;

import io.zookit.replication.MemberSettings;
import io.zookit.replication.MissingData;
import io.zookit.simulator.check.ServerView;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.storage.Epochs;
import io.zookit.simulator.storage.ObservedStorage;
import io.zookit.simulator.storage.SimulatedStorageLocation;
import io.zookit.simulator.storage.Storages;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SkewedClock;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.SimulatedDisk;
import io.zookit.wire.StoredValue;
import io.zookit.zab.membership.Membership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A simulated machine. It runs one server process at a time, and its disk and clock outlive each process. */
final class SimulatedServer implements ServerView {
    private static final long SKEW_PPM_MAX = 500;
    private static final Set<String> PLAIN_FILES = Set.of("acceptedEpoch", "currentEpoch");
    private static final int OLDER_LOG_PERCENT = 50;
    private static final int FAST_PACE = 100;
    private static final long RETRY_MICROS = 100_000;
    private static final long OFFSET_MILLIS_MAX = 2_000;
    private static final int INTERRUPTED_PERCENT = 60;
    private static final long INTERRUPTED_MICROS_MAX = 500_000;

    private final World world;
    private final long id;
    private SimulatedDisk disk = new SimulatedDisk();
    private String storageId;
    private final boolean keepsOlderLog;
    private final int storagePace;
    private final SkewedClock clock;
    private final RandomStream random;
    private @Nullable ServerProcess process;
    private @Nullable StoredDataView found;
    private int incarnation;
    private Membership lines;
    private final RandomStream interruptions;
    private boolean wiped;
    private final EmptyStartDeclaration missingData;
    private boolean deaf;
    private boolean wrong;
    private boolean transfersHeld;
    private long noRoomUntilMicros;

    /** The {@linkplain SimulatedStorageLocation generation} whose files were damaged or have diverged, or -1. */
    private int tamperedGeneration = -1;

    /** The data that the server had before it was wiped or damaged. Kept until the server has caught up. */
    private @Nullable StoredDataView lost;

    SimulatedServer(World world, long id) {
        this.world = world;
        this.id = id;
        lines = Ensemble.membership(world.options);
        random = world.random.named("server " + id);
        interruptions = world.random.named("interruptions " + id);
        missingData = new EmptyStartDeclaration(world, this);
        RandomStream storage = world.random.named("storage " + id);
        storageId = world.options.has(Feature.MIXED_STORAGES)
                ? storage.of(world.storages.ids())
                : world.storages.defaultId();
        keepsOlderLog = storage.percent(OLDER_LOG_PERCENT) && !RepairScenario.tampers(world.options);
        storagePace = storage.coin() ? 1 : FAST_PACE;
        world.trace(id, "stores by " + storageId, 0, 0);
        clock = new SkewedClock(
                world.agenda,
                random.between(-SKEW_PPM_MAX, SKEW_PPM_MAX),
                random.between(-OFFSET_MILLIS_MAX, OFFSET_MILLIS_MAX));
    }

    /** Returns the machine's index in the network. */
    int machine() {
        return (int) id - 1;
    }

    /** Returns the configuration with which the next process starts. */
    MemberSettings settings() {
        return new MemberSettings(Ensemble.settings(id, world.options), lines, false, true);
    }

    void editLines(Membership edited) {
        lines = edited;
    }

    boolean storesBlocks() {
        return storageId.startsWith("mapdb");
    }

    SkewedClock clock() {
        return clock;
    }

    SimulatedDisk disk() {
        return disk;
    }

    /** Returns the running process, or {@code null} while the server is down. */
    @Nullable
    ServerProcess process() {
        return process;
    }

    boolean isUp() {
        return process != null;
    }

    /** Starts a process from the data on the disk. */
    void start() {
        if (process != null) {
            return;
        }
        incarnation++;
        world.trace(id, "start", incarnation, 0);
        ServerProcess started = open();
        if (started == null) {
            disk = disk.afterKill();
            world.agenda.in(RETRY_MICROS, this::start);
            return;
        }
        process = started;
        wrong = DivergenceInjector.isWrong(started);
        found = null;
        world.checkers.dispatch(checker -> checker.started(this));
        started.start();
        if (!isTampered()) {
            startTwice();
        }
    }

    /** Checks that two further attempts to open the directory in use are both rejected. */
    private void startTwice() {
        for (int i = 0; i < 2; i++) {
            try (Storage second = newStorage(disk, new RandomStream(incarnation))) {
                second.open();
            } catch (StorageException isInUse) {
                continue;
            }
            throw new Violation("I25", "two processes have the directory of server " + id);
        }
    }

    private Storage newStorage(SimulatedDisk on, RandomStream stream) {
        return world.storages.create(storageId, on, new StorageClock(clock, storagePace), stream.newRandom());
    }

    /**
     * The storage's clock. It may run faster than simulated time, so that the storage measures the same time to fill a
     * small simulated log file as it would for a real file that is a thousand times larger.
     */
    private record StorageClock(SkewedClock clock, int pace) implements ServerClock {
        @Override
        public long wallMillis() {
            return clock.wallMillis();
        }

        @Override
        public long monotonicNanos() {
            return clock.monotonicMillis() * 1_000_000 * pace;
        }
    }

    /** Returns the storage location for a process. */
    SimulatedStorageLocation location(RandomStream stream) {
        return new SimulatedStorageLocation(disk, () -> newStorage(disk, stream), this::hasRoom);
    }

    /** Returns whether the disk has enough free space for a repair. */
    boolean hasRoom() {
        return world.agenda.nowMicros() >= noRoomUntilMicros;
    }

    void lackRoomFor(long micros) {
        noRoomUntilMicros = world.agenda.nowMicros() + micros;
    }

    /** Returns whether the current files were damaged or have been found to diverge. */
    boolean isTampered() {
        return isTampered(disk);
    }

    private boolean isTampered(SimulatedDisk files) {
        return tamperedGeneration >= 0 && tamperedGeneration == SimulatedStorageLocation.generation(files);
    }

    /** Returns whether the server's tree has the znode of the {@link DivergenceInjector}. */
    boolean isWrong() {
        return wrong;
    }

    void wrong(boolean wrong) {
        this.wrong = wrong;
    }

    /** Gives a stopped server a damaged copy of its disk. */
    void replaceDisk(SimulatedDisk damaged) {
        StoredDataView before = storage();
        disk = damaged;
        found = null;
        tamperedGeneration = SimulatedStorageLocation.generation(disk);
        if (storage().isUnsynced()) {
            lost = before;
            wiped = true;
        }
        if (!storage().value(StoredValue.MEMBERSHIP.key()).equals(before.value(StoredValue.MEMBERSHIP.key()))) {
            throw breaks("I37", "has lost its membership");
        }
    }

    /** Damages a file of the running server. */
    void overwrite(Path file, byte[] content) {
        disk.content(file, content);
        tamperedGeneration = SimulatedStorageLocation.generation(disk);
    }

    /** Records that the running server has found its data to diverge. */
    void distrustsData() {
        tamperedGeneration = SimulatedStorageLocation.generation(disk);
        lost = storage();
        wiped = true;
    }

    /** Records that the running server is about to set its data aside. */
    void setsDataAside() {
        if (lost == storage()) {
            lost = storage().copy();
        }
        missingData.isOver();
        world.checkers.dispatch(checker -> checker.setsDataAside(this));
    }

    /**
     * On some servers, keeps the old log when a leader's snapshot is installed. This emulates a data directory that
     * Apache ZooKeeper has used.
     */
    void leavesOlderLogs(ObservedStorage storage) {
        if (keepsOlderLog) {
            storage.keepOlderLog();
        }
    }

    /** Determines how much data would survive power loss, once all storage calls have reached the disk. */
    void settle(StoredDataView data) {
        if (data.awaitsRepair()) {
            return;
        }
        data.durable(
                disk.isForced()
                        ? data.lastZxid()
                        : afterCrash(CrashMode.LOSES_ALL, new RandomStream(incarnation))
                                .lastZxid());
    }

    /** Returns whether a storage failure was caused by a disk failure. */
    static boolean isOfDisk(Throwable failure) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof IOException)) {
            cause = cause.getCause();
        }
        return failure instanceof StorageException && cause != null;
    }

    /** Creates a process, or returns {@code null} if a disk failure currently prevents startup. */
    private @Nullable ServerProcess open() {
        try {
            return new ServerProcess(world, this, random.named("process " + incarnation));
        } catch (StorageException e) {
            if (!isOfDisk(e)) {
                throw new Violation("L7", "server " + id + " cannot start: " + e.getMessage(), e);
            }
            world.trace(id, "disk failed", 1, 0);
            return null;
        }
    }

    /** Crashes the machine. If the crash mode keeps all data, only the server process crashes. */
    void crash(CrashMode mode) {
        ServerProcess dying = process;
        if (dying == null) {
            return;
        }
        world.trace(id, "crash", mode == CrashMode.KEEPS_ALL ? 0 : 1, 0);
        process = null;
        dying.die(mode != CrashMode.KEEPS_ALL);
        disk = mode.leaves(disk, random);
        found = recovered(disk.afterKill(), "server " + id);
        hasOther();
    }

    /**
     * Called when the stored data changes. If the server is recovering from data loss, triggers a check of what would
     * survive a crash at this moment.
     */
    void hasOther() {
        world.forksNow |= lost != null;
    }

    /** Gives a stopped server an earlier copy of its disk. */
    void restore(SimulatedDisk backup) {
        disk = backup;
        found = null;
    }

    /** Gives a stopped server a copy of another server's disk, and the storage plugin that has written it. */
    void restoreFrom(SimulatedServer source, SimulatedDisk backup) {
        storageId = source.storageId;
        restore(backup.afterKill());
    }

    /** Erases the disk of a stopped server. */
    void wipe() {
        world.trace(id, "wiped", 0, 0);
        lost = storage();
        wiped = true;
        missingData.isOver();
        disk = new SimulatedDisk();
        found = null;
        tamperedGeneration = -1;
        world.checkers.dispatch(checker -> checker.wiped(this));
    }

    /**
     * Called when a synchronization starts. Sometimes interrupts the synchronization of a wiped server, because partial
     * synchronization is the critical case and random faults rarely cause it.
     */
    void synchronisationBegins() {
        if (!world.healed && lost != null && interruptions.percent(INTERRUPTED_PERCENT)) {
            int begun = incarnation;
            world.agenda.in(interruptions.duration(500, 40_000, INTERRUPTED_MICROS_MAX), () -> {
                if (incarnation == begun && lost != null && !world.healed) {
                    crash(interruptions.coin() ? CrashMode.LOSES_ALL : CrashMode.KEEPS_ALL);
                    world.agenda.in(interruptions.duration(1_000, 100_000, INTERRUPTED_MICROS_MAX), this::start);
                }
            });
        }
    }

    /** Records that the server has served clients and is durably marked as synchronized. */
    void servesWithEverything() {
        lost = null;
    }

    /** Returns whether the server was wiped and has not been fully synchronized since. */
    boolean hasLostData() {
        return lost != null;
    }

    /**
     * Returns whether incoming votes are altered so that this server, while it has a leader, does not detect peers that
     * have data.
     */
    boolean isDeaf() {
        return deaf;
    }

    void deaf(boolean deaf) {
        this.deaf = deaf;
    }

    /** Returns whether reading a log or a snapshot for a learner makes no progress. */
    boolean transfersHeld() {
        return transfersHeld;
    }

    void transfersHeld(boolean held) {
        transfersHeld = held;
    }

    /** Returns the simulated operator's confirmation of whether this server may start without data. */
    MissingData missingData() {
        return missingData;
    }

    /**
     * Returns whether the server's vote claims that it holds the committed data. A wiped server makes no such claim
     * until it has been synchronized. This holds even if the wiped server has started an epoch with another empty
     * server, because the leader of that epoch steps down on discovering a server with data.
     */
    boolean votesWith(StoredDataView left) {
        return !wiped || !(left.lastZxid() == 0 || left.isUnsynced());
    }

    @Override
    public boolean hasHeld(StoredTxn txn) {
        StoredDataView before = lost;
        return before != null && before.isDurable(txn.zxid()) && before.holds(txn);
    }

    /** Returns the data that startup would recover from a disk, using an unmutated storage implementation. */
    private StoredDataView recovered(SimulatedDisk after, String who) {
        return recovered(after, who, isTampered(after));
    }

    /** Returns the data that startup would recover from a disk with the described damage. */
    StoredDataView recoveredFromDamage(SimulatedDisk damaged, String damage) {
        return recovered(damaged, "after " + damage + " server " + id, true);
    }

    private StoredDataView recovered(SimulatedDisk after, String who, boolean tampered) {
        try {
            StoredDataView data = world.options.has(Feature.DATA_CHECKS)
                    ? readChecked(after, who, tampered)
                    : read(world.soundStorages, after);
            data.durable(data.lastZxid());
            return data;
        } catch (StorageException e) {
            throw new Violation("L7", who + " could not start again: " + e.getMessage(), e);
        }
    }

    private StoredDataView readChecked(SimulatedDisk after, String who, boolean tampered) {
        SimulatedStorageLocation location =
                new SimulatedStorageLocation(after, () -> offlineStorage(world.soundStorages, after), this::hasRoom);
        StoredDataView data = StoredDataView.afterStart(ObservedRepair.recover(world, location));
        if (tampered) {
            data.skipHistory();
        } else if (data.awaitsRepair()) {
            throw new Violation("I35", who + " distrusts files that were not tampered with");
        }
        return data;
    }

    private Storage offlineStorage(Storages storages, SimulatedDisk after) {
        StorageClock still = new StorageClock(clock, 0);
        return storages.create(storageId, after, still, new SplittableRandom(id));
    }

    private StoredDataView read(Storages storages, SimulatedDisk after) {
        Storage storage = offlineStorage(storages, after);
        storage.open();
        return StoredDataView.afterStart(storage);
    }

    /** Returns the data that startup would recover after a power loss now. Has no side effects. */
    StoredDataView afterCrash(CrashMode mode, RandomStream stream) {
        return recovered(mode.leaves(disk, stream), "after a loss of power server " + id);
    }

    /** Corrupts one byte on a crashed copy of the disk, and checks what startup would recover. */
    void damage(CrashMode mode, RandomStream stream) {
        SimulatedDisk left = mode.leaves(disk, stream);
        List<Path> files = left.files();
        if (files.isEmpty() || tamperedGeneration >= 0) {
            return;
        }
        Path file = stream.of(files);
        int length = left.content(file).length;
        // Apache ZooKeeper's epoch files hold only a number, with no checksum.
        if (length > 0 && !PLAIN_FILES.contains(String.valueOf(file.getFileName()))) {
            SimulatedDisk flipped = left.afterKill();
            flipped.flip(file, stream.below(length));
            StoredDataView before = recovered(left, "after a loss of power server " + id);
            StoredDataView after = openedAnyway(flipped);
            world.checkers.dispatch(checker -> checker.damaged(this, file.toString(), before, after));
        }
    }

    private @Nullable StoredDataView openedAnyway(SimulatedDisk damaged) {
        try {
            StoredDataView data = read(world.storages, damaged);
            data.readAll(settings());
            return data;
        } catch (StorageException refused) {
            return null;
        }
    }

    @Override
    public long settledZxid() {
        ServerProcess running = process;
        return running == null ? 0 : running.settledZxid();
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public int incarnation() {
        return incarnation;
    }

    @Override
    public boolean isMajorityLost() {
        return world.majorityLost;
    }

    @Override
    public boolean servesObservers() {
        return world.options.has(Feature.OBSERVER_MASTERS);
    }

    @Override
    public boolean hasLocalSessions() {
        return world.deployment.hasLocalSessions() || world.deployment.readOnlyMode();
    }

    @Override
    public boolean leads() {
        ServerProcess running = process;
        return running != null && running.replica().role() == Role.LEADING;
    }

    /** Returns whether the server is a voter in the committed membership. */
    boolean isVoter() {
        return world.checkers.members().now().isVoter(id);
    }

    @Override
    public StoredDataView storage() {
        ServerProcess running = process;
        if (running != null) {
            return running.storage();
        }
        StoredDataView seen = found;
        if (seen == null) {
            seen = recovered(disk.afterKill(), "server " + id);
            found = seen;
        }
        return seen;
    }

    @Override
    public Epochs durableEpochs() {
        Epochs least = afterCrash(CrashMode.LOSES_ALL, random).epochs();
        if (disk.isForced()) {
            // All data is forced to disk, so every kind of power loss leaves the same epochs.
            return least;
        }
        Epochs torn =
                afterCrash(CrashMode.ADVERSARIAL, new RandomStream(incarnation)).epochs();
        return new Epochs(Math.min(least.accepted(), torn.accepted()), Math.min(least.current(), torn.current()));
    }

    @Override
    public long newestZxidAfterCrash() {
        long newest = 0;
        for (CrashMode mode : CrashMode.values()) {
            newest = Math.max(
                    newest, afterCrash(mode, new RandomStream(incarnation)).lastZxid());
        }
        return newest;
    }

    @Override
    public Set<Long> sessions() {
        ServerProcess running = process;
        return running == null ? Set.of() : running.replica().state().sessions();
    }

    @Override
    public Collection<Long> owners() {
        ServerProcess running = process;
        return running == null
                ? Set.of()
                : running.replica().state().tree().ephemeralsBySession().keySet();
    }
}
