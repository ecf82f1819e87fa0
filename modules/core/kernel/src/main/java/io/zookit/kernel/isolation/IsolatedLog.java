package io.zookit.kernel.isolation;

import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.TransactionLog;

/**
 * Wraps the transaction log of an {@link IsolatedStorage} so that calls run with the plugin's class loader as the
 * context class loader. Every write passes through this wrapper, so its write methods avoid allocation.
 */
record IsolatedLog(TransactionLog given, ContextLoader context) implements TransactionLog {
    @Override
    public long firstZxid() {
        ClassLoader before = context.enter();
        try {
            return given.firstZxid();
        } finally {
            ContextLoader.leave(before);
        }
    }

    @Override
    public long lastZxid() {
        ClassLoader before = context.enter();
        try {
            return given.lastZxid();
        } finally {
            ContextLoader.leave(before);
        }
    }

    @Override
    public long unbrokenFrom() {
        return context.call(given::unbrokenFrom);
    }

    @Override
    public long precedingZxid() {
        return context.call(given::precedingZxid);
    }

    @Override
    public void append(long zxid, byte[] record) {
        ClassLoader before = context.enter();
        try {
            given.append(zxid, record);
        } finally {
            ContextLoader.leave(before);
        }
    }

    @Override
    public void append(long zxid, byte[] bytes, int offset, int length) {
        ClassLoader before = context.enter();
        try {
            given.append(zxid, bytes, offset, length);
        } finally {
            ContextLoader.leave(before);
        }
    }

    @Override
    public void sync() {
        ClassLoader before = context.enter();
        try {
            given.sync();
        } finally {
            ContextLoader.leave(before);
        }
    }

    @Override
    public LogReader read(long afterZxid) {
        return new IsolatedStorage.Reader(context.call(() -> given.read(afterZxid)), context);
    }

    @Override
    public void truncateAfter(long zxid) {
        context.run(() -> given.truncateAfter(zxid));
    }

    @Override
    public void retire(long committedZxid, long snapshotZxid) {
        context.run(() -> given.retire(committedZxid, snapshotZxid));
    }

    @Override
    public void roll() {
        context.run(given::roll);
    }

    @Override
    public void purgeBefore(long zxid) {
        context.run(() -> given.purgeBefore(zxid));
    }
}
