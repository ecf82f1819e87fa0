package com.example.zookit.journal;

import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * File operations on one directory. Changes are durable when a method returns. All writes go through {@link #write},
 * so that tests can inject failures.
 */
class Folder {
    private static final String UNFINISHED = ".tmp";

    private final Path path;
    private final List<FileLock> locks = new ArrayList<>();

    Folder(Path path) {
        this.path = path;
    }

    /** Creates and locks the directory, and removes incomplete files left by a crash. */
    final void open() {
        try {
            Files.createDirectories(path);
            force(path.toAbsolutePath().getParent());
            // A process loses its lock on a file when it closes any channel of that file, so a second storage in this
            // process must never open "lock". Locking "lock.claim" first ensures that: Java rejects a second lock on it
            // from the same process.
            lock("lock.claim", true);
            lock("lock", false);
            for (Path file : files("", UNFINISHED)) {
                Files.delete(file);
            }
        } catch (OverlappingFileLockException sameProcess) {
            throw inUse();
        } catch (IOException e) {
            throw failed("open", path, e);
        }
    }

    private void lock(String name, boolean shared) throws IOException {
        FileChannel channel = FileChannel.open(
                path.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = channel.tryLock(0, Long.MAX_VALUE, shared);
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        if (lock == null) {
            throw inUse();
        }
        locks.add(0, lock);
    }

    private StorageException inUse() {
        return new StorageException(path + " is in use by another server; give each server its own directory", null);
    }

    final void close() {
        while (!locks.isEmpty()) {
            try {
                locks.remove(0).acquiredBy().close();
            } catch (IOException e) {
                throw failed("unlock", path, e);
            }
        }
    }

    final Path path() {
        return path;
    }

    final Path file(String name) {
        return path.resolve(name);
    }

    /** Returns the files with this prefix and suffix, sorted by name. */
    final List<Path> files(String prefix, String suffix) {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> all = Files.newDirectoryStream(path)) {
            for (Path file : all) {
                String name = file.getFileName().toString();
                if (name.startsWith(prefix) && name.endsWith(suffix)) {
                    files.add(file);
                }
            }
        } catch (IOException e) {
            throw failed("list", path, e);
        }
        files.sort(null);
        return files;
    }

    final List<Path> finishedFiles(String prefix) {
        List<Path> files = files(prefix, "");
        files.removeIf(file -> file.toString().endsWith(UNFINISHED));
        return files;
    }

    /** Creates a temporary file that takes effect at {@link #finish}, overwriting any earlier unfinished one. */
    final FileChannel begin(String name) throws IOException {
        return FileChannel.open(
                file(name + UNFINISHED),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE);
    }

    /** Atomically renames the temporary file to this name, replacing any existing file. */
    final void finish(String name, FileChannel channel) throws IOException {
        channel.force(true);
        channel.close();
        Files.move(
                file(name + UNFINISHED),
                file(name),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
        force(path);
    }

    final void abandon(String name) throws IOException {
        Files.deleteIfExists(file(name + UNFINISHED));
    }

    final void replace(String name, ByteBuffer content) throws IOException {
        try (FileChannel channel = begin(name)) {
            write(channel, content);
            finish(name, channel);
        }
    }

    final void delete(Path file) throws IOException {
        Files.delete(file);
        force(path);
    }

    void write(FileChannel channel, ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Syncs a directory. The creation, renaming or deletion of a file is durable only after this step. */
    static void force(Path directory) throws IOException {
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            // Windows cannot open a directory. NTFS logs directory changes itself.
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    final long usableBytes() {
        try {
            return Files.getFileStore(path).getUsableSpace();
        } catch (IOException e) {
            throw failed("ask for the room of", path, e);
        }
    }

    /** Compares names and sizes, because two mounts of one device are unequal file stores. */
    final boolean sharesVolumeWith(Folder other) {
        try {
            FileStore first = Files.getFileStore(path);
            FileStore second = Files.getFileStore(other.path);
            return first.name().equals(second.name()) && first.getTotalSpace() == second.getTotalSpace();
        } catch (IOException e) {
            throw failed("find the volume of", path, e);
        }
    }

    static StorageException failed(String attempt, Path file, IOException cause) {
        return new StorageException("cannot " + attempt + " " + file + ": " + cause, cause);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
