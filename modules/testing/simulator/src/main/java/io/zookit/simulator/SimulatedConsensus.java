package io.zookit.simulator;

import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.replication.EnsembleMember;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.TransferResult;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Intercepts the calls from a server's request pipeline to its ZAB implementation, and reports them to the event trace
 * and the invariant checkers.
 */
final class SimulatedConsensus implements EnsembleConsensus {
    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final EnsembleMember shipped;
    private @Nullable ObservedReplica replica;

    SimulatedConsensus(World world, SimulatedServer server, ServerProcess process, EnsembleMember shipped) {
        this.world = world;
        this.server = server;
        this.process = process;
        this.shipped = shipped;
    }

    @Override
    public void start(Replica started, long lastZxid) {
        replica = new ObservedReplica(world, server, process, (EnsembleReplica) started);
        process.repair().start(this::takeSnapshot);
        shipped.start(replica, lastZxid);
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
        shipped.handle(event);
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
        shipped.propose(zxid, record);
    }

    @Override
    public void logged(long zxid) {
        process.report(() -> process.logged(zxid));
        shipped.logged(zxid);
    }

    /** Accepts a revalidation ahead of the pipeline, as an Apache leader does. */
    void revalidateEarly(long learner, long sessionId) {
        shipped.handle(new ConsensusEvent.RevalidationResult(learner, sessionId, true));
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        MembershipAnswer answer = shipped.changeMembers(request, zxid);
        if (answer instanceof MembershipAnswer.Refused refused) {
            world.trace(server.id(), "reconfiguration refused", refused.error().code(), 0);
        }
        return answer;
    }

    @Override
    public void transferLeadership(long target, Consumer<TransferResult> callback) {
        shipped.transferLeadership(target, callback);
    }

    @Override
    public void publishAttributes(Map<String, String> attributes) {
        shipped.publishAttributes(attributes);
    }

    @Override
    public void facts(Consumer<EnsembleFacts> consumer) {
        shipped.facts(consumer);
    }

    @Override
    public void observers(boolean reset, Consumer<List<ObserverFacts>> consumer) {
        shipped.observers(reset, consumer);
    }

    @Override
    public String mode() {
        return shipped.mode();
    }

    @Override
    public void roundEnded() {
        shipped.roundEnded();
    }

    @Override
    public void close() {
        shipped.close();
    }
}
