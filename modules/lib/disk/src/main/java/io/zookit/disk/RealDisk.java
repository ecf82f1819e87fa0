package io.zookit.disk;

import io.zookit.spi.storage.DirectorySync;
import io.zookit.spi.storage.ExclusiveFileLock;
import io.zookit.spi.storage.FreeSpace;
import io.zookit.spi.storage.UnreadableStorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs file operations on the real file system. A calling thread must not be interrupted, because an interrupt
 * closes the file channel that the thread is using.
 *
 * <p>On a file system without POSIX semantics, as on Windows, Java cannot open a directory to sync it. This class syncs
 * the renamed file instead, because NTFS journals directory changes and writes the journal when a file is synced. On
 * such file systems it also retries renames and deletions while the file is in use, and does not use direct I/O.
 */
public final class RealDisk implements DiskCalls {
    private static final Logger LOGGER = LoggerFactory.getLogger(RealDisk.class);
    private static final Set<PosixFilePermission> OWNER_ONLY =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    /** Excludes other users whatever the umask. The group is left to the umask, for backup agents and shared volumes. */
    private static final FileAttribute<?> OWNER_AND_GROUP =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-rw----"));

    private final boolean directIo;
    private final SharingRetry retry =
            new SharingRetry(millis -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis)));
    private final VolumeQuirks quirks = new VolumeQuirks();
    private final Map<Path, Boolean> directIoSupport = new ConcurrentHashMap<>();

    /** @param directIo whether block writes use direct I/O, bypassing the page cache, where that is supported */
    public RealDisk(boolean directIo) {
        this.directIo = directIo;
    }

    @Override
    public DiskFile open(Path file, Access access) throws IOException {
        Set<OpenOption> options = new HashSet<>(Set.of(StandardOpenOption.READ));
        if (access != Access.READ) {
            options.add(StandardOpenOption.WRITE);
        }
        if (access == Access.CREATE || access == Access.CREATE_BLOCKS) {
            options.add(StandardOpenOption.CREATE);
            options.add(StandardOpenOption.TRUNCATE_EXISTING);
        }
        boolean blocks = access == Access.WRITE_BLOCKS || access == Access.CREATE_BLOCKS;
        if (blocks && directIo && supportsDirectIo(file.toAbsolutePath().resolveSibling(""))) {
            options.add(DirectIo.OPTION);
        }
        return new ChannelFile(
                file,
                isPosix(file) ? FileChannel.open(file, options, OWNER_AND_GROUP) : FileChannel.open(file, options));
    }

    @Override
    public DiskFile createPrivate(Path file) throws IOException {
        if (!isPosix(file)) {
            return open(file, Access.CREATE);
        }
        // The permissions apply only to a new file, and another user may have an existing one open.
        Files.deleteIfExists(file);
        return new ChannelFile(
                file,
                FileChannel.open(
                        file,
                        Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW),
                        PosixFilePermissions.asFileAttribute(OWNER_ONLY)));
    }

    @Override
    public void makePrivate(Path file) throws IOException {
        if (isPosix(file) && !OWNER_ONLY.containsAll(Files.getPosixFilePermissions(file))) {
            Files.setPosixFilePermissions(file, OWNER_ONLY);
        }
    }

    /**
     * Returns whether a directory supports direct I/O. Some file systems reject direct I/O only on the first write, so
     * the check writes one block.
     */
    private boolean supportsDirectIo(Path directory) {
        return isPosix(directory) && directIoSupport.computeIfAbsent(directory, RealDisk::probeDirectIo);
    }

    private static boolean probeDirectIo(Path directory) {
        Path probe = UnfinishedFiles.of(directory.resolve("direct"));
        try {
            if (Files.getFileStore(directory).getBlockSize() > DiskBlocks.BYTES) {
                return false;
            }
            Set<OpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, DirectIo.OPTION);
            try (FileChannel channel = FileChannel.open(probe, options)) {
                return channel.write(DiskBlocks.allocate(DiskBlocks.BYTES), 0) == DiskBlocks.BYTES;
            } finally {
                Files.deleteIfExists(probe);
            }
        } catch (IOException | UnsupportedOperationException e) {
            LOGGER.debug("{} is written through the page cache: {}", directory, e.toString());
            return false;
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        if (isPosix(to)) {
            move(from, to);
            return;
        }
        retry.run(() -> move(from, to));
        retry.run(() -> force(to, StandardOpenOption.WRITE));
    }

    private static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(Path file) throws IOException {
        if (isPosix(file)) {
            Files.delete(file);
        } else {
            retry.run(() -> Files.delete(file));
        }
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        DirectorySync.force(directory, failure -> quirks.directorySyncUnsupported(directory, failure));
    }

    private static void force(Path path, OpenOption access) throws IOException {
        try (FileChannel channel = FileChannel.open(path, access)) {
            channel.force(true);
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    public Path realPath(Path directory) throws IOException {
        return Files.exists(directory) ? directory.toRealPath() : directory;
    }

    @Override
    public long writtenMillis(Path file) throws IOException {
        return Files.getLastModifiedTime(file).toMillis();
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        // File needs no Path for each name, but does not report the cause of a failure.
        String[] listed = directory.getFileSystem().equals(FileSystems.getDefault())
                ? directory.toAbsolutePath().toFile().list()
                : null;
        if (listed != null) {
            return new ArrayList<>(Arrays.asList(listed));
        }
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path entry : entries) {
                names.add(String.valueOf(entry.getFileName()));
            }
        } catch (java.nio.file.DirectoryIteratorException e) {
            throw e.getCause();
        }
        return names;
    }

    @Override
    public Path createDirectories(Path directory) throws IOException {
        Path existingAncestor = directory.toAbsolutePath();
        while (existingAncestor.getParent() != null && !Files.isDirectory(existingAncestor)) {
            existingAncestor = existingAncestor.getParent();
        }
        Path realPath = Files.createDirectories(directory).toRealPath();
        forceParents(realPath, existingAncestor.toRealPath());
        if (directIo) {
            // Probe for direct I/O now, before other threads use the directory.
            supportsDirectIo(realPath);
        }
        return realPath;
    }

    /**
     * Syncs the parents of a directory, so that the path to the directory is durable. Until then, a power failure can
     * lose a new directory and all its content. This is done even for an existing directory, because the process that
     * created it may have crashed without syncing.
     *
     * @param existingAncestor the deepest directory on the path that existed before, which may be the directory itself
     */
    private void forceParents(Path directory, Path existingAncestor) throws IOException {
        for (Path dir = directory.getParent(); dir != null && Files.isReadable(dir); dir = dir.getParent()) {
            forceDirectory(dir);
            boolean isNew = dir.startsWith(existingAncestor) && !dir.equals(existingAncestor);
            if (!isNew) {
                return;
            }
        }
    }

    @Override
    public @Nullable AutoCloseable tryLock(Path file) throws IOException {
        return ExclusiveFileLock.tryLock(file);
    }

    @Override
    public long usableBytes(Path directory) throws IOException {
        // Finding the file store reads the whole mount table. File needs one system call, but reports a failure as 0.
        if (directory.getFileSystem().equals(FileSystems.getDefault())) {
            long usable = directory.toFile().getUsableSpace();
            if (usable > 0) {
                return usable;
            }
        }
        FileStore volume = Files.getFileStore(directory);
        return quirks.usableBytes(directory, volume.getUsableSpace(), volume.getTotalSpace());
    }

    @Override
    public boolean isSameVolume(Path directory, Path other) throws IOException {
        return FreeSpace.isSameVolume(directory, other);
    }

    /** A file accessed through a file channel. */
    private record ChannelFile(Path path, FileChannel channel) implements DiskFile {
        @Override
        public int read(ByteBuffer into, long offset) throws IOException {
            int total = 0;
            while (into.hasRemaining()) {
                int count = readWithRetry(into, offset + total);
                if (count < 0) {
                    break;
                }
                total += count;
            }
            return total;
        }

        /** Repeats a failed read, because one error of a network volume must not count as damage. */
        private int readWithRetry(ByteBuffer into, long offset) throws IOException {
            try {
                return channel.read(into, offset);
            } catch (IOException failure) {
                if (!UnreadableStorageException.isDeviceError(failure)) {
                    throw failure;
                }
                LOGGER.warn("A read of {} failed at offset {}: {}. Retrying", path, offset, failure.getMessage());
                return channel.read(into, offset);
            }
        }

        @Override
        public void write(ByteBuffer from, long offset) throws IOException {
            long position = offset;
            while (from.hasRemaining()) {
                position += channel.write(from, position);
            }
        }

        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        @Override
        public void truncate(long length) throws IOException {
            channel.truncate(length);
        }

        @Override
        public long length() throws IOException {
            return channel.size();
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
