package io.zookit.storage.files;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.DiskFile;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the end of the log after a clean shutdown or a crash. Recovery scans the newest file and truncates a torn write
 * (see {@link LogEnd}); older files are validated when they are read. Existing files are never appended to, so files
 * written by Apache ZooKeeper stay unchanged unless they end with a torn write.
 */
final class LogRecovery {
    /**
     * Result of recovery.
     *
     * @param files all files that contain entries, oldest first
     * @param lastZxid the zxid of the last entry, or 0 if there is none
     */
    record Found(List<LogFile> files, long lastZxid) {}

    private final DiskCalls disk;
    private final Path directory;
    private final List<String> repairs;

    /**
     * Creates the recovery for a log directory.
     *
     * @param repairs receives one message per repair
     */
    LogRecovery(DiskCalls disk, Path directory, List<String> repairs) {
        this.disk = disk;
        this.directory = directory;
        this.repairs = repairs;
    }

    /**
     * Scans the newest file and reads the headers of the others.
     *
     * @throws CorruptStorageException if data that may have been acknowledged is corrupt
     */
    Found recover() {
        List<LogFile> files = new ArrayList<>();
        long lastZxid = 0;
        List<FileNames.Numbered> names = FileNames.list(disk, directory, FileNames.LOG);
        for (int i = names.size() - 1; i >= 0; i--) {
            Path path = directory.resolve(names.get(i).name());
            LogFile log = LogFile.unread(path, names.get(i).zxid());
            boolean isNewest = files.isEmpty();
            try (DiskFile file = disk.open(path, isNewest ? DiskCalls.Access.WRITE : DiskCalls.Access.READ)) {
                if (!hasHeader(file, log)) {
                    remove(path);
                } else if (!isNewest) {
                    files.add(0, log);
                } else {
                    LogCursor cursor = readToEnd(file, log);
                    if (cursor.offset() == LogFormat.HEADER_BYTES) {
                        remove(path);
                    } else {
                        log.endsAt(cursor.offset());
                        files.add(log);
                        lastZxid = cursor.zxid();
                    }
                }
            } catch (IOException e) {
                throw DiskFailure.of("read", path, e);
            }
        }
        return new Found(List.copyOf(files), lastZxid);
    }

    private void remove(Path path) throws IOException {
        disk.delete(path);
        disk.forceDirectory(directory);
        repairs.add(path + ": removed the empty log file");
    }

    /**
     * Returns whether the file has a header. Apache ZooKeeper leaves a file without a header if the server crashes
     * right after creating the file. Such a file need not be the newest, because the next transaction may belong to a
     * later epoch.
     *
     * @throws CorruptStorageException if the file contains other data instead
     */
    private static boolean hasHeader(DiskFile file, LogFile log) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(LogFormat.HEADER_BYTES);
        int count = file.read(header, 0);
        if (count == LogFormat.HEADER_BYTES && LogFormat.isHeader(header)) {
            return true;
        }
        boolean neverWritten = file.length() <= LogFormat.HEADER_BYTES || isBlank(header);
        if (neverWritten
                && !LogEnd.of(file, log.path(), new LogCursor(file, log), "no header")
                        .isTorn()) {
            return false;
        }
        throw LogEnd.damaged(log.path(), 0, "the header of a log file (ZKLG, version 2) is missing");
    }

    private static boolean isBlank(ByteBuffer header) {
        return header.getLong(0) == 0 && header.getLong(Long.BYTES) == 0;
    }

    private LogCursor readToEnd(DiskFile file, LogFile log) throws IOException {
        Path path = log.path();
        LogCursor cursor = new LogCursor(file, log);
        long length = file.length();
        LogCursor.Step step = cursor.next(length);
        if (step == LogCursor.Step.ENTRY && cursor.zxid() != log.firstZxid()) {
            throw LogEnd.damaged(
                    path,
                    LogFormat.HEADER_BYTES,
                    "the first transaction is " + Zxid.text(cursor.zxid()) + ", not the one in the file's name");
        }
        while (step == LogCursor.Step.ENTRY) {
            step = cursor.next(length);
        }
        String problem = step == LogCursor.Step.BAD ? cursor.problem() : "no entry starts at this offset";
        LogEnd end = LogEnd.of(file, path, cursor, problem);
        boolean isOurs = LogEnd.syncedOffset(file) != 0;
        // Data that survived only in the page cache is treated as durable from now on, so sync it before the header
        // records it as synced.
        file.force();
        if (end.isTorn() || (isOurs && length != cursor.offset())) {
            cut(file, cursor.offset(), isOurs);
        }
        if (end.isTorn()) {
            repairs.add(path + ": truncated an unfinished write at offset " + cursor.offset() + " (" + problem + ")");
        }
        return cursor;
    }

    /**
     * Truncates a file. The header field that records how far the file is synced is updated first; in the opposite
     * order, a crash between the two steps could leave a file that appears corrupt.
     */
    static void cut(DiskFile file, long end, boolean updateSyncedOffset) throws IOException {
        if (updateSyncedOffset) {
            file.write(syncedOffset(end), LogFormat.SYNCED_OFFSET_AT);
            file.force();
        }
        file.truncate(end);
        file.force();
    }

    static ByteBuffer syncedOffset(long offset) {
        return ByteBuffer.allocate(Long.BYTES).putLong(offset).flip();
    }
}
