package io.zookit.storagehost.codec;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SortedTables;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decodes the archive of a storage. It offers no indexes, because they would hold znode paths that bypass the codec. */
record EncodedArchive(StorageArchive stored, Coding coding, String codecId) implements StorageArchive {
    @Override
    public Optional<ValueStore> values() {
        return stored.values().map(values -> new EncodedValues(values, coding, codecId));
    }

    @Override
    public EncodedSnapshots snapshots() {
        return new EncodedSnapshots(stored.snapshots(), coding);
    }

    @Override
    public Optional<StorageArchive.SegmentReader> read(StorageArchive.Segment segment) {
        return stored.read(segment).map(reader -> new Records(reader, coding));
    }

    @Override
    public Optional<SortedTables> sortedTables() {
        return Optional.empty();
    }

    @Override
    public boolean allowsPlaintextIndexes() {
        return false;
    }

    @Override
    public List<StorageArchive.Segment> segments() {
        return stored.segments();
    }

    @Override
    public List<Segment> parts(Segment segment) {
        return stored.parts(segment);
    }

    /** Reports an intact record that cannot be decoded in {@link #record}, so that callers can continue after it. */
    private static final class Records extends EncodedLog.Reader implements StorageArchive.SegmentReader {
        private final StorageArchive.SegmentReader stored;
        private @Nullable StorageException undecodable;

        Records(StorageArchive.SegmentReader stored, Coding coding) {
            super(stored, coding);
            this.stored = stored;
        }

        @Override
        public boolean next() {
            undecodable = null;
            if (!stored.next()) {
                return false;
            }
            try {
                decode();
            } catch (CorruptStorageException corrupt) {
                throw corrupt;
            } catch (StorageException failure) {
                undecodable = failure;
            }
            return true;
        }

        @Override
        public ByteBuffer record() {
            if (undecodable != null) {
                throw undecodable;
            }
            return super.record();
        }

        @Override
        public long previousZxid() {
            return stored.previousZxid();
        }

        @Override
        public long position() {
            return stored.position();
        }

        @Override
        public void seek(long position) {
            stored.seek(position);
        }
    }
}
