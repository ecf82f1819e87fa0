package io.zookit.wire;

import io.zookit.model.Id;
import io.zookit.model.Zxid;
import io.zookit.wire.QuorumMessage.ChannelRequest;
import io.zookit.wire.QuorumMessage.ChannelResponse;
import io.zookit.wire.QuorumMessage.TouchedSession;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes quorum messages. Packets are not framed, so the end of a packet is found only by parsing it. A
 * {@link QuorumMessage.Snap} is followed by a raw snapshot, which this class does not handle.
 */
public final class QuorumCodec {
    private static final int REQUEST = 1;
    private static final int PROPOSAL = 2;
    private static final int ACK = 3;
    private static final int COMMIT = 4;
    private static final int PING = 5;
    private static final int REVALIDATE = 6;
    private static final int SYNC = 7;
    private static final int INFORM = 8;
    private static final int COMMIT_AND_ACTIVATE = 9;
    private static final int NEW_LEADER = 10;
    private static final int FOLLOWER_INFO = 11;
    private static final int UP_TO_DATE = 12;
    private static final int DIFF = 13;
    private static final int TRUNC = 14;
    private static final int SNAP = 15;
    private static final int OBSERVER_INFO = 16;
    private static final int LEADER_INFO = 17;
    private static final int ACK_EPOCH = 18;
    private static final int INFORM_AND_ACTIVATE = 19;

    // Zookit extensions, well above the packet types of Apache ZooKeeper.
    private static final int SESSION_FENCING = 1001;
    private static final int HEARTBEAT = 1004;
    private static final int MEMBER_UPDATE = 1005;
    private static final int MEMBER_STATES = 1006;
    private static final int LEADER_TRANSFER = 1007;
    private static final int RELAY_CHANNEL = 1008;
    private static final int CHALLENGE = 1009;
    private static final int PROOF = 1010;

    /** The limit for the data of a PROOF, which any host may send. */
    private static final int PROOF_BYTES_MAX = 1 << 17;

    private static final long NO_ZXID = -1;
    private static final int ZXID_OFFSET = 4;
    private static final int DATA_LENGTH_OFFSET = 12;
    private static final int HEAD_BYTES = 16;
    private static final int REQUEST_HEAD_BYTES = 16;
    private static final int SMALLEST_ID_BYTES = 8;
    private static final int TOUCHED_SESSION_BYTES = 12;
    private static final int REVALIDATE_BYTES = 12;
    private static final int IDS_MAX = 1024;

    private QuorumCodec() {}

    /**
     * Reads the next packet if it has arrived completely.
     *
     * @param bytes the received bytes; the position advances past the packet, and is unchanged if the packet is
     *     incomplete
     * @param dataBytesMax the maximum length of a packet's data
     * @return the message, or {@code null} if more bytes are needed
     * @throws WireFormatException if the packet is malformed; the caller must close the connection
     */
    public static @Nullable QuorumMessage decode(ByteBuffer bytes, int dataBytesMax) {
        int start = bytes.position();
        int length = packetBytes(bytes, start, dataBytesMax);
        if (length < 0) {
            return null;
        }
        int type = bytes.getInt(start);
        long zxid = bytes.getLong(start + ZXID_OFFSET);
        int dataLength = bytes.getInt(start + DATA_LENGTH_OFFSET);
        bytes.position(start + length);
        if (type == REQUEST) {
            return decodeRequest(bytes.slice(start + HEAD_BYTES, length - HEAD_BYTES), dataLength);
        }
        byte[] data = null;
        if (dataLength >= 0) {
            data = new byte[dataLength];
            bytes.get(start + HEAD_BYTES, data);
        }
        return decodeMessage(type, zxid, data);
    }

    /** Returns the length of the next packet up to the end of its data, or 0 if its header is incomplete. It is not validated. */
    public static long announcedBytes(ByteBuffer bytes) {
        return bytes.remaining() < HEAD_BYTES
                ? 0
                : (long) HEAD_BYTES + Math.max(0, bytes.getInt(bytes.position() + DATA_LENGTH_OFFSET));
    }

    /** Returns the length of the packet at {@code start}, or -1 if it is incomplete. */
    private static int packetBytes(ByteBuffer bytes, int start, int dataBytesMax) {
        int end = bytes.limit();
        if (end - start < HEAD_BYTES) {
            return -1;
        }
        int dataLength = bytes.getInt(start + DATA_LENGTH_OFFSET);
        if (dataLength < -1 || dataLength > dataBytesMax) {
            throw new WireFormatException("a quorum packet of type " + bytes.getInt(start) + " claims " + dataLength
                    + " bytes of data; the limit is " + dataBytesMax);
        }
        long position = start + (long) HEAD_BYTES + Math.max(dataLength, 0);
        if (end - position < 4) {
            return -1;
        }
        int count = bytes.getInt((int) position);
        position += 4;
        if (count > IDS_MAX) {
            throw new WireFormatException("a quorum packet claims " + count + " identities; the limit is " + IDS_MAX);
        }
        // Each identity consists of two strings, the scheme and the id.
        for (int i = 0; i < 2 * count; i++) {
            if (end - position < 4) {
                return -1;
            }
            int length = bytes.getInt((int) position);
            if (length < -1 || length > dataBytesMax) {
                throw new WireFormatException("an identity in a quorum packet claims " + length + " bytes");
            }
            position += 4 + Math.max(length, 0);
        }
        return position > end ? -1 : (int) (position - start);
    }

    private static @Nullable List<Id> readIds(JuteReader reader) {
        int count = reader.readVectorCount(SMALLEST_ID_BYTES);
        if (count < 0) {
            return null;
        }
        List<Id> ids = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            String scheme = reader.readString();
            String id = reader.readString();
            ids.add(new Id(scheme == null ? "" : scheme, id == null ? "" : id));
        }
        return ids;
    }

    private static QuorumMessage decodeMessage(int type, long zxid, byte @Nullable [] data) {
        return switch (type) {
            case PROPOSAL -> new QuorumMessage.Proposal(zxid, required(data, "PROPOSAL"));
            case ACK -> new QuorumMessage.Ack(zxid);
            case COMMIT -> new QuorumMessage.Commit(zxid);
            case PING -> data == null ? new QuorumMessage.Ping(zxid) : new QuorumMessage.Pong(zxid, readSessions(data));
            case REVALIDATE -> decodeRevalidation(required(data, "REVALIDATE"));
            case SYNC -> new QuorumMessage.Sync();
            case INFORM -> new QuorumMessage.Inform(zxid, required(data, "INFORM"));
            case COMMIT_AND_ACTIVATE ->
                new QuorumMessage.CommitAndActivate(
                        zxid, JuteReader.of(required(data, "COMMITANDACTIVATE")).readLong());
            case NEW_LEADER -> new QuorumMessage.NewLeader(Zxid.epoch(zxid), data);
            case FOLLOWER_INFO -> new QuorumMessage.FollowerInfo(Zxid.epoch(zxid), LearnerInfo.read(data));
            case UP_TO_DATE -> new QuorumMessage.UpToDate();
            case DIFF -> new QuorumMessage.Diff(zxid);
            case TRUNC -> new QuorumMessage.Trunc(zxid);
            case SNAP -> new QuorumMessage.Snap(zxid);
            case OBSERVER_INFO -> new QuorumMessage.ObserverInfo(Zxid.epoch(zxid), LearnerInfo.read(data));
            case LEADER_INFO ->
                new QuorumMessage.LeaderInfo(
                        Zxid.epoch(zxid),
                        JuteReader.of(required(data, "LEADERINFO")).readInt());
            case ACK_EPOCH ->
                new QuorumMessage.AckEpoch(
                        zxid, JuteReader.of(required(data, "ACKEPOCH")).readInt());
            case INFORM_AND_ACTIVATE -> {
                JuteReader reader = JuteReader.of(required(data, "INFORMANDACTIVATE"));
                yield new QuorumMessage.InformAndActivate(zxid, reader.readLong(), reader.readRaw(reader.remaining()));
            }
            case SESSION_FENCING ->
                new QuorumMessage.SessionFencing(
                        Zxid.epoch(zxid), data == null ? List.of() : readList(data, JuteReader::readInt));
            case HEARTBEAT ->
                new QuorumMessage.Heartbeat(
                        Math.max(JuteReader.of(required(data, "HEARTBEAT")).readInt(), 0));
            case MEMBER_UPDATE ->
                new QuorumMessage.MemberUpdate(MemberInfo.read(JuteReader.of(required(data, "MEMBERUPDATE"))));
            case MEMBER_STATES ->
                new QuorumMessage.MemberStates(readList(required(data, "MEMBERSTATES"), MemberInfo::read));
            case LEADER_TRANSFER ->
                new QuorumMessage.LeaderTransfer(
                        JuteReader.of(required(data, "LEADERTRANSFER")).readLong());
            case RELAY_CHANNEL ->
                new QuorumMessage.RelayChannel(
                        JuteReader.of(required(data, "RELAYCHANNEL")).readInt());
            case CHALLENGE -> {
                List<String> fields = readFields(data, "CHALLENGE");
                yield new QuorumMessage.Challenge(
                        fields.get(0), AdmissionState.parse(fields.get(1)), fields.get(2), zxid == 1);
            }
            case PROOF -> {
                List<String> fields = readFields(data, "PROOF");
                yield new QuorumMessage.Proof(fields.get(0), AdmissionState.parse(fields.get(1)), fields.get(2));
            }
            default -> decodeChannelMessage(type, data);
        };
    }

    /** Reads the three texts of a CHALLENGE or a PROOF. Only the last may have line breaks. */
    private static List<String> readFields(byte @Nullable [] data, String type) {
        byte[] bytes = required(data, type);
        String[] fields = new String(bytes, StandardCharsets.UTF_8).split("\n", 3);
        if (fields.length < 3 || bytes.length > PROOF_BYTES_MAX) {
            throw new WireFormatException("a " + type + " packet is malformed");
        }
        return List.of(fields);
    }

    private static byte[] fields(String first, AdmissionState state, String last) {
        return String.join("\n", first, state.text(), last).getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] required(byte @Nullable [] data, String type) {
        if (data == null) {
            throw new WireFormatException("a " + type + " packet has no data");
        }
        return data;
    }

    /** Decodes a REQUEST in a single pass. It is the only packet type whose list of client identities is used. */
    private static QuorumMessage decodeRequest(ByteBuffer dataAndIds, int dataLength) {
        if (dataLength < REQUEST_HEAD_BYTES) {
            throw new WireFormatException("a REQUEST packet has only " + dataLength + " bytes of data");
        }
        JuteReader reader = new JuteReader(dataAndIds);
        return new QuorumMessage.Request(
                reader.readLong(),
                reader.readInt(),
                reader.readInt(),
                reader.readRaw(dataLength - REQUEST_HEAD_BYTES),
                readIds(reader));
    }

    private static List<TouchedSession> readSessions(byte[] data) {
        return readList(data, reader -> new TouchedSession(reader.readLong(), reader.readInt()));
    }

    /** Decodes data that consists of elements without a count. */
    private static <T> List<T> readList(byte[] data, Function<JuteReader, T> element) {
        List<T> elements = new ArrayList<>();
        for (JuteReader reader = JuteReader.of(data); reader.remaining() > 0; ) {
            elements.add(element.apply(reader));
        }
        return elements;
    }

    private static QuorumMessage decodeChannelMessage(int packetType, byte @Nullable [] data) {
        // A request has an even packet type, and its response has the next odd one.
        int type = packetType & ~1;
        if (!ChannelRequest.isType(type)) {
            return new QuorumMessage.Unknown(packetType);
        }
        byte[] body = required(data, "channel");
        boolean request = type == packetType;
        // The lease messages have no error response, so a malformed one closes the connection.
        if (type == ChannelRequest.LEASES && body.length % (request ? TOUCHED_SESSION_BYTES : Long.BYTES) != 0) {
            throw new WireFormatException("a lease packet has an invalid length of " + body.length + " bytes");
        }
        return request ? new ChannelRequest(type, body) : new ChannelResponse(type, body);
    }

    /** Decodes a REVALIDATE packet. Only the length distinguishes the request from the shorter response. */
    private static QuorumMessage decodeRevalidation(byte[] data) {
        JuteReader reader = JuteReader.of(data);
        long sessionId = reader.readLong();
        return data.length >= REVALIDATE_BYTES
                ? new QuorumMessage.Revalidate(sessionId, reader.readInt())
                : new QuorumMessage.Revalidated(sessionId, reader.readBoolean());
    }

    /** Appends a packet to the writer. */
    public static void write(JuteWriter writer, QuorumMessage message) {
        switch (message) {
            case QuorumMessage.Proposal proposal -> writePacket(writer, PROPOSAL, proposal.zxid(), proposal.txn());
            case QuorumMessage.Commit commit -> writeEmpty(writer, COMMIT, commit.zxid());
            case QuorumMessage.Ack ack -> writeEmpty(writer, ACK, ack.zxid());
            case QuorumMessage.Inform inform -> writePacket(writer, INFORM, inform.zxid(), inform.txn());
            case QuorumMessage.Request request -> writeRequest(writer, request);
            case QuorumMessage.Ping ping -> writeEmpty(writer, PING, ping.zxid());
            case QuorumMessage.Pong pong -> writeSessions(writer, pong.zxid(), pong.sessions());
            case ChannelRequest request -> writePacket(writer, request.type(), NO_ZXID, request.body());
            case ChannelResponse response -> writePacket(writer, response.type() + 1, NO_ZXID, response.body());
            case QuorumMessage.Heartbeat heartbeat -> writeInt(writer, HEARTBEAT, NO_ZXID, heartbeat.timeoutMillis());
            case QuorumMessage.RelayChannel relay -> writeInt(writer, RELAY_CHANNEL, NO_ZXID, relay.channel());
            case QuorumMessage.Sync _ -> writeEmpty(writer, SYNC, 0);
            case QuorumMessage.Revalidate revalidate -> {
                writeHeader(writer, REVALIDATE, NO_ZXID, REVALIDATE_BYTES);
                writer.writeLong(revalidate.sessionId());
                writer.writeInt(revalidate.timeoutMillis());
                writeNoIds(writer);
            }
            case QuorumMessage.Revalidated revalidated -> {
                writeHeader(writer, REVALIDATE, NO_ZXID, Long.BYTES + 1);
                writer.writeLong(revalidated.sessionId());
                writer.writeBoolean(revalidated.valid());
                writeNoIds(writer);
            }
            case QuorumMessage.FollowerInfo follower ->
                writeInfo(writer, FOLLOWER_INFO, follower.acceptedEpoch(), follower.info());
            case QuorumMessage.ObserverInfo observer ->
                writeInfo(writer, OBSERVER_INFO, observer.acceptedEpoch(), observer.info());
            case QuorumMessage.LeaderInfo leader ->
                writeInt(writer, LEADER_INFO, Zxid.of(leader.epoch(), 0), leader.protocolVersion());
            case QuorumMessage.AckEpoch ack -> writeInt(writer, ACK_EPOCH, ack.lastZxid(), ack.currentEpoch());
            case QuorumMessage.Diff diff -> writeEmpty(writer, DIFF, diff.zxid());
            case QuorumMessage.Trunc trunc -> writeEmpty(writer, TRUNC, trunc.zxid());
            case QuorumMessage.Snap snap -> writeEmpty(writer, SNAP, snap.zxid());
            case QuorumMessage.NewLeader leader ->
                writePacket(writer, NEW_LEADER, Zxid.of(leader.epoch(), 0), leader.config());
            case QuorumMessage.UpToDate _ -> writeEmpty(writer, UP_TO_DATE, NO_ZXID);
            case QuorumMessage.SessionFencing fencing -> {
                List<Integer> types = fencing.channelTypes();
                int dataBytes = types.isEmpty() ? -1 : types.size() * Integer.BYTES;
                writeHeader(writer, SESSION_FENCING, Zxid.of(fencing.previousEpoch(), 0), dataBytes);
                types.forEach(writer::writeInt);
                writeNoIds(writer);
            }
            case QuorumMessage.MemberUpdate update -> writeMembers(writer, MEMBER_UPDATE, List.of(update.state()));
            case QuorumMessage.MemberStates states -> writeMembers(writer, MEMBER_STATES, states.members());
            case QuorumMessage.LeaderTransfer transfer ->
                writeLong(writer, LEADER_TRANSFER, NO_ZXID, transfer.successor());
            case QuorumMessage.CommitAndActivate activate ->
                writeLong(writer, COMMIT_AND_ACTIVATE, activate.zxid(), activate.designatedLeader());
            case QuorumMessage.InformAndActivate activate -> {
                writeHeader(writer, INFORM_AND_ACTIVATE, activate.zxid(), 8 + activate.txn().length);
                writer.writeLong(activate.designatedLeader());
                writer.writeRaw(activate.txn(), 0, activate.txn().length);
                writeNoIds(writer);
            }
            case QuorumMessage.Challenge(String nonce, AdmissionState state, String refusal, boolean serving) ->
                writePacket(writer, CHALLENGE, serving ? 1 : 0, fields(nonce, state, refusal));
            case QuorumMessage.Proof(String words, AdmissionState state, String entries) ->
                writePacket(writer, PROOF, NO_ZXID, fields(words, state, entries));
            case QuorumMessage.Unknown unknown ->
                throw new IllegalArgumentException(
                        "a packet of the unknown type " + unknown.type() + " cannot be sent");
        }
    }

    private static void writeRequest(JuteWriter writer, QuorumMessage.Request request) {
        writeHeader(writer, REQUEST, NO_ZXID, REQUEST_HEAD_BYTES + request.body().length);
        writer.writeLong(request.sessionId());
        writer.writeInt(request.cxid());
        writer.writeInt(request.opCode());
        writer.writeRawUnchanging(request.body());
        List<Id> ids = request.ids();
        if (ids == null) {
            writeNoIds(writer);
            return;
        }
        writer.writeInt(ids.size());
        for (Id id : ids) {
            writer.writeString(id.scheme());
            writer.writeString(id.id());
        }
    }

    private static void writeSessions(JuteWriter writer, long zxid, List<TouchedSession> sessions) {
        writeHeader(writer, PING, zxid, sessions.size() * TOUCHED_SESSION_BYTES);
        for (TouchedSession session : sessions) {
            writer.writeLong(session.sessionId());
            writer.writeInt(session.timeoutMillis());
        }
        writeNoIds(writer);
    }

    private static void writeMembers(JuteWriter writer, int type, List<MemberInfo> members) {
        JuteWriter body = new JuteWriter(256);
        members.forEach(member -> member.write(body));
        writePacket(writer, type, NO_ZXID, body.toByteArray());
    }

    private static void writeInfo(JuteWriter writer, int type, long acceptedEpoch, LearnerInfo info) {
        writer.writeInt(type);
        writer.writeLong(Zxid.of(acceptedEpoch, 0));
        info.write(writer);
        writeNoIds(writer);
    }

    private static void writeInt(JuteWriter writer, int type, long zxid, int value) {
        writeHeader(writer, type, zxid, 4);
        writer.writeInt(value);
        writeNoIds(writer);
    }

    private static void writeLong(JuteWriter writer, int type, long zxid, long value) {
        writeHeader(writer, type, zxid, Long.BYTES);
        writer.writeLong(value);
        writeNoIds(writer);
    }

    private static void writeEmpty(JuteWriter writer, int type, long zxid) {
        writePacket(writer, type, zxid, null);
    }

    private static void writePacket(JuteWriter writer, int type, long zxid, byte @Nullable [] data) {
        writeHeader(writer, type, zxid, data == null ? -1 : data.length);
        if (data != null) {
            writer.writeRawUnchanging(data);
        }
        writeNoIds(writer);
    }

    private static void writeHeader(JuteWriter writer, int type, long zxid, int dataBytes) {
        writer.writeInt(type);
        writer.writeLong(zxid);
        writer.writeInt(dataBytes);
    }

    private static void writeNoIds(JuteWriter writer) {
        writer.writeInt(-1);
    }
}
