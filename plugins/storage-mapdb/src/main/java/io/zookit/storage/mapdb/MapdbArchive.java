package io.zookit.storage.mapdb;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.ReadOnlyDisk;
import io.zookit.disk.RetiredLog;
import io.zookit.disk.ValueFiles;
import io.zookit.disk.internal.ArchiveSegments;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SortedTables;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives read-only access to this plugin's logs and snapshots, without opening the storage. A reader's position is the
 * byte offset of a frame (record batch) in its log segment.
 */
record MapdbArchive(DiskCalls disk, Path data, Path log) implements StorageArchive {
    @Override
    public SnapshotStore snapshots() {
        return new SnapshotFiles(disk, data);
    }

    @Override
    public Optional<ValueStore> values() {
        return Optional.of(new ValueFiles(new ReadOnlyDisk(disk), data, Set.of()));
    }

    RetiredLog retired() {
        return new RetiredLog(disk, log, snapshots());
    }

    @Override
    public List<Segment> segments() {
        List<Segment> segments = new ArrayList<>();
        for (long zxid : FileNames.zxids(disk, log, FileNames.LOG)) {
            ArchiveSegments.of(disk, "mapdb", zxid, path(zxid)).ifPresent(segments::add);
        }
        return retired().segments(segments);
    }

    @Override
    public Optional<SegmentReader> read(Segment segment) {
        return retired().read(segment, path(segment.firstZxid()), file -> open(file, segment.firstZxid()));
    }

    private Optional<SegmentReader> open(Path file, long firstZxid) {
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
            return Optional.of(new Frames(volume, SegmentHeader.read(volume, firstZxid)));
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
        return log.resolve(FileNames.of(FileNames.LOG, zxid));
    }

    private static final class Frames implements SegmentReader {
        private final DiskVolume volume;
        private final SegmentHeader header;
        private final FrameCursor cursor;
        private long length;

        Frames(DiskVolume volume, SegmentHeader header) {
            this.volume = volume;
            this.header = header;
            this.cursor = new FrameCursor(volume, header, SegmentHeader.BYTES);
            this.length = volume.length();
        }

        @Override
        public boolean next() {
            while (!cursor.nextRecord()) {
                FrameCursor.Step step = nextFrame();
                if (step == FrameCursor.Step.END) {
                    return false;
                }
                if (step == FrameCursor.Step.BAD) {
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
            return header.previousZxid();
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
