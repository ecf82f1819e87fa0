package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.nio.ByteBuffer;

/** The calls with which an idle server deletes its whole log after a snapshot, and then continues to write. */
final class ReclaimWorkload {
    private static final long SNAPSHOT_ZXID = 6;

    private ReclaimWorkload() {}

    /** Writes three log files, each followed by a snapshot. */
    static void prepare(Storage storage) {
        for (long zxid = 1; zxid <= SNAPSHOT_ZXID; zxid++) {
            append(storage, zxid);
            if (zxid % 2 == 0) {
                try (SnapshotWriter writer =
                        BlockEncodingWriter.of(storage.snapshots().write(zxid))) {
                    CrashWorkload.writeSnapshot(zxid, writer);
                }
                storage.log().roll();
            }
        }
    }

    static void reclaimAndAppend(Storage storage) {
        reclaim(storage);
        append(storage, SNAPSHOT_ZXID + 1);
    }

    static void reclaim(Storage storage) {
        storage.log().retire(SNAPSHOT_ZXID, SNAPSHOT_ZXID);
        storage.log().leaveFile(SNAPSHOT_ZXID);
        storage.log().purgeBefore(storage.snapshots().retain(1) + 1);
        assertEquals(0, storage.log().firstZxid(), "the first zxid of the reclaimed log");
    }

    /**
     * Checks the snapshot and the log after it, and appends a transaction.
     *
     * @param durable the least number of transactions after the snapshot
     * @return their number now
     */
    static long verifyAndAppend(Storage storage, long durable) {
        WrittenSnapshot expected = new WrittenSnapshot();
        CrashWorkload.writeSnapshot(SNAPSHOT_ZXID, expected);
        WrittenSnapshot read = new WrittenSnapshot();
        storage.snapshots().read(SNAPSHOT_ZXID, read);
        assertEquals(expected.calls(), read.calls(), "the snapshot");
        long zxid = SNAPSHOT_ZXID;
        try (LogReader reader = storage.log().read(SNAPSHOT_ZXID)) {
            while (reader.next()) {
                assertEquals(++zxid, reader.zxid(), "the next zxid");
                assertEquals(transaction(zxid), reader.record(), "the record of zxid " + zxid);
            }
        }
        assertTrue(zxid >= SNAPSHOT_ZXID + durable, "synced records are lost after " + zxid);
        append(storage, zxid + 1);
        return zxid + 1 - SNAPSHOT_ZXID;
    }

    private static void append(Storage storage, long zxid) {
        storage.log().append(zxid, transaction(zxid).array());
        storage.log().sync();
    }

    private static ByteBuffer transaction(long zxid) {
        return ByteBuffer.allocate(LogRecords.TRANSACTION_HEADER_BYTES + 100).putLong(12, zxid);
    }
}
