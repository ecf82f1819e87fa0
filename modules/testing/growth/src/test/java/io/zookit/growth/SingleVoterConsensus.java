package io.zookit.growth;

import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.ObserverFacts;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TransferResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** The consensus of an ensemble whose only voter leads when the test decides. A transaction is committed once it is logged. */
final class SingleVoterConsensus implements EnsembleConsensus {
    private final Executor events;
    private EnsembleReplica replica;
    private long epoch;

    SingleVoterConsensus(Executor events) {
        this.events = events;
    }

    void lead() {
        replica.handle(new ReplicaEvent.FencingEnabled(epoch, replica.channelTypes()));
        replica.handle(new ReplicaEvent.RoleChanged(Role.LEADING, ++epoch));
    }

    void stepDown() {
        replica.handle(new ReplicaEvent.RoleChanged(Role.LOOKING, 0));
    }

    /** Makes the member rebuild its state from its snapshot and its log, as after a synchronization with another leader. */
    void reload() {
        replica.handle(new ReplicaEvent.Reload());
    }

    void takeSnapshot(long atLeastZxid) {
        replica.handle(new ReplicaEvent.SnapshotWanted(atLeastZxid, Optional.empty()));
    }

    /** Delivers a request as if an observer had forwarded it. */
    void requested(long link, ForwardedRequest request) {
        later(() -> replica.handle(new ReplicaEvent.Forwarded(link, request)));
    }

    private void later(Runnable event) {
        events.execute(() -> {
            event.run();
            replica.roundEnded();
        });
    }

    @Override
    public void start(Replica started, long lastZxid) {
        replica = (EnsembleReplica) started;
    }

    @Override
    public void propose(long zxid, byte[] record) {
        later(() -> replica.log(zxid, record));
    }

    @Override
    public void logged(long zxid) {
        later(() -> replica.committed(zxid));
    }

    @Override
    public void handle(ConsensusEvent event) {
        if (event instanceof ConsensusEvent.Sync sync && sync.learner() == LOCAL) {
            later(() -> replica.handle(new ReplicaEvent.Synced()));
        } else if (event instanceof ConsensusEvent.SendResponse send) {
            later(() -> replica.handle(new ReplicaEvent.ResponseReceived(send.response())));
        } else if (event instanceof ConsensusEvent.Message) {
            throw noLearner();
        }
    }

    @Override
    public void facts(Consumer<EnsembleFacts> consumer) {}

    @Override
    public String mode() {
        return "leader";
    }

    @Override
    public void close() {}

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        throw noLearner();
    }

    private static AssertionError noLearner() {
        return new AssertionError("only the leader is simulated");
    }

    @Override
    public void transferLeadership(long target, Consumer<TransferResult> callback) {
        callback.accept(TransferResult.UNSUPPORTED);
    }

    @Override
    public void publishAttributes(Map<String, String> attributes) {}

    @Override
    public void observers(boolean reset, Consumer<List<ObserverFacts>> consumer) {
        consumer.accept(List.of());
    }

    @Override
    public void roundEnded() {}
}
