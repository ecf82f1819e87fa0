package io.zookit.ensemble;

import io.zookit.spi.consensus.EnsembleReplica;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.MemberReport;
import io.zookit.spi.consensus.Role;
import io.zookit.spi.consensus.TouchedSession;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.MemberState;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.Membership;
import io.zookit.zab.Unsynced;
import io.zookit.zab.ZabEffects;
import io.zookit.zab.ZabNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the actions that the Zab state machine requests, by passing each one to the peer connections, the storage
 * or the local server. The state machine calls this class on the event loop.
 */
final class EffectDispatcher implements ZabEffects {
    private static final Logger LOG = LoggerFactory.getLogger(EffectDispatcher.class);

    private final EnsembleReplica replica;
    private final MemberLinks links;
    private final StorageBridge storage;
    private final StateTransfer transfer;
    private final LatestMembershipStatus standing;
    private final ActiveMembers members;
    private final MissingData missing;
    private @Nullable ZabNode node;
    private volatile String mode = "looking";

    EffectDispatcher(
            EnsembleReplica replica,
            MemberLinks links,
            StorageBridge storage,
            StateTransfer transfer,
            LatestMembershipStatus standing,
            ActiveMembers members,
            MissingData missing) {
        this.replica = replica;
        this.links = links;
        this.storage = storage;
        this.transfer = transfer;
        this.standing = standing;
        this.members = members;
        this.missing = missing;
    }

    /** Publishes the initial membership. Called on the event loop before the node starts. */
    void begin(ZabNode node) {
        this.node = node;
        standing.update(node);
        replica.membershipChanged(node.membership().text());
    }

    /** Publishes the ensemble status. Called before any notification whose listener may query the membership. */
    private void updateStatus() {
        if (node != null) {
            standing.update(node);
        }
    }

    /** Returns the name of the current role. Thread-safe. */
    String mode() {
        return mode;
    }

    @Override
    public void sendVote(long serverId, ElectionNotification vote) {
        links.sendVote(serverId, vote);
    }

    @Override
    public void connectElection(long serverId) {
        updateStatus();
        links.connectElection(serverId);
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
    public void sendSnapshot(long link, long atLeastZxid) {
        replica.measured("snap_count", "", 1);
        transfer.sendSnapshot(link, atLeastZxid);
    }

    @Override
    public void append(long zxid, byte[] record) {
        storage.append(zxid, record);
    }

    @Override
    public void saveEpochs(long acceptedEpoch, long currentEpoch) {
        storage.saveEpochs(acceptedEpoch, currentEpoch);
    }

    @Override
    public void saveUnsynced(Unsynced unsynced) {
        storage.saveUnsynced(unsynced);
    }

    @Override
    public void saveCommitted(long zxid, long origin) {
        storage.saveCommitted(zxid, origin);
    }

    @Override
    public void truncate(long zxid) {
        storage.truncate(zxid);
    }

    @Override
    public void discardsHistoryFor(long serverId) {
        LOG.warn(
                "Discarding this server's transaction log because it conflicts with the log of server {}. No znode data is lost: the discarded log contains only sessions, which will expire",
                serverId);
    }

    @Override
    public void discardHistory() {
        storage.discard();
    }

    @Override
    public void reload() {
        storage.reload();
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
    public void roleChanged(PeerState state, long epoch, long leader) {
        Role role = role(state);
        mode = word(role);
        transfer.roleChanged(role);
        if (role != Role.LOOKING) {
            LOG.info("{} in epoch {}, the leader is server {}", mode, epoch, leader);
            missing.isOver();
        }
        replica.roleChanged(role, epoch);
    }

    private static Role role(PeerState state) {
        return switch (state) {
            case LOOKING -> Role.LOOKING;
            case FOLLOWING -> Role.FOLLOWING;
            case LEADING -> Role.LEADING;
            case OBSERVING -> Role.OBSERVING;
        };
    }

    private static String word(Role role) {
        return switch (role) {
            case LOOKING -> "looking";
            case FOLLOWING -> "follower";
            case LEADING -> "leader";
            case OBSERVING -> "observer";
        };
    }

    @Override
    public void request(long link, QuorumMessage.Request request) {
        replica.requested(
                link,
                new ForwardedRequest(
                        request.sessionId(), request.cxid(), request.opCode(), request.body(), request.ids()));
    }

    @Override
    public void synced() {
        replica.synced();
    }

    @Override
    public void touched(long link, List<QuorumMessage.TouchedSession> sessions) {
        replica.touched(link, fromWire(sessions));
    }

    private static List<TouchedSession> fromWire(List<QuorumMessage.TouchedSession> sessions) {
        return sessions.stream()
                .map(session -> new TouchedSession(session.sessionId(), session.timeoutMillis()))
                .toList();
    }

    @Override
    public void sessionFencingEnabled(long previousEpoch) {
        replica.sessionFencingEnabled(previousEpoch);
    }

    @Override
    public void leasesRequested(long link, List<QuorumMessage.TouchedSession> sessions) {
        replica.leasesRequested(link, fromWire(sessions));
    }

    @Override
    public void leasesRenewed(List<Long> refused) {
        replica.leasesRenewed(refused);
    }

    @Override
    public void revalidate(long link, long sessionId, int timeoutMillis) {
        replica.revalidate(link, sessionId, timeoutMillis);
    }

    @Override
    public void revalidated(long sessionId, boolean valid) {
        replica.revalidated(sessionId, valid);
    }

    @Override
    public void membershipChanged(Membership membership) {
        updateStatus();
        members.change(membership);
        replica.membershipChanged(membership.text());
    }

    @Override
    public void membersReported(List<MemberState> states, Membership membership) {
        List<MemberReport> reports = new ArrayList<>();
        for (MemberState state : states) {
            reports.add(new MemberReport(
                    state.serverId(), membership.isVoter(state.serverId()), state.connected(), state.attributes()));
        }
        replica.membersReported(List.copyOf(reports));
    }

    @Override
    public void electionStarted(String reason) {
        LOG.info("Looking for a leader: {}", reason);
        replica.electionStarted(reason);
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
        missing.abstains(serverId);
    }

    @Override
    public void awaitsRest() {
        missing.awaitsRest();
    }

    @Override
    public void keepsHistory(long serverId, String reason) {
        missing.isElsewhere(reason);
    }

    @Override
    public void stopped(String reason) {
        LOG.error("This server has stopped participating in the ensemble: {}", reason);
        mode = "stopped";
        replica.stopped(reason);
    }
}
