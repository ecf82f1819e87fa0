package io.zookit.spi.consensus;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * An event that the consensus of an ensemble passes to its server, through {@link EnsembleReplica#handle}. The order of the events is significant. A
 * {@code learner} identifies the leader's connection to a follower or an observer.
 */
public sealed interface ReplicaEvent {
    /** An event that concerns the replicated state, which the server processes on its state thread. */
    sealed interface StateEvent extends ReplicaEvent {}

    // ---- transactions and roles

    /**
     * Delivers a transaction for which the log has no room yet. The consensus passes it to {@link Replica#log} later, in order, and may
     * report it as committed before that. For any other transaction, that call implies this event.
     */
    record Proposed(long zxid, byte[] record) implements StateEvent {}

    /**
     * A role has started or, with {@link Role#LOOKING}, ended.
     *
     * <p>When a role starts, the replica has received every transaction that earlier leaders committed. It resubmits any pending write that
     * is not among them.
     *
     * <p>When a role ends, {@link EnsembleReplica#handle} blocks until the replica proposes and requests nothing more. No snapshot is written
     * from then until the next role, so the consensus may replace the stored snapshots and log.
     */
    record RoleChanged(Role role, long epoch) implements StateEvent {}

    /**
     * Enables session fencing for the role that starts with the next event. The leader's replica receives this event too.
     *
     * <p>With fencing, the replicas log every session move as a transaction, and respond to a client only while its session holds a
     * lease. Without it, they use {@link ConsensusEvent.Revalidate} and {@link ConsensusEvent.Touch}, and close client connections at
     * every election.
     *
     * @param previousEpoch an earlier epoch; no transaction was committed in any epoch between it and the new epoch
     * @param channelTypes those of the leader's {@link EnsembleReplica#channelTypes}, other than leases, that can reach it from here
     */
    record FencingEnabled(long previousEpoch, Set<Integer> channelTypes) implements StateEvent {}

    // ---- messages of other members

    /** A message from the leader or from a learner. The replica may postpone it until {@link EnsembleReplica#roundEnded}. */
    sealed interface Message extends StateEvent {}

    /**
     * A request that a learner has forwarded to this leader. The replica handles requests in arrival order. It responds to a sync with
     * {@link ConsensusEvent.Sync}. Any other request, even a rejected one, produces exactly one transaction with its session id and cxid.
     */
    record Forwarded(long learner, ForwardedRequest request) implements Message {}

    /** Completes the oldest pending sync. Every transaction that preceded the sync is committed on this server. */
    record Synced() implements Message {}

    /** Reports to the leader which sessions were active on a learner. */
    record Touched(List<TouchedSession> sessions) implements Message {}

    /** Requests that this leader check whether a session may resume on a learner. It responds with {@link ConsensusEvent.RevalidationResult}. */
    record RevalidationRequested(long learner, long sessionId, int timeoutMillis) implements Message {}

    /** The leader's response to {@link ConsensusEvent.Revalidate}. */
    record Revalidated(long sessionId, boolean valid) implements Message {}

    /** A request on the member channel. The leader responds to each with one {@link ConsensusEvent.SendResponse}, in order. */
    record RequestReceived(long learner, ChannelMessage request) implements Message {}

    /** The response to this server's oldest pending request on the member channel. */
    record ResponseReceived(ChannelMessage response) implements Message {}

    // ---- synchronization

    /**
     * Makes the replica rebuild its state from the newest snapshot and the log, while no transaction is in flight. {@link
     * ConsensusEvent.StateReloaded} reports completion. If the state cannot be rebuilt, the server stops.
     */
    record Reload() implements StateEvent {}

    /**
     * Like {@link Reload}, after the log was truncated. The replica keeps its state, and its clients, if it has applied none of the removed
     * transactions.
     */
    record Truncated(long lastKeptZxid) implements StateEvent {}

    /**
     * Lets a replica without a role apply the logged transactions up to a zxid, so that a long synchronization does not fill its memory.
     * Before the next role, each of them is either committed or {@link Truncated}. No client may observe them until then.
     */
    record Replay(long zxid) implements StateEvent {}

    /**
     * A learner needs a snapshot of committed transactions, and none is recent enough. {@link ConsensusEvent.SnapshotTaken} reports
     * completion, unless the role changes first.
     *
     * @param fallback receives a snapshot that cannot be written to the disk, and replaces the fallback of an earlier event. It is called at
     *     most once, on any thread, and possibly when no learner is waiting any more. It must not block, and must close the snapshot
     */
    record SnapshotWanted(long atLeastZxid, Optional<Consumer<StreamedSnapshot>> fallback) implements StateEvent {}

    // ---- the membership

    /**
     * The membership that this server uses, sent once before the first role and again after every change.
     *
     * <p>Each server stores the text locally as the data of {@code /zookeeper/config}, with the configuration version as {@code mzxid} and
     * -1 as the data version. If the change was a transaction in this server's history, {@link Replica#log} has already received it.
     * Applying that transaction has the same effect, and clients see the new membership from then on.
     *
     * @param text the configuration in ZooKeeper's format: {@code server.N} lines, groups, weights and, last, the version in hexadecimal
     */
    record MembershipChanged(String text) implements StateEvent {}

    /**
     * One report for each member, including this server, ordered by server id. Sent before every role, and whenever a report changes. If
     * the leader does not distribute reports, only this server's report contains attributes.
     */
    record MembersReported(List<MemberReport> members) implements StateEvent {}

    /**
     * The membership assigns a new client address to this server. Existing connections stay open.
     *
     * @param address {@code host:port}, with an IPv6 host in brackets
     */
    record ClientAddressChanged(String address) implements ReplicaEvent {}

    // ---- the time without a role

    /** This server has started or joined an election, for a reason that is a short phrase for operators. */
    record ElectionStarted(String reason) implements StateEvent {}

    /** A leader with a quorum has accepted this learner. The replica stays out of read-only mode until the next role or election. */
    record SynchronizationStarted() implements StateEvent {}

    /** This server has lost its data, or has received only a part. The replica stays out of read-only mode until the next role. */
    record DataIncomplete() implements StateEvent {}

    /**
     * A new estimate of whether the other members are without a leader too; initially they are not. While they are, the replica keeps its
     * clients for longer, because those would not be served elsewhere.
     */
    record OutageShared(boolean shared) implements StateEvent {}

    /**
     * Why this server has had no role for an unusually long time, sent about once a second. The replica logs the reason, and shows it in its
     * status until the next role.
     *
     * @param reason a reason from "Why a member waits" in the runbook, such as {@code no_quorum}. Any other counts as {@code electing}
     * @param detail the servers or values concerned, or an empty string. Unauthenticated clients can read it
     * @param logDetail a sentence that only the log shows, such as the addresses of those servers, or an empty string
     * @param cause for {@code cannot_join}, the code {@code leader_unreachable} or {@code connection_closed}, or an empty string
     */
    record Waiting(String reason, String detail, String logDetail, String cause) implements ReplicaEvent {}

    /** This member keeps its damaged data, because nothing proves that the leader continues its history. The reason is for operators. */
    record RepairRefused(String reason) implements ReplicaEvent {}

    /** The consensus has stopped permanently, so the server should shut down. May be sent on any thread. */
    record Stopped(String reason) implements ReplicaEvent {}
}
