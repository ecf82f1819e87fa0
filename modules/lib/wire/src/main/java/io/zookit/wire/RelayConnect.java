package io.zookit.wire;

import io.zookit.model.OpCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The first frame of a relay: a gateway or a client that moves its session between members. It starts like a connect
 * request with the highest possible zxid, so a server without this extension closes the connection.
 *
 * @param connect the client's request
 * @param heartbeatMillis the interval of {@link RelayNotice.Kind#HEARTBEAT}; 0 requests the default
 * @param client the client for which a gateway connects, or {@code null} if the relay is the client
 * @param ticket the data of the latest {@link RelayNotice.Kind#TICKET}, or empty
 * @param move the condition for resuming the session, or {@code null} to open or resume it as any client does
 */
public record RelayConnect(
        ConnectRequest connect,
        int heartbeatMillis,
        @Nullable ForwardedClient client,
        byte[] ticket,
        @Nullable Move move) {
    /** The protocol version bit that requests notices in an ordinary connect request. The response repeats it. */
    public static final int ABILITY = 1 << 11;

    /** The heartbeat interval of a connection that has not chosen one. */
    public static final int DEFAULT_HEARTBEAT_MILLIS = 1_000;

    /** The maximum length of the frame. */
    public static final int BYTES_MAX = 64 << 10;

    private static final int MAGIC = 0x5A4B_0001;
    private static final int CERTIFICATES_MAX = 16;
    private static final int CXID_MARK = 0x3F00_0000;
    private static final int CXID_MASK = 0x00FF_FFFF;

    /**
     * The client of a gateway.
     *
     * @param address its IP address: 4 or 16 bytes
     * @param secure whether it is connected to the gateway with TLS
     * @param certificates its verified chain in DER, starting with its own certificate; empty if it has none
     */
    public record ForwardedClient(byte[] address, int port, boolean secure, List<byte[]> certificates) {}

    /**
     * The condition of a move.
     *
     * @param cursor the zxid up to which the relay has received all events and all responses to writes
     * @param attempt from 1 to {@link #ATTEMPT_MAX}, and higher than in each earlier frame of this relay
     * @param flags the flags of the latest notice, and those defined here
     * @param hasWatches whether the relay will restore watches
     * @param hasWrites whether the relay has sent writes whose responses it has not received
     * @param watches the size of the watches, for which the member reserves memory
     */
    public record Move(
            long cursor, int attempt, int flags, boolean hasWatches, boolean hasWrites, WatchTotals watches) {
        /** The highest attempt number. */
        public static final int ATTEMPT_MAX = 1 << 21;

        /** The flag of a relay that will resend reads ahead of writes. */
        public static final int READS_BEFORE_WRITES = 1 << 16;

        /** The flag of a relay that still has its old connection, and prefers a refusal to a replay that may fail. */
        public static final int OPTIONAL = 1 << 17;

        /** The flag of a relay whose old member works, so that it moves only to a member with room to spare. */
        public static final int VOLUNTARY = 1 << 18;

        /** Creates a condition that announces no watches. */
        public Move(long cursor, int attempt, int flags, boolean hasWatches, boolean hasWrites) {
            this(cursor, attempt, flags, hasWatches, hasWrites, WatchTotals.NONE);
        }

        /** Returns whether a flag is set. */
        public boolean has(int flag) {
            return (flags & flag) != 0;
        }
    }

    /**
     * The size of a session's watches.
     *
     * @param count the number of watches: one for each path and kind
     * @param paths the number of distinct paths
     * @param pathChars their total length
     */
    public record WatchTotals(int count, int paths, int pathChars) {
        /** The totals of a relay that has no watches, or does not announce them. */
        public static final WatchTotals NONE = new WatchTotals(0, 0, 0);
    }

    /** Returns the cxid under which a relay's write is logged. The writes in flight must have different values. */
    public static int cxid(int xid) {
        return CXID_MARK | (xid & CXID_MASK);
    }

    /** Returns whether a request changes no znode, so that a client can send it again, and a member can serve it with an earlier state. */
    public static boolean isRepeatable(OpCode read) {
        return switch (read) {
            case EXISTS,
                    GET_DATA,
                    GET_ACL,
                    GET_CHILDREN,
                    GET_CHILDREN2,
                    GET_EPHEMERALS,
                    GET_ALL_CHILDREN_NUMBER,
                    MULTI_READ,
                    SYNC,
                    WHO_AM_I,
                    ADD_WATCH,
                    CHECK_WATCHES,
                    REMOVE_WATCHES -> true;
            default -> false;
        };
    }

    /** Returns whether a connect request is the start of this frame, whose remainder {@link #read} reads. */
    public static boolean isPrefix(ConnectRequest request) {
        return request.protocolVersion() == MAGIC && request.lastZxidSeen() == Long.MAX_VALUE;
    }

    /** Writes the whole frame. */
    public void write(JuteWriter writer) {
        int frame = writer.beginFrame();
        new ConnectRequest(MAGIC, Long.MAX_VALUE, 0, 0, new byte[0], false, true).writePayload(writer);
        int nested = writer.beginFrame();
        connect.writePayload(writer);
        writer.endFrame(nested);
        writer.writeInt(heartbeatMillis);
        writer.writeBoolean(client != null);
        if (client != null) {
            writer.writeBuffer(client.address());
            writer.writeInt(client.port());
            writer.writeBoolean(client.secure());
            writer.writeInt(client.certificates().size());
            client.certificates().forEach(writer::writeBuffer);
        }
        writer.writeBuffer(ticket);
        writer.writeBoolean(move != null);
        if (move != null) {
            writer.writeLong(move.cursor());
            writer.writeInt(move.attempt());
            writer.writeInt(move.flags());
            writer.writeBoolean(move.hasWatches());
            writer.writeBoolean(move.hasWrites());
            writer.writeInt(move.watches().count());
            writer.writeInt(move.watches().paths());
            writer.writeInt(move.watches().pathChars());
        }
        writer.endFrame(frame);
    }

    /**
     * Reads what follows the {@linkplain #isPrefix prefix}. Trailing bytes are ignored.
     *
     * @throws WireFormatException if the frame is malformed or too long
     */
    public static RelayConnect read(JuteReader reader) {
        require(reader.remaining() <= BYTES_MAX, "length");
        ConnectRequest connect = ConnectRequest.read(JuteReader.of(readBytes(reader)));
        int heartbeatMillis = reader.readInt();
        ForwardedClient client = reader.readBoolean() ? readClient(reader) : null;
        byte[] ticket = readBytes(reader);
        Move move = reader.readBoolean() ? readMove(reader) : null;
        require(move == null || connect.sessionId() != 0, "session id");
        return new RelayConnect(connect, heartbeatMillis, client, ticket, move);
    }

    private static ForwardedClient readClient(JuteReader reader) {
        byte[] address = readBytes(reader);
        int port = reader.readInt();
        require((address.length == 4 || address.length == 16) && port >= 0 && port <= 0xFFFF, "client address");
        boolean secure = reader.readBoolean();
        int count = reader.readInt();
        require(count >= 0 && count <= CERTIFICATES_MAX, "number of certificates");
        List<byte[]> certificates = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            certificates.add(readBytes(reader));
        }
        return new ForwardedClient(address, port, secure, List.copyOf(certificates));
    }

    private static Move readMove(JuteReader reader) {
        Move move = new Move(
                reader.readLong(),
                reader.readInt(),
                reader.readInt(),
                reader.readBoolean(),
                reader.readBoolean(),
                readWatches(reader));
        require(move.attempt() > 0 && move.attempt() <= Move.ATTEMPT_MAX, "attempt number");
        return move;
    }

    private static WatchTotals readWatches(JuteReader reader) {
        WatchTotals totals = new WatchTotals(reader.readInt(), reader.readInt(), reader.readInt());
        require(totals.count() >= 0 && totals.paths() >= 0 && totals.pathChars() >= 0, "size of the watches");
        return totals;
    }

    static byte[] readBytes(JuteReader reader) {
        byte[] bytes = reader.readBuffer();
        return bytes == null ? new byte[0] : bytes;
    }

    private static void require(boolean valid, String field) {
        if (!valid) {
            throw new WireFormatException("an invalid " + field);
        }
    }
}
