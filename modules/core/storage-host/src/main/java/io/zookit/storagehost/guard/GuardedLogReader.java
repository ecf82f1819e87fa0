package io.zookit.storagehost.guard;

import io.zookit.spi.storage.LogReader;
import java.nio.ByteBuffer;

/** A log reader of a {@link GuardedStorage}. */
final class GuardedLogReader implements LogReader {
    private final LogReader given;
    private final CallGuard guard;

    GuardedLogReader(LogReader given, CallGuard guard) {
        this.given = given;
        this.guard = guard;
    }

    @Override
    public boolean next() {
        ClassLoader before = guard.enter();
        try {
            return given.next();
        } finally {
            guard.leave(before);
        }
    }

    @Override
    public long zxid() {
        ClassLoader before = guard.enter();
        try {
            return given.zxid();
        } finally {
            guard.leave(before);
        }
    }

    @Override
    public ByteBuffer record() {
        ClassLoader before = guard.enter();
        try {
            return given.record();
        } finally {
            guard.leave(before);
        }
    }

    @Override
    public void close() {
        guard.release(this);
    }
}
