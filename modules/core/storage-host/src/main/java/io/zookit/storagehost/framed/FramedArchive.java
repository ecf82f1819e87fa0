package io.zookit.storagehost.framed;

import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.StorageInventory;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** The archive and the inventory of a {@link FramedStorage}. Thread-safe. */
record FramedArchive(Blobs log, LogIndex index, FramedSnapshots snapshots, ValueStore valueStore)
        implements StorageArchive, StorageInventory {

    @Override
    public Optional<ValueStore> values() {
        return Optional.of(valueStore);
    }

    @Override
    public List<Segment> segments() {
        String end = index.lastZxid() + " " + index.removals();
        return index.visible().values().stream()
                .map(segment -> new Segment(
                        segment.firstZxid(),
                        index.after(segment).map(LogSegment::name).orElse(end)))
                .toList();
    }

    @Override
    public Optional<SegmentReader> read(Segment segment) {
        return Optional.ofNullable(index.visible().get(segment.firstZxid())).map(Reader::new);
    }

    @Override
    public List<Long> logFiles() {
        return List.copyOf(index.visible().keySet());
    }

    @Override
    public List<Long> logBytes(List<Long> firstZxids) {
        return firstZxids.stream()
                .map(zxid -> Optional.ofNullable(index.all().get(zxid))
                        .map(segment -> log.lengthIfIntact(segment.name()))
                        .orElse(0L))
                .toList();
    }

    @Override
    public long snapshotBytes(long zxid) {
        return snapshots.bytes(zxid);
    }

    @Override
    public void deleteSnapshot(long zxid) {
        snapshots.delete(zxid);
    }

    @Override
    public void reclaimSpace() {
        log.calls().verifyFiles().run();
        try {
            log.reclaimSpace();
        } finally {
            snapshots.reclaimSpace();
        }
    }

    /** Ends early if its segment is purged or truncated. A position is the offset of a frame. */
    private final class Reader implements SegmentReader {
        private final LogSegment segment;
        private final int removals = index.removals();
        private SegmentCursor cursor;

        Reader(LogSegment segment) {
            this.segment = segment;
            this.cursor = new SegmentCursor(log, segment, 0);
        }

        @Override
        public boolean next() {
            try {
                return cursor.zxid() < index.lastZxid() && cursor.next();
            } catch (StorageException failure) {
                boolean mayBeTruncated =
                        index.hasRemovedSince(removals) && index.after(segment).isEmpty();
                if (mayBeTruncated || !index.all().containsValue(segment)) {
                    return false;
                }
                throw failure;
            }
        }

        @Override
        public long previousZxid() {
            return segment.previousZxid();
        }

        @Override
        public long position() {
            return cursor.frames().frameOffset();
        }

        @Override
        public void seek(long position) {
            cursor = new SegmentCursor(log, segment, position);
        }

        @Override
        public long zxid() {
            return cursor.zxid();
        }

        @Override
        public ByteBuffer record() {
            return cursor.record();
        }

        @Override
        public void close() {}
    }
}
