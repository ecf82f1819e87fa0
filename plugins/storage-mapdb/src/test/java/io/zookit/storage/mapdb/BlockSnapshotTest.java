package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.SimulatedDiskFixture;
import io.zookit.tck.SnapshotStoreContract;
import io.zookit.tck.StorageFixture;
import io.zookit.wire.BlockEncoder;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mapdb.Serializer;
import org.mapdb.SortedTableMap;

/** The contract and the container of snapshot format 2. */
@Tag("slow")
final class BlockSnapshotTest extends SnapshotStoreContract {
    private static final Path FILE = Storages.snapshotFile(5);

    private final SimulatedDisk disk = new SimulatedDisk();
    private long loggedZxid;
    private final SnapshotStore store =
            new SnapshotFiles(disk, FILE.getParent(), () -> SnapshotFormat.BLOCKS, () -> loggedZxid, Thread::new);

    BlockSnapshotTest() {
        Storages.openOn(disk).close();
    }

    @Override
    protected StorageFixture newStorage() {
        return new SimulatedDiskFixture(Storages::withBlocks);
    }

    record Sink(boolean acceptsBlocks, List<ByteBuffer> blocks) implements SnapshotSink {
        @Override
        public void session(long id, int timeoutMillis) {}

        @Override
        public void node(String path, ByteBuffer data, List<Acl> acl, PersistedStat stat) {}

        @Override
        public void block(ByteBuffer block) {
            blocks.add(ByteBuffer.allocate(block.remaining()).put(block).flip());
        }

        @Override
        public void end(Long digest) {}
    }

    private void write(List<ByteBuffer> blocks) {
        try (SnapshotWriter writer = store.write(5)) {
            writer.session(1, 4_000);
            blocks.forEach(writer::block);
            writer.end(7L);
        }
    }

    private List<ByteBuffer> read(boolean asBlocks) {
        Sink sink = new Sink(asBlocks, new ArrayList<>());
        store.read(5, sink);
        return sink.blocks();
    }

    @Test
    void aPageMayEndAtAnyByteOfTheStream() {
        byte[] noise = new byte[SnapshotLayout.PAGE_BYTES + 10];
        new Random(1).nextBytes(noise);
        for (int length = noise.length - 320; length < noise.length; length++) {
            List<ByteBuffer> blocks = List.of(ByteBuffer.wrap(noise, 1, length), ByteBuffer.wrap(noise, 2, 3));
            write(blocks);
            assertEquals(blocks, read(true));
        }
    }

    @Test
    void eachMegabyteIsForcedUnlessTheSnapshotIsAheadOfTheLog() {
        List<ByteBuffer> blocks = Collections.nCopies(4, ByteBuffer.allocate(1 << 20));
        int before = disk.forces();
        write(blocks);
        assertEquals(before + 1, disk.forces(), "only the final force");
        loggedZxid = 5;
        write(blocks);
        assertEquals(before + 6, disk.forces(), "four more for the megabytes, and the final one");
    }

    @Test
    void aFailedBackgroundSyncFailsTheSnapshot() {
        List<ByteBuffer> blocks = Collections.nCopies(17, ByteBuffer.allocate(1 << 20));
        for (int failingSync : new int[] {1, 2}) {
            AtomicInteger syncs = new AtomicInteger();
            SnapshotStore flaky = new SnapshotFiles(
                    disk,
                    FILE.getParent(),
                    () -> SnapshotFormat.BLOCKS,
                    () -> 0,
                    sync -> new Thread(() -> {
                        // Only this call fails, as on Linux, where the next fsync succeeds without the lost data.
                        synchronized (disk) {
                            if (syncs.incrementAndGet() == failingSync) {
                                disk.failFrom(0);
                            }
                            sync.run();
                            disk.heal();
                        }
                    }));
            try (SnapshotWriter writer = flaky.write(5)) {
                assertThrows(StorageException.class, () -> {
                    blocks.forEach(writer::block);
                    writer.end(7L);
                });
            }
            assertEquals(List.of(), store.zxids());
        }
        write(blocks);
        assertEquals(blocks, read(true));
    }

    @Test
    void aReaderOfFormat1FindsTheVersion() {
        write(List.of(ByteBuffer.allocate(600_000)));
        DiskVolume volume = DiskVolume.open(disk, FILE, DiskCalls.Access.READ);
        ByteBuffer header = ByteBuffer.wrap(SortedTableMap.open(volume, Serializer.LONG, new BlockSerializer())
                .valueIterator()
                .next());
        assertEquals(SnapshotLayout.crc(new CRC32C(), 5, header), header.getInt(0));
        assertEquals(2, header.getInt(SnapshotLayout.BLOCK_HEADER_BYTES));
    }

    @Test
    void verificationChecksOnlyChecksumsAndCanBeAborted() {
        write(List.of(ByteBuffer.allocate(10)));
        assertThrows(CorruptStorageException.class, () -> read(false));
        assertTrue(SnapshotStore.verify(store, 5, () -> {}).isEmpty());
        assertThrows(
                CancellationException.class,
                () -> SnapshotStore.verify(store, 5, () -> {
                    throw new CancellationException();
                }));
    }

    @Test
    void aMissingLastPageIsDetectedEvenIfThePageCountMatches() {
        write(List.of(ByteBuffer.allocate(300_000)));
        byte[] first = Arrays.copyOf(disk.content(FILE), SnapshotLayout.PAGE_BYTES);
        disk.content(
                FILE,
                ByteBuffer.wrap(first)
                        .putLong((int) SnapshotLayout.TABLE_PAGE_COUNT_OFFSET, 0)
                        .array());
        assertThrows(CorruptStorageException.class, () -> read(true));
    }

    /** The footer covers the checksums of all blocks, so it reveals each change that the parser has accepted. */
    @Test
    void changedBlocksWithValidChecksumsAreCorrupt() {
        BlockEncoder encoder = new BlockEncoder(0, block -> write(List.of(block)));
        encoder.node("/a/b", ByteBuffer.allocate(3), Acl.READ_UNSAFE, new PersistedStat(1, 2, 3, 4, 5, 6, 7, 8, 9));
        encoder.flush();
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
                    assertThrows(
                            CorruptStorageException.class, () -> read(false), number + " at " + offset + " ^ " + mask);
                }
            }
        }
    }

    @Test
    void aDirectoryKeepsItsFormatUntilTheSettingChangesIt() {
        List<Boolean> usesBlocks = new ArrayList<>();
        for (SnapshotFormat setting : Arrays.asList(null, SnapshotFormat.BLOCKS, null, SnapshotFormat.RECORDS, null)) {
            try (Storage storage = Storages.with(disk, Storages.OPTIONS, setting)) {
                storage.open();
                try (SnapshotWriter writer = storage.snapshots().write(usesBlocks.size())) {
                    usesBlocks.add(writer.acceptsBlocks());
                    writer.end(null);
                }
            }
        }
        assertEquals(List.of(false, true, true, false, false), usesBlocks);
    }
}
