package io.zookit.storage.mapdb;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.wire.BlockDecoder;
import io.zookit.wire.WireFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decodes the records and tree blocks of a snapshot and passes them to a sink. */
final class SnapshotRecords {
    private static final int ACL_ENTRY_BYTES_MIN = 3 * Integer.BYTES;

    private final SnapshotSink sink;
    private final Function<String, CorruptStorageException> damaged;
    private final List<List<Acl>> acls = new ArrayList<>();
    private @Nullable Consumer<ByteBuffer> blockConsumer;
    private long sessions;
    private long nodes;

    /**
     * Creates a decoder.
     *
     * @param damaged creates the exception for a corrupt record
     */
    SnapshotRecords(SnapshotSink sink, Function<String, CorruptStorageException> damaged) {
        this.sink = sink;
        this.damaged = damaged;
    }

    long sessions() {
        return sessions;
    }

    long nodes() {
        return nodes;
    }

    /** Decodes complete records whose checksum has already been verified. */
    void take(ByteBuffer bytes) {
        if (blockConsumer != null) {
            throw damaged.apply("records follow a tree block");
        }
        ByteBuffer readOnly = bytes.asReadOnlyBuffer();
        while (bytes.hasRemaining()) {
            byte type = bytes.get();
            switch (type) {
                case SnapshotLayout.SESSION -> readSession(bytes);
                case SnapshotLayout.ACL -> acls.add(readAcl(bytes));
                case SnapshotLayout.NODE -> readNode(bytes, readOnly);
                default -> throw damaged.apply("a record is of the unknown type " + type);
            }
        }
    }

    /** Passes on a tree block whose checksum has already been verified, decoded if the sink requires that. */
    void block(ByteBuffer bytes) {
        if (nodes > 0) {
            throw damaged.apply("a tree block follows znode records");
        }
        if (blockConsumer == null) {
            blockConsumer = sink.acceptsBlocks() ? sink::block : new BlockDecoder(sink::node)::decode;
        }
        try {
            blockConsumer.accept(bytes.slice());
        } catch (WireFormatException malformed) {
            throw damaged.apply(String.valueOf(malformed.getMessage()));
        }
    }

    void end(@Nullable Long digest) {
        sink.end(digest);
    }

    private void readSession(ByteBuffer bytes) {
        requireRemaining(bytes, Long.BYTES + Integer.BYTES);
        sessions++;
        sink.session(bytes.getLong(), bytes.getInt());
    }

    private List<Acl> readAcl(ByteBuffer bytes) {
        int count = readInt(bytes);
        requireRemaining(bytes, (long) count * ACL_ENTRY_BYTES_MIN);
        List<Acl> acl = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            acl.add(Acl.of(readInt(bytes), readString(bytes), readString(bytes)));
        }
        // Most znodes have the open ACL, and the tree recognizes the shared instance by identity.
        return acl.equals(Acl.OPEN_UNSAFE) ? Acl.OPEN_UNSAFE : List.copyOf(acl);
    }

    private void readNode(ByteBuffer bytes, ByteBuffer readOnly) {
        String path = readString(bytes);
        requireRemaining(bytes, SnapshotLayout.NODE_FIXED_BYTES);
        int aclIndex = bytes.getInt();
        if (aclIndex < 0 || aclIndex >= acls.size()) {
            throw damaged.apply("a znode refers to ACL " + aclIndex + ", which does not exist");
        }
        PersistedStat stat = PersistedStat.read(bytes);
        ByteBuffer data = readData(bytes, readOnly);
        nodes++;
        sink.node(path, data, acls.get(aclIndex), stat);
    }

    private @Nullable ByteBuffer readData(ByteBuffer bytes, ByteBuffer readOnly) {
        int length = bytes.getInt();
        if (length == -1) {
            return null;
        }
        requireRemaining(bytes, length);
        ByteBuffer data = readOnly.slice(bytes.position(), length);
        bytes.position(bytes.position() + length);
        return data;
    }

    private String readString(ByteBuffer bytes) {
        int length = readInt(bytes);
        requireRemaining(bytes, length);
        String text = new String(bytes.array(), bytes.arrayOffset() + bytes.position(), length, StandardCharsets.UTF_8);
        bytes.position(bytes.position() + length);
        return text;
    }

    private void requireRemaining(ByteBuffer bytes, long length) {
        if (length < 0 || length > bytes.remaining()) {
            throw damaged.apply("a record is truncated");
        }
    }

    private int readInt(ByteBuffer bytes) {
        requireRemaining(bytes, Integer.BYTES);
        return bytes.getInt();
    }
}
