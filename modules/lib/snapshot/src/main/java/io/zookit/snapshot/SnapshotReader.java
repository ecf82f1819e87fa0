package io.zookit.snapshot;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.SnapshotSink;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Parses one snapshot and verifies all its checksums. Not thread-safe. */
public final class SnapshotReader {
    /** Passed as the zxid of a snapshot that has no file name and records its zxid only at its end. */
    public static final long UNNAMED = -1;

    /** The approximate heap size of an ACL entry without its text. */
    private static final int ACL_ENTRY_BYTES = 96;
    /** The total size of all ACLs is limited to this multiple of the size limit for a single value. */
    private static final int ALL_ACLS_FACTOR = 4;

    private final SnapshotInput in;
    private final long zxid;
    private final SnapshotSink sink;
    private final Map<Long, List<Acl>> lists = new HashMap<>();

    /**
     * Creates a reader.
     *
     * @param zxid the zxid from the snapshot's file name, or {@link #UNNAMED}
     * @param sink receives the contents as they are read; its end is signaled only after all checksums are verified
     */
    public SnapshotReader(SnapshotInput in, long zxid, SnapshotSink sink) {
        this.in = in;
        this.zxid = zxid;
        this.sink = sink;
        lists.put(SnapshotLayout.OPEN_ACL, Acl.OPEN_UNSAFE);
    }

    /**
     * Reads the whole snapshot into the sink.
     *
     * @throws SnapshotFormatException if the input is not a snapshot or is corrupt
     * @throws java.io.EOFException if the input is truncated
     */
    public void read() throws IOException {
        if (in.readInt() != SnapshotLayout.MAGIC || in.readInt() != SnapshotLayout.VERSION) {
            throw new SnapshotFormatException("the header of a snapshot (ZKSN, version 2) is missing");
        }
        boolean isOurs = in.readLong() == SnapshotLayout.OURS;
        for (int left = count("sessions"); left > 0; left--) {
            sink.session(in.readLong(), in.readInt());
        }
        readLists();
        readNodes();
        checkSeal("znodes");
        readEnd(isOurs);
        if (!in.isAtEnd()) {
            throw new SnapshotFormatException("unexpected data after the end of the snapshot");
        }
    }

    private int count(String what) throws IOException {
        int count = in.readInt();
        if (count < 0) {
            throw new SnapshotFormatException("a count of " + count + " " + what);
        }
        return count;
    }

    /**
     * Reads the ACL table. The ACLs are held in memory before any checksum is verified, so their size is checked
     * against the input's size limit to keep a corrupt count from exhausting the heap.
     */
    private void readLists() throws IOException {
        long totalBytes = 0;
        for (int left = count("access lists"); left > 0; left--) {
            long number = in.readLong();
            int entries = count("ACL entries");
            long listBytes = (entries + 1L) * ACL_ENTRY_BYTES;
            totalBytes += listBytes;
            checkAclBytes(listBytes, totalBytes);
            List<Acl> list = new ArrayList<>();
            for (; entries > 0; entries--) {
                long start = in.offset();
                list.add(new Acl(in.readInt(), new Id(in.readText(), in.readText())));
                listBytes += in.offset() - start;
                totalBytes += in.offset() - start;
                checkAclBytes(listBytes, totalBytes);
            }
            lists.put(number, List.copyOf(list));
        }
    }

    private void checkAclBytes(long listBytes, long totalBytes) throws SnapshotFormatException {
        if (listBytes > in.valueBytesMax() || totalBytes / ALL_ACLS_FACTOR > in.valueBytesMax()) {
            throw new SnapshotFormatException("the ACLs at offset " + in.offset() + " exceed the memory limit");
        }
    }

    private void readNodes() throws IOException {
        String path;
        while (!(path = in.readText()).equals(SnapshotLayout.SEAL)) {
            byte[] data = in.readData();
            // Apache ZooKeeper may omit an ACL that was first used during the snapshot. Log replay restores it.
            List<Acl> list = lists.getOrDefault(in.readLong(), Acl.NOBODY);
            PersistedStat stat = new PersistedStat(
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readLong(),
                    in.readInt(),
                    in.readInt(),
                    in.readInt(),
                    in.readLong(),
                    in.readLong());
            String complete = path.isEmpty() ? ZnodePath.ROOT : path;
            sink.node(complete, data == null ? null : ByteBuffer.wrap(data), list, stat);
        }
    }

    private void checkSeal(String part) throws IOException {
        long expected = in.sum();
        if (in.readLong() != expected || !in.readText().equals(SnapshotLayout.SEAL)) {
            throw new SnapshotFormatException("the " + part + " fail their checksum");
        }
    }

    /** Reads the optional digest and last zxid, and passes them to the sink after the last checksum is verified. */
    private void readEnd(boolean isOurs) throws IOException {
        long newestZxid = zxid;
        Long digest = null;
        boolean hasLastZxid = !in.isAtEnd();
        if (hasLastZxid) {
            long next = in.readLong();
            newestZxid = Math.max(newestZxid, next);
            if (!in.sumFollows()) {
                digest = readDigest(isOurs && next == zxid && zxid != 0);
                checkSeal("digest and the preceding bytes");
                hasLastZxid = !in.isAtEnd();
                newestZxid = hasLastZxid ? Math.max(newestZxid, in.readLong()) : newestZxid;
            }
        }
        if (hasLastZxid) {
            checkSeal("last zxid and the preceding bytes");
        }
        if (zxid != UNNAMED && newestZxid > zxid) {
            sink.mayHoldLater(newestZxid);
        }
        sink.end(digest);
    }

    /** Reads the digest version and value. Returns {@code null} if the digest is untrusted or of another version. */
    private @Nullable Long readDigest(boolean isBelieved) throws IOException {
        int version = in.readInt();
        if (version < SnapshotLayout.DIGEST_VERSION) {
            in.readText();
            return null;
        }
        long value = in.readLong();
        return isBelieved && version == SnapshotLayout.DIGEST_VERSION ? value : null;
    }
}
