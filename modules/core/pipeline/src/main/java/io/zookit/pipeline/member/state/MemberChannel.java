package io.zookit.pipeline.member.state;

import io.zookit.model.Check;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.ConsensusEvent;
import io.zookit.spi.consensus.EnsembleConsensus;
import io.zookit.spi.consensus.LeaseMessages;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Sends requests to the leader's pipeline, and serves them on the leader. Responses arrive in request order, after a
 * quorum has confirmed the leader. Used only by the state thread, unless documented otherwise.
 */
public final class MemberChannel {
    private final MemberContext server;
    private final MemberRole role;
    private final Map<Integer, UnaryOperator<ChannelMessage>> handlers = new HashMap<>();
    private final ArrayDeque<Consumer<ChannelMessage>> pending = new ArrayDeque<>();
    private volatile Set<Integer> leaderTypes = Set.of();

    public MemberChannel(MemberContext server) {
        this.server = server;
        this.role = server.role();
    }

    /** Registers the leader's handler of a request type. Call while the pipeline is built. The handler must not throw. */
    public void serve(int type, UnaryOperator<ChannelMessage> handler) {
        Check.state(handlers.put(type, handler) == null, "a request type has two handlers");
    }

    /** Returns the types that have a handler. Called by the consensus. */
    public Set<Integer> servedTypes() {
        return Set.copyOf(handlers.keySet());
    }

    /** Records the types that the leader of the next role accepts. */
    public void opened(Set<Integer> types) {
        leaderTypes = types;
    }

    /** Returns whether requests of a type reach the current leader, and whether it serves them. */
    public boolean leaderAccepts(int type) {
        return role.fencesSessions() && (type == LeaseMessages.TYPE || leaderTypes.contains(type));
    }

    /** Sends a request that the {@linkplain #leaderAccepts leader accepts}. The callback is dropped if the role ends first. */
    public void request(ChannelMessage request, Consumer<ChannelMessage> callback) {
        Check.state(
                request.type() == LeaseMessages.TYPE || leaderAccepts(request.type()),
                "the leader does not accept this request type");
        pending.add(callback);
        if (role.leads()) {
            requestReceived(EnsembleConsensus.LOCAL, request);
        } else {
            server.ensemble().handle(new ConsensusEvent.SendRequest(request));
        }
    }

    public void requestReceived(long learner, ChannelMessage request) {
        if (role.leads()) {
            UnaryOperator<ChannelMessage> handler = Objects.requireNonNull(handlers.get(request.type()));
            server.ensemble().handle(new ConsensusEvent.SendResponse(learner, handler.apply(request)));
        }
    }

    public void responseReceived(ChannelMessage response) {
        if (!pending.isEmpty()) {
            pending.remove().accept(response);
        }
    }

    public void roleEnded() {
        pending.clear();
        leaderTypes = Set.of();
    }
}
