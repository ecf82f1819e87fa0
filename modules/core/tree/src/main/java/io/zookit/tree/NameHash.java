package io.zookit.tree;

import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * The hash function for child names. Clients choose the names, so the hash uses a secret salt that prevents them from
 * constructing collisions.
 */
final class NameHash {
    /** The number of bits in a hash. */
    static final int BITS = 31;

    private static final long MULTIPLIER = 0x9e37_79b9_7f4a_7c15L;
    private static final int CHARS_IN_WORD = Long.SIZE / Character.SIZE;

    private static final VarHandle INT = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

    private long salt;
    private long start;

    NameHash(long salt) {
        salt(salt);
    }

    long salt() {
        return salt;
    }

    /** Changes the salt, which invalidates all hashes. */
    void salt(long value) {
        salt = value;
        start = (value ^ MULTIPLIER) * MULTIPLIER;
    }

    /** Returns the hash, from 0 to 2^31 - 1, of the characters {@code from} to {@code to} of a path. */
    int of(String path, int from, int to) {
        long hash = start + (to - from);
        int next = from;
        for (; next + CHARS_IN_WORD <= to; next += CHARS_IN_WORD) {
            hash = mix(
                    hash,
                    path.charAt(next)
                            | (long) path.charAt(next + 1) << 16
                            | (long) path.charAt(next + 2) << 32
                            | (long) path.charAt(next + 3) << 48);
        }
        long rest = 0;
        for (; next < to; next++) {
            rest = rest << Character.SIZE | path.charAt(next);
        }
        return (int) (mix(hash, rest) >>> (Long.SIZE - BITS));
    }

    /** Returns the hashes of the names of leaves, in order. */
    int[] of(Leaves leaves) {
        byte[] records = leaves.records();
        int[] hashes = new int[leaves.count()];
        for (int index = 0, at = 0; index < hashes.length; index++, at += LeafRecord.length(records, at)) {
            hashes[index] = ofAscii(records, at + LeafRecord.HEADER_BYTES, LeafRecord.dataOffset(records, at));
        }
        return hashes;
    }

    /** Returns the same hash as {@link #of(String, int, int)} for a name in ASCII. */
    int ofAscii(byte[] name, int from, int to) {
        long hash = start + (to - from);
        int next = from;
        for (; next + CHARS_IN_WORD <= to; next += CHARS_IN_WORD) {
            // Widens four bytes to four characters.
            long word = (int) INT.get(name, next);
            word = (word | word << 16) & 0x0000_ffff_0000_ffffL;
            hash = mix(hash, (word | word << 8) & 0x00ff_00ff_00ff_00ffL);
        }
        long rest = 0;
        for (; next < to; next++) {
            rest = (rest << Character.SIZE) + name[next];
        }
        return (int) (mix(hash, rest) >>> (Long.SIZE - BITS));
    }

    private static long mix(long hash, long word) {
        long mixed = (hash ^ word) * MULTIPLIER;
        return (mixed ^ (mixed >>> 32)) * MULTIPLIER;
    }
}
