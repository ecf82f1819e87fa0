package io.zookit.history;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The index entries for one znode path: the file position and zxid of each log record that changes the znode, in
 * ascending order.
 */
final class Postings {
    /** The number of pairs in one value of the index. A pair takes at most 20 bytes. */
    private static final int CHUNK_PAIRS = 128;

    private static final int GROUP_BITS = 7;
    private static final int GROUP_MASK = 0x7f;
    private static final int CONTINUES = 0x80;

    private long[] positions = new long[1];
    private long[] zxids = new long[1];
    private int size;

    void add(long position, long zxid) {
        if (size > 0 && zxids[size - 1] == zxid) {
            return;
        }
        if (size == zxids.length) {
            positions = Arrays.copyOf(positions, 2 * size);
            zxids = Arrays.copyOf(zxids, 2 * size);
        }
        positions[size] = position;
        zxids[size++] = zxid;
    }

    int chunks() {
        return (size + CHUNK_PAIRS - 1) / CHUNK_PAIRS;
    }

    byte[] encode(int chunk) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int start = CHUNK_PAIRS * chunk;
        for (int i = start; i < Math.min(size, start + CHUNK_PAIRS); i++) {
            writeNumber(out, positions[i] - (i == start ? 0 : positions[i - 1]));
            writeNumber(out, zxids[i] - (i == start ? 0 : zxids[i - 1]));
        }
        return out.toByteArray();
    }

    private static void writeNumber(ByteArrayOutputStream out, long number) {
        long rest = number;
        for (; (rest >>> GROUP_BITS) != 0; rest >>>= GROUP_BITS) {
            out.write((int) (rest & GROUP_MASK) | CONTINUES);
        }
        out.write((int) rest);
    }

    /** Adds the pairs of a chunk. Call {@link #sort} after adding those of several paths. */
    void addAll(byte[] chunk) {
        ByteBuffer in = ByteBuffer.wrap(chunk);
        long position = 0;
        long zxid = 0;
        while (in.hasRemaining()) {
            position += readNumber(in);
            zxid += readNumber(in);
            add(position, zxid);
        }
    }

    /** Restores the ascending order. Positions rise with zxids, so both can be sorted separately. A record may then occur twice. */
    void sort() {
        Arrays.sort(positions, 0, size);
        Arrays.sort(zxids, 0, size);
    }

    int size() {
        return size;
    }

    long position(int index) {
        return positions[index];
    }

    long zxid(int index) {
        return zxids[index];
    }

    private static long readNumber(ByteBuffer in) {
        long number = 0;
        for (int shift = 0; ; shift += GROUP_BITS) {
            byte group = in.get();
            number |= (long) (group & GROUP_MASK) << shift;
            if ((group & CONTINUES) == 0) {
                return number;
            }
        }
    }
}
