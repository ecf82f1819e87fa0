package io.zookit.wire;

import io.zookit.model.Id;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message between a leader and a learner, that is, a follower or an observer (the QuorumPacket record).
 *
 * <p>Transactions are sent in their log encoding. Byte arrays are shared rather than copied, and must not be modified.
 */
public sealed interface QuorumMessage {
    /**
     * Follower to leader: the first message of the handshake.
     *
     * @param acceptedEpoch the latest epoch that the follower has accepted
     * @param info the follower's identity
     */
    record FollowerInfo(long acceptedEpoch, LearnerInfo info) implements QuorumMessage {}

    /** Observer to leader: the first message of the handshake, with the same fields as {@link FollowerInfo}. */
    record ObserverInfo(long acceptedEpoch, LearnerInfo info) implements QuorumMessage {}

    /**
     * Leader to learner: announces the new epoch.
     *
     * @param epoch the new epoch
     * @param protocolVersion {@link LearnerInfo#PROTOCOL_VERSION}
     */
    record LeaderInfo(long epoch, int protocolVersion) implements QuorumMessage {}

    /**
     * Learner to leader: the learner has durably accepted the epoch.
     *
     * @param lastZxid the last zxid in the learner's log, or 0
     * @param currentEpoch the learner's current epoch, or -1 if this message must not count toward the quorum, for
     *     example because the learner had already accepted the new epoch
     */
    record AckEpoch(long lastZxid, int currentEpoch) implements QuorumMessage {}

    /**
     * Leader to learner: the following transactions extend the learner's history. {@code zxid} is the leader's last
     * committed zxid.
     */
    record Diff(long zxid) implements QuorumMessage {}

    /** Leader to learner: truncate the log after {@code zxid}, then continue as after {@link Diff}. */
    record Trunc(long zxid) implements QuorumMessage {}

    /** Leader to learner: a snapshot of the state at {@code zxid} follows on the stream as raw bytes. */
    record Snap(long zxid) implements QuorumMessage {}

    /**
     * Leader to learner: the initial history of the epoch has been sent completely.
     *
     * @param epoch the new epoch
     * @param config the leader's newest ensemble configuration as UTF-8 text; {@code null} from very old leaders
     */
    record NewLeader(long epoch, byte @Nullable [] config) implements QuorumMessage {}

    /** Leader to learner: a quorum has the history, and the learner may start serving. */
    record UpToDate() implements QuorumMessage {}

    /** A message that carries a transaction. */
    sealed interface WithTxn extends QuorumMessage {
        long zxid();

        byte[] txn();
    }

    /** Leader to follower: log this transaction. */
    record Proposal(long zxid, byte[] txn) implements WithTxn {}

    /**
     * Follower to leader: the log is durable up to {@code zxid}. If the counter of the zxid is 0, the message
     * acknowledges {@link NewLeader}.
     */
    record Ack(long zxid) implements QuorumMessage {}

    /** Leader to follower: the transaction is committed. */
    record Commit(long zxid) implements QuorumMessage {}

    /** Leader to observer: a committed transaction and its content. */
    record Inform(long zxid, byte[] txn) implements WithTxn {}

    /**
     * Leader to follower: the reconfiguration is committed and takes effect now.
     *
     * @param zxid the zxid of the reconfiguration
     * @param designatedLeader the server that should lead the new membership
     */
    record CommitAndActivate(long zxid, long designatedLeader) implements QuorumMessage {}

    /** Leader to observer: combines {@link Inform} and {@link CommitAndActivate}. */
    record InformAndActivate(long zxid, long designatedLeader, byte[] txn) implements WithTxn {}

    /** Leader to learner: a heartbeat. {@code zxid} is the leader's last proposed zxid. */
    record Ping(long zxid) implements QuorumMessage {}

    /**
     * Learner to leader: the response to a heartbeat.
     *
     * @param zxid the zxid of the {@link Ping}
     * @param sessions the sessions that were active since the previous response
     */
    record Pong(long zxid, List<TouchedSession> sessions) implements QuorumMessage {}

    /**
     * A session that its client has kept alive.
     *
     * @param sessionId the session id
     * @param timeoutMillis the session timeout
     */
    record TouchedSession(long sessionId, int timeoutMillis) {}

    /**
     * Learner to leader: a forwarded client request.
     *
     * @param sessionId the client's session
     * @param cxid the client's request number
     * @param opCode the operation code, which this server need not support
     * @param body the unmodified request body
     * @param ids the client's identities, or {@code null} when a session is being created
     */
    record Request(
            long sessionId,
            int cxid,
            int opCode,
            byte[] body,
            @Nullable List<Id> ids) implements QuorumMessage {}

    /** Leader to learner: the learner's oldest pending sync has completed. */
    record Sync() implements QuorumMessage {}

    /** Learner to leader: a client requests to resume a session on this learner. */
    record Revalidate(long sessionId, int timeoutMillis) implements QuorumMessage {}

    /** Leader to learner: the response to {@link Revalidate}. */
    record Revalidated(long sessionId, boolean valid) implements QuorumMessage {}

    /**
     * Leader to learner, directly before {@link UpToDate}: this leader logs every session move as a transaction and
     * accepts {@link ChannelRequest}. A Zookit extension, sent only to a learner that has set
     * {@link LearnerInfo#SESSION_FENCING}.
     *
     * @param previousEpoch the leader's current epoch at the time it was elected; no transaction was committed in any
     *     epoch between that epoch and the new epoch
     * @param channelTypes the accepted request types other than leases. A member without the channel ignores this list,
     *     and does not pass it on to its observers
     */
    record SessionFencing(long previousEpoch, List<Integer> channelTypes) implements QuorumMessage {

        /** Returns whether a learner that has received this message may send a request. */
        public boolean accepts(ChannelRequest request) {
            return request.type() == ChannelRequest.LEASES || channelTypes.contains(request.type());
        }
    }

    /** Learner to leader: a request for the leader's pipeline. {@code type} is the packet type. */
    record ChannelRequest(int type, byte[] body) implements QuorumMessage {
        /** The type of a request to renew session leases. */
        public static final int LEASES = 1002;

        /** Returns whether a packet type is reserved for channel requests. */
        public static boolean isType(int type) {
            return type == LEASES || (type >= 2000 && type < 3000 && type % 2 == 0);
        }
    }

    /** Leader to learner: the response to the oldest {@link ChannelRequest}. The packet type is {@code type + 1}. */
    record ChannelResponse(int type, byte[] body) implements QuorumMessage {}

    /**
     * Either direction: the sender is alive. This and the next four messages are Zookit extensions, negotiated with
     * {@link LearnerInfo#SUPERVISION}.
     *
     * @param timeoutMillis the heartbeat timeout that the sender applies, or 0 if it stops sending heartbeats
     */
    record Heartbeat(int timeoutMillis) implements QuorumMessage {}

    /** Learner to leader: the learner's own state, sent before {@link AckEpoch} and after every change. */
    record MemberUpdate(MemberInfo state) implements QuorumMessage {}

    /** Leader to learner: the state of all members, sent before {@link UpToDate} and after every change. */
    record MemberStates(List<MemberInfo> members) implements QuorumMessage {}

    /** Leader to learner: the leader is stepping down, and the learner should vote for the given server. */
    record LeaderTransfer(long successor) implements QuorumMessage {}

    /**
     * Follower to leader: the following requests come from an observer that the follower serves. The leader treats each channel as a separate
     * learner when it checks which server owns a session.
     *
     * @param channel a positive number for each observer connection, or 0 for the follower's own clients
     */
    record RelayChannel(int channel) implements QuorumMessage {}

    /**
     * Leader or observer master to learner, at any time after the first message. A Zookit extension, sent only to a learner that has set
     * {@link LearnerInfo#PROVES_MEMBERSHIP}.
     *
     * @param nonce what the learner must sign, or an empty string if it has passed
     * @param refusal the code of an {@link AdmissionRefusal}, or an empty string
     * @param serving whether the sender serves clients
     */
    record Challenge(String nonce, AdmissionState state, String refusal, boolean serving) implements QuorumMessage {}

    /**
     * Learner to leader or observer master: the response to a {@link Challenge}.
     *
     * @param words signatures of the nonce, or the tokens that have reached the learner's election port, separated by spaces
     * @param entries the learner's active membership
     */
    record Proof(String words, AdmissionState state, String entries) implements QuorumMessage {}

    /** A packet of a type that this version does not support. Both sides ignore it. */
    record Unknown(int type) implements QuorumMessage {}
}
