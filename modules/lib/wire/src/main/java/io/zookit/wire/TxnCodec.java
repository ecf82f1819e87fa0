package io.zookit.wire;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes transactions: a header, a type-specific body, and an optional tree digest. The same encoding is
 * used in the log, in messages to learners, and in Apache ZooKeeper's log files.
 */
public final class TxnCodec {
    private static final int DIGEST_BYTES = 12;
    private static final int DIGEST_VERSION = 2;
    private static final int SMALLEST_PART_BYTES = 8;

    private TxnCodec() {}

    /**
     * Writes a transaction.
     *
     * @param digest the current-version digest of the tree after the transaction, or {@code null} to omit it. It is
     *     also omitted for a closeSession without a path list, whose missing body can be detected only by the end of
     *     the record
     */
    public static void write(JuteWriter writer, TxnHeader header, Txn txn, @Nullable Long digest) {
        writer.writeLong(header.sessionId());
        writer.writeInt(header.cxid());
        writer.writeLong(header.zxid());
        writer.writeLong(header.timeMillis());
        writer.writeInt(txn.type().code());
        writeBody(writer, txn);
        if (digest != null && !hasNoBody(txn)) {
            writer.writeInt(LoggedTxn.Digest.CURRENT_VERSION);
            writer.writeLong(digest);
        }
    }

    /** Returns the zxid of a serialized transaction, which follows the session id and the cxid. */
    public static long zxid(byte[] record) {
        return ByteBuffer.wrap(record).getLong(Long.BYTES + Integer.BYTES);
    }

    private static boolean hasNoBody(Txn txn) {
        return txn instanceof Txn.CloseSession session && session.paths() == null;
    }

    private static void writeBody(JuteWriter writer, Txn txn) {
        switch (txn) {
            case Txn.SetData set -> {
                writer.writeString(set.path());
                writeData(writer, set.data());
                writer.writeInt(set.version());
            }
            case Txn.Create create -> writeCreate(writer, create);
            case Txn.Delete delete -> writer.writeString(delete.path());
            case Txn.SetAcl setAcl -> {
                writer.writeString(setAcl.path());
                writer.writeAcls(setAcl.acl());
                writer.writeInt(setAcl.aversion());
            }
            case Txn.Check check -> {
                writer.writeString(check.path());
                writer.writeInt(check.version());
            }
            case Txn.CreateSession session -> writer.writeInt(session.timeoutMillis());
            case Txn.CloseSession session -> {
                List<String> paths = session.paths();
                if (paths != null) {
                    writer.writeStrings(paths);
                }
            }
            case Txn.Rejected rejected -> writer.writeInt(rejected.code());
            case Txn.Multi multi -> writeMulti(writer, multi);
        }
    }

    private static void writeData(JuteWriter writer, byte @Nullable [] data) {
        if (data == null) {
            writer.writeBuffer(null);
        } else {
            writer.writeUnchanging(data, 0, data.length);
        }
    }

    private static void writeCreate(JuteWriter writer, Txn.Create create) {
        writer.writeString(create.path());
        writeData(writer, create.data());
        writer.writeAcls(create.acl());
        switch (create.type()) {
            case CREATE_CONTAINER -> writer.writeInt(create.parentCversion());
            case CREATE_TTL -> {
                writer.writeInt(create.parentCversion());
                writer.writeLong(create.ttlMillis());
            }
            default -> {
                writer.writeBoolean(create.ephemeral());
                writer.writeInt(create.parentCversion());
            }
        }
    }

    private static void writeMulti(JuteWriter writer, Txn.Multi multi) {
        writer.writeInt(multi.parts().size());
        for (Txn part : multi.parts()) {
            writer.writeInt(part.type().code());
            int start = writer.beginFrame();
            writeBody(writer, part);
            writer.endFrame(start);
        }
    }

    /**
     * Reads a transaction.
     *
     * @throws WireFormatException if the bytes are not a valid transaction
     */
    public static LoggedTxn read(JuteReader reader) {
        long sessionId = reader.readLong();
        int cxid = reader.readInt();
        long zxid = reader.readLong();
        long timeMillis = reader.readLong();
        Txn txn = readBody(reader, reader.readInt());
        LoggedTxn.Digest digest = null;
        if (reader.remaining() >= DIGEST_BYTES) {
            digest = new LoggedTxn.Digest(reader.readInt(), reader.readLong());
        }
        return new LoggedTxn(new TxnHeader(sessionId, cxid, zxid, timeMillis), txn, digest);
    }

    private static Txn readBody(JuteReader reader, int code) {
        OpCode type = OpCode.ofCode(code);
        if (type == null) {
            throw new WireFormatException("unknown transaction type " + code);
        }
        return switch (type) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL -> readCreate(reader, type);
            case DELETE, DELETE_CONTAINER -> new Txn.Delete(type, reader.readRequiredString());
            case SET_DATA, RECONFIG ->
                new Txn.SetData(type, reader.readRequiredString(), reader.readData(), reader.readInt());
            case SET_ACL ->
                new Txn.SetAcl(reader.readRequiredString(), List.copyOf(reader.readAcls()), reader.readInt());
            case CHECK -> new Txn.Check(reader.readRequiredString(), reader.readInt());
            case CREATE_SESSION -> new Txn.CreateSession(reader.readInt());
            case CLOSE_SESSION -> readCloseSession(reader);
            case ERROR -> new Txn.Rejected(reader.readInt());
            case MULTI -> readMulti(reader);
            default -> throw new WireFormatException(type + " is not a transaction type");
        };
    }

    /**
     * Reads a closeSession body. Apache ZooKeeper omits the path list if closeSessionTxn.enabled=false. A digest may
     * then follow the header directly. It cannot be mistaken for a valid list, because its bytes would decode as two
     * empty paths.
     */
    private static Txn readCloseSession(JuteReader reader) {
        if (reader.remaining() == 0 || (reader.remaining() == DIGEST_BYTES && reader.peekInt() == DIGEST_VERSION)) {
            return new Txn.CloseSession(null);
        }
        List<String> paths = reader.readStrings();
        if (paths.contains("")) {
            throw new WireFormatException("a closeSession transaction lists an empty path");
        }
        return new Txn.CloseSession(paths);
    }

    private static Txn readCreate(JuteReader reader, OpCode type) {
        String path = reader.readRequiredString();
        byte[] data = reader.readData();
        List<Acl> acl = List.copyOf(reader.readAcls());
        boolean plain = type == OpCode.CREATE || type == OpCode.CREATE2;
        boolean ephemeral = plain && reader.readBoolean();
        // The oldest format of a create has no parent cversion.
        int parentCversion = plain && reader.remaining() == 0 ? -1 : reader.readInt();
        long ttlMillis = type == OpCode.CREATE_TTL ? reader.readLong() : 0;
        return new Txn.Create(type, path, data, acl, ephemeral, ttlMillis, parentCversion);
    }

    private static Txn readMulti(JuteReader reader) {
        int count = reader.readVectorCount(SMALLEST_PART_BYTES);
        List<Txn> parts = new ArrayList<>(Math.max(count, 0));
        for (int i = 0; i < count; i++) {
            int code = reader.readInt();
            parts.add(readPart(code, reader.readNested()));
        }
        return new Txn.Multi(List.copyOf(parts));
    }

    /** Reads one operation of a multi. A rejected one may keep its original body, of which only four bytes are read. */
    private static Txn readPart(int code, JuteReader body) {
        if (code == OpCode.MULTI.code()) {
            throw new WireFormatException("a multi inside a multi");
        }
        return readBody(body, code);
    }
}
