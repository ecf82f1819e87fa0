package io.zookit.wire;

import org.jspecify.annotations.Nullable;

/**
 * The identity of a learner, as sent in FOLLOWERINFO and OBSERVERINFO.
 *
 * @param serverId the server id; negative for an observer without one
 * @param protocolVersion the learner's protocol version; 1 before ZooKeeper 3.4
 * @param configVersion the version of the learner's ensemble configuration, or 0 if the learner sent none
 */
public record LearnerInfo(long serverId, int protocolVersion, long configVersion) {
    /** The protocol version that this server implements. */
    public static final int PROTOCOL_VERSION = 0x10000;

    /**
     * A flag in the protocol version: the learner supports {@link QuorumMessage.SessionFencing}. Leaders without the extension only compare the
     * version with {@link #PROTOCOL_VERSION} as a lower bound, so they ignore the flag.
     */
    public static final int SESSION_FENCING = 1 << 30;

    /**
     * A flag in the protocol version: the learner supports heartbeats, member reports and leader transfer, and
     * treats ACK and COMMIT as cumulative. A leader that supports them too sets
     * the flag in its {@link QuorumMessage.LeaderInfo} to that learner.
     */
    public static final int SUPERVISION = 1 << 29;

    /**
     * A flag in the protocol version: after {@link QuorumMessage.Snap}, the learner also accepts snapshot blocks of
     * version 1. Another version of the blocks needs another flag.
     */
    public static final int BLOCK_TRANSFER = 1 << 28;

    /**
     * A flag in the protocol version, together with {@link #SUPERVISION}: the follower accepts an ACK from its leader, and commits what
     * both have logged.
     */
    public static final int LEADER_ACKS = 1 << 27;

    /** A flag in the protocol version: the learner responds to {@link QuorumMessage.Challenge}. */
    public static final int PROVES_MEMBERSHIP = 1 << 26;

    private static final int ID_BYTES = 8;
    private static final int VERSION_BYTES = 12;
    private static final int COMPLETE_BYTES = 20;

    /**
     * Reads the data of a FOLLOWERINFO or OBSERVERINFO packet, which has 8, 12, or at least 20 bytes.
     *
     * @param data the packet data, or {@code null} for a learner without an id, which gets -1 here until the leader
     *     assigns one
     * @throws WireFormatException if the data is too short
     */
    static LearnerInfo read(byte @Nullable [] data) {
        if (data == null) {
            return new LearnerInfo(-1, 1, 0);
        }
        JuteReader reader = JuteReader.of(data);
        if (data.length < ID_BYTES) {
            throw new WireFormatException("the learner info has an invalid length of " + data.length + " bytes");
        }
        long serverId = reader.readLong();
        int version = data.length >= VERSION_BYTES ? reader.readInt() : 1;
        long configVersion = data.length >= COMPLETE_BYTES ? reader.readLong() : 0;
        return new LearnerInfo(serverId, version, configVersion);
    }

    /** Returns whether the learner has set {@link #SESSION_FENCING}. */
    public boolean supportsSessionFencing() {
        return (protocolVersion & SESSION_FENCING) != 0;
    }

    /** Returns whether the learner has set {@link #SUPERVISION}. */
    public boolean supportsSupervision() {
        return (protocolVersion & SUPERVISION) != 0;
    }

    /** Returns whether the learner has set {@link #BLOCK_TRANSFER}. */
    public boolean supportsBlockTransfer() {
        return (protocolVersion & BLOCK_TRANSFER) != 0;
    }

    /** Returns whether the learner has set {@link #LEADER_ACKS}. */
    public boolean acceptsLeaderAcks() {
        return (protocolVersion & LEADER_ACKS) != 0;
    }

    /** Returns whether the learner has set {@link #PROVES_MEMBERSHIP}. */
    public boolean provesMembership() {
        return (protocolVersion & PROVES_MEMBERSHIP) != 0;
    }

    /** Returns the identity in FOLLOWERINFO or OBSERVERINFO, or {@code null} for any other message. */
    public static @Nullable LearnerInfo in(QuorumMessage message) {
        return message instanceof QuorumMessage.FollowerInfo follower
                ? follower.info()
                : message instanceof QuorumMessage.ObserverInfo observer ? observer.info() : null;
    }

    void write(JuteWriter writer) {
        writer.writeInt(COMPLETE_BYTES);
        writer.writeLong(serverId);
        writer.writeInt(protocolVersion);
        writer.writeLong(configVersion);
    }
}
