package io.zookit.integrity;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the log of a storage that cannot be opened, file by file, up to the first damage. Its range of zxids is unknown. */
record UnopenedLog(StorageArchive archive) implements TransactionLog {

    @Override
    public long firstZxid() {
        return 0;
    }

    @Override
    public long lastZxid() {
        return 0;
    }

    @Override
    public LogReader read(long afterZxid) {
        return new Records(archive, afterZxid);
    }

    @Override
    public void append(long zxid, byte[] record) {
        throw readOnly();
    }

    @Override
    public void sync() {
        throw readOnly();
    }

    @Override
    public void truncateAfter(long zxid) {
        throw readOnly();
    }

    @Override
    public void roll() {
        throw readOnly();
    }

    @Override
    public void purgeBefore(long zxid) {
        throw readOnly();
    }

    private static IllegalStateException readOnly() {
        return new IllegalStateException("an archive is read-only");
    }

    private static final class Records implements LogReader {
        private final StorageArchive archive;
        private final Deque<StorageArchive.Segment> segments = new ArrayDeque<>();
        private StorageArchive.@Nullable SegmentReader reader;
        private long zxid;

        Records(StorageArchive archive, long afterZxid) {
            this.archive = archive;
            this.zxid = afterZxid;
            for (StorageArchive.Segment segment : archive.segments()) {
                if (segment.firstZxid() - 1 <= afterZxid) {
                    segments.clear();
                }
                segments.add(segment);
            }
        }

        @Override
        public boolean next() {
            while (reader != null || !segments.isEmpty()) {
                if (reader == null) {
                    open(segments.remove());
                } else if (!reader.next()) {
                    close();
                } else if (reader.zxid() > zxid) {
                    zxid = reader.zxid();
                    return true;
                }
            }
            return false;
        }

        private void open(StorageArchive.Segment segment) {
            reader = archive.read(segment).orElse(null);
            if (reader == null || reader.previousZxid() > zxid) {
                throw new CorruptStorageException("the transactions after " + Zxid.text(zxid) + " are missing");
            }
        }

        @Override
        public long zxid() {
            return zxid;
        }

        @Override
        public ByteBuffer record() {
            return Objects.requireNonNull(reader).record();
        }

        @Override
        public void close() {
            if (reader != null) {
                reader.close();
                reader = null;
            }
        }
    }
}
