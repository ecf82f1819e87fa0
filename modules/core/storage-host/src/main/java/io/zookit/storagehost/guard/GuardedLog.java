package io.zookit.storagehost.guard;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.TransactionLog;

/** The transaction log of a {@link GuardedStorage}. Every write passes through it, so those methods avoid allocation. */
record GuardedLog(TransactionLog given, CallGuard guard) implements TransactionLog {
    @Override
    public long firstZxid() {
        return guard.call(given::firstZxid);
    }

    @Override
    public long lastZxid() {
        ClassLoader before = guard.enter();
        try {
            return given.lastZxid();
        } finally {
            guard.leave(before);
        }
    }

    @Override
    public long unbrokenFrom() {
        return guard.call(given::unbrokenFrom);
    }

    @Override
    public int filesNeededAfter(long snapshotZxid) {
        return guard.call(() -> given.filesNeededAfter(snapshotZxid));
    }

    @Override
    public long precedingZxid() {
        return guard.call(given::precedingZxid);
    }

    @Override
    public void append(long zxid, byte[] record) {
        ClassLoader before = guard.enter();
        try {
            given.append(zxid, record);
        } finally {
            guard.leave(before);
        }
    }

    @Override
    public void append(long zxid, byte[] bytes, int offset, int length) {
        ClassLoader before = guard.enter();
        try {
            given.append(zxid, bytes, offset, length);
        } finally {
            guard.leave(before);
        }
    }

    @Override
    public void sync() {
        ClassLoader before = guard.enter();
        try {
            given.sync();
        } finally {
            guard.leave(before);
        }
    }

    @Override
    public LogReader read(long afterZxid) {
        return guard.call(() -> {
            LogReader reader = given.read(afterZxid);
            return guard.opened(new GuardedLogReader(reader, guard), reader::close);
        });
    }

    @Override
    public void truncateAfter(long zxid) {
        guard.run(() -> given.truncateAfter(zxid));
    }

    @Override
    public void retire(long committedZxid, long snapshotZxid) {
        guard.run(() -> given.retire(committedZxid, snapshotZxid));
    }

    @Override
    public void leaveFile(long snapshotZxid) {
        guard.run(() -> given.leaveFile(snapshotZxid));
    }

    @Override
    public void preallocate() {
        guard.run(given::preallocate);
    }

    @Override
    public void roll() {
        guard.run(given::roll);
    }

    @Override
    public void purgeBefore(long zxid) {
        guard.run(() -> given.purgeBefore(zxid));
    }
}
