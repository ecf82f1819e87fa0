package io.zookit.snapshotformat;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.SnapshotSink;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses the body of a snapshot, from a file or as a transfer arrives (see {@link SnapshotLayout}). The state changes
 * only after a complete record, so parsing can resume when more bytes have arrived. Not thread-safe.
 *
 * <p>Apache ZooKeeper writes the ACL table before the znodes, so the table misses any ACL that is first used during the
 * snapshot. No client may access such a znode until the transaction that set its ACL is replayed.
 */
public final class SnapshotDecoder {
    /** The maximum length of one field of a transfer, which is more than a znode can hold. */
    static final int FIELD_BYTES_MAX = 64 << 20;

    /** The approximate heap size of an ACL entry without its text. */
    private static final int ACL_ENTRY_BYTES = 96;

    /** The total size of all ACLs is limited to this multiple of the limit for one ACL. */
    private static final int ALL_ACLS_FACTOR = 4;

    private static final int UNREAD = -1;

    private final long aclBytesMax;
    private final ObjLongConsumer<String> missingAcl;
    private final Map<Long, List<Acl>> acls = new HashMap<>(Map.of(SnapshotLayout.OPEN_ACL, Acl.OPEN_UNSAFE));
    private int sessionsLeft = UNREAD;
    private int aclsLeft = UNREAD;
    private long aclBytes;
    private boolean complete;
    private @Nullable BlockTransferReader blocks;

    /** The offset of the first incomplete record. */
    private long recordOffset;

    /**
     * @param aclBytesMax limits the heap for one ACL, because the ACLs are read before any checksum is verified
     * @param missingAcl receives the path and the ACL number of each znode whose ACL is missing
     */
    public SnapshotDecoder(long aclBytesMax, ObjLongConsumer<String> missingAcl) {
        this.aclBytesMax = aclBytesMax;
        this.missingAcl = missingAcl;
    }

    /** Returns the digest of a complete transfer, or {@code null} if it has none. Only a block transfer can have one. */
    public @Nullable Long digest() {
        return blocks == null ? null : blocks.digest();
    }

    /**
     * Parses all complete records of a transfer and leaves the position after the last one. Does not end the sink.
     *
     * @param sink may receive a block transfer (see {@link BlockTransferWriter}) if it accepts blocks
     * @return whether the transfer is complete
     * @throws SnapshotFormatException if the transfer is malformed
     */
    public boolean readTransfer(ByteBuffer arrived, SnapshotSink sink) throws IOException {
        if (blocks == null
                && sessionsLeft == UNREAD
                && sink.acceptsBlocks()
                && arrived.remaining() >= Integer.BYTES
                && arrived.getInt(arrived.position()) == BlockTransferWriter.MAGIC) {
            arrived.position(arrived.position() + Integer.BYTES);
            blocks = new BlockTransferReader();
        }
        if (blocks != null) {
            return blocks.read(arrived, sink);
        }
        SnapshotInput in = new SnapshotInput(arrived, FIELD_BYTES_MAX);
        try {
            readBody(in, sink);
            if (!in.readText().equals(SnapshotLayout.SIGNATURE)) {
                throw new SnapshotFormatException("the snapshot has an invalid signature");
            }
            return true;
        } catch (EOFException incomplete) {
            arrived.position((int) recordOffset);
            return false;
        }
    }

    void readBody(SnapshotInput in, SnapshotSink sink) throws IOException {
        for (recordOffset = in.offset(); !complete; recordOffset = in.offset()) {
            if (sessionsLeft == UNREAD) {
                sessionsLeft = count(in, "sessions");
            } else if (sessionsLeft > 0) {
                sink.session(in.readLong(), in.readInt());
                sessionsLeft--;
            } else if (aclsLeft == UNREAD) {
                aclsLeft = count(in, "access lists");
            } else if (aclsLeft > 0) {
                acls.put(in.readLong(), readAcl(in));
                aclsLeft--;
            } else {
                readZnode(in, sink);
            }
        }
    }

    /** Reads the length of a list. Jute encodes a null list as -1. */
    private static int count(SnapshotInput in, String what) throws IOException {
        int count = in.readInt();
        if (count < -1) {
            throw new SnapshotFormatException("a count of " + count + " " + what);
        }
        return Math.max(count, 0);
    }

    private List<Acl> readAcl(SnapshotInput in) throws IOException {
        int entries = count(in, "ACL entries");
        long start = in.offset();
        List<Acl> acl = new ArrayList<>();
        while (true) {
            long bytes = (entries + 1L) * ACL_ENTRY_BYTES + in.offset() - start;
            if (bytes > aclBytesMax || (aclBytes + bytes) / ALL_ACLS_FACTOR > aclBytesMax) {
                throw new SnapshotFormatException("the ACLs at offset " + in.offset() + " exceed the memory limit");
            }
            if (acl.size() == entries) {
                aclBytes += bytes;
                return List.copyOf(acl);
            }
            acl.add(Acl.of(in.readInt(), in.readText(), in.readText()));
        }
    }

    private void readZnode(SnapshotInput in, SnapshotSink sink) throws IOException {
        String path = in.readText();
        if (path.equals(SnapshotLayout.SEAL)) {
            complete = true;
            return;
        }
        byte[] data = in.readData();
        long aclNumber = in.readLong();
        PersistedStat stat = in.readStat();
        List<Acl> acl = acls.get(aclNumber);
        if (acl == null) {
            missingAcl.accept(path, aclNumber);
            acl = Acl.NOBODY;
        }
        sink.node(path.isEmpty() ? ZnodePath.ROOT : path, data == null ? null : ByteBuffer.wrap(data), acl, stat);
    }
}
