package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.replication.EnsembleMember;
import io.zookit.replication.MemberParts;
import io.zookit.replication.MemberSettings;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Replica;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Intercepts the calls from a server's request pipeline to its ZAB implementation, and reports them to the event trace
 * and the invariant checkers.
 */
final class SimulatedConsensus extends EnsembleMember {
    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final MemberParts parts;
    private @Nullable ObservedReplica replica;

    SimulatedConsensus(
            World world, SimulatedServer server, ServerProcess process, MemberSettings settings, MemberParts parts) {
        super(settings);
        this.world = world;
        this.server = server;
        this.process = process;
        this.parts = parts;
    }

    @Override
    protected MemberParts parts() {
        return parts;
    }

    @Override
    public void start(Replica started, long lastZxid) {
        replica = new ObservedReplica(world, server, process, (EnsembleReplica) started);
        process.repair().start(this::takeSnapshot);
        super.start(replica, lastZxid);
    }

    void takeSnapshot(long atLeastZxid) {
        Objects.requireNonNull(replica).takeSnapshot(atLeastZxid);
    }

    @Override
    public void handle(ConsensusEvent event) {
        if (event instanceof ConsensusEvent.RevalidationResult result
                && process.apache().dropsResponse(result.learner())) {
            return;
        }
        if (event instanceof ConsensusEvent.DataDiverged) {
            process.repair().diverged();
        } else if (event instanceof ConsensusEvent.StateReloaded) {
            process.report(() -> process.replica().reloaded());
        }
        super.handle(event);
    }

    @Override
    public void propose(long zxid, byte[] record) {
        StoredTxn txn = new StoredTxn(zxid, record);
        world.checkers.dispatch(checker -> checker.proposes(server, txn));
        LoggedTxn proposed = TxnCodec.read(JuteReader.of(record));
        if (proposed.txn() instanceof Txn.Rejected rejected
                && rejected.code() == ErrorCode.SESSION_MOVED.code()
                && proposed.header().cxid() > 0) {
            world.trace(server.id(), "session moved", proposed.header().sessionId(), 0);
        }
        if (proposed.txn() instanceof Txn.CloseSession && proposed.header().cxid() == 0) {
            process.replica().expiry().ends(proposed.header().sessionId());
        }
        super.propose(zxid, record);
    }

    @Override
    public void logged(long zxid) {
        process.report(() -> process.logged(zxid));
        super.logged(zxid);
    }

    /** Accepts a revalidation ahead of the pipeline, as an Apache leader does. */
    void revalidateEarly(long learner, long sessionId) {
        super.handle(new ConsensusEvent.RevalidationResult(learner, sessionId, true));
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        MembershipAnswer answer = super.changeMembers(request, zxid);
        if (answer instanceof MembershipAnswer.Refused refused) {
            world.trace(server.id(), "reconfiguration refused", refused.error().code(), 0);
        }
        return answer;
    }

    @Override
    public void roundEnded() {
        process.pipelineRoundEnded();
    }

    @Override
    public void close() {
        // The process owns the event loop and the links.
    }
}
