package io.zookit.simulator;

import io.zookit.replication.EnsembleMember;
import io.zookit.replication.MemberLinks;
import io.zookit.replication.MemberRuntime;
import io.zookit.simulator.check.HeldResources;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.storage.ObservedStorage;
import io.zookit.simulator.storage.StorageListener;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.zab.ZabNode;
import io.zookit.zab.membership.Membership;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A simulated server process, from startup until it stops. It runs the production request pipeline and ZAB
 * implementation on the simulated network, disk and clock. It handles one event at a time, and none while it is paused.
 *
 * <p>The <em>member</em> is the process's ZAB implementation. A <em>cycle</em> is one pass of the pipeline or of the
 * member over its pending work.
 */
final class ServerProcess implements StorageListener {
    private static final long WAKE_MILLIS_MAX = 40;

    private final World world;
    private final SimulatedServer server;
    private final RandomStream random;
    private final ObservedRepair repair;
    private final StoredDataView storage;
    private final ObservedStorage plugin;
    private final DiskThread disk;
    private final ElectionLinks election;
    private final SimulatedQuorumLinks quorum;
    private final ApacheEmulation apache;
    private final EnsembleMember member;
    private final SimulatedConsensus consensus;
    private final Replica replica;
    private final Deque<Runnable> events = new ArrayDeque<>();
    /** The pipeline's requests to the member during the current cycle. */
    private final Deque<Runnable> requests = new ArrayDeque<>();
    /**
     * Whether the ZAB member and the pipeline notify each other at the end of each cycle, so that the other's pending
     * work runs on the same thread. Chosen at random for each process.
     */
    private final boolean notifiesCycleEnd;

    private @Nullable ZabNode node;
    private long promisedZxid;
    private long settledZxid;
    private int cuts;
    private int valuesSavedByLogThread;
    private long promiseCeiling = Long.MAX_VALUE;
    private boolean inside;
    private boolean memberWaits;
    private boolean ticked;
    private boolean dead;
    private boolean ending;
    private boolean paused;
    private long wakeMicros = Long.MAX_VALUE;
    private long awakeSinceMicros;

    ServerProcess(World world, SimulatedServer server, RandomStream random) {
        this.world = world;
        this.server = server;
        this.random = random;
        SimulationOptions options = world.options;
        repair = new ObservedRepair(world, server, this, server.location(random.named("storage")));
        Storage opened = repair.storage();
        storage = new StoredDataView(opened);
        if (server.isTampered()) {
            storage.skipHistory();
        }
        server.settle(storage);
        plugin = new ObservedStorage(opened, storage, this);
        disk = new DiskThread(world.agenda, random.named("disk"), options.syncMicros(), server.disk(), this);
        if (world.healed) {
            disk.calm();
        }
        election = new ElectionLinks(world, server, this, random.named("election"));
        quorum = new SimulatedQuorumLinks(world, server, this, random.named("quorum"));
        notifiesCycleEnd = random.named("rounds").coin();
        apache = new ApacheEmulation(world, server, this);
        member = new EnsembleMember(
                server.settings(),
                new SimulatedRuntime(),
                server.clock(),
                random.named("member").newRandom(),
                server.missingData());
        consensus = new SimulatedConsensus(world, server, this, member);
        replica = new Replica(world, server, this, random.named("replica"));
    }

    /** Runs the member's events as those of this process. */
    private final class SimulatedRuntime implements MemberRuntime {
        private final RandomStream nonces = random.named("nonces");

        @Override
        public MemberLinks links() {
            return quorum;
        }

        @Override
        public MemberLinks.Votes votes() {
            return election;
        }

        @Override
        public void start() {
            node = member.node();
        }

        @Override
        public void submit(Runnable event) {
            report(event);
        }

        @Override
        public void submitRequest(Runnable event) {
            request(event);
        }

        @Override
        public void requestsEnded() {
            pipelineRoundEnded();
        }

        @Override
        public void submitFromLog(Runnable event, BooleanSupplier mayRunHere) {
            report(event);
        }

        @Override
        public void membershipChanged(Membership before, Membership next) {
            world.admission.activated(server, next);
            world.checkers.members().activated(next);
            world.trace(server.id(), "members", next.version(), next.members().size());
        }

        @Override
        public void membershipStored(Membership members) {
            // The configuration of a simulated server is never written.
        }

        @Override
        public List<String> joinProblems() {
            return List.of();
        }

        @Override
        public boolean authenticatesPeers() {
            return false;
        }

        @Override
        public String newNonce() {
            return Long.toHexString(nonces.any());
        }

        @Override
        public void close() {
            // The process owns the event loop and the links.
        }
    }

    /**
     * Starts the server. Storage changes during startup take effect immediately, because a real server completes them
     * before it reports that it is running.
     */
    void start() {
        enter(() -> {
            try {
                replica.start();
            } catch (StorageException failure) {
                replica.failed("the start", failure);
            }
            server.disk().holdBack();
            server.leavesOlderLogs(plugin);
        });
    }

    /** Returns the member's ZAB state machine. */
    ZabNode node() {
        return Objects.requireNonNull(node, "the process has started");
    }

    EnsembleMember member() {
        return member;
    }

    /** Returns the member as the pipeline sees it. */
    SimulatedConsensus consensus() {
        return consensus;
    }

    StoredDataView storage() {
        return storage;
    }

    /** Returns the storage that the pipeline and the member use. */
    Storage plugin() {
        return plugin;
    }

    /** Called when all file calls of a task have reached the disk. */
    void settled() {
        server.settle(storage);
    }

    ObservedRepair repair() {
        return repair;
    }

    DiskThread disk() {
        return disk;
    }

    ElectionLinks election() {
        return election;
    }

    SimulatedQuorumLinks quorum() {
        return quorum;
    }

    ApacheEmulation apache() {
        return apache;
    }

    Replica replica() {
        return replica;
    }

    RandomStream random() {
        return random;
    }

    long nowMillis() {
        return server.clock().monotonicMillis();
    }

    /** Returns the newest zxid that was reported to the ZAB core as durable. */
    long promisedZxid() {
        return promisedZxid;
    }

    /**
     * Returns the highest zxid before the most recent log batch. The last batch is excluded because the storage
     * may have no record that it was ever durable.
     */
    long settledZxid() {
        return settledZxid;
    }

    /** Called when a truncation starts. From now on, power loss may remove the transactions after the zxid. */
    @Override
    public void cutBegins(long zxid) {
        promiseCeiling = zxid;
        promisedZxid = Math.min(promisedZxid, zxid);
        // The existence of a later log file proves that the earlier files are durable. Truncation may delete the later
        // files first, so no zxid is provably durable any more.
        settledZxid = 0;
    }

    /**
     * Called after a truncation. Once the truncation has reached the disk, transactions after the zxid must be gone.
     */
    @Override
    public void cutAfter(long zxid) {
        world.trace(server.id(), "cuts the log", zxid, 0);
        int cut = ++cuts;
        world.checkers.dispatch(checker -> checker.givesUpAfter(server, zxid));
        report(() -> {
            promiseCeiling = Long.MAX_VALUE;
            promisedZxid = zxid;
            replica.cut(zxid);
            // Discarding a history truncates the log twice in one disk task. Check only the last truncation, because it
            // supersedes the first.
            if (cut == cuts) {
                world.checkers.dispatch(checker -> checker.truncated(server, zxid));
            }
        });
    }

    @Override
    public void blockStored() {
        world.trace(server.id(), "stores block", 0, 0);
    }

    @Override
    public void valueSaved() {
        valuesSavedByLogThread += disk.isLogTask() ? 1 : 0;
    }

    int valuesSavedByLogThread() {
        return valuesSavedByLogThread;
    }

    @Override
    public void epochSaved(long currentEpoch) {
        report(() -> world.checkers.dispatch(checker -> checker.epochsSaved(server, currentEpoch)));
    }

    @Override
    public void synced() {
        world.trace(server.id(), "marks", 0, 0);
        report(server::servesWithEverything);
    }

    boolean isDead() {
        return dead;
    }

    /** Delivers an event to the process: immediately, after the current event, or at the end of a pause. */
    void enter(Runnable event) {
        if (dead) {
            return;
        }
        events.addLast(event);
        if (!inside && !paused) {
            drain();
        }
    }

    /**
     * Delivers a result to the process. Results of disk tasks wait until the tasks' file calls have reached the disk.
     */
    void report(Runnable event) {
        if (disk.isWorking()) {
            disk.report(event);
        } else {
            enter(event);
        }
    }

    private void request(Runnable event) {
        if (notifiesCycleEnd) {
            requests.addLast(event);
        } else {
            report(event);
        }
    }

    /** Runs the member's pending requests on the pipeline's thread at the end of a cycle, unless the member is busy. */
    private void pipelineRoundEnded() {
        while (!requests.isEmpty() && !dead && !ending) {
            Runnable request = requests.removeFirst();
            if (memberWaits || disk.isWorking()) {
                report(request);
            } else {
                request.run();
            }
        }
    }

    /** Runs pipeline work while the member waits for that work to finish. */
    void whileMemberWaits(Runnable work) {
        boolean before = memberWaits;
        memberWaits = true;
        work.run();
        memberWaits = before;
    }

    private void drain() {
        // A disk task may have woken the process, but the process's own work must not wait for the disk.
        boolean working = disk.working(false);
        inside = true;
        do {
            while (!events.isEmpty() && goesOn()) {
                guarded(events.removeFirst());
            }
            if (notifiesCycleEnd && goesOn()) {
                guarded(member::afterCycle);
            }
        } while (!events.isEmpty() && goesOn());
        if (!dead && !ending) {
            guarded(replica::poll);
        } else if (!dead) {
            // Clients may have received responses before the disk failed.
            guarded(replica::reportApplied);
        }
        if (!dead && !ending) {
            guarded(member::endCycle);
        }
        if (ticked && !dead && !paused && !ending) {
            ticked = false;
            HeldResources holdings = holdings();
            world.checkers.dispatch(checker -> checker.holds(server, holdings));
        }
        inside = false;
        disk.working(working);
        wake();
    }

    private boolean goesOn() {
        return !dead && !paused && !ending;
    }

    /** Aborts the current work if the process is exiting, because the awaited result will never arrive. */
    void checkGoesOn() {
        if (ending) {
            throw new ProcessEnds();
        }
    }

    /** Thrown in a thread that was waiting for a failed thread. */
    private static final class ProcessEnds extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Runs an event, and reports any exception from the ZAB core or the state as a bug, with its context. */
    private void guarded(Runnable event) {
        try {
            event.run();
        } catch (ProcessEnds end) {
            world.trace(server.id(), "waits for what has failed", 0, 0);
        } catch (IllegalStateException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | NullPointerException e) {
            throw new Violation("I21", "server " + server.id() + " threw " + e, e);
        }
    }

    private void wake() {
        if (dead) {
            return;
        }
        long now = nowMillis();
        // A process whose startup has failed has no node.
        long deadline = node == null ? Long.MAX_VALUE : member.nextDeadlineMillis();
        long in = Math.max(0, Math.min(deadline - now, WAKE_MILLIS_MAX));
        // The extra millisecond covers the skew between the server's clock and true time.
        long at = world.agenda.nowMicros() + (in + 1) * 1000;
        if (at < wakeMicros) {
            wakeMicros = at;
            world.agenda.at(at, () -> {
                if (wakeMicros == at) {
                    wakeMicros = Long.MAX_VALUE;
                    enter(this::tick);
                }
            });
        }
    }

    private void tick() {
        member.tick(nowMillis());
        if (replica.role() == Role.LEADING) {
            world.checkers.dispatch(checker -> checker.leadsOn(server));
        }
        if (node().verifiesMembers()) {
            world.admission.demandsProofs(server);
        }
        ticked = true;
    }

    private HeldResources holdings() {
        long awakeMillis = (world.agenda.nowMicros() - awakeSinceMicros) / 1000;
        return new HeldResources(
                node().state(),
                Math.min(nowMillis() - replica.state().roleSinceMillis(), awakeMillis),
                replica.unsharedMillis(),
                quorum.count(true),
                quorum.count(false),
                election.count(),
                replica.state().clients(),
                replica.state().waiting(),
                replica.state().watches(),
                replica.unreadBytes());
    }

    void pause(long micros) {
        if (!paused) {
            paused = true;
            world.agenda.in(micros, this::resume);
        }
    }

    /** Resumes the process if it is paused. */
    void resume() {
        if (!dead && paused) {
            paused = false;
            awakeSinceMicros = world.agenda.nowMicros();
            // The pause may have begun just after the process read the clock, in which case the process resumes with a
            // stale time.
            if (random.coin()) {
                events.addFirst(() -> member.tick(nowMillis()));
            }
            drain();
        }
    }

    /** Terminates the process. */
    void die(boolean powerIsLost) {
        dead = true;
        events.clear();
        disk.die();
        election.die(powerIsLost);
        quorum.die(powerIsLost);
        replica.die(powerIsLost);
    }

    /** Exits the process, which is restarted after a delay. */
    void exit(String reason) {
        world.trace.log("server " + server.id() + " exits: " + reason);
        world.agenda.in(0, () -> {
            if (!dead) {
                server.crash(CrashMode.KEEPS_ALL);
                world.agenda.in(random.between(1_000, 500_000), server::start);
            }
        });
    }

    /** Records that all transactions up to the zxid are durable. */
    void logged(long zxid) {
        world.trace(server.id(), "appended", zxid, 0);
        settledZxid = promiseCeiling == Long.MAX_VALUE ? promisedZxid : 0;
        promisedZxid = Math.min(zxid, promiseCeiling);
        server.hasOther();
    }

    /** Handles a log write failure: the server stops all work and exits. */
    void diskFailed(RuntimeException failure) {
        ending = true;
        world.trace(server.id(), "disk failed", 0, 0);
        exit(String.valueOf(failure.getMessage()));
    }
}
