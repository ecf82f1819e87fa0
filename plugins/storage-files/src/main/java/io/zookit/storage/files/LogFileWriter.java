package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.disk.UnfinishedFiles;
import io.zookit.disk.internal.LogOptions;
import io.zookit.spi.ServerClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writer of the active log file. Not thread-safe. */
final class LogFileWriter implements AutoCloseable {
    private static final Logger LOGGER = LoggerFactory.getLogger(LogFileWriter.class);
    /** The file is extended before less than this much space is left, as in Apache ZooKeeper. */
    private static final int ROOM_BYTES_MIN = 4096;

    private final DiskFile file;
    private final LogFile entry;
    private final LogOptions options;
    private final ServerClock clock;
    private long end = LogFormat.HEADER_BYTES;

    /** The file's length. Since Linux 6.13, querying it makes the next write change the inode, which an fsync may have to write too. */
    private long capacity = LogFormat.HEADER_BYTES;

    private LogFileWriter(DiskFile file, LogFile entry, LogOptions options, ServerClock clock) {
        this.file = file;
        this.entry = entry;
        this.options = options;
        this.clock = clock;
    }

    /**
     * Creates a file with its first entries. The file gets its final name only after these entries are synced, so a
     * named file is never empty. This sync runs even if fsync is disabled, so that a power failure can lose at most the
     * end of the newest file.
     *
     * @param entries the serialized entries, in consecutive buffers
     */
    static LogFileWriter create(
            DiskCalls disk, Path path, long firstZxid, List<ByteBuffer> entries, LogOptions options, ServerClock clock)
            throws IOException {
        Path unfinished = UnfinishedFiles.of(path);
        DiskFile file = disk.open(unfinished, DiskCalls.Access.CREATE);
        try {
            long end = LogFormat.HEADER_BYTES + length(entries);
            LogFileWriter writing = new LogFileWriter(file, LogFile.ending(path, firstZxid, end), options, clock);
            file.write(LogFormat.header(end), 0);
            writing.write(entries);
            writing.force();
            disk.rename(unfinished, path);
            disk.forceDirectory(Objects.requireNonNull(path.getParent()));
            return writing;
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Continues the file that recovery has scanned. Returns null if it is damaged, deleted or full, or if Apache ZooKeeper has written it. */
    static @Nullable LogFileWriter resume(DiskCalls disk, LogFile newest, LogOptions options, ServerClock clock)
            throws IOException {
        try (DiskFile file = disk.open(newest.path(), DiskCalls.Access.READ)) {
            if (newest.isDamaged()
                    || newest.end() > options.fileBytesMax()
                    || file.length() != newest.end()
                    || LogEnd.syncedOffset(file) == 0) {
                return null;
            }
        } catch (NoSuchFileException deleted) {
            return null;
        }
        LogFileWriter writing =
                new LogFileWriter(disk.open(newest.path(), DiskCalls.Access.WRITE), newest, options, clock);
        writing.end = newest.end();
        writing.capacity = newest.end();
        newest.index().end(Long.MAX_VALUE);
        return writing;
    }

    /** Returns the readers' view of the file. */
    LogFile entry() {
        return entry;
    }

    /**
     * Appends entries and syncs them, or only passes them to the operating system if fsync is disabled.
     *
     * @param lastZxid the zxid of the last entry
     */
    void add(List<ByteBuffer> entries, long lastZxid) throws IOException {
        if (options.forceSync()) {
            // Record in the header that all earlier data is synced. The next fsync makes both this field and the new
            // entries durable.
            file.write(LogRecovery.syncedOffset(end), LogFormat.SYNCED_OFFSET_AT);
        }
        write(entries);
        if (options.forceSync()) {
            force();
        }
        entry.added(lastZxid, end);
    }

    private void write(List<ByteBuffer> entries) throws IOException {
        long count = length(entries);
        long before = capacity;
        while (end + count + ROOM_BYTES_MIN > capacity) {
            capacity += options.growthBytes();
        }
        if (capacity > before) {
            file.write(ByteBuffer.allocate(1), capacity - 1);
        }
        for (ByteBuffer part : entries) {
            int partBytes = part.remaining();
            file.write(part, end);
            end += partBytes;
        }
    }

    private static long length(List<ByteBuffer> entries) {
        long bytes = 0;
        for (ByteBuffer part : entries) {
            bytes += part.remaining();
        }
        return bytes;
    }

    private void force() throws IOException {
        long began = clock.monotonicMillis();
        file.force();
        long took = clock.monotonicMillis() - began;
        if (took > options.syncWarningMillis()) {
            LOGGER.warn("Slow fsync of {} took {} ms and delays all writes. Check the disk", entry.path(), took);
        }
    }

    /** Truncates the file after its last entry and marks all of it as synced. */
    void finish() throws IOException {
        if (!options.forceSync()) {
            // The header must not become durable before the entries that it declares synced.
            file.force();
        }
        // No entry is removed, so these changes may become durable in either order.
        file.write(LogRecovery.syncedOffset(end), LogFormat.SYNCED_OFFSET_AT);
        file.truncate(end);
        file.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
