package com.example.zookit.journal;

import io.zookit.spi.storage.BlobStore;
import io.zookit.spi.storage.ByteStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Keeps the log, the snapshots and the values in plain files. The server adds the formats and the checksums. */
final class JournalStorage implements ByteStorage {
    private Path data;
    private FileBlobs log;
    private FileBlobs snapshots;

    @Override
    public void open(Path dataDirectory, Path logDirectory) throws IOException {
        data = dataDirectory;
        log = new FileBlobs(logDirectory);
        snapshots = new FileBlobs(dataDirectory);
        // A killed process may have created, renamed or deleted a file without syncing its directory.
        log.syncDirectory();
        snapshots.syncDirectory();
    }

    @Override
    public BlobStore log() {
        return log;
    }

    @Override
    public BlobStore snapshots() {
        return snapshots;
    }

    /** Optional, like {@link #put}: by default, values are blobs. That choice is part of the stored format. */
    @Override
    public byte[] get(String name) throws IOException {
        try {
            return Files.readAllBytes(data.resolve("value." + name));
        } catch (NoSuchFileException neverWritten) {
            return null;
        }
    }

    /** Writes a temporary file and renames it, so that a crash leaves either the old or the new value. */
    @Override
    public void put(String name, byte[] value) throws IOException {
        Path temporary = Files.write(data.resolve("value.tmp.new"), value);
        FileBlobs.force(temporary);
        Files.move(temporary, data.resolve("value." + name), StandardCopyOption.ATOMIC_MOVE);
        snapshots.syncDirectory();
    }

    /** No file stays open between calls. A database would be closed here. */
    @Override
    public void close() {}
}
