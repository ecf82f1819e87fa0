package io.zookit.storagehost.framed;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link FramedLog}. After a concurrent purge or truncation, it continues with the oldest remaining record after its
 * position. Not thread-safe.
 */
final class FramedLogReader implements LogReader {
    private final Blobs blobs;
    private final LogIndex index;
    private long zxid;
    private int removals;
    private @Nullable OpenSegment current;

    private record OpenSegment(LogSegment segment, SegmentCursor cursor) {}

    FramedLogReader(Blobs blobs, LogIndex index, long afterZxid) {
        this.blobs = blobs;
        this.index = index;
        this.zxid = afterZxid;
    }

    @Override
    public boolean next() {
        while (true) {
            int removalsNow = index.removals();
            if (zxid >= index.lastZxid()) {
                return false;
            }
            OpenSegment open = current;
            if (open == null || removals != removalsNow) {
                removals = removalsNow;
                open = index.following(zxid).map(this::open).orElse(null);
                current = open;
                if (open == null) {
                    return false;
                }
            }
            try {
                if (advance(open) && removals == index.removals()) {
                    zxid = open.cursor().zxid();
                    return true;
                }
            } catch (StorageException failure) {
                if (!index.hasRemovedSince(removals)) {
                    if (failure.isDamage()) {
                        index.markDamaged(open.segment());
                    }
                    throw failure;
                }
            }
        }
    }

    /** Returns whether the cursor is at the next record. Otherwise the next segment is open. */
    private boolean advance(OpenSegment open) {
        SegmentCursor cursor = open.cursor();
        while (cursor.next()) {
            if (cursor.zxid() > zxid) {
                return true;
            }
        }
        current = open(index.after(open.segment())
                .filter(next -> next.previousZxid() == cursor.zxid())
                .orElseThrow(() -> blobs.corrupt(
                        open.segment().name(),
                        cursor.frames().offset(),
                        "the records after " + Zxid.text(cursor.zxid()) + " are missing")));
        return false;
    }

    private OpenSegment open(LogSegment segment) {
        return new OpenSegment(segment, new SegmentCursor(blobs, segment, 0));
    }

    @Override
    public long zxid() {
        return zxid;
    }

    @Override
    public ByteBuffer record() {
        return Objects.requireNonNull(current, "next() has not returned a record")
                .cursor()
                .record();
    }

    @Override
    public void close() {
        current = null;
    }
}
