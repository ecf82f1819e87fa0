package io.zookit.simulator;

import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Intercepts the calls from a server's ZAB implementation to its request pipeline, and reports them to the event trace
 * and the invariant checkers.
 */
final class ObservedReplica implements EnsembleReplica {
    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final EnsembleReplica shipped;

    /** The number of transactions that {@link ReplicaEvent.Proposed} has delivered and {@link #log} has not received yet. */
    private int deferred;

    ObservedReplica(World world, SimulatedServer server, ServerProcess process, EnsembleReplica shipped) {
        this.world = world;
        this.server = server;
        this.process = process;
        this.shipped = shipped;
    }

    private void trace(String word, long one, long two) {
        world.trace(server.id(), word, one, two);
    }

    @Override
    public Storage storage() {
        return shipped.storage();
    }

    @Override
    public long recoveredSnapshotZxid() {
        return shipped.recoveredSnapshotZxid();
    }

    @Override
    public void log(long zxid, byte[] record) {
        if (deferred > 0) {
            deferred--;
        } else {
            received(zxid, record);
        }
        shipped.log(zxid, record);
    }

    private void received(long zxid, byte[] record) {
        trace("appends", zxid, 0);
        Replica replica = process.replica();
        long previous = replica.newestZxid();
        world.checkers.dispatch(checker -> checker.appended(server, previous, zxid));
        if (server.hasLostData() && previous == 0) {
            server.synchronisationBegins();
        }
        replica.logging(zxid, record);
    }

    @Override
    public Optional<ConsensusEvent.AdmissionPolicy> initialAdmission() {
        return shipped.initialAdmission();
    }

    @Override
    public boolean hasLogRoom() {
        return shipped.hasLogRoom();
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        // Simulated transactions are too small to fill the heap, so a lower limit exercises the refusal.
        return bytes <= 4L * Ensemble.SMALL_LINK_BYTES_MAX && shipped.reserveBacklog(bytes);
    }

    @Override
    public void afterLog(Runnable work) {
        shipped.afterLog(work);
    }

    @Override
    public void inBackground(Runnable work) {
        shipped.inBackground(work);
    }

    @Override
    public void committed(long zxid) {
        trace("commits", zxid, 0);
        process.replica().committed(zxid);
        shipped.committed(zxid);
    }

    @Override
    public Optional<SnapshotWriter> preload(long zxid) {
        return shipped.preload(zxid);
    }

    @Override
    public void handle(ReplicaEvent event) {
        if (event instanceof ReplicaEvent.SnapshotWanted wanted) {
            takeSnapshot(wanted.atLeastZxid());
        } else if (event instanceof ReplicaEvent.Stopped stop) {
            stopped(stop.reason());
        } else if (!(event instanceof ReplicaEvent.FencingEnabled
                && process.apache().isOn())) {
            observe(event);
            shipped.handle(event);
        }
    }

    @Override
    public void roleChanged(Role role, long epoch) {
        handle(new ReplicaEvent.RoleChanged(role, epoch));
    }

    private void observe(ReplicaEvent event) {
        if (event instanceof ReplicaEvent.Proposed proposed) {
            trace("defers", proposed.zxid(), 0);
            deferred++;
            received(proposed.zxid(), proposed.record());
        } else if (event instanceof ReplicaEvent.RoleChanged change) {
            observeRole(change.role(), change.epoch());
        } else if (event instanceof ReplicaEvent.Truncated truncated) {
            trace("truncates", truncated.lastKeptZxid(), 0);
        } else if (event instanceof ReplicaEvent.Replay replay) {
            trace("replays", replay.zxid(), 0);
        } else if (event instanceof ReplicaEvent.Reload) {
            trace("reloads", 0, 0);
        } else if (event instanceof ReplicaEvent.OutageShared outage) {
            process.replica().outageShared(outage.shared());
        } else if (event instanceof ReplicaEvent.RevalidationRequested check) {
            process.apache().revalidationRequested(check.learner(), check.sessionId());
        } else if (event instanceof ReplicaEvent.MembershipChanged change) {
            world.trace.log(
                    "server " + server.id() + " goes by " + change.text().replace("\n", " "));
        } else if (event instanceof ReplicaEvent.RepairRefused refusal) {
            process.repair().refused(refusal.reason());
        }
    }

    private void observeRole(Role role, long epoch) {
        trace("role " + role, epoch, 0);
        if (role != Role.LOOKING) {
            process.repair().requireTrust("serves");
        }
        if (role == Role.LEADING) {
            world.checkers.leads(server, epoch, world.agenda.nowMicros());
        }
        if (role != Role.LOOKING && !process.storage().isUnsynced()) {
            server.servesWithEverything();
        }
        process.replica().roleChanged(role, epoch);
    }

    /** Omits the fallback, because reading a streamed snapshot would block the simulation's only thread. */
    void takeSnapshot(long atLeastZxid) {
        shipped.handle(new ReplicaEvent.SnapshotWanted(atLeastZxid, Optional.empty()));
    }

    /** Only a disk failure justifies stopping; any other cause is a bug. */
    private void stopped(String reason) {
        trace("stops", 0, 0);
        if (!server.disk().hasFailed()) {
            throw server.breaks("I21", "stops, and its disk is sound: " + reason);
        }
        process.exit(reason);
    }

    @Override
    public Set<Integer> channelTypes() {
        return shipped.channelTypes();
    }

    @Override
    public void measured(String metric, String key, long value) {
        shipped.measured(metric, key, value);
    }

    @Override
    public void roundEnded() {
        shipped.roundEnded();
    }

    @Override
    public void storageFailed() {
        shipped.storageFailed();
    }

    @Override
    public Map<String, String> initialAttributes() {
        return shipped.initialAttributes();
    }

    @Override
    public boolean maySetDataAside() {
        boolean allowed = shipped.maySetDataAside();
        if (!allowed) {
            trace("postpones its repair", 0, 0);
        }
        return allowed;
    }

    @Override
    public void setDataAside() {
        process.repair().setAside(shipped::setDataAside);
    }
}
