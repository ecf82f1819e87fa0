package io.zookit.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads another disk, discards every change and takes no lock. A storage that runs its usual recovery on this disk is a
 * {@linkplain io.zookit.spi.storage.Storage#readOnlyView read-only view}. Missing directories appear empty. Thread-safe.
 */
public final class ReadOnlyDisk implements DiskCalls {
    private static final int LISTINGS_MAX = 4;

    private final DiskCalls disk;
    private final Map<Path, List<String>> listings = new ConcurrentHashMap<>();
    private volatile boolean locked;

    /** @param disk the disk to read, on which a server may be writing */
    public ReadOnlyDisk(DiskCalls disk) {
        this.disk = underlying(disk);
    }

    /** Declares that no server is writing, so that each directory needs to be listed only once. */
    void markLocked() {
        locked = true;
    }

    /** Returns the disk that shows whether a directory really exists. */
    static DiskCalls underlying(DiskCalls disk) {
        return disk instanceof ReadOnlyDisk view ? view.disk : disk;
    }

    @Override
    public DiskFile open(Path file, Access access) throws IOException {
        boolean creates = access == Access.CREATE || access == Access.CREATE_BLOCKS;
        try {
            return new UnchangedFile(creates ? null : disk.open(file, Access.READ));
        } catch (NoSuchFileException missing) {
            // A purge needs no lock.
            listings.computeIfPresent(
                    file.resolveSibling(""),
                    (directory, names) -> names.contains(String.valueOf(file.getFileName())) ? null : names);
            throw missing;
        }
    }

    /** Repeats the listing until it is stable, because one that overlaps the creation of two files may show only the second. */
    @Override
    public List<String> list(Path directory) throws IOException {
        try {
            List<String> known = listings.get(directory);
            if (known != null) {
                return new ArrayList<>(known);
            }
            List<String> names = disk.list(directory);
            if (locked) {
                listings.put(directory, new ArrayList<>(names));
                return names;
            }
            for (int i = 1; i < LISTINGS_MAX; i++) {
                List<String> again = disk.list(directory);
                if (again.equals(names)) {
                    break;
                }
                names = again;
            }
            return names;
        } catch (NoSuchFileException missing) {
            return List.of();
        }
    }

    @Override
    public void rename(Path from, Path to) {}

    @Override
    public void delete(Path file) {}

    @Override
    public void forceDirectory(Path directory) {}

    @Override
    public Path createDirectories(Path directory) throws IOException {
        return realPath(directory);
    }

    @Override
    public Path realPath(Path directory) throws IOException {
        return disk.realPath(directory);
    }

    @Override
    public AutoCloseable tryLock(Path file) {
        return () -> {};
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        return disk.usableBytes(directory);
    }

    @Override
    public long writtenMillis(Path file) throws IOException {
        return disk.writtenMillis(file);
    }

    /** A file that never shrinks: if a writer frees its preallocated space, that space still reads as zeros. */
    private static final class UnchangedFile implements DiskFile {
        private final @Nullable DiskFile file;
        private long reportedLength;

        UnchangedFile(@Nullable DiskFile file) {
            this.file = file;
        }

        @Override
        public synchronized int read(ByteBuffer into, long offset) throws IOException {
            int count = file == null ? 0 : file.read(into, offset);
            for (; into.hasRemaining() && offset + count < reportedLength; count++) {
                into.put((byte) 0);
            }
            return count;
        }

        @Override
        public synchronized long length() throws IOException {
            reportedLength = Math.max(reportedLength, file == null ? 0 : file.length());
            return reportedLength;
        }

        @Override
        public void write(ByteBuffer from, long offset) {
            from.position(from.limit());
        }

        @Override
        public void force() {}

        @Override
        public void truncate(long length) {}

        @Override
        public void close() throws IOException {
            if (file != null) {
                file.close();
            }
        }
    }
}
