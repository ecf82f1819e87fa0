package io.zookit.storage.mapdb;

import static io.zookit.storage.mapdb.SnapshotLayout.PAGE_BYTES;

import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The container of snapshot format 2: a stream of blocks that runs through the pages of a file. Releases up to 1.4.0 write it.
 *
 * <pre>
 *   page    a prefix of 128 bytes, then the next bytes of the stream
 *   prefix  on the first page only, the table header of 64 bytes. Then a table node, and zeros
 *   node    int 1, the number of nodes in the page
 *           int, int, int: the offsets in the page of the keys, of the values, and of their end
 *           keys:   packed 1, the number of keys; long page number
 *           values: packed 1, the number of values; packed length of the header block; the header block
 *   stream  for each block: int length, int its complement, the block. Then zeros to the end of the page, at least 8
 * </pre>
 */
final class SnapshotPages {
    static final int PREFIX_BYTES = 128;

    /** "ZKBLOCKS", in a field of the table header that MapDB leaves zero. */
    private static final long MARK = 0x5a4b_424c_4f43_4b53L;

    private static final int MARK_OFFSET = 40;

    private SnapshotPages() {}

    /** Returns whether a file of at least one page has this container. */
    static boolean isUsedBy(DiskVolume volume) {
        return volume.getLong(MARK_OFFSET) == MARK;
    }

    /** Reads the stream. Not thread-safe. */
    static final class Reader {
        private final DiskVolume volume;
        private final long fileBytes;
        private final ByteBuffer reused = ByteBuffer.allocateDirect(PAGE_BYTES);
        private ByteBuffer large = ByteBuffer.allocate(0);
        private long offset;

        Reader(DiskVolume volume) {
            this.volume = volume;
            this.fileBytes = volume.length();
        }

        /**
         * Returns the next block, which is valid until the next call, or null after the last.
         *
         * @throws StorageException if the stream is malformed or cannot be read
         */
        @Nullable
        ByteBuffer next() {
            ByteBuffer lengths = read(2 * Integer.BYTES);
            if (lengths.getLong(0) == 0) {
                return null;
            }
            int length = lengths.getInt();
            if (length != ~lengths.getInt()
                    || length < SnapshotLayout.BLOCK_HEADER_BYTES
                    || length > fileBytes - offset) {
                throw new StorageException("a block has the invalid length " + length, null);
            }
            return read(length);
        }

        private ByteBuffer read(int length) {
            if (length > Math.max(reused.capacity(), large.capacity())) {
                large = ByteBuffer.allocate(length);
            }
            ByteBuffer bytes = (length > reused.capacity() ? large : reused).clear();
            while (bytes.position() < length) {
                if (offset % PAGE_BYTES == 0) {
                    offset += PREFIX_BYTES;
                }
                int count = Math.min(length - bytes.position(), PAGE_BYTES - (int) (offset % PAGE_BYTES));
                volume.readInto(offset, bytes.limit(bytes.position() + count));
                offset += count;
            }
            return bytes.flip();
        }
    }
}
