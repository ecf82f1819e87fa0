package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.QuorumMessage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Consumer;

/**
 * The current role of a server in the Zab protocol. Each role change creates a new object, which holds the state that
 * is needed only during that role.
 * <pre>
 * Looking    a quorum votes for a candidate  ► Leading, Following or Observing
 * Following  the leader is lost              ► Looking
 * Observing  the leader is lost              ► Looking
 * Leading    the quorum is lost, a stalled disk holds up writes, the epoch has no zxids left,
 *            or another server must lead     ► Looking
 * </pre>
 * Every transition goes through {@link Core#become}. A role ignores events that do not apply to it.
 */
abstract class ActiveRole {
    final Core core;

    ActiveRole(Core core) {
        this.core = core;
    }

    abstract PeerState state();

    abstract Phase phase();

    long leader() {
        return Membership.NO_SERVER;
    }

    /** Returns the server from which this one receives transactions. */
    long upstream() {
        return leader();
    }

    LearnerCounts learnerCounts() {
        return LearnerCounts.NONE;
    }

    /** Returns the server ids of the synchronized observers, by link id. */
    Map<Long, Long> syncedObservers() {
        return Map.of();
    }

    /** Called when the role starts. */
    abstract void enter();

    /** Called when the role ends. The role receives no further events. */
    void leave() {}

    abstract void tick();

    abstract long nextDeadlineMillis();

    /** An election link came up or went down. */
    void electionLinksChanged(long serverId, boolean up) {}

    /** Handles an election notification from a voter. */
    void voteReceived(long serverId, ElectionNotification vote) {}

    void leaderLinkUp(long link) {}

    /** Offers an incoming quorum connection, and returns whether the role accepts it. */
    boolean learnerLinkUp(long link) {
        return false;
    }

    void linkDown(long link) {}

    void received(long link, QuorumMessage message) {}

    /** Called when a write of the log, the epochs or the {@link SyncMark} has become durable. */
    void durableChanged() {}

    /** Called after a truncation and reload, and after a snapshot was installed or abandoned. */
    void logReplaced() {}

    /** Handles a committed membership that differs from the active one. */
    void decided(Membership members) {
        core.adopt(members);
    }

    void snapshotSent(long link, long zxid) {}

    void logSent(long link) {}

    void logIsLong(long link, long zxid) {}

    boolean propose(long zxid, byte[] record) {
        return false;
    }

    /**
     * Returns the servers that are synchronized with this leader, including itself. Empty if this server is not
     * leading.
     */
    SortedSet<Long> synced() {
        return Collections.emptySortedSet();
    }

    /** Called when the membership or the set of synchronized learners has changed. Must not call {@link ZabEffects}. */
    void membersChanged() {}

    /** Called when this server's attributes have changed. */
    void attributesChanged() {}

    /** Returns whether this server's leader has been silent for the heartbeat timeout. */
    boolean suspectsLeader() {
        return false;
    }

    void transferLeadership(long target, Consumer<TransferOutcome> callback) {
        callback.accept(TransferOutcome.NOT_LEADER);
    }

    void sync() {}

    void syncFor(long link) {}

    void forward(QuorumMessage.Request request) {}

    void revalidate(long sessionId, int timeoutMillis) {}

    void revalidated(long link, long sessionId, boolean valid) {}

    void touched(long sessionId, int timeoutMillis) {}

    void renewLeases(List<QuorumMessage.TouchedSession> sessions) {}

    void confirmLeases(long link, List<Long> refused) {}
}
