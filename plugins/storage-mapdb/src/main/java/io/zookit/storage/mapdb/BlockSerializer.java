package io.zookit.storage.mapdb;

import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import org.mapdb.DataInput2;
import org.mapdb.DataOutput2;
import org.mapdb.serializer.SerializerByteArray;

/**
 * MapDB's byte array serializer with added bounds checks, so that a corrupt table cannot cause an allocation larger
 * than a block. The format is unchanged. It reuses its arrays, because a snapshot would otherwise allocate several times its size.
 * Not thread-safe.
 */
final class BlockSerializer extends SerializerByteArray {
    /** MapDB holds the values of one table node, and reads the next node before it returns the last of them. */
    private final byte[][] arrays = new byte[SnapshotLayout.BLOCKS_IN_NODE + 1][0];

    private int next;
    private byte[] node = new byte[0];

    /** Returns an array for a value, which stays valid until a table node of further values has been requested. */
    byte[] array(int length) {
        next = (next + 1) % arrays.length;
        if (arrays[next].length != length) {
            arrays[next] = new byte[length];
        }
        return arrays[next];
    }

    @Override
    public void valueArraySerialize(DataOutput2 out, Object values) throws IOException {
        // MapDB grows a new buffer for each node, and copies the result before the next call.
        if (out.pos == 0 && node.length > out.buf.length) {
            out.buf = node;
            out.sizeMask = -node.length;
        }
        super.valueArraySerialize(out, values);
        // Readers ignore the rest of a node. This keeps the end of the last page free, however full that page is.
        out.write(new byte[SnapshotLayout.CLOSING_BYTES.length()]);
        node = out.buf;
    }

    @Override
    public byte[][] valueArrayDeserialize(DataInput2 in, int size) throws IOException {
        int count = in.unpackInt();
        if (count < 1 || count > SnapshotLayout.BLOCKS_IN_NODE) {
            throw new StorageException("a node of the table holds " + count + " blocks", null);
        }
        byte[][] blocks = new byte[count][];
        for (int i = 0; i < count; i++) {
            int length = in.unpackInt();
            if (length < SnapshotLayout.BLOCK_HEADER_BYTES || length > SnapshotLayout.BLOCK_BYTES_MAX) {
                throw new StorageException("a block has " + length + " bytes", null);
            }
            blocks[i] = array(length);
            in.readFully(blocks[i]);
        }
        return blocks;
    }
}
