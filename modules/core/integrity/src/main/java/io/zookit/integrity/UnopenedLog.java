package io.zookit.integrity;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The log of a storage that cannot be opened. It is read file by file, up to the first damage. Its range of zxids is unknown.
 *
 * @param archive absent if the log must appear empty
 */
record UnopenedLog(String location, Optional<StorageArchive> archive) implements TransactionLog {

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
        return new Records(afterZxid);
    }

    @Override
    public void append(long zxid, byte[] record) {
        throw readOnly();
    }

    @Override
    public void sync() {}

    @Override
    public void truncateAfter(long zxid) {
        throw readOnly();
    }

    @Override
    public void roll() {}

    @Override
    public void purgeBefore(long zxid) {}

    StorageException readOnly() {
        return new StorageException(
                "the data in " + location + " is corrupt and has not been moved to data.until-TIME yet", null);
    }

    private final class Records implements LogReader {
        private final Deque<StorageArchive.Segment> segments = new ArrayDeque<>();
        private StorageArchive.@Nullable SegmentReader reader;
        private long zxid;

        Records(long afterZxid) {
            this.zxid = afterZxid;
            for (StorageArchive.Segment segment :
                    archive.map(StorageArchive::segments).orElse(List.of())) {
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
            reader = archive.flatMap(files -> files.read(segment)).orElse(null);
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
