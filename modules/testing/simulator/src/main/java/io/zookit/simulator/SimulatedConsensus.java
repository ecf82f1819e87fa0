package io.zookit.simulator;

import io.zookit.ensemble.EnsembleMember;
import io.zookit.model.ErrorCode;
import io.zookit.model.Txn;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Intercepts the calls from a server's request pipeline to its ZAB implementation, and reports them to the event trace
 * and the invariant checkers.
 */
final class SimulatedConsensus implements EnsembleConsensus {
    private final World world;
    private final SimulatedServer server;
    private final ServerProcess process;
    private final ObservedExpiry expiry;
    private final EnsembleMember member;

    SimulatedConsensus(World world, SimulatedServer server, ServerProcess process, ObservedExpiry expiry) {
        this.world = world;
        this.server = server;
        this.process = process;
        this.expiry = expiry;
        this.member = process.member();
    }

    @Override
    public void start(Replica started, long lastZxid) {
        member.start(new ObservedReplica(world, server, process, (EnsembleReplica) started), lastZxid);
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
            expiry.ends(proposed.header().sessionId());
        }
        member.propose(zxid, record);
    }

    @Override
    public void logged(long zxid) {
        process.report(() -> process.logged(zxid));
        member.logged(zxid);
    }

    @Override
    public void forward(ForwardedRequest request) {
        member.forward(request);
    }

    @Override
    public void sync() {
        member.sync();
    }

    @Override
    public void syncFor(long learner) {
        member.syncFor(learner);
    }

    @Override
    public void revalidate(long sessionId, int timeoutMillis) {
        member.revalidate(sessionId, timeoutMillis);
    }

    @Override
    public void revalidated(long learner, long sessionId, boolean valid) {
        if (!process.apache().dropsResponse(learner)) {
            member.revalidated(learner, sessionId, valid);
        }
    }

    @Override
    public void touched(long sessionId, int timeoutMillis) {
        member.touched(sessionId, timeoutMillis);
    }

    @Override
    public void renewLeases(List<TouchedSession> sessions) {
        member.renewLeases(sessions);
    }

    @Override
    public void confirmLeasesFor(long learner, List<Long> refused) {
        member.confirmLeasesFor(learner, refused);
    }

    @Override
    public void confirmLeases(List<Long> refused) {
        member.confirmLeases(refused);
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        MembershipAnswer answer = member.changeMembers(request, zxid);
        if (answer instanceof MembershipAnswer.Refused refused) {
            world.trace(server.id(), "reconfiguration refused", refused.error().code(), 0);
        }
        return answer;
    }

    @Override
    public void publishAttributes(Map<String, String> attributes) {
        // Attributes cause additional messages, which would change the traces of recorded seeds.
        if (KeeperScenario.isPartOf(world.options)) {
            member.publishAttributes(attributes);
        }
    }

    @Override
    public void facts(Consumer<EnsembleFacts> consumer) {
        member.facts(consumer);
    }

    @Override
    public void stateReloaded() {
        process.report(() -> process.replica().reloaded());
        member.stateReloaded();
    }

    @Override
    public void snapshotTaken() {
        member.snapshotTaken();
    }

    @Override
    public void roundEnded() {
        process.pipelineRoundEnded();
    }

    @Override
    public String mode() {
        return member.mode();
    }

    @Override
    public void close() {
        member.close();
    }
}
