package io.zookit.growth;

import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.EnsembleFacts;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Replica;
import io.zookit.spi.consensus.Role;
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
        replica.channelOpened(replica.channelTypes());
        replica.sessionFencingEnabled(epoch);
        replica.roleChanged(Role.LEADING, ++epoch);
    }

    void stepDown() {
        replica.roleChanged(Role.LOOKING, 0);
    }

    /** Makes the member rebuild its state from its snapshot and its log, as after a synchronization with another leader. */
    void reload() {
        replica.reload();
    }

    void takeSnapshot(long atLeastZxid) {
        replica.takeSnapshot(atLeastZxid);
    }

    /** Delivers a request as if an observer had forwarded it. */
    void requested(long link, ForwardedRequest request) {
        later(() -> replica.requested(link, request));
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
    public void sync() {
        later(replica::synced);
    }

    @Override
    public void sendResponse(long learner, ChannelMessage response) {
        later(() -> replica.responseReceived(response));
    }

    @Override
    public void stateReloaded() {}

    @Override
    public void snapshotTaken() {}

    @Override
    public void facts(Consumer<EnsembleFacts> consumer) {}

    @Override
    public String mode() {
        return "leader";
    }

    @Override
    public void close() {}

    @Override
    public void forward(ForwardedRequest request) {
        throw noLearner();
    }

    @Override
    public void syncFor(long learner) {
        throw noLearner();
    }

    @Override
    public void revalidate(long sessionId, int timeoutMillis) {
        throw noLearner();
    }

    @Override
    public void revalidated(long learner, long sessionId, boolean valid) {
        throw noLearner();
    }

    @Override
    public void touched(long sessionId, int timeoutMillis) {
        throw noLearner();
    }

    @Override
    public MembershipAnswer changeMembers(MembershipRequest request, long zxid) {
        throw noLearner();
    }

    private static AssertionError noLearner() {
        return new AssertionError("only the leader is simulated");
    }
}
