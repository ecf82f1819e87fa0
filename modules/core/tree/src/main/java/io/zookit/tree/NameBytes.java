package io.zookit.tree;

import java.nio.charset.StandardCharsets;

/**
 * Converts between a range of a path and the UTF-8 name bytes that znodes store, without allocating a substring. A
 * valid path contains no surrogates, so each character is encoded on its own.
 */
final class NameBytes {
    static final int CHARACTER_BYTES_MAX = 3;

    private static final int TWO_BYTES_FROM = 0x80;
    private static final int THREE_BYTES_FROM = 0x800;

    private NameBytes() {}

    /** Returns the encoded length of the characters {@code from} to {@code to} of a path. */
    static int length(String path, int from, int to) {
        int length = to - from;
        for (int i = from; i < to; i++) {
            char c = path.charAt(i);
            if (c >= TWO_BYTES_FROM) {
                length += c < THREE_BYTES_FROM ? 1 : 2;
            }
        }
        return length;
    }

    /** Encodes the characters {@code from} to {@code to} of a path and returns the offset after the last byte. */
    static int write(String path, int from, int to, byte[] target, int offset) {
        int next = offset;
        for (int i = from; i < to; i++) {
            char c = path.charAt(i);
            if (c < TWO_BYTES_FROM) {
                target[next++] = (byte) c;
            } else if (c < THREE_BYTES_FROM) {
                target[next++] = (byte) (0xc0 | (c >> 6));
                target[next++] = (byte) (0x80 | (c & 0x3f));
            } else {
                target[next++] = (byte) (0xe0 | (c >> 12));
                target[next++] = (byte) (0x80 | ((c >> 6) & 0x3f));
                target[next++] = (byte) (0x80 | (c & 0x3f));
            }
        }
        return next;
    }

    /**
     * Returns whether {@code length} bytes at {@code offset} encode the characters {@code from} to {@code to} of a
     * path.
     */
    static boolean equal(byte[] bytes, int offset, int length, String path, int from, int to) {
        return length == to - from
                ? equalAscii(bytes, offset, path, from, to)
                : equalMultiByte(bytes, offset, length, path, from, to);
    }

    /**
     * Compares a name with a path range whose length in characters equals the name's length in bytes. They can match
     * only if both are ASCII. Any other character is encoded as several negative bytes, which never equal a character.
     */
    private static boolean equalAscii(byte[] bytes, int offset, String path, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[offset + i - from] != path.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean equalMultiByte(byte[] bytes, int offset, int length, String path, int from, int to) {
        if (length < to - from) {
            return false;
        }
        int end = offset + length;
        int next = offset;
        for (int i = from; i < to; i++) {
            char c = path.charAt(i);
            if (c < TWO_BYTES_FROM) {
                if (next >= end || bytes[next] != c) {
                    return false;
                }
                next++;
            } else if (c < THREE_BYTES_FROM) {
                if (next + 2 > end
                        || bytes[next] != (byte) (0xc0 | (c >> 6))
                        || bytes[next + 1] != (byte) (0x80 | (c & 0x3f))) {
                    return false;
                }
                next += 2;
            } else {
                if (next + 3 > end
                        || bytes[next] != (byte) (0xe0 | (c >> 12))
                        || bytes[next + 1] != (byte) (0x80 | ((c >> 6) & 0x3f))
                        || bytes[next + 2] != (byte) (0x80 | (c & 0x3f))) {
                    return false;
                }
                next += 3;
            }
        }
        return next == end;
    }

    /** Returns the number of characters that {@code length} bytes at {@code offset} encode. */
    static int characters(byte[] bytes, int offset, int length) {
        int characters = length;
        for (int i = offset; i < offset + length; i++) {
            if ((bytes[i] & 0xc0) == 0x80) {
                characters--;
            }
        }
        return characters;
    }

    /** Decodes the name in {@code length} bytes at {@code offset}. */
    static String text(byte[] bytes, int offset, int length) {
        return new String(bytes, offset, length, StandardCharsets.UTF_8);
    }
}
