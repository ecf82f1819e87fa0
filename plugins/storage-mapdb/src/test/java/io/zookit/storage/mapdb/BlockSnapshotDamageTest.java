package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.storage.CorruptStorageException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Corruption of snapshots in format 2, which were recorded with the writer of release 1.4.0. */
@Tag("slow")
final class BlockSnapshotDamageTest extends SnapshotDamageTest {
    @BeforeEach
    void loadTwoPages() throws IOException {
        load("large");
    }

    private void load(String name) throws IOException {
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream("/format-2/" + name + ".gz"))) {
            disk.content(FILE, in.readAllBytes());
        }
    }

    @Test
    void aMissingLastPageIsDetectedEvenIfThePageCountMatches() {
        ByteBuffer first = ByteBuffer.wrap(Arrays.copyOf(disk.content(FILE), SnapshotLayout.PAGE_BYTES));
        disk.content(
                FILE,
                first.putLong((int) SnapshotLayout.TABLE_PAGE_COUNT_OFFSET, 0).array());
        assertThrows(CorruptStorageException.class, this::read);
    }

    /** The footer covers the checksums of all blocks, so it reveals each change that the parser has accepted. */
    @Test
    void changedBlocksWithValidChecksumsAreCorrupt() throws IOException {
        load("small");
        assertEquals(3, read().size());
        ByteBuffer file = ByteBuffer.wrap(disk.content(FILE));
        int start = SnapshotPages.PREFIX_BYTES;
        // The sessions and the tree block follow the header.
        for (int number = 1; number <= 2; number++) {
            start += Long.BYTES + file.getInt(start);
            for (int offset = Integer.BYTES; offset < file.getInt(start); offset++) {
                for (int mask : new int[] {1, 2, 3, 4, 5, 7, 0x7f, 0xff}) {
                    byte[] changed = file.array().clone();
                    ByteBuffer block = ByteBuffer.wrap(changed).slice(start + Long.BYTES, file.getInt(start));
                    block.put(offset, (byte) (block.get(offset) ^ mask));
                    block.putInt(0, SnapshotLayout.crc(new CRC32C(), 5, block));
                    disk.content(FILE, changed);
                    assertThrows(CorruptStorageException.class, this::read, number + " at " + offset + " ^ " + mask);
                }
            }
        }
    }
}
