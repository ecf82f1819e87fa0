package io.zookit.tree;

/**
 * The hash function for child names. Clients choose the names, so the hash uses a secret salt that prevents them from
 * constructing collisions.
 */
final class NameHash {
    /** The number of bits in a hash. */
    static final int BITS = 31;

    private static final long MULTIPLIER = 0x9e37_79b9_7f4a_7c15L;
    private static final int CHARS_IN_WORD = Long.SIZE / Character.SIZE;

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

    /** Returns the same hash as {@link #of} for a name in ASCII. */
    int ofAscii(byte[] name, int from, int to) {
        long hash = start + (to - from);
        int next = from;
        for (; next + CHARS_IN_WORD <= to; next += CHARS_IN_WORD) {
            hash = mix(
                    hash,
                    name[next]
                            + ((long) name[next + 1] << 16)
                            + ((long) name[next + 2] << 32)
                            + ((long) name[next + 3] << 48));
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
