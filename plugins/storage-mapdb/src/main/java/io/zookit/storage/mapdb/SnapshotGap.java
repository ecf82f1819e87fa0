package io.zookit.storage.mapdb;

import io.zookit.disk.SnapshotsOnDisk;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.spi.storage.ValueStore;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Records the position of a gap in the transaction log that cannot be detected from the zxids. Such a gap arises when
 * the server receives a snapshot from the leader and the log then continues in a later epoch. The storage's key-value
 * store holds the first zxid after the newest such gap. Written by the log thread and read by any thread.
 */
final class SnapshotGap {
    static final String NAME = "logGapEnd";

    private static final int HEX = 16;

    private final SnapshotStore snapshots;
    private final ValueStore values;
    private volatile long end;

    /**
     * Loads the stored end of the gap. If it is corrupt, a gap may precede any record, so the last one takes its place.
     */
    SnapshotGap(SnapshotStore snapshots, ValueStore values, long lastZxid, List<String> repairs) {
        this.snapshots = snapshots;
        this.values = values;
        try {
            byte[] stored = values.get(NAME);
            end = stored == null ? 0 : Long.parseUnsignedLong(new String(stored, StandardCharsets.US_ASCII), HEX);
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            save(lastZxid);
            repairs.add(corrupt.getMessage() + "; members that are behind zxid " + Zxid.text(lastZxid)
                    + " will receive a snapshot");
        }
    }

    /** Returns the zxid of the first record after the gap, or 0 if there is no gap. */
    long end() {
        return end;
    }

    /**
     * Returns whether a snapshot from the leader left a gap between the previous record and the record with the given
     * zxid. If so, durably stores that zxid as the end of the gap.
     */
    boolean isBefore(long zxid, long previous) {
        boolean isGap = Zxid.epoch(zxid) != Zxid.epoch(previous) && SnapshotsOnDisk.newestZxid(snapshots) > previous;
        if (isGap) {
            save(zxid);
        }
        return isGap;
    }

    /**
     * Updates the gap after a truncation. If the newest gap was truncated away, older gaps are no longer known, so
     * contiguous history starts at the last retained record.
     */
    void truncated(long zxid) {
        if (end > zxid) {
            save(zxid);
        }
    }

    private void save(long zxid) {
        values.put(NAME, Long.toHexString(zxid).getBytes(StandardCharsets.US_ASCII));
        end = zxid;
    }
}
