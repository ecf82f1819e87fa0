package io.zookit.disk;

import io.zookit.spi.storage.StorageArchive.SegmentReader;
import java.nio.ByteBuffer;

/** Reads a log file up to a zxid. */
final class BoundedReader implements SegmentReader {
    private final SegmentReader all;
    private final long lastZxid;
    private boolean ended;

    BoundedReader(SegmentReader all, long lastZxid) {
        this.all = all;
        this.lastZxid = lastZxid;
    }

    @Override
    public boolean next() {
        ended = ended || !all.next() || all.zxid() > lastZxid;
        return !ended;
    }

    @Override
    public long zxid() {
        return all.zxid();
    }

    @Override
    public ByteBuffer record() {
        return all.record();
    }

    @Override
    public long previousZxid() {
        return all.previousZxid();
    }

    @Override
    public long position() {
        return all.position();
    }

    @Override
    public void seek(long position) {
        ended = false;
        all.seek(position);
    }

    @Override
    public void close() {
        all.close();
    }
}
