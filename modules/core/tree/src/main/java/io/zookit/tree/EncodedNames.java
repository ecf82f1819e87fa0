package io.zookit.tree;

import java.nio.ByteBuffer;

/**
 * Builds an encoded list of child names in arrays of limited size. A single large array would need contiguous heap,
 * which the garbage collector may be unable to provide even if enough is free.
 */
final class EncodedNames {
    /** The length of every array but the last. Four fit into the smallest heap region. */
    static final int PIECE_BYTES = 250 << 10;

    private final byte[][] pieces;
    private int index;
    private ByteBuffer current;

    /** Allocates the arrays for all names of a table. */
    EncodedNames(ChildTable table) {
        int length = Math.toIntExact(table.listingBytes());
        pieces = new byte[(length - 1) / PIECE_BYTES + 1][];
        for (int i = 0; i < pieces.length; i++) {
            pieces[i] = new byte[Math.min(PIECE_BYTES, length - i * PIECE_BYTES)];
        }
        current = ByteBuffer.wrap(pieces[0]);
    }

    byte[][] pieces() {
        return pieces;
    }

    /** Returns the number of bytes written. */
    int position() {
        return index * PIECE_BYTES + current.position();
    }

    /** Appends the length and the name of a child. */
    void add(Znode child) {
        int length = child.nameLength();
        if (current.remaining() >= Integer.BYTES) {
            current.putInt(length);
        } else {
            put(ByteBuffer.allocate(Integer.BYTES).putInt(length).array(), 0, Integer.BYTES);
        }
        put(child.nameArray(), child.nameOffset(), length);
    }

    /** Appends the bytes between two positions of another list. */
    void copy(byte[][] source, int from, int to) {
        for (int position = from; position < to; ) {
            int offset = position % PIECE_BYTES;
            int length = Math.min(to - position, PIECE_BYTES - offset);
            put(source[position / PIECE_BYTES], offset, length);
            position += length;
        }
    }

    private void put(byte[] source, int offset, int length) {
        int done = 0;
        while (length - done > current.remaining()) {
            int fitting = current.remaining();
            current.put(source, offset + done, fitting);
            done += fitting;
            current = ByteBuffer.wrap(pieces[++index]);
        }
        current.put(source, offset + done, length - done);
    }
}
