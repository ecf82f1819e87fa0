package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.disk.internal.FileArchive;
import io.zookit.disk.internal.ZxidFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Gives read-only access to the logs and snapshots written by this plugin or by Apache ZooKeeper, without opening the
 * storage. A reader's position is the byte offset of an entry in its log file.
 */
final class FilesArchive extends FileArchive {
    FilesArchive(DiskCalls disk, Path data, Path log) {
        super("files", data, FileNames.in(disk, log), FilesStorage.EPOCHS);
    }

    @Override
    public SnapshotFiles snapshots() {
        return new SnapshotFiles(disk, data(), "");
    }

    @Override
    public boolean allowsPlaintextIndexes() {
        return true;
    }

    @Override
    public Optional<SegmentReader> read(Segment segment) {
        Path live = log().directory().resolve(FileNames.of(ZxidFiles.LOG, segment.firstZxid()));
        return retired().read(segment, live, path -> open(path, segment.firstZxid()));
    }

    private Optional<SegmentReader> open(Path path, long firstZxid) {
        try {
            return Optional.of(new Entries(disk.open(path, DiskCalls.Access.READ), path, firstZxid));
        } catch (NoSuchFileException purged) {
            return Optional.empty();
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", path, e);
        }
    }

    private static final class Entries implements SegmentReader {
        private final DiskFile file;
        private final Path path;
        private final LogCursor cursor;
        private final long length;
        private long position;

        Entries(DiskFile file, Path path, long firstZxid) throws IOException {
            try {
                this.length = file.length();
            } catch (IOException failure) {
                file.close();
                throw failure;
            }
            this.file = file;
            this.path = path;
            this.cursor = new LogCursor(file, LogFile.unread(path, firstZxid));
        }

        @Override
        public boolean next() {
            position = cursor.offset();
            LogCursor.Step step = cursor.next(length);
            if (step == LogCursor.Step.BAD) {
                // Apache ZooKeeper leaves a torn last entry in place, so tolerate one. LogEnd.of throws if the invalid
                // bytes are corruption rather than a torn write.
                LogEnd.of(file, path, cursor, cursor.problem());
            }
            return step == LogCursor.Step.ENTRY;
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
            return 0;
        }

        @Override
        public long position() {
            return position;
        }

        @Override
        public void seek(long offset) {
            cursor.seek(offset);
        }

        @Override
        public void close() {
            try {
                file.close();
            } catch (IOException e) {
                throw DiskFailure.of("close", path, e);
            }
        }
    }
}
