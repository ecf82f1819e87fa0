package com.example.zookit.journal;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.DirectorySync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Stores each blob as a file of one directory. Each call opens its file, so no state is shared between threads. */
record FileBlobs(Path directory) implements BlobStore {
    private static final int READ_BYTES = 64 << 10;

    @Override
    public List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public long length(String name) throws IOException {
        try {
            return Files.size(directory.resolve(name));
        } catch (NoSuchFileException absent) {
            return 0;
        }
    }

    @Override
    public void append(String name, long offset, byte[] bytes) throws IOException {
        Path file = directory.resolve(name);
        try (FileChannel channel =
                offset == 0 ? FileChannel.open(file, WRITE, CREATE_NEW) : FileChannel.open(file, WRITE)) {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            while (buffer.hasRemaining()) {
                channel.write(buffer, offset + buffer.position());
            }
        }
        if (offset == 0) {
            syncDirectory();
        }
    }

    @Override
    public void sync(String name) throws IOException {
        force(directory.resolve(name));
    }

    @Override
    public byte[] read(String name, long offset) throws IOException {
        try (FileChannel channel = FileChannel.open(directory.resolve(name), READ)) {
            ByteBuffer buffer = ByteBuffer.allocate(READ_BYTES);
            channel.read(buffer, offset);
            return Arrays.copyOf(buffer.array(), buffer.position());
        } catch (NoSuchFileException absent) {
            return new byte[0];
        }
    }

    @Override
    public void truncate(String name, long length) throws IOException {
        try (FileChannel channel = FileChannel.open(directory.resolve(name), WRITE)) {
            channel.truncate(length).force(false);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
        syncDirectory();
    }

    static void force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, WRITE)) {
            channel.force(false);
        }
    }

    /** Makes the creation, renaming or deletion of a file durable, on volumes that support that. */
    void syncDirectory() throws IOException {
        DirectorySync.force(directory, unsupported -> {});
    }
}
