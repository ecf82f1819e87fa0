package io.zookit.storagehost;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The default archive, which shows the log of an open storage as one segment. A position is a zxid. Thread-safe. */
record LogArchive(Storage storage) implements StorageArchive {
    @Override
    public SnapshotStore snapshots() {
        return storage.snapshots();
    }

    @Override
    public List<StorageArchive.Segment> segments() {
        long first = storage.log().firstZxid();
        return first == 0
                ? List.of()
                : List.of(
                        new StorageArchive.Segment(first, "log " + storage.log().lastZxid()));
    }

    @Override
    public Optional<StorageArchive.SegmentReader> read(StorageArchive.Segment segment) {
        return storage.log().firstZxid() == segment.firstZxid()
                ? Optional.of(new Records(storage.log(), segment.firstZxid()))
                : Optional.empty();
    }

    private static final class Records implements StorageArchive.SegmentReader {
        private final TransactionLog log;
        private LogReader reader;
        private long nextZxid;

        Records(TransactionLog log, long firstZxid) {
            this.log = log;
            nextZxid = firstZxid;
            reader = log.read(firstZxid - 1);
        }

        /** Ends early instead of skipping records that have been purged meanwhile. */
        @Override
        public boolean next() {
            if (!reader.next() || (reader.zxid() != nextZxid && log.firstZxid() > nextZxid)) {
                return false;
            }
            nextZxid = reader.zxid() + 1;
            return true;
        }

        @Override
        public long previousZxid() {
            return 0;
        }

        @Override
        public long position() {
            return reader.zxid();
        }

        @Override
        public void seek(long position) {
            reader.close();
            nextZxid = position;
            reader = log.read(position - 1);
        }

        @Override
        public long zxid() {
            return reader.zxid();
        }

        @Override
        public ByteBuffer record() {
            return reader.record();
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
