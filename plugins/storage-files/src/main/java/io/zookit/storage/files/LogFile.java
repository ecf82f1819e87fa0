package io.zookit.storage.files;

import io.zookit.disk.internal.LogOnDisk;
import io.zookit.disk.internal.ZxidFiles;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The metadata that readers need for one log file: its path, first zxid, end offset and index. */
final class LogFile implements LogOnDisk.Metadata {
    private static final long NOT_KNOWN = -1;

    /** Builds the path on demand, because most files of an old directory are never opened. */
    private final Supplier<Path> path;

    private final long firstZxid;
    private final LogIndex index = new LogIndex();
    private volatile long end;
    private volatile boolean damaged;
    private volatile boolean mayBeBlank;

    private LogFile(Supplier<Path> path, long firstZxid, long end) {
        this.path = path;
        this.firstZxid = firstZxid;
        this.end = end;
    }

    /** Returns a file that has not been scanned to its end. It is never appended to. */
    static LogFile unread(Path path, long firstZxid) {
        return new LogFile(() -> path, firstZxid, NOT_KNOWN);
    }

    /** Returns an old file that recovery does not open. */
    static LogFile unopened(Path directory, ZxidFiles.Name name) {
        LogFile file = new LogFile(() -> directory.resolve(name.text()), name.zxid(), NOT_KNOWN);
        file.mayBeBlank = true;
        return file;
    }

    /** Returns a file whose entries end at the given offset. More entries may be appended. */
    static LogFile ending(Path path, long firstZxid, long end) {
        return new LogFile(() -> path, firstZxid, end);
    }

    @Override
    public Path path() {
        return path.get();
    }

    /** Returns the zxid in the file name, which is the zxid of the first entry. */
    @Override
    public long firstZxid() {
        return firstZxid;
    }

    /** Returns whether entries of this file, or directly after it, have been found corrupt or missing. */
    boolean isDamaged() {
        return damaged;
    }

    void markDamaged() {
        damaged = true;
    }

    /** Returns whether this is an old file that recovery has not opened. A crash of Apache ZooKeeper may have left it blank. */
    boolean mayBeBlank() {
        return mayBeBlank;
    }

    boolean endIsKnown() {
        return end != NOT_KNOWN;
    }

    /** Returns the offset after the last durable entry. */
    long end() {
        return end;
    }

    /** Makes newly durable entries visible, given the zxid and the end offset of the last one. */
    void added(long lastZxid, long offset) {
        end = offset;
        index.note(lastZxid, offset);
    }

    /** Sets the end offset that recovery has found, or that a truncation has left. */
    void endsAt(long offset) {
        end = offset;
        index.end(offset);
    }

    /** Returns the sparse index of entry offsets. */
    LogIndex index() {
        return index;
    }
}
