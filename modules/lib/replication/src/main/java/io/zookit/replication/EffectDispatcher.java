package io.zookit.replication;

import io.zookit.model.Check;
import io.zookit.spi.ServerClock;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.JoinFailure;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MemberInfo;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.wire.Wait;
import io.zookit.zab.ZabNode;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the actions that the Zab state machine requests, by passing each one to the peer connections
 * or the local server. The state machine calls this class on the event loop.
 */
final class EffectDispatcher implements ZabEffects {
    private static final Logger LOG = LoggerFactory.getLogger(EffectDispatcher.class);

    /** A refused server retries every few seconds. */
    private static final long DUPLICATE_WARNING_INTERVAL_MILLIS = 60_000;

    private final EnsembleReplica replica;
    private final ServerClock clock;
    private final MemberLinks links;
    private final MemberLinks.Votes votes;
    private final StateTransfer transfer;
    private final LatestMembershipStatus status;
    private final ActiveMembers members;
    private final MissingData missingData;
    private final List<Integer> channelTypes;
    private @Nullable ZabNode node;
    private volatile String mode = "looking";
    private String electionCause = "";
    private long nextDuplicateWarningMillis = Long.MIN_VALUE;

    EffectDispatcher(
            EnsembleReplica replica,
            MemberParts parts,
            StateTransfer transfer,
            LatestMembershipStatus status,
            ActiveMembers members) {
        this.replica = replica;
        this.clock = parts.clock();
        this.links = parts.links();
        this.votes = parts.votes();
        this.transfer = transfer;
        this.status = status;
        this.members = members;
        this.missingData = parts.missingData();
        this.channelTypes = replica.channelTypes().stream()
                .filter(type -> type != LeaseMessages.TYPE)
                .sorted()
                .toList();
        Check.state(
                channelTypes.stream().allMatch(QuorumMessage.ChannelRequest::isType),
                "a channel type is not an even number from 2000 to 2998");
    }

    /** Publishes the initial membership. Called on the event loop before the node starts. */
    void begin(ZabNode node) {
        this.node = node;
        status.update(node);
        replica.handle(new ReplicaEvent.MembershipChanged(node.membership().text()));
    }

    /** Publishes the ensemble status. Called before any notification whose listener may query the membership. */
    private void updateStatus() {
        if (node != null) {
            status.update(node);
        }
    }

    /** Reports to the replica why the node does not serve, if a report is due. */
    void reportWait(ZabNode waiting) {
        Wait wait = waiting.pollWait(electionCause).orElse(null);
        if (wait != null) {
            replica.handle(new ReplicaEvent.Waiting(
                    wait.reason().code(), wait.detail(), wait.logDetail(), JoinFailure.code(wait.joinFailure())));
        }
    }

    /** Returns the name of the current role. Thread-safe. */
    String mode() {
        return mode;
    }

    @Override
    public void sendVote(long serverId, ElectionNotification vote) {
        votes.send(serverId, vote);
    }

    @Override
    public void connectElection(long serverId) {
        updateStatus();
        votes.connect(serverId);
    }

    @Override
    public void connectLeader(long link, long serverId) {
        updateStatus();
        links.connectLeader(link, serverId);
    }

    @Override
    public void connectObserverMaster(long link, long serverId) {
        updateStatus();
        LOG.info("Connecting to the observer master, server {}", serverId);
        links.connectObserverMaster(link, serverId);
    }

    @Override
    public void send(long link, QuorumMessage message) {
        if (message instanceof QuorumMessage.Diff) {
            replica.measured("diff_count", "", 1);
        }
        links.send(link, message);
    }

    @Override
    public void closeLink(long link, String reason) {
        links.close(link, reason);
    }

    @Override
    public void sendLog(long link, long afterZxid, long throughZxid) {
        transfer.sendLog(link, afterZxid, throughZxid);
    }

    @Override
    public void sendSnapshot(long link, long atLeastZxid, boolean blocks) {
        replica.measured("snap_count", "", 1);
        transfer.sendSnapshot(link, atLeastZxid, blocks);
    }

    @Override
    public void discardsHistoryFor(long serverId) {
        LOG.warn(
                "Discarding this server's transaction log because it conflicts with the log of server {}. No znode data is lost: the discarded log contains only sessions, which will expire",
                serverId);
    }

    @Override
    public void installSnapshot(long link, long zxid) {
        transfer.receiveSnapshot(link, zxid);
    }

    @Override
    public void commit(long zxid) {
        updateStatus();
        replica.committed(zxid);
    }

    @Override
    public void replay(long zxid) {
        replica.handle(new ReplicaEvent.Replay(zxid));
    }

    @Override
    public void roleChanged(PeerState state, long epoch, long leader) {
        Role role = role(state);
        mode = modeOf(role);
        transfer.roleChanged(role);
        if (role != Role.LOOKING) {
            LOG.info("{} in epoch {}, the leader is server {}", mode, epoch, leader);
            missingData.isOver();
        }
        replica.handle(new ReplicaEvent.RoleChanged(role, epoch));
    }

    private static Role role(PeerState state) {
        return switch (state) {
            case LOOKING -> Role.LOOKING;
            case FOLLOWING -> Role.FOLLOWING;
            case LEADING -> Role.LEADING;
            case OBSERVING -> Role.OBSERVING;
        };
    }

    private static String modeOf(Role role) {
        return switch (role) {
            case LOOKING -> "looking";
            case FOLLOWING -> "follower";
            case LEADING -> "leader";
            case OBSERVING -> "observer";
        };
    }

    @Override
    public void deliver(long link, QuorumMessage message) {
        replica.handle(eventOf(link, message));
    }

    private static ReplicaEvent eventOf(long link, QuorumMessage message) {
        if (message instanceof QuorumMessage.Request request) {
            return new ReplicaEvent.Forwarded(
                    link,
                    new ForwardedRequest(
                            request.sessionId(), request.cxid(), request.opCode(), request.body(), request.ids()));
        } else if (message instanceof QuorumMessage.Sync) {
            return new ReplicaEvent.Synced();
        } else if (message instanceof QuorumMessage.ChannelRequest request) {
            return new ReplicaEvent.RequestReceived(link, new ChannelMessage(request.type(), request.body()));
        } else if (message instanceof QuorumMessage.ChannelResponse response) {
            return new ReplicaEvent.ResponseReceived(new ChannelMessage(response.type(), response.body()));
        } else if (message instanceof QuorumMessage.Pong pong) {
            return new ReplicaEvent.Touched(pong.sessions().stream()
                    .map(each -> new TouchedSession(each.sessionId(), each.timeoutMillis()))
                    .toList());
        } else if (message instanceof QuorumMessage.Revalidate request) {
            return new ReplicaEvent.RevalidationRequested(link, request.sessionId(), request.timeoutMillis());
        } else if (message instanceof QuorumMessage.Revalidated response) {
            return new ReplicaEvent.Revalidated(response.sessionId(), response.valid());
        } else if (message instanceof QuorumMessage.SessionFencing fencing) {
            return new ReplicaEvent.FencingEnabled(fencing.previousEpoch(), Set.copyOf(fencing.channelTypes()));
        }
        throw new IllegalStateException("not a message for the replica: " + message);
    }

    @Override
    public List<Integer> channelTypes() {
        return channelTypes;
    }

    @Override
    public boolean reserveBacklog(long bytes) {
        return replica.reserveBacklog(bytes);
    }

    @Override
    public void membershipChanged(Membership membership) {
        updateStatus();
        members.change(membership);
        replica.handle(new ReplicaEvent.MembershipChanged(membership.text()));
    }

    @Override
    public void saveMemberships(KnownMemberships known, Membership active) {
        members.save(known, active);
    }

    @Override
    public void membersReported(List<MemberInfo> states, Membership membership) {
        List<MemberReport> reports = new ArrayList<>();
        for (MemberInfo state : states) {
            reports.add(new MemberReport(
                    state.serverId(), membership.isVoter(state.serverId()), state.connected(), state.attributes()));
        }
        replica.handle(new ReplicaEvent.MembersReported(List.copyOf(reports)));
    }

    @Override
    public void electionStarted(String reason) {
        LOG.info("Looking for a leader: {}", reason);
        electionCause = reason;
        replica.handle(new ReplicaEvent.ElectionStarted(reason));
    }

    @Override
    public void synchronizationStarted() {
        replica.handle(new ReplicaEvent.SynchronizationStarted());
    }

    @Override
    public void learnerJoined(long serverId, boolean observer) {
        LOG.info("{} {} has joined and is synchronized", observer ? "Observer" : "Follower", serverId);
    }

    @Override
    public void learnerLeft(long serverId, boolean observer, String reason) {
        LOG.warn("{} {} has left: {}", observer ? "Observer" : "Follower", serverId, reason);
    }

    @Override
    public void duplicateRefused(long serverId, long keptLink, long refusedLink) {
        long now = clock.monotonicMillis();
        if (now >= nextDuplicateWarningMillis) {
            nextDuplicateWarningMillis = now + DUPLICATE_WARNING_INTERVAL_MILLIS;
            LOG.warn(
                    "Two running servers have the id {}: keeping the one at {} and refusing the one at {}. Stop one of them, or correct its myid",
                    serverId,
                    peer(keptLink),
                    peer(refusedLink));
        }
    }

    @Override
    public void linkReplaced(long serverId, long oldLink, long newLink) {
        LOG.info(
                "Server {} has connected from {}, and no longer responds at {}",
                serverId,
                peer(newLink),
                peer(oldLink));
    }

    private Object peer(long link) {
        TransferLink open = links.transfer(link);
        return open == null ? "a closed connection" : open.peer();
    }

    @Override
    public void heartbeatTimeoutChanged(int timeoutMillis) {
        if (timeoutMillis == 0) {
            LOG.info(
                    "Fast failover is off: a silent leader is replaced after syncLimit. Fast failover requires that every voter has connected"
                            + " with a consensus.zab.heartbeatTimeout above 0 and below syncLimit, and that no Apache ZooKeeper server is connected");
        } else {
            LOG.info("Fast failover is on: a silent leader is replaced after {} ms", timeoutMillis);
        }
    }

    @Override
    public void abstains(long serverId) {
        replica.handle(new ReplicaEvent.DataIncomplete());
    }

    @Override
    public void awaitsRest() {
        replica.handle(new ReplicaEvent.DataIncomplete());
    }

    @Override
    public void keepsHistory(long serverId, String reason) {
        missingData.isElsewhere(reason);
    }

    @Override
    public void stopped(String reason) {
        LOG.error("This server has stopped participating in the ensemble: {}", reason);
        mode = "stopped";
        replica.handle(new ReplicaEvent.Stopped(reason));
    }
}
