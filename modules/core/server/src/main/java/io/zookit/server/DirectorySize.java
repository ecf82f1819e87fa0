package io.zookit.server;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the total size of the files below a directory. Unreadable entries are skipped, such as a {@code lost+found}
 * owned by root, or files deleted during the walk.
 */
final class DirectorySize extends SimpleFileVisitor<Path> {
    private final Set<Object> counted = new HashSet<>();
    private long bytes;

    private DirectorySize() {}

    /** Returns the size in bytes. Follows symbolic links, which often point data directories to other disks. */
    static long of(Path directory) throws IOException {
        DirectorySize size = new DirectorySize();
        Files.walkFileTree(directory, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, size);
        return size.bytes;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes facts) {
        // The storage mapdb gives some log files a second name.
        boolean isNew = facts.fileKey() == null || counted.add(facts.fileKey());
        bytes += (facts.isRegularFile() && isNew) ? facts.size() : 0;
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
}
