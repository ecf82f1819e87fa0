package io.zookit.storage.memory;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Transaction log backed by a list. Thread-safe. */
final class MemoryLog implements TransactionLog {
    /** A record of the log. */
    record Entry(long zxid, byte[] bytes) {}

    private final List<Entry> entries = new ArrayList<>();
    private int syncedCount;
    // The newest purged zxid. The log can still be truncated to this zxid, which leaves it empty.
    private long purgedZxid;

    @Override
    public synchronized long firstZxid() {
        return syncedCount == 0 ? 0 : entries.get(0).zxid();
    }

    @Override
    public synchronized long lastZxid() {
        return syncedCount == 0 ? 0 : entries.get(syncedCount - 1).zxid();
    }

    @Override
    public synchronized void append(long zxid, byte[] record) {
        long last = entries.isEmpty() ? purgedZxid : entries.getLast().zxid();
        if (zxid <= last) {
            throw new IllegalStateException(
                    "zxid " + Zxid.text(zxid) + " cannot follow " + Zxid.text(last) + " in the log");
        }
        entries.add(new Entry(zxid, record));
    }

    @Override
    public synchronized void sync() {
        syncedCount = entries.size();
    }

    @Override
    public LogReader read(long afterZxid) {
        return new Reader(this, afterZxid);
    }

    @Override
    public synchronized void truncateAfter(long zxid) {
        Check.state(syncedCount == entries.size(), "the log must be synced before truncation");
        int index = indexAfter(zxid);
        boolean holds = index > 0 ? entries.get(index - 1).zxid() == zxid : zxid == purgedZxid;
        if (!holds && zxid != 0) {
            throw new StorageException(
                    "the log in memory cannot be truncated after zxid " + Zxid.text(zxid)
                            + ": no such record in the range " + Zxid.text(firstZxid()) + " to "
                            + Zxid.text(lastZxid()),
                    null);
        }
        entries.subList(index, entries.size()).clear();
        syncedCount = entries.size();
        if (zxid == 0) {
            purgedZxid = 0;
        }
    }

    @Override
    public void roll() {
        // There are no files to roll.
    }

    @Override
    public synchronized void purgeBefore(long zxid) {
        // Always keep the last entry, which marks the end of the log.
        int count = Math.min(indexAfter(zxid - 1), syncedCount - 1);
        if (count > 0) {
            purgedZxid = entries.get(count - 1).zxid();
            entries.subList(0, count).clear();
            syncedCount -= count;
        }
    }

    synchronized void dropUnsynced() {
        entries.subList(syncedCount, entries.size()).clear();
    }

    /** Returns the oldest synced entry with a greater zxid, or {@code null} if there is none. */
    private synchronized @Nullable Entry after(long zxid) {
        int index = indexAfter(zxid);
        return index < syncedCount ? entries.get(index) : null;
    }

    /** Returns the number of entries whose zxid is less than or equal to the given one. */
    private int indexAfter(long zxid) {
        return Zxid.countUpTo(zxid, entries.size(), index -> entries.get(index).zxid());
    }

    /** Iterates over the log. Its position is a zxid, not an index, so the log may be modified concurrently. */
    private static final class Reader implements LogReader {
        private final MemoryLog log;
        private long position;
        private @Nullable Entry current;

        Reader(MemoryLog log, long afterZxid) {
            this.log = log;
            this.position = afterZxid;
        }

        @Override
        public boolean next() {
            Entry next = log.after(position);
            current = next;
            if (next == null) {
                return false;
            }
            position = next.zxid();
            return true;
        }

        @Override
        public long zxid() {
            return entry().zxid();
        }

        @Override
        public ByteBuffer record() {
            return ByteBuffer.wrap(entry().bytes()).asReadOnlyBuffer();
        }

        private Entry entry() {
            Entry entry = current;
            if (entry == null) {
                throw new IllegalStateException("no current record: next() must return true first");
            }
            return entry;
        }

        @Override
        public void close() {
            current = null;
        }
    }
}
