package io.zookit.storagehost.framed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.storagehost.MemoryByteStorage;
import io.zookit.storagehost.SampleSnapshot;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.LongStream;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FramedSnapshotsTest {
    private final MemoryByteStorage bytes = new MemoryByteStorage();
    private final Storage storage = bytes.openFramed();
    private final SnapshotStore snapshots = storage.snapshots();

    private List<String> blobs() {
        return bytes.names().stream()
                .filter(name -> name.startsWith("snapshot."))
                .toList();
    }

    @Test
    void snapshotsAreListedNewestFirstAndReadAsWritten() {
        LongStream.of(9, 16, 2).forEach(zxid -> SampleSnapshot.write(storage, zxid));
        SnapshotStore restarted = bytes.openFramed().snapshots();
        assertEquals(List.of(16L, 9L, 2L), restarted.zxids());
        restarted.zxids().forEach(zxid -> SampleSnapshot.assertIn(restarted, zxid));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnfinishedSnapshotIsInvisibleAndIsDeleted(boolean killed) {
        SampleSnapshot.write(storage, 1);
        SnapshotWriter writer = snapshots.write(2);
        SampleSnapshot.writeContent(writer, 2);
        assertEquals(2, blobs().size());
        assertEquals(List.of(1L), snapshots.zxids());

        if (killed) {
            bytes.openFramed();
        } else {
            writer.close();
        }
        assertEquals(1, blobs().size());
        SampleSnapshot.assertIn(snapshots, 1);
    }

    @Test
    void anUnfinishedSnapshotThatCannotBeDeletedPreventsNeitherARestartNorTheNextSnapshot() {
        SampleSnapshot.write(storage, 1);
        SnapshotWriter writer = snapshots.write(2);
        SampleSnapshot.writeContent(writer, 2);
        bytes.failPurges(new ZipException("bad page"));
        writer.close();

        Storage restarted = bytes.openFramed();
        assertEquals(List.of(1L), restarted.snapshots().zxids());

        SampleSnapshot.write(restarted, 3);
        bytes.failPurges(null);
        restarted.inventory().orElseThrow().reclaimSpace();
        assertEquals(List.of(3L, 1L), restarted.snapshots().zxids());
        assertEquals(2, blobs().size());
    }

    @Test
    void aNewSnapshotReplacesACorruptOneWithTheSameZxid() {
        SampleSnapshot.write(storage, 1);
        bytes.damage(SampleSnapshot.lastData(1));
        assertThrows(CorruptStorageException.class, () -> SampleSnapshot.assertIn(snapshots, 1));

        SampleSnapshot.write(storage, 1);
        SampleSnapshot.assertIn(snapshots, 1);
        assertEquals(1, blobs().size());
    }

    @Test
    void aSnapshotThatLacksItsLastFramesIsCorrupt() {
        SampleSnapshot.write(storage, 1);
        String name = blobs().get(0);
        bytes.truncate(
                name, Frame.HEADER_BYTES + ByteBuffer.wrap(bytes.read(name, 0)).getInt(Frame.LENGTH_AT));
        assertThrows(CorruptStorageException.class, () -> SampleSnapshot.assertIn(snapshots, 1));
    }

    @Test
    void aCorruptSnapshotDoesNotCountAsRetained() {
        LongStream.rangeClosed(1, 4).forEach(zxid -> SampleSnapshot.write(storage, zxid));
        bytes.damage(SampleSnapshot.lastData(4));
        assertEquals(2, snapshots.retain(2));
        assertEquals(List.of(4L, 3L, 2L), snapshots.zxids());
    }

    @Test
    void deleteAfterKeepsTheSnapshotOfItsZxid() {
        LongStream.rangeClosed(1, 3).forEach(zxid -> SampleSnapshot.write(storage, zxid));
        assertTrue(snapshots.deleteAfter(2));
        assertEquals(List.of(2L, 1L), snapshots.zxids());
    }
}
