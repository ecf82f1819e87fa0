package io.zookit.storagehost.codec;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.TransactionLog;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Encodes the body of each record. The header stays readable, because storages inspect it, and is part of the context. */
record EncodedLog(TransactionLog stored, Coding coding) implements TransactionLog {
    private static final int HEADER_BYTES = 32;

    private static byte[] context(long zxid, ByteBuffer header) {
        return ByteBuffer.allocate(1 + Long.BYTES + HEADER_BYTES)
                .put(Coding.RECORD)
                .putLong(zxid)
                .put(header)
                .array();
    }

    @Override
    public void append(long zxid, byte[] record) {
        append(zxid, record, 0, record.length);
    }

    @Override
    public void append(long zxid, byte[] bytes, int offset, int length) {
        byte[] body = coding.codec()
                .encode(
                        Arrays.copyOfRange(bytes, offset + HEADER_BYTES, offset + length),
                        context(zxid, ByteBuffer.wrap(bytes, offset, HEADER_BYTES)));
        stored.append(
                zxid,
                ByteBuffer.allocate(HEADER_BYTES + body.length)
                        .put(bytes, offset, HEADER_BYTES)
                        .put(body)
                        .array());
    }

    @Override
    public LogReader read(long afterZxid) {
        return new Reader(stored.read(afterZxid), coding);
    }

    @Override
    public long firstZxid() {
        return stored.firstZxid();
    }

    @Override
    public int filesNeededAfter(long snapshotZxid) {
        return stored.filesNeededAfter(snapshotZxid);
    }

    @Override
    public long precedingZxid() {
        return stored.precedingZxid();
    }

    @Override
    public long lastZxid() {
        return stored.lastZxid();
    }

    @Override
    public long unbrokenFrom() {
        return stored.unbrokenFrom();
    }

    @Override
    public void sync() {
        stored.sync();
    }

    @Override
    public void truncateAfter(long zxid) {
        stored.truncateAfter(zxid);
    }

    @Override
    public void retire(long committedZxid, long snapshotZxid) {
        stored.retire(committedZxid, snapshotZxid);
    }

    @Override
    public void leaveFile(long snapshotZxid) {
        stored.leaveFile(snapshotZxid);
    }

    @Override
    public void preallocate() {
        stored.preallocate();
    }

    @Override
    public void roll() {
        stored.roll();
    }

    @Override
    public void purgeBefore(long zxid) {
        stored.purgeBefore(zxid);
    }

    /** Decodes each record when it is reached, so that {@link #next} reports corruption. */
    static class Reader implements LogReader {
        private final LogReader stored;
        private final Coding coding;
        private ByteBuffer record = ByteBuffer.allocate(0);

        Reader(LogReader stored, Coding coding) {
            this.stored = stored;
            this.coding = coding;
        }

        @Override
        public boolean next() {
            if (!stored.next()) {
                return false;
            }
            decode();
            return true;
        }

        /** Decodes the current record of the underlying reader. */
        void decode() {
            ByteBuffer encoded = stored.record().slice();
            if (encoded.remaining() < HEADER_BYTES) {
                throw coding.corrupt(unit(), "it has no header", null);
            }
            ByteBuffer header = encoded.slice(0, HEADER_BYTES);
            byte[] body =
                    coding.decode(Coding.bytes(encoded.position(HEADER_BYTES)), context(zxid(), header), this::unit);
            record = ByteBuffer.allocate(HEADER_BYTES + body.length)
                    .put(header.rewind())
                    .put(body)
                    .flip();
        }

        private String unit() {
            return "the log record " + Zxid.text(zxid());
        }

        @Override
        public ByteBuffer record() {
            return record.duplicate();
        }

        @Override
        public long zxid() {
            return stored.zxid();
        }

        @Override
        public void close() {
            stored.close();
        }
    }
}
