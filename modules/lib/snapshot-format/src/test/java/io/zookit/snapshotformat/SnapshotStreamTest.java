package io.zookit.snapshotformat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.SnapshotSink;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.Adler32;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SnapshotStreamTest {
    private static final PersistedStat STAT = new PersistedStat(1, 2, 3, 4, 5, 6, 7, 8, 9);
    private static final long ZXID = 0x100000002L;
    private static final int SEAL_BYTES = Long.BYTES + Integer.BYTES + 1;
    private static final int DIGEST_BYTES = 2 * Long.BYTES + Integer.BYTES + SEAL_BYTES;
    private static final int LAST_ZXID_BYTES = Long.BYTES + SEAL_BYTES;

    private static final class RecordingSink implements SnapshotSink {
        private final List<String> lines = new ArrayList<>();

        @Override
        public void session(long id, int timeoutMillis) {
            lines.add("session " + id + " " + timeoutMillis);
        }

        @Override
        public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
            String text = data == null
                    ? "nothing"
                    : StandardCharsets.UTF_8.decode(data.duplicate()).toString();
            lines.add(path + " " + text + " " + acl + " " + stat);
        }

        @Override
        public void mayHoldLater(long zxid) {
            lines.add("may hold " + zxid);
        }

        @Override
        public void end(@Nullable Long digest) {
            lines.add("end " + digest);
        }
    }

    private static void content(SnapshotSink sink) {
        sink.session(17, 4_000);
        sink.node("/", ByteBuffer.allocate(0), Acl.OPEN_UNSAFE, STAT);
        sink.node("/zookeeper", null, Acl.READ_UNSAFE, STAT);
        sink.node("/ä", ByteBuffer.wrap("x".repeat(100_000).getBytes(StandardCharsets.UTF_8)), Acl.OPEN_UNSAFE, STAT);
        sink.end(48_611L);
    }

    private static byte[] written() throws IOException {
        return written(SnapshotStreamTest::content, ZXID);
    }

    private static byte[] written(Consumer<SnapshotSink> content, long zxid) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotStream stream = new SnapshotStream(content, zxid);
        stream.writeTo(out);
        assertEquals(stream.length(), out.size());
        return out.toByteArray();
    }

    private static List<String> read(byte[] bytes, long zxid) throws IOException {
        RecordingSink sink = new RecordingSink();
        SnapshotInput in = new SnapshotInput(new ByteArrayInputStream(bytes));
        new SnapshotReader(in, zxid, sink).read();
        assertEquals(bytes.length, in.offset());
        return sink.lines;
    }

    @Test
    void snapshotRoundTrips() throws IOException {
        RecordingSink before = new RecordingSink();
        content(before);
        assertEquals(before.lines, read(written(), ZXID));
        List<String> withoutDigest = new ArrayList<>(before.lines);
        withoutDigest.set(withoutDigest.size() - 1, "end null");
        assertEquals(withoutDigest, read(written(), SnapshotReader.UNNAMED));
    }

    @Test
    void corruptByteAndTruncationAreDetected() throws IOException {
        byte[] bytes = written();
        for (int at = 0; at < bytes.length; at += 1_009) {
            byte[] damaged = bytes.clone();
            damaged[at] ^= 4;
            assertThrows(IOException.class, () -> read(damaged, SnapshotReader.UNNAMED), "byte " + at);
        }
        byte[] half = Arrays.copyOf(bytes, bytes.length / 2);
        assertThrows(IOException.class, () -> read(half, SnapshotReader.UNNAMED));
        byte[] longer = Arrays.copyOf(bytes, bytes.length + 1);
        assertThrows(IOException.class, () -> read(longer, SnapshotReader.UNNAMED));
    }

    /** The tree is compared with its digest, so a default of 0 would cause a mismatch. */
    @Test
    void withoutADigestThereIsNoneToCompareWith() throws IOException {
        for (long zxid : new long[] {0, ZXID}) {
            assertEquals(List.of("end null"), read(written(sink -> sink.end(null), zxid), zxid));
        }
    }

    /** Memory grows with the received part of a long value, not with its declared length. */
    @Test
    void largeDataRoundTrips() throws IOException {
        String text = "x".repeat(3 << 20) + "y";
        ByteBuffer data = ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
        byte[] bytes = written(sink -> sink.node("/", data, Acl.OPEN_UNSAFE, STAT), ZXID);
        assertTrue(read(bytes, ZXID).get(0).startsWith("/ " + text + " "));
    }

    /** A foreign snapshot may lack an ACL first used while it was written. Access is denied until log replay. */
    @Test
    void aZnodeWithAMissingAclDeniesAllClients() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotEncoder encoder = new SnapshotEncoder(out);
        encoder.head(List.of(), new SnapshotAclTable());
        encoder.node("/", null, 77, STAT);
        encoder.end(ZXID, null);
        assertEquals(List.of("/ nothing " + Acl.NOBODY + " " + STAT, "end null"), read(out.toByteArray(), ZXID));
    }

    @Test
    void aFailureToWriteIsNotLost() {
        OutputStream failsOnce = new OutputStream() {
            private boolean failed;

            @Override
            public void write(int one) throws IOException {
                if (!failed) {
                    failed = true;
                    throw new IOException("the reader has gone");
                }
            }
        };
        SnapshotStream stream = new SnapshotStream(SnapshotStreamTest::content, ZXID);
        assertThrows(IOException.class, () -> stream.writeTo(failsOnce));
    }

    /** With {@code digest.enabled=false}, a server omits only the digest and its checksum. */
    @Test
    void lastZxidIsReadWithoutADigest() throws IOException {
        byte[] whole = written();
        int endOfZnodes = whole.length - DIGEST_BYTES - LAST_ZXID_BYTES;
        for (long last : new long[] {ZXID, ZXID + 7}) {
            ByteBuffer bytes = ByteBuffer.allocate(endOfZnodes + LAST_ZXID_BYTES);
            bytes.put(whole, 0, endOfZnodes).putLong(last);
            Adler32 sum = new Adler32();
            sum.update(bytes.array(), 0, bytes.position());
            bytes.putLong(sum.getValue()).putInt(1).put((byte) '/');
            List<String> expected = read(Arrays.copyOf(whole, endOfZnodes), ZXID);
            if (last > ZXID) {
                expected.add(expected.size() - 1, "may hold " + last);
            }
            assertEquals(expected, read(bytes.array(), ZXID));
            for (int at = endOfZnodes; at < bytes.capacity(); at++) {
                byte[] damaged = bytes.array().clone();
                damaged[at] ^= 4;
                assertThrows(IOException.class, () -> read(damaged, ZXID), "byte " + at);
            }
        }
    }

    /** Reads a prefix that is followed by endless zeros, so only a limit can stop the reader. */
    private static void assertRejectedEarly(ByteBuffer start) {
        InputStream zeros = new InputStream() {
            @Override
            public int read() {
                return 0;
            }
        };
        SnapshotInput in = new SnapshotInput(
                new SequenceInputStream(new ByteArrayInputStream(start.array(), 0, start.position()), zeros), 1 << 20);
        assertThrows(
                SnapshotFormatException.class,
                new SnapshotReader(in, SnapshotReader.UNNAMED, new RecordingSink())::read);
        assertTrue(in.offset() < 1 << 20, () -> "offset " + in.offset());
    }

    private static ByteBuffer headerWithoutSessions() {
        return ByteBuffer.allocate(100)
                .putInt(SnapshotLayout.MAGIC)
                .putInt(SnapshotLayout.VERSION)
                .putLong(0)
                .putInt(0);
    }

    @Test
    void aWrongLengthOrCountInAnUploadIsRejectedEarly() {
        int wrong = Integer.MAX_VALUE - 100;
        // The number of ACLs, the entries of an ACL, a scheme, a path, and the data of the root.
        assertRejectedEarly(headerWithoutSessions().putInt(wrong));
        assertRejectedEarly(headerWithoutSessions().putInt(1).putLong(1).putInt(wrong));
        assertRejectedEarly(headerWithoutSessions()
                .putInt(1)
                .putLong(1)
                .putInt(1)
                .putInt(31)
                .putInt(wrong));
        assertRejectedEarly(headerWithoutSessions().putInt(0).putInt(wrong));
        assertRejectedEarly(headerWithoutSessions().putInt(0).putInt(0).putInt(wrong));
    }
}
