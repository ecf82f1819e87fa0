package io.zookit.storagehost.guard;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotSink;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a snapshot to another sink, counts its znodes or blocks, and ends the read if the storage is closing. Any thread
 * may read the count.
 */
final class CountingSink implements SnapshotSink {
    private final SnapshotSink next;
    private final CallGuard guard;
    private final AtomicLong count = new AtomicLong();
    private final Thread reader = Thread.currentThread();
    private boolean interrupted;
    private boolean ended;

    CountingSink(SnapshotSink next, CallGuard guard) {
        this.guard = guard;
        this.next = next;
    }

    private void advance() {
        guard.checkOpen();
        count.setOpaque(count.getPlain() + 1);
    }

    /** Interrupts the reading thread, unless the read has ended. */
    synchronized void interrupt() {
        if (!ended) {
            interrupted = true;
            reader.interrupt();
        }
    }

    /** Called by the reading thread after the read. Clears an interrupt that was meant only for the read. */
    synchronized void end() {
        ended = true;
        if (interrupted) {
            Thread.interrupted();
        }
    }

    long count() {
        return count.getOpaque();
    }

    @Override
    public void session(long id, int timeoutMillis) {
        next.session(id, timeoutMillis);
    }

    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        advance();
        next.node(path, data, acl, stat);
    }

    @Override
    public boolean acceptsBlocks() {
        return next.acceptsBlocks();
    }

    @Override
    public void block(ByteBuffer block) {
        advance();
        next.block(block);
    }

    @Override
    public void mayHoldLater(long zxid) {
        next.mayHoldLater(zxid);
    }

    @Override
    public void end(@Nullable Long digest) {
        next.end(digest);
    }
}
