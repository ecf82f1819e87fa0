package io.zookit.replication;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.wire.ClientWrites;
import io.zookit.zab.storage.FirstWrite;
import java.util.List;

/** Detects whether any client has ever written to a server's stored data (see {@link FirstWrite}). */
final class WrittenZnodes {
    private WrittenZnodes() {}

    /**
     * Returns an upper bound for the zxid of the first write in a storage, or {@link FirstWrite#NO_ZXID}. It reads the newest of the snapshots and the log
     * after it only up to the first write.
     */
    static long firstWriteZxid(Storage storage, List<Long> snapshots) {
        long afterZxid = 0;
        for (long zxid : snapshots) {
            try {
                SnapshotInspector.read(storage.snapshots(), zxid, () -> {
                    throw new WriteFound();
                });
                afterZxid = zxid;
                break;
            } catch (WriteFound found) {
                return zxid;
            } catch (StorageException skipped) {
                // Recovery skips an unreadable snapshot as well, and reports it.
            }
        }
        try (LogReader reader = storage.log().read(afterZxid)) {
            while (reader.next()) {
                if (ClientWrites.isWrite(reader.record())) {
                    return reader.zxid();
                }
            }
        }
        return FirstWrite.NO_ZXID;
    }

    /** Ends a scan early; a sink has no other way to do that. */
    private static final class WriteFound extends RuntimeException {
        private static final long serialVersionUID = 1L;

        WriteFound() {
            super(null, null, false, false);
        }
    }
}
