package io.zookit.wire;

import io.zookit.model.ErrorCode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A message from a member to a relay (see {@link RelayConnect}). Its frame starts with {@link Xid#RELAY_NOTICE}, which
 * also distinguishes it from a connect response.
 *
 * @param zxid all events and responses to writes up to this zxid precede the notice; 0 if it makes no such statement
 * @param flags the current state of the connection
 * @param data a ticket, a reason in UTF-8, or empty
 */
public record RelayNotice(Kind kind, long zxid, int flags, byte[] data) {
    /** The flag of a connection whose session can be moved. */
    public static final int MOVABLE = 1;

    /** The flag of a connection that uses the extended form of multiRead. */
    public static final int EXTENDED_MULTI_READ = 2;

    /** Every member sets this flag and {@link #REPLAYS_ALL_READS}. A relay of 1.4.0 sends a write behind reads only if it sees them. */
    public static final int REPLAYS_READS = 4;

    /** The flag of a member whose leader has not confirmed its lease renewals for a while. */
    public static final int UNCONFIRMED = 8;

    /** The flag of a LEAVE that this member would also send for any later attempt from the same cursor. */
    public static final int PERMANENT = 16;

    /** See {@link #REPLAYS_READS}. */
    public static final int REPLAYS_ALL_READS = 32;

    /** The type of a notice. */
    public enum Kind {
        /**
         * The member is running. Before the connect response, it is also working on the connect request, and allows a later cursor for the replay. A
         * relay treats unknown types like this one.
         */
        HEARTBEAT(0),
        /** The member is about to close the connection, and the relay should use another member. */
        LEAVE(1),
        /** The relay must not move the session, and must close its client's connection. */
        CLOSE(2),
        /** The data replaces the relay's ticket. */
        TICKET(3);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        private static Kind of(int code) {
            for (Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            return HEARTBEAT;
        }
    }

    /** Returns the frame of a LEAVE or CLOSE that has no zxid and no flags. */
    public static ByteBuffer refusal(Kind kind, String reason) {
        JuteWriter frame = new JuteWriter(256);
        new RelayNotice(kind, 0, 0, reason.getBytes(StandardCharsets.UTF_8)).write(frame);
        return frame.toByteBuffer();
    }

    /** Returns whether a flag is set. */
    public boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** Returns the reason for a LEAVE or CLOSE, for log messages. */
    public String reason() {
        return new String(data, StandardCharsets.UTF_8);
    }

    /** Writes the whole frame. */
    public void write(JuteWriter writer) {
        int frame = writer.beginFrame();
        ReplyHeader.write(writer, Xid.RELAY_NOTICE, zxid, ErrorCode.OK);
        writer.writeInt(kind.code);
        writer.writeInt(flags);
        writer.writeBuffer(data);
        writer.endFrame(frame);
    }

    /**
     * Reads the payload of the frame, starting at the xid.
     *
     * @throws WireFormatException if the payload is too short
     */
    public static RelayNotice read(JuteReader reader) {
        reader.readInt();
        long zxid = reader.readLong();
        reader.readInt();
        return new RelayNotice(Kind.of(reader.readInt()), zxid, reader.readInt(), RelayConnect.readBytes(reader));
    }
}
