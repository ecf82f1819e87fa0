package io.zookit.history;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageArchive.SegmentReader;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads a log segment, and skips the intact records that the storage's codec cannot decode, such as those of a removed
 * encryption key. Not thread-safe.
 */
final class DecodableRecords implements SegmentReader {
    /**
     * Adjacent records that were skipped.
     *
     * @param reason the error message for the first of them
     */
    record Skipped(long firstZxid, long lastZxid, String reason) {
        String warning() {
            return "Skipped the transactions from " + Zxid.text(firstZxid) + " to " + Zxid.text(lastZxid) + ": "
                    + reason;
        }
    }

    private final SegmentReader all;
    private final Runnable checkpoint;

    /** Has at most one element for each change of the codec's settings, which requires a restart. */
    private final List<Skipped> skipped = new ArrayList<>();

    /** @param checkpoint called for each skipped record */
    DecodableRecords(SegmentReader all, Runnable checkpoint) {
        this.all = all;
        this.checkpoint = checkpoint;
    }

    /** Returns what has been skipped so far, oldest first. */
    List<Skipped> skipped() {
        return List.copyOf(skipped);
    }

    @Override
    public boolean next() {
        for (boolean skipping = false; all.next(); skipping = true) {
            try {
                var _ = all.record();
                return true;
            } catch (CorruptStorageException corrupt) {
                throw corrupt;
            } catch (StorageException undecodable) {
                Skipped start = skipping
                        ? skipped.removeLast()
                        : new Skipped(all.zxid(), all.zxid(), String.valueOf(undecodable.getMessage()));
                skipped.add(new Skipped(start.firstZxid(), all.zxid(), start.reason()));
            }
            checkpoint.run();
        }
        return false;
    }

    @Override
    public long zxid() {
        return all.zxid();
    }

    @Override
    public ByteBuffer record() {
        return all.record();
    }

    @Override
    public long previousZxid() {
        return all.previousZxid();
    }

    @Override
    public long position() {
        return all.position();
    }

    @Override
    public void seek(long position) {
        all.seek(position);
    }

    @Override
    public void close() {
        all.close();
    }
}
