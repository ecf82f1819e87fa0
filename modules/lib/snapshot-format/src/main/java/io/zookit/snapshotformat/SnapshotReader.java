package io.zookit.snapshotformat;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.SnapshotSink;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Parses one snapshot and verifies all its checksums. Not thread-safe. */
public final class SnapshotReader {
    /** Passed as the zxid of a snapshot that has no file name and records its zxid only at its end. */
    public static final long UNNAMED = -1;

    private final SnapshotInput in;
    private final long zxid;
    private final SnapshotSink sink;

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
    }

    /**
     * Reads the whole snapshot into the sink.
     *
     * @throws SnapshotFormatException if the input is not a snapshot or is corrupt
     * @throws java.io.EOFException if the input is truncated
     */
    public void read() throws IOException {
        boolean isZookitFormat = readHeader(in);
        new SnapshotDecoder(in.valueBytesMax(), (path, acl) -> {}).readBody(in, sink);
        checkSeal("znodes");
        readEnd(isZookitFormat);
        if (!in.isAtEnd()) {
            throw new SnapshotFormatException("unexpected data after the end of the snapshot");
        }
    }

    /**
     * Reads the header of a snapshot, and returns whether Zookit has written it.
     *
     * @throws SnapshotFormatException if the input is not a snapshot
     */
    public static boolean readHeader(SnapshotInput in) throws IOException {
        if (in.readInt() != SnapshotLayout.MAGIC || in.readInt() != SnapshotLayout.VERSION) {
            throw new SnapshotFormatException("the header of a snapshot (ZKSN, version 2) is missing");
        }
        return in.readLong() == SnapshotLayout.OURS;
    }

    private void checkSeal(String part) throws IOException {
        long expected = in.sum();
        if (in.readLong() != expected || !in.readText().equals(SnapshotLayout.SEAL)) {
            throw new SnapshotFormatException("the " + part + " fail their checksum");
        }
    }

    /** Reads the optional digest and last zxid, and passes them to the sink after the last checksum is verified. */
    private void readEnd(boolean isZookitFormat) throws IOException {
        long newestZxid = zxid;
        Long digest = null;
        boolean hasLastZxid = !in.isAtEnd();
        if (hasLastZxid) {
            long trailerZxid = in.readLong();
            if (isZookitFormat && trailerZxid > 0 && trailerZxid < zxid) {
                throw new SnapshotFormatException(
                        "it holds the state of zxid " + Zxid.text(trailerZxid) + ", which is older than its name");
            }
            newestZxid = Math.max(newestZxid, trailerZxid);
            // The first zxid of the trailer is either the last zxid, followed by its checksum, or the zxid of a digest.
            if (!in.sumFollows()) {
                digest = readDigest(isZookitFormat && trailerZxid == zxid && zxid != 0);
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
    private @Nullable Long readDigest(boolean isTrusted) throws IOException {
        int version = in.readInt();
        if (version < SnapshotLayout.DIGEST_VERSION) {
            in.readText();
            return null;
        }
        long value = in.readLong();
        return isTrusted && version == SnapshotLayout.DIGEST_VERSION ? value : null;
    }
}
