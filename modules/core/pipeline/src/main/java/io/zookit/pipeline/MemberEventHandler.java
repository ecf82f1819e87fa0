package io.zookit.pipeline;

import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.peer.StatusAttributes;
import io.zookit.pipeline.member.role.RoleTransitions;
import io.zookit.pipeline.member.role.StateReloader;
import io.zookit.pipeline.member.session.ConnectionRetention;
import io.zookit.pipeline.member.session.MemberSessions;
import io.zookit.pipeline.member.session.SessionOwners;
import io.zookit.pipeline.member.write.LeaderRequestHandler;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.apply.ApplyStage;
import io.zookit.pipeline.stage.commit.CommitStage;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.ReplicaEvent.DataIncomplete;
import io.zookit.spi.consensus.ReplicaEvent.ElectionStarted;
import io.zookit.spi.consensus.ReplicaEvent.FencingEnabled;
import io.zookit.spi.consensus.ReplicaEvent.Forwarded;
import io.zookit.spi.consensus.ReplicaEvent.MembersReported;
import io.zookit.spi.consensus.ReplicaEvent.MembershipChanged;
import io.zookit.spi.consensus.ReplicaEvent.OutageShared;
import io.zookit.spi.consensus.ReplicaEvent.Proposed;
import io.zookit.spi.consensus.ReplicaEvent.Reload;
import io.zookit.spi.consensus.ReplicaEvent.Replay;
import io.zookit.spi.consensus.ReplicaEvent.RequestReceived;
import io.zookit.spi.consensus.ReplicaEvent.ResponseReceived;
import io.zookit.spi.consensus.ReplicaEvent.Revalidated;
import io.zookit.spi.consensus.ReplicaEvent.RevalidationRequested;
import io.zookit.spi.consensus.ReplicaEvent.RoleChanged;
import io.zookit.spi.consensus.ReplicaEvent.SnapshotWanted;
import io.zookit.spi.consensus.ReplicaEvent.StateEvent;
import io.zookit.spi.consensus.ReplicaEvent.Synced;
import io.zookit.spi.consensus.ReplicaEvent.SynchronizationStarted;
import io.zookit.spi.consensus.ReplicaEvent.Touched;
import io.zookit.spi.consensus.ReplicaEvent.Truncated;
import io.zookit.spi.consensus.Role;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Handles the events of the consensus on the state thread, in the order in which the {@link MemberReplica} has queued them. */
final class MemberEventHandler {
    /** The heap of a queued transaction, in addition to its record. */
    private static final long TASK_BYTES = 96;

    private final LeaderRequestHandler leader;
    private final RequestForwarder forwarder;
    private final OutstandingProposals proposals;
    private final ApplyStage apply;
    private final CommitStage commit;
    private final MemberSessions sessions;
    private final SessionOwners owners;
    private final ConnectionRetention retention;
    private final RoleTransitions roles;
    private final StateReloader reloader;
    private final Snapshots snapshots;
    private final PeerComponents peers;

    /** The total size of the transactions from leaders that have been handled. The consensus thread reads it. */
    private final AtomicLong takenBytes = new AtomicLong();

    /** The number of roles that have ended. The consensus thread reads it. */
    private final AtomicLong endedRoles = new AtomicLong();

    /** Set by {@link FencingEnabled}, for the next role. */
    private OptionalLong previousEpoch = OptionalLong.empty();

    MemberEventHandler(
            WriteComponents writes,
            Snapshots snapshots,
            PeerComponents peers,
            ForwardingComponents forwarding,
            RoleComponents role) {
        this.snapshots = snapshots;
        this.peers = peers;
        leader = forwarding.leader;
        forwarder = forwarding.forwarder;
        proposals = writes.proposals;
        apply = role.apply;
        commit = writes.commit;
        sessions = forwarding.sessions;
        owners = forwarding.owners;
        retention = forwarding.retention;
        roles = role.transitions;
        reloader = role.reloader;
    }

    /** @param committedZxid the newest commit that preceded the event */
    void onEvent(StateEvent event, long committedZxid) {
        switch (event) {
            case Forwarded(long learner, ForwardedRequest request) -> leader.requested(learner, request);
            case Proposed(long zxid, byte[] record) -> {
                takenBytes.setRelease(takenBytes.get() + queuedBytes(record));
                if (proposals.exceedMemory()) {
                    // The queue may not run empty during a long synchronization.
                    apply.applyUpTo(committedZxid);
                }
                forwarder.logged(zxid, record);
            }
            case Synced _ -> {
                apply.applyUpTo(committedZxid);
                if (forwarder.synced()) {
                    retention.firstSyncCompleted();
                }
            }
            case Touched touched -> owners.touched(touched.sessions());
            case RevalidationRequested(long learner, long sessionId, int timeoutMillis) -> {
                apply.applyUpTo(committedZxid);
                leader.revalidate(learner, sessionId, timeoutMillis);
            }
            case Revalidated(long sessionId, boolean valid) -> {
                apply.applyUpTo(committedZxid);
                sessions.revalidated(sessionId, valid);
            }
            case RequestReceived(long learner, ChannelMessage request) ->
                peers.channel.requestReceived(learner, request);
            case ResponseReceived(ChannelMessage response) -> peers.channel.responseReceived(response);
            case FencingEnabled fencing -> {
                previousEpoch = OptionalLong.of(fencing.previousEpoch());
                // A shadow sends no request to the leader.
                peers.channel.opened(sessions.isShadow() ? Set.of() : fencing.channelTypes());
            }
            case RoleChanged change when change.role() == Role.LOOKING -> endRole(committedZxid);
            case RoleChanged(Role role, long epoch) -> beginRole(role, epoch, committedZxid);
            case Reload _ -> reloader.reload();
            case Truncated(long lastKeptZxid) -> reloader.truncated(lastKeptZxid);
            case Replay(long zxid) -> roles.replay(zxid);
            case SnapshotWanted(long zxid, var fallback) ->
                fallback.ifPresentOrElse(stream -> snapshots.request(zxid, stream), () -> snapshots.request(zxid));
            case MembershipChanged(String text) -> peers.configNode.changed(text);
            case MembersReported reported -> peers.attributes.reported(reported.members());
            case ElectionStarted _ -> roles.electionStarted();
            case SynchronizationStarted _ -> roles.synchronizationStarted();
            case DataIncomplete _ -> roles.dataIncomplete();
            case OutageShared(boolean shared) -> retention.outageShared(shared);
        }
    }

    private void beginRole(Role next, long epoch, long committedZxid) {
        roles.begin(next, epoch, committedZxid, previousEpoch);
        previousEpoch = OptionalLong.empty();
        peers.configNode.roleStarted();
        if (peers.secret != null) {
            peers.secret.roleStarted();
        }
        if (next == Role.LEADING) {
            StatusAttributes.publishLeadership(peers.attributes, epoch);
        }
    }

    private void endRole(long committedZxid) {
        roles.end(committedZxid, commit.loggedZxid());
        endedRoles.incrementAndGet();
        roles.awaitLeader();
    }

    /** Returns the heap that a {@link Proposed} event takes in the queue. */
    static long queuedBytes(byte[] record) {
        return TASK_BYTES + record.length;
    }

    /** Returns the {@link #queuedBytes} of all {@link Proposed} events that have been handled. Thread-safe. */
    long takenBytes() {
        return takenBytes.get();
    }

    /** Returns the number of roles that have ended. Thread-safe. */
    long endedRoles() {
        return endedRoles.get();
    }
}
