package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFile;
import io.zookit.disk.internal.ZxidFiles;
import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.SimulatedDisk;
import io.zookit.tck.SimulatedDiskFixture;
import io.zookit.tck.SnapshotStoreContract;
import io.zookit.tck.StorageFixture;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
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
    private final SimulatedDisk disk = new SimulatedDisk();
    private final Path directory = Storages.snapshotFile(5).getParent();
    private long loggedZxid;
    private final SnapshotStore store = new SnapshotFiles(disk, directory, () -> loggedZxid, Thread::new);

    TableSnapshotTest() {
        Storages.openOn(disk).close();
    }

    @Override
    protected StorageFixture newStorage() {
        return new SimulatedDiskFixture(Storages::on);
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

    private List<ByteBuffer> read(boolean asBlocks) {
        Sink sink = new Sink(asBlocks, new ArrayList<>());
        store.read(5, sink);
        return sink.blocks();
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
        try (Storage storage = Storages.on(new SimulatedDisk())) {
            storage.open();
            for (int length = SnapshotLayout.PAYLOAD_BYTES_MAX - 20;
                    length < SnapshotLayout.BLOCK_BYTES_MAX;
                    length++) {
                List<ByteBuffer> blocks = List.of(
                        ByteBuffer.wrap(noise(length + 1), 1, length),
                        ByteBuffer.wrap(noise(3)),
                        ByteBuffer.wrap(noise(600_000)));
                write(storage.snapshots(), blocks);
                Sink sink = new Sink(true, new ArrayList<>());
                storage.snapshots().read(5, sink);
                assertEquals(blocks, sink.blocks());
            }
        }
    }

    @Test
    void thePaddingOfTheLastPageIsNotWritten() {
        long[] written = {0};
        DiskCalls counting = proxy(DiskCalls.class, (self, method, arguments) -> {
            Object result = method.invoke(disk, arguments);
            return result instanceof DiskFile file ? countingWrites(file, written) : result;
        });
        List<ByteBuffer> blocks = List.of(ByteBuffer.wrap(noise(500)));
        write(new SnapshotFiles(counting, directory, () -> 0, Thread::new), blocks);

        assertTrue(written[0] < 1_000, written[0] + " bytes");
        assertEquals(SnapshotLayout.PAGE_BYTES, disk.content(Storages.snapshotFile(5)).length);
        assertEquals(blocks, read(true));
    }

    private static DiskFile countingWrites(DiskFile file, long[] bytes) {
        return proxy(DiskFile.class, (self, method, arguments) -> {
            if (method.getName().equals("write")) {
                bytes[0] += ((ByteBuffer) arguments[0]).remaining();
            }
            return method.invoke(file, arguments);
        });
    }

    /** Passes on the exceptions of the delegate unchanged. */
    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    try {
                        return handler.invoke(self, method, arguments);
                    } catch (InvocationTargetException failure) {
                        throw failure.getCause();
                    }
                }));
    }

    @Test
    void aPageIsNotReadBeforeItsBlocksAreNeeded() {
        try (Storage storage = Storages.on(disk)) {
            storage.open();
            ByteBuffer block = ByteBuffer.wrap(noise(400_000));
            write(storage.snapshots(), List.of(block, block, block));
            byte[] content = disk.content(Storages.snapshotFile(5));
            Arrays.fill(content, 2 * SnapshotLayout.PAGE_BYTES, content.length, (byte) 0);
            disk.content(Storages.snapshotFile(5), content);

            Sink sink = new Sink(true, new ArrayList<>());
            assertThrows(
                    CorruptStorageException.class, () -> storage.snapshots().read(5, sink));
            assertEquals(List.of(block), sink.blocks());
        }
    }

    @Test
    void eachMegabyteIsForcedUnlessTheSnapshotIsAheadOfTheLog() {
        List<ByteBuffer> blocks = Collections.nCopies(9, ByteBuffer.allocate(1 << 19));
        int before = disk.forces();
        write(store, blocks);
        assertEquals(before + 2, disk.forces(), "only the table and its closing bytes");
        loggedZxid = 5;
        write(store, blocks);
        assertEquals(before + 8, disk.forces(), "four more for the megabytes");
    }

    @Test
    void aFailedBackgroundSyncFailsTheSnapshot() {
        List<ByteBuffer> blocks = Collections.nCopies(17, ByteBuffer.allocate(1 << 20));
        for (int failingSync : new int[] {1, 2}) {
            AtomicInteger syncs = new AtomicInteger();
            SnapshotStore flaky = new SnapshotFiles(
                    disk,
                    directory,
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
        write(store, blocks);
        assertEquals(blocks, read(true));
    }

    @Test
    void verificationChecksOnlyChecksumsAndCanBeAborted() {
        write(store, List.of(ByteBuffer.allocate(10)));
        assertThrows(CorruptStorageException.class, () -> read(false));
        assertTrue(SnapshotStore.verify(store, 5, () -> {}).isEmpty());
        assertThrows(
                CancellationException.class,
                () -> SnapshotStore.verify(store, 5, () -> {
                    throw new CancellationException();
                }));
    }

    @Test
    void mapdbsOwnReaderFindsAllDataOfANewDirectory(@TempDir Path root) throws IOException {
        ByteBuffer data = ByteBuffer.wrap(noise(5_000_000));
        try (Storage storage = PluginUnderTest.create(new MapdbStorageProvider(), Map.of(), root, root)) {
            storage.open();
            write(storage.snapshots(), List.of(data));
        }
        Path file = root.resolve(MapdbStorage.DIRECTORY).resolve(FileNames.of(ZxidFiles.SNAPSHOT, 5));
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

    /** Searches for the largest znode with which the snapshot fits into one page. */
    @Test
    void aSnapshotEndsWithZooKeepersClosingBytesHoweverFullItsLastPageIs() {
        PersistedStat stat = new PersistedStat(1, 2, 3, 4, 5, 6, 7, 8, 9);
        int fits = 0;
        int overflows = 300_000;
        while (overflows - fits > 1) {
            int length = (fits + overflows) / 2;
            try (SnapshotWriter writer = store.write(5)) {
                for (int i = 0; i < 7; i++) {
                    writer.node("/" + i, ByteBuffer.allocate(32_400), Acl.OPEN_UNSAFE, stat);
                }
                writer.node("/", ByteBuffer.allocate(length), Acl.OPEN_UNSAFE, stat);
                writer.end(-1L);
            }
            read(false);
            byte[] file = disk.content(Storages.snapshotFile(5));
            assertArrayEquals(new byte[] {0, 0, 0, 1, '/'}, Arrays.copyOfRange(file, file.length - 5, file.length));
            fits = file.length == SnapshotLayout.PAGE_BYTES ? length : fits;
            overflows = file.length == SnapshotLayout.PAGE_BYTES ? overflows : length;
        }
    }
}
