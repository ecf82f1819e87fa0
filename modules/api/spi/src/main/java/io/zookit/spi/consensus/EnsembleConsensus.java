package io.zookit.spi.consensus;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A {@link Consensus} among several servers. It calls the local server through an {@link EnsembleReplica}.
 *
 * <p>On every server, a transaction passes through {@link Replica#log}, and then {@link #logged} and
 * {@link Replica#committed}. The commit may come first if the transaction is durable on a quorum of other servers. On the leader, {@link #propose} comes first. A learner (a follower or an observer) sends a client's
 * write to the leader as a {@link ConsensusEvent.Forward}, and receives the write back as a transaction with the same session id and
 * cxid.
 *
 * <p>A member with damaged data starts with an empty storage whose value {@code unsynced} is {@code damaged}. The consensus must then neither
 * vote nor store any history until it has called {@link EnsembleReplica#setDataAside}.
 *
 * <p>The methods neither block nor fail. If the server's role has changed so that a call no longer applies, the call is
 * ignored. The caller is notified of the change through {@link ReplicaEvent.RoleChanged}. The methods are thread-safe unless
 * documented otherwise.
 *
 * <p>This interface, {@link EnsembleReplica} and their events connect the server to the bundled ZAB plugin. They are not part of the public
 * API, and may change in any release. {@code io.zookit.replication.EnsembleMember} implements this interface, and
 * {@code io.zookit.pipeline.MemberReplica} is the replica.
 */
public interface EnsembleConsensus extends Consensus {
    /** Identifies the leader itself as the recipient of a {@link ConsensusEvent}. No learner has this id. */
    long LOCAL = Long.MIN_VALUE;

    /**
     * Starts the consensus.
     *
     * @param replica an {@link EnsembleReplica}
     * @throws IllegalStateException if the replica belongs to a standalone server
     */
    @Override
    void start(Replica replica, long lastZxid);

    /** Passes an event to the consensus. */
    void handle(ConsensusEvent event);

    /**
     * Validates a reconfiguration request and computes the new membership. Call only on the leader.
     *
     * <p>The caller encodes an accepted request as a reconfig transaction that sets the data of
     * {@code /zookeeper/config} to the returned text and the znode's data version to -1. The caller must pass the
     * transaction to {@link #propose} before calling this method again; the consensus recognizes the transaction by its
     * type. The change takes effect on commit, and every server then receives
     * {@link ReplicaEvent.MembershipChanged}.
     *
     * <p>This method checks everything except the client's permissions, which the caller checks afterwards.
     *
     * @param request the requested change
     * @param zxid the zxid of the transaction that will carry the change, which becomes the new configuration version
     */
    MembershipAnswer changeMembers(MembershipRequest request, long zxid);

    /**
     * Makes another voter the leader. Writes are delayed during the transfer, and sessions are preserved. Call only on the leader.
     *
     * @param target the server id of the new leader
     * @param callback called once, on a thread of the consensus, unless the consensus has stopped; must not block
     */
    void transferLeadership(long target, Consumer<TransferResult> callback);

    /**
     * Replaces the attributes of this server, such as its heap size, which all members receive through {@link ReplicaEvent.MembersReported}.
     * May be called in any role, once the consensus has started. Each change is sent to every member, so attributes should change rarely.
     *
     * @param attributes at most 64 entries, with keys and values of at most 256 characters
     */
    void publishAttributes(Map<String, String> attributes);

    /**
     * Reports the status of the ensemble for monitoring. Nothing is reported after the consensus has stopped.
     *
     * @param consumer called once, promptly, on a thread of the consensus; must not block
     */
    void facts(Consumer<EnsembleFacts> consumer);

    /** Returns facts that may be a heartbeat old, without waiting for a thread of the consensus. */
    default Optional<EnsembleFacts> recentFacts() {
        return Optional.empty();
    }

    /**
     * Reports the observers connected to this server, in the same way as {@link #facts}.
     *
     * @param reset whether to reset each observer's counters after reporting them
     */
    void observers(boolean reset, Consumer<List<ObserverFacts>> consumer);

    /**
     * Reports the end of a replica cycle (one batch of the replica's work). The consensus may process the proposals and the {@linkplain
     * ConsensusEvent.Message messages} of that cycle on the calling thread, which avoids waking another thread. It may call the replica
     * meanwhile, even to change its role.
     *
     * <p>A replica that uses this method must call it after every cycle, and must propose and send messages only within a cycle. If the
     * replica never calls it, the consensus wakes one of its own threads.
     */
    void roundEnded();
}
