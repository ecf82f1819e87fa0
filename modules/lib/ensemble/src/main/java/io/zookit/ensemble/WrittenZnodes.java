package io.zookit.ensemble;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.Storage;
import io.zookit.zab.storage.FirstWrite;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether any client has ever written to a server's stored data (see {@link FirstWrite}). A snapshot is enough
 * to determine this, because every write changes the stat of its znode, and a deletion changes the stat of the parent.
 * This class inspects a snapshot while forwarding it to another sink.
 */
final class WrittenZnodes implements SnapshotSink {
    private final @Nullable SnapshotSink next;
    private boolean found;

    /**
     * Creates a sink that inspects a snapshot.
     *
     * @param next receives the snapshot's content, or {@code null} for no receiver
     */
    WrittenZnodes(@Nullable SnapshotSink next) {
        this.next = next;
    }

    /** Returns whether any znode so far shows a client write. */
    boolean found() {
        return found;
    }

    @Override
    public void session(long id, int timeoutMillis) {
        if (next != null) {
            next.session(id, timeoutMillis);
        }
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        boolean untouched = stat.czxid() == 0 && stat.mzxid() == 0 && stat.pzxid() == 0 && stat.aversion() == 0;
        found |= !untouched && !path.equals(ZnodePath.CONFIG);
        if (next != null) {
            next.node(path, data, acl, stat);
        } else if (found) {
            throw new WriteFound();
        }
    }

    @Override
    public void mayHoldLater(long zxid) {
        if (next != null) {
            next.mayHoldLater(zxid);
        }
    }

    @Override
    public void end(@Nullable Long digest) {
        if (next != null) {
            next.end(digest);
        }
    }

    /**
     * Returns an upper bound for the zxid of the first write in a storage, or {@link FirstWrite#NO_ZXID}. It reads the newest snapshot and the log
     * after it only up to the first write.
     */
    static long firstWriteZxid(Storage storage) {
        long afterZxid = 0;
        for (long zxid : storage.snapshots().zxids()) {
            WrittenZnodes written = new WrittenZnodes(null);
            boolean complete = written.scan(storage, zxid);
            if (written.found()) {
                return zxid;
            }
            if (complete) {
                afterZxid = zxid;
                break;
            }
        }
        try (LogReader reader = storage.log().read(afterZxid)) {
            while (reader.next()) {
                if (FirstWrite.isWrite(reader.record())) {
                    return reader.zxid();
                }
            }
        }
        return FirstWrite.NO_ZXID;
    }

    /** Reads a snapshot up to its first write. Returns false if it was not read to its end; recovery skips a corrupt snapshot as well. */
    private boolean scan(Storage storage, long zxid) {
        try {
            storage.snapshots().read(zxid, this);
            return true;
        } catch (WriteFound | CorruptStorageException incomplete) {
            return false;
        }
    }

    /** Ends a scan early; a sink has no other way to do that. */
    private static final class WriteFound extends RuntimeException {
        private static final long serialVersionUID = 1L;

        WriteFound() {
            super(null, null, false, false);
        }
    }
}
