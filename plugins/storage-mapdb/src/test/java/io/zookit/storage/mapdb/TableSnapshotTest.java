package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.disk.DiskCalls;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.SimulatedDiskFixture;
import io.zookit.tck.SnapshotStoreContract;
import io.zookit.tck.StorageFixture;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mapdb.Serializer;
import org.mapdb.SortedTableMap;
import org.mapdb.volume.FileChannelVol;
import org.mapdb.volume.Volume;

/** The contract and the container of snapshot format 3. */
@Tag("slow")
final class TableSnapshotTest extends SnapshotStoreContract {
    @Override
    protected StorageFixture newStorage() {
        return new SimulatedDiskFixture(TableSnapshotTest::storageOn);
    }

    private static Storage storageOn(DiskCalls disk) {
        return Storages.with(disk, Storages.OPTIONS, SnapshotFormat.TABLE);
    }

    private static void write(SnapshotStore store, List<ByteBuffer> blocks) {
        try (SnapshotWriter writer = store.write(5)) {
            writer.session(1, 4_000);
            blocks.forEach(writer::block);
            writer.end(7L);
        }
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    @Test
    void aValueMayEndAtAnyByteOfTheStream() {
        try (Storage storage = storageOn(new SimulatedDisk())) {
            storage.open();
            for (int length = SnapshotLayout.PAYLOAD_BYTES_MAX - 20;
                    length < SnapshotLayout.BLOCK_BYTES_MAX;
                    length++) {
                List<ByteBuffer> blocks = List.of(
                        ByteBuffer.wrap(noise(length + 1), 1, length),
                        ByteBuffer.wrap(noise(3)),
                        ByteBuffer.wrap(noise(600_000)));
                write(storage.snapshots(), blocks);
                BlockSnapshotTest.Sink sink = new BlockSnapshotTest.Sink(true, new ArrayList<>());
                storage.snapshots().read(5, sink);
                assertEquals(blocks, sink.blocks());
            }
        }
    }

    @Test
    void aPageIsNotReadBeforeItsBlocksAreNeeded() {
        SimulatedDisk disk = new SimulatedDisk();
        try (Storage storage = storageOn(disk)) {
            storage.open();
            ByteBuffer block = ByteBuffer.wrap(noise(400_000));
            write(storage.snapshots(), List.of(block, block, block));
            byte[] content = disk.content(Storages.snapshotFile(5));
            Arrays.fill(content, 2 * SnapshotLayout.PAGE_BYTES, content.length, (byte) 0);
            disk.content(Storages.snapshotFile(5), content);

            BlockSnapshotTest.Sink sink = new BlockSnapshotTest.Sink(true, new ArrayList<>());
            assertThrows(
                    CorruptStorageException.class, () -> storage.snapshots().read(5, sink));
            assertEquals(List.of(block), sink.blocks());
        }
    }

    @Test
    void mapdbsOwnReaderFindsAllDataOfANewDirectory(@TempDir Path directory) throws IOException {
        ByteBuffer data = ByteBuffer.wrap(noise(5_000_000));
        try (Storage storage = PluginUnderTest.create(new MapdbStorageProvider(), Map.of(), directory, directory)) {
            storage.open();
            write(storage.snapshots(), List.of(data));
        }
        Path file = directory.resolve(MapdbStorage.DIRECTORY).resolve(FileNames.of(FileNames.SNAPSHOT, 5));
        ByteBuffer stream = ByteBuffer.allocate(Integer.BYTES + data.remaining());
        try (Volume volume = FileChannelVol.FACTORY.makeVolume(file.toString(), true)) {
            Map<Long, byte[]> table = SortedTableMap.open(volume, Serializer.LONG, Serializer.BYTE_ARRAY);
            int start = SnapshotLayout.BLOCK_HEADER_BYTES;
            assertEquals(3, ByteBuffer.wrap(table.get(0L)).getInt(start));
            for (byte[] value : table.values()) {
                if (value[start - 1] == SnapshotLayout.STREAM) {
                    stream.put(value, start, value.length - start);
                }
            }
        }
        assertEquals(data, stream.flip().position(Integer.BYTES));
        assertEquals(20L * SnapshotLayout.PAGE_BYTES, Files.size(file), "the values must fill the pages");
    }
}
