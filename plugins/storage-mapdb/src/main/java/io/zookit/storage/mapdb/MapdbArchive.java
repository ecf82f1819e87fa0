package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.internal.FileArchive;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SortedTables;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives read-only access to this plugin's logs and snapshots, without opening the storage. A reader's position is the
 * byte offset of a frame (record batch) in its log segment.
 */
final class MapdbArchive extends FileArchive {
    private static final String FORMAT = "mapdb";

    MapdbArchive(DiskCalls disk, Path data, Path log) {
        super(FORMAT, data, FileNames.in(disk, log), Set.of());
    }

    @Override
    public SnapshotFiles snapshots() {
        return new SnapshotFiles(disk, data());
    }

    @Override
    public List<Segment> parts(Segment segment) {
        if (!segment.fingerprint().startsWith(FORMAT)) {
            // A retired file does not grow.
            return List.of(segment);
        }
        try (DiskVolume volume = DiskVolume.open(disk, path(segment.firstZxid()), DiskCalls.Access.READ)) {
            return SegmentPart.divide(segment, volume, SegmentPart.BYTES);
        } catch (StorageException purgedOrDamaged) {
            // Reading the whole segment reports the cause.
            return List.of(segment);
        }
    }

    @Override
    public Optional<SegmentReader> read(Segment segment) {
        Optional<SegmentPart> part = SegmentPart.of(segment);
        long fileZxid = part.map(SegmentPart::fileZxid).orElse(segment.firstZxid());
        return retired().read(segment, path(fileZxid), file -> open(file, fileZxid, part));
    }

    private Optional<SegmentReader> open(Path file, long firstZxid, Optional<SegmentPart> part) {
        DiskVolume volume;
        try {
            volume = DiskVolume.open(disk, file, DiskCalls.Access.READ);
        } catch (StorageException failure) {
            if (failure.getCause() instanceof NoSuchFileException) {
                return Optional.empty();
            }
            throw failure;
        }
        try {
            SegmentHeader header = SegmentHeader.read(volume, firstZxid);
            SegmentPart range = part.orElse(SegmentPart.whole(header));
            if (range.salt() != header.salt()) {
                volume.close();
                return Optional.empty();
            }
            return Optional.of(new Frames(volume, header, range));
        } catch (RuntimeException failure) {
            volume.close();
            throw failure;
        }
    }

    @Override
    public Optional<SortedTables> sortedTables() {
        return Optional.of(new MapdbSortedTables(disk));
    }

    private Path path(long zxid) {
        return log().directory().resolve(FileNames.of(ZxidFiles.LOG, zxid));
    }

    private static final class Frames implements SegmentReader {
        private final DiskVolume volume;
        private final SegmentPart range;
        private final FrameCursor cursor;
        private long length;

        Frames(DiskVolume volume, SegmentHeader header, SegmentPart range) {
            this.volume = volume;
            this.range = range;
            this.cursor = new FrameCursor(volume, header, range.start());
            this.length = Math.min(volume.length(), range.end());
        }

        @Override
        public boolean next() {
            while (!cursor.nextRecord()) {
                FrameCursor.Step step = nextFrame();
                // Only the last part may end with preallocated space.
                if (step == FrameCursor.Step.END && (range.isLast() || cursor.offset() == length)) {
                    return false;
                }
                if (step != FrameCursor.Step.FRAME) {
                    throw new CorruptStorageException(
                            volume.path() + " is corrupt at offset " + cursor.offset() + ": " + cursor.problem());
                }
            }
            return true;
        }

        /**
         * Advances to the next frame. If the read fails because a running server has truncated the file, retries with
         * the new length.
         */
        private FrameCursor.Step nextFrame() {
            try {
                return cursor.next(length);
            } catch (StorageException failure) {
                if (volume.length() >= length) {
                    throw failure;
                }
                length = volume.length();
                return cursor.next(length);
            }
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
        public long previousZxid() {
            return range.previousZxid();
        }

        @Override
        public long position() {
            return cursor.offset();
        }

        @Override
        public void seek(long position) {
            cursor.seek(position);
        }

        @Override
        public void close() {
            volume.close();
        }
    }
}
