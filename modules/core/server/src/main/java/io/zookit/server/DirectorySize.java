package io.zookit.server;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Computes the total size of the files below a directory. Unreadable entries are skipped, such as a {@code lost+found}
 * owned by root, or files deleted during the walk.
 */
final class DirectorySize extends SimpleFileVisitor<Path> {
    private long bytes;
    private int files;

    private DirectorySize() {}

    /** Follows symbolic links, which often point data directories to other disks. */
    private static DirectorySize measure(Path directory) throws IOException {
        DirectorySize size = new DirectorySize();
        Files.walkFileTree(directory, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, size);
        return size;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes facts) {
        bytes += facts.isRegularFile() ? facts.size() : 0;
        files++;
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
        return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException unreadable) {
        return FileVisitResult.CONTINUE;
    }

    /** Reuses the size of a large directory for a time that grows with its files, because monitoring requests it every few seconds. Thread-safe. */
    static final class Cache {
        private static final int FILES_MIN = 200;
        private static final long MILLIS_PER_FILE = 20;

        private final LongSupplier monotonicMillis;
        private final Map<Path, Entry> entries = new ConcurrentHashMap<>();

        private record Entry(long bytes, long expiryMillis) {}

        Cache(LongSupplier monotonicMillis) {
            this.monotonicMillis = monotonicMillis;
        }

        long bytes(Path directory) throws IOException {
            Entry entry = entries.get(directory);
            if (entry != null && monotonicMillis.getAsLong() < entry.expiryMillis) {
                return entry.bytes;
            }
            DirectorySize size = measure(directory);
            if (size.files >= FILES_MIN) {
                entries.put(
                        directory, new Entry(size.bytes, monotonicMillis.getAsLong() + MILLIS_PER_FILE * size.files));
            }
            return size.bytes;
        }
    }
}
