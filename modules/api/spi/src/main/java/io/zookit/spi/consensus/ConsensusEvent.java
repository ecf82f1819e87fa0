package io.zookit.spi.consensus;

import java.util.List;
import java.util.function.UnaryOperator;

/** An event that a server passes to the consensus of its ensemble, through {@link EnsembleConsensus#handle}. */
public sealed interface ConsensusEvent {
    /**
     * A message for the leader or for a learner. The replica sends it during one of its cycles, and the consensus may postpone it until
     * {@link EnsembleConsensus#roundEnded}.
     */
    sealed interface Message extends ConsensusEvent {}

    // ---- from a learner

    /** Forwards a client's write or sync to the leader, in request order. */
    record Forward(ForwardedRequest request) implements Message {}

    /** Requests that the leader check whether a session may resume on this server. {@link ReplicaEvent.Revalidated} delivers the result. */
    record Revalidate(long sessionId, int timeoutMillis) implements Message {}

    /** Reports a new or active session to the leader, so that it does not expire. */
    record Touch(long sessionId, int timeoutMillis) implements Message {}

    /** Sends a lease request, or one of the types in {@link ReplicaEvent.FencingEnabled}, on the member channel. */
    record SendRequest(ChannelMessage request) implements Message {}

    // ---- from the leader, to a learner or to EnsembleConsensus.LOCAL

    /** Starts a sync, so that a client of that server can read every earlier write. The server then receives {@link ReplicaEvent.Synced}. */
    record Sync(long learner) implements Message {}

    /** Responds to {@link ReplicaEvent.RevalidationRequested}. */
    record RevalidationResult(long learner, long sessionId, boolean valid) implements Message {}

    /**
     * Responds to that server's oldest pending request on the member channel. The response is delivered once a quorum has confirmed that
     * this server still led when the request was sent.
     */
    record SendResponse(long learner, ChannelMessage response) implements Message {}

    // ---- from any member to its consensus

    /**
     * Decides whether other servers must prove their membership. It applies to every later proposal and message.
     *
     * @param enabled the value of {@code quorum.verifyMembers}
     * @param started whether this server has found, as the leader, that every member can give a proof
     * @param protectsData whether an anonymous client may not download a snapshot
     * @param signers each returns the HMAC of a message under one of this server's secrets, on any thread
     */
    record AdmissionPolicy(boolean enabled, boolean started, boolean protectsData, List<UnaryOperator<byte[]>> signers)
            implements Message {}

    // ---- from any thread

    /** Completes {@link ReplicaEvent.Reload} or {@link ReplicaEvent.Truncated}. */
    record StateReloaded() implements ConsensusEvent {}

    /** An operator has named {@code server.N} entries, separated by commas or line breaks. Servers may prove their membership there. */
    record ServersNamed(String entries) implements ConsensusEvent {}

    /** A snapshot is complete. Learners may be waiting for one. */
    record SnapshotTaken() implements ConsensusEvent {}

    /** A quorum of the other members has different data. The consensus ends this member's role, and repairs it. */
    record DataDiverged() implements ConsensusEvent {}
}
