package io.zookit.zab.storage;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory cache of the most recent transactions. It holds all transactions that no leader has committed or that are not yet
 * durable, and as many others as its size limits allow. A leader can almost always synchronize a learner from this cache without reading the disk.
 */
public final class RecentLog {
    private final int transactionsMax;
    private final long bytesMax;

    /** A ring buffer whose length is a power of two. */
    private long[] zxids = new long[64];

    private byte[] @Nullable [] records = new byte[64][];
    private int first;
    private int size;
    private long bytes;
    private long afterZxid;

    RecentLog(int transactionsMax, long bytesMax, long afterZxid) {
        this.transactionsMax = transactionsMax;
        this.bytesMax = bytesMax;
        this.afterZxid = afterZxid;
    }

    /** Returns the zxid after which every transaction is in memory. */
    public long afterZxid() {
        return afterZxid;
    }

    public int size() {
        return size;
    }

    /** Returns the zxid at an index; index 0 is the oldest. */
    public long zxid(int index) {
        return zxids[slot(index)];
    }

    /** Returns the transaction at an index; index 0 is the oldest. */
    public byte[] record(int index) {
        byte[] record = records[slot(index)];
        if (record == null) {
            throw new IllegalStateException("no transaction at index " + index + " of " + size);
        }
        return record;
    }

    /** Returns the index of the first transaction after a zxid, or {@link #size} if there is none. */
    public int indexAfter(long zxid) {
        return Zxid.countUpTo(zxid, size, this::zxid);
    }

    void add(long zxid, byte[] record) {
        if (size == zxids.length) {
            grow();
        }
        size++;
        zxids[slot(size - 1)] = zxid;
        records[slot(size - 1)] = record;
        bytes += record.length;
    }

    private void grow() {
        int length = zxids.length * 2;
        long[] moreZxids = new long[length];
        byte[] @Nullable [] moreRecords = new byte[length][];
        for (int i = 0; i < size; i++) {
            moreZxids[i] = zxid(i);
            moreRecords[i] = records[slot(i)];
        }
        zxids = moreZxids;
        records = moreRecords;
        first = 0;
    }

    /** Evicts the oldest transactions, up to a zxid, while a limit is exceeded. */
    void trim(long throughZxid) {
        while (size > 0 && (size > transactionsMax || bytes > bytesMax) && zxid(0) <= throughZxid) {
            afterZxid = zxid(0);
            bytes -= record(0).length;
            records[first] = null;
            first = slot(1);
            size--;
        }
    }

    /** Removes everything after a zxid. */
    void truncate(long zxid) {
        int keep = indexAfter(zxid);
        for (int i = keep; i < size; i++) {
            bytes -= record(i).length;
            records[slot(i)] = null;
        }
        size = keep;
        if (size == 0 && afterZxid > zxid) {
            afterZxid = zxid;
        }
    }

    /** Clears the buffer so that the history continues after a snapshot. */
    void restart(long zxid) {
        Arrays.fill(records, null);
        first = 0;
        size = 0;
        bytes = 0;
        afterZxid = zxid;
        Check.state(zxids.length == records.length, "the ring has two lengths");
    }

    private int slot(int index) {
        return (first + index) & (zxids.length - 1);
    }
}
