package io.zookit.wire;

import io.zookit.model.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * A vote that one server sends to another during leader election (a notification in ZooKeeper's FastLeaderElection).
 *
 * <p>The {@code config} array is not copied and must not be modified.
 *
 * @param state the sender's role
 * @param leader the id of the candidate that the sender votes for or follows, or {@link Long#MIN_VALUE} for none
 * @param zxid the candidate's last zxid when the vote was cast
 * @param round the sender's election round, also called the logical clock or election epoch
 * @param peerEpoch the candidate's current epoch
 * @param version the message format. Version 2 includes {@code config}, and version 1 does not. Servers before
 *     ZooKeeper 3.4.6 send no version, which is represented as 0, or as {@link #WITHOUT_VERSION} if they also omit
 *     {@code peerEpoch}.
 * @param config the sender's ensemble configuration as UTF-8 text; {@code null} before version 2
 */
public record ElectionNotification(
        PeerState state, long leader, long zxid, long round, long peerEpoch, int version, byte @Nullable [] config) {
    /** The maximum frame length on the election port. */
    public static final int FRAME_BYTES_MAX = 524_288;
    /** The version that this server sends. */
    public static final int CURRENT_VERSION = 2;
    /** Denotes the oldest format, which has neither a version nor a peer epoch. */
    public static final int WITHOUT_VERSION = -1;

    private static final int OLDEST_BYTES = 28;
    private static final int UNVERSIONED_BYTES = 40;

    /** Creates a vote in the current format. */
    public ElectionNotification(PeerState state, long leader, long zxid, long round, long peerEpoch, byte[] config) {
        this(state, leader, zxid, round, peerEpoch, CURRENT_VERSION, config);
    }

    /** Returns a notification without a candidate or a membership, to which a member responds with its own. */
    public static ElectionNotification inquiry(long round) {
        return new ElectionNotification(
                PeerState.LOOKING, Long.MIN_VALUE, Long.MIN_VALUE, round, Long.MIN_VALUE, 1, null);
    }

    /**
     * Reads the payload of a frame. Trailing bytes are ignored.
     *
     * @throws WireFormatException if the payload is too short, the state is unknown, or the configuration is truncated
     */
    public static ElectionNotification read(JuteReader reader) {
        int bytes = reader.remaining();
        int code = reader.readInt();
        PeerState state = PeerState.of(code);
        if (state == null) {
            throw new WireFormatException("a vote has the unknown state " + code);
        }
        long leader = reader.readLong();
        long zxid = reader.readLong();
        long round = reader.readLong();
        if (bytes == OLDEST_BYTES) {
            return new ElectionNotification(state, leader, zxid, round, Zxid.epoch(zxid), WITHOUT_VERSION, null);
        }
        long peerEpoch = reader.readLong();
        if (bytes == UNVERSIONED_BYTES) {
            return new ElectionNotification(state, leader, zxid, round, peerEpoch, 0, null);
        }
        int version = reader.readInt();
        byte[] config = version >= CURRENT_VERSION ? reader.readBuffer() : null;
        return new ElectionNotification(state, leader, zxid, round, peerEpoch, version, config);
    }

    /** Writes the payload in the format of its version. */
    public void write(JuteWriter writer) {
        writer.writeInt(state.code());
        writer.writeLong(leader);
        writer.writeLong(zxid);
        writer.writeLong(round);
        if (version != WITHOUT_VERSION) {
            writer.writeLong(peerEpoch);
            writer.writeInt(version);
            if (version >= CURRENT_VERSION) {
                writer.writeBuffer(config);
            }
        }
    }
}
