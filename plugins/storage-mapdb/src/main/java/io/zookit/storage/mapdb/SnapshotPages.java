package io.zookit.storage.mapdb;

import static io.zookit.storage.mapdb.SnapshotLayout.PAGE_BYTES;

import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The container of snapshot format 2: a stream of blocks that runs through the pages of a file. Unlike a sorted table,
 * it is written and read through one reused buffer.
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
 *
 * <p>The prefixes make the file a MapDB sorted table whose first value is the header block. A release that knows only
 * format 1 therefore reports the unknown format. If it took the file for corrupt, it could start without the data.
 */
final class SnapshotPages {
    static final int PREFIX_BYTES = 128;

    /** "ZKBLOCKS", in a field of the table header that MapDB leaves zero. */
    private static final long MARK = 0x5a4b_424c_4f43_4b53L;

    private static final int MARK_OFFSET = 40;
    private static final long TABLE_MAGIC = 0x4a0aL << 48;
    private static final int TABLE_SIZE_OFFSET = 16;
    private static final int TABLE_HEADER_BYTES = 64;

    /** Marks the last byte of a packed (variable-length) integer of MapDB. Those written here have one byte. */
    private static final int PACKED = 0x80;

    private SnapshotPages() {}

    /** Returns whether a file of at least one page has this container. */
    static boolean isUsedBy(DiskVolume volume) {
        return volume.getLong(MARK_OFFSET) == MARK;
    }

    /** Writes the stream. Not thread-safe. */
    static final class Writer {
        private final DiskVolume volume;
        private final byte[] header;
        private final ByteBuffer page = ByteBuffer.allocateDirect(PAGE_BYTES);
        private final ByteBuffer lengths = ByteBuffer.allocate(2 * Integer.BYTES);
        private long pages;

        /** @param header the header block, for the prefixes */
        Writer(DiskVolume volume, byte[] header) {
            this.volume = volume;
            this.header = header;
            page.putLong(0, TABLE_MAGIC)
                    .putLong((int) SnapshotLayout.TABLE_PAGE_BYTES_OFFSET, PAGE_BYTES)
                    .putLong(MARK_OFFSET, MARK);
            beginPage(TABLE_HEADER_BYTES);
        }

        /** Writes the rest of the prefix, from an offset in the page. The class comment shows the layout. */
        private void beginPage(int start) {
            int keys = start + 4 * Integer.BYTES; // after the node count and three offsets
            int values = keys + Byte.BYTES + Long.BYTES; // after the key count and the key
            // The value count and the packed length add two bytes to the header block.
            page.clear().position(start);
            page.putInt(1).putInt(keys).putInt(values).putInt(values + 2 + header.length);
            page.put((byte) (PACKED | 1)).putLong(pages);
            page.put((byte) (PACKED | 1)).put((byte) (PACKED | header.length)).put(header);
            page.put(new byte[PREFIX_BYTES - page.position()]);
        }

        /** Appends a block that consists of two parts, and leaves their positions unchanged. */
        void put(ByteBuffer start, ByteBuffer rest) {
            int length = start.remaining() + rest.remaining();
            append(lengths.clear().putInt(length).putInt(~length).flip());
            append(start);
            append(rest);
        }

        private void append(ByteBuffer bytes) {
            for (int at = bytes.position(); at < bytes.limit(); ) {
                if (!page.hasRemaining()) {
                    volume.putData(pages++ * PAGE_BYTES, page.flip());
                    beginPage(0);
                }
                int count = Math.min(bytes.limit() - at, page.remaining());
                page.put(page.position(), bytes, at, count).position(page.position() + count);
                at += count;
            }
        }

        /** Writes the last page and the counts in the table header, then syncs. */
        void finish() {
            append(ByteBuffer.allocate(lengths.capacity()));
            page.put(new byte[page.remaining()]);
            volume.putData(pages * PAGE_BYTES, page.flip());
            // The table's size is its number of entries, one for each page. Its page count excludes the first page.
            volume.putLong(TABLE_SIZE_OFFSET, pages + 1);
            volume.putLong(SnapshotLayout.TABLE_PAGE_COUNT_OFFSET, pages);
            volume.sync();
        }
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
