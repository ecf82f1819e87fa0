package io.zookit.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.spi.ServerClock;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Contract test for a {@link SnapshotStore}: a snapshot is either complete and unchanged, or absent. */
public abstract class SnapshotStoreContract extends StorageContract {
    /** The timestamp resolution of the coarsest file systems. */
    private static final long FILE_TIME_MILLIS = 2_000;

    private static final byte[] MARKED = LogRecords.record(4711, 64);

    /** Constructor for subclasses. */
    protected SnapshotStoreContract() {}

    private SnapshotStore snapshots() {
        return storage().snapshots();
    }

    private SnapshotWriter writer(long zxid) {
        return BlockEncodingWriter.of(snapshots().write(zxid));
    }

    private void write(long zxid, int nodes) {
        try (SnapshotWriter writer = writer(zxid)) {
            WrittenSnapshot.writeRandom(zxid, nodes, writer);
        }
    }

    private void assertReadable(long zxid, int nodes) {
        WrittenSnapshot expected = new WrittenSnapshot();
        WrittenSnapshot.writeRandom(zxid, nodes, expected);
        assertEquals(expected.calls(), read(zxid).calls());
    }

    private WrittenSnapshot read(long zxid) {
        WrittenSnapshot found = new WrittenSnapshot();
        snapshots().read(zxid, found);
        return found;
    }

    @Test
    @Remedy("Without snapshots, return an empty zxids() and 0 from retain(), and throw StorageException from read().")
    void aNewStoreHasNoSnapshots() {
        assertEquals(List.of(), snapshots().zxids());
        assertEquals(0, snapshots().retain(3));
        assertThrows(StorageException.class, () -> read(1));
    }

    @Test
    @Remedy("In read(), repeat exactly the calls that the writer received, in order, also after open().")
    void aSnapshotIsReadAsItWasWritten() {
        write(7, 500);
        assertReadable(7, 500);
        fixture().reopen();
        assertReadable(7, 500);
    }

    @Test
    @Remedy("Implement the writer's node() even if acceptsBlocks() returns true.")
    void singleZnodesAreAcceptedEvenIfBlocksAre() {
        try (SnapshotWriter writer = snapshots().write(7)) {
            WrittenSnapshot.writeRandom(7, 500, writer);
        }
        assertReadable(7, 500);
    }

    /** Applies only to a store that accepts blocks. */
    @Test
    @Remedy("Store each block that the writer receives unchanged, or return false from acceptsBlocks().")
    void blocksCanBeCopiedWithoutDecoding() {
        write(7, 2_000);
        try (SnapshotWriter writer = snapshots().write(8)) {
            if (!writer.acceptsBlocks()) {
                return;
            }
            snapshots().read(7, writer);
        }
        assertEquals(read(7).calls(), read(8).calls());
    }

    @Test
    @Remedy("Write out all buffers in end(), and read records that span two buffers.")
    void aLargeSnapshotIsReadAsItWasWritten() {
        write(8, 20_000);
        fixture().reopen();
        assertReadable(8, 20_000);
    }

    /** Checks the completion time of a snapshot. A storage may report -1 instead, as older storage plugins do. */
    @Test
    @Remedy("In completedMillis(), return the wall-clock time of end(), or -1 if it is unknown.")
    void aReportedCompletionTimeIsCorrect() {
        long before = ServerClock.system().wallMillis() - FILE_TIME_MILLIS;
        write(9, 10);
        fixture().reopen();
        long completed = snapshots().completedMillis(9);
        assertTrue(
                completed == -1
                        || (completed >= before
                                && completed <= ServerClock.system().wallMillis() + FILE_TIME_MILLIS),
                () -> "completed at " + completed + ", begun at " + before);
        assertEquals(-1, snapshots().completedMillis(10));
    }

    @Test
    @Remedy("Accept the zxid 0, a snapshot without znodes, and end(null).")
    void anEmptySnapshotIsValid() {
        try (SnapshotWriter writer = writer(0)) {
            writer.end(null);
        }
        WrittenSnapshot expected = new WrittenSnapshot();
        expected.end(null);
        assertEquals(expected.calls(), read(0).calls());
        assertEquals(List.of(0L), snapshots().zxids());
    }

    @Test
    @Remedy("Store the remaining bytes of the buffer, even if they exceed your own buffer or block.")
    void dataOfEverySizeIsKept() {
        int[] sizes = {0, 1, 30_000, 32_000, 32_500, 32_600, 32_700, 33_000, 65_536, 1_000_000, 5, 3_000_000, 1};
        WrittenSnapshot expected = new WrittenSnapshot();
        Random random = new Random(1);
        try (SnapshotWriter writer = writer(5)) {
            for (int size : sizes) {
                ByteBuffer data = ByteBuffer.wrap(LogRecords.record(size, size + 4), 2, size);
                var stat = WrittenSnapshot.stat(random);
                writer.node("/size" + size, data, Acl.READ_UNSAFE, stat);
                expected.node("/size" + size, data, Acl.READ_UNSAFE, stat);
            }
            writer.end(0L);
            expected.end(0L);
        }
        assertEquals(expected.calls(), read(5).calls());
    }

    @Test
    @Remedy("Use 32 bits for the length of a path and the size of an ACL, and accept an empty ACL.")
    void longPathsAndAccessListsAreKept() {
        WrittenSnapshot expected = new WrittenSnapshot();
        Random random = new Random(2);
        Acl[] entries = new Acl[3_000];
        Arrays.setAll(entries, i -> WrittenSnapshot.someAcl(4 * i + 1).get(0));
        try (SnapshotWriter writer = writer(5)) {
            for (List<Acl> acl : List.of(List.<Acl>of(), List.of(entries), Acl.OPEN_UNSAFE, List.of(entries.clone()))) {
                var stat = WrittenSnapshot.stat(random);
                writer.node("/" + "p".repeat(100_000), null, acl, stat);
                expected.node("/" + "p".repeat(100_000), null, acl, stat);
            }
            writer.end(-1L);
            expected.end(-1L);
        }
        assertEquals(expected.calls(), read(5).calls());
    }

    @Test
    @Remedy("Sort zxids() numerically, in descending order.")
    void snapshotsAreListedNewestFirst() {
        write(0x10, 1);
        write(0x2_0000_0001L, 1);
        write(0x9, 1);
        assertEquals(List.of(0x2_0000_0001L, 0x10L, 0x9L), snapshots().zxids());
        fixture().reopen();
        assertEquals(List.of(0x2_0000_0001L, 0x10L, 0x9L), snapshots().zxids());
        assertReadable(0x10, 1);
    }

    @Test
    @Remedy("Publish a snapshot only in end(), and discard it if close() comes first.")
    void anIncompleteSnapshotIsNotVisible() {
        write(1, 10);
        try (SnapshotWriter writer = writer(2)) {
            WrittenSnapshot.writeNodes(new Random(3), 2_000, writer);
            assertEquals(List.of(1L), snapshots().zxids());
            assertReadable(1, 10);
        }
        assertEquals(List.of(1L), snapshots().zxids());
        fixture().reopen();
        assertEquals(List.of(1L), snapshots().zxids());
        write(2, 10);
        assertReadable(2, 10);
    }

    @Test
    @Remedy("In end(), force the snapshot and its name before you return.")
    void aCompleteSnapshotSurvivesACrash() {
        needs(StorageCapability.CRASH);
        for (long zxid = 1; zxid <= 10; zxid++) {
            write(zxid, (int) zxid * 100);
            fixture().crash();
            assertReadable(zxid, (int) zxid * 100);
        }
    }

    @Test
    @Remedy("Publish a snapshot only in end(), and ignore unfinished ones in open().")
    void anIncompleteSnapshotDoesNotSurviveACrash() {
        needs(StorageCapability.CRASH);
        write(1, 10);
        SnapshotWriter writer = writer(2);
        WrittenSnapshot.writeNodes(new Random(3), 5_000, writer);
        fixture().crash();
        assertEquals(List.of(1L), snapshots().zxids());
        assertReadable(1, 10);
    }

    @Test
    @Remedy("In end(), atomically replace an earlier snapshot with the same zxid.")
    void aLaterSnapshotReplacesOneWithTheSameZxid() {
        try (SnapshotWriter writer = writer(6)) {
            WrittenSnapshot.writeRandom(99, 50, writer);
        }
        write(6, 20);
        assertReadable(6, 20);
        fixture().reopen();
        assertReadable(6, 20);
    }

    @Test
    @Remedy("In retain(), keep the newest snapshots, return the oldest kept zxid, and reject a count of 0.")
    void theNewestAreRetained() {
        for (long zxid = 1; zxid <= 6; zxid++) {
            write(zxid * 10, 20);
        }
        assertEquals(10, snapshots().retain(9));
        assertEquals(40, snapshots().retain(3));
        assertEquals(List.of(60L, 50L, 40L), snapshots().zxids());
        fixture().reopen();
        assertEquals(List.of(60L, 50L, 40L), snapshots().zxids());
        assertEquals(60, snapshots().retain(1));
        assertReadable(60, 20);
        assertThrows(RuntimeException.class, () -> snapshots().retain(0));
    }

    @Test
    @Remedy("In deleteAfter(), return true if no newer snapshot remains, and otherwise change nothing.")
    void deleteAfterRemovesNewerSnapshotsOrChangesNothing() {
        for (long zxid = 10; zxid <= 30; zxid += 10) {
            write(zxid, 20);
        }
        assertTrue(snapshots().deleteAfter(30));
        List<Long> left = snapshots().deleteAfter(10) ? List.of(10L) : List.of(30L, 20L, 10L);
        assertEquals(left, snapshots().zxids());
        fixture().reopen();
        assertEquals(left, snapshots().zxids());
        assertReadable(10, 20);
    }

    @Test
    @Remedy("Throw StorageException from the writer's failed call, and leave the other snapshots unchanged.")
    void aFailedWriteIsReportedAndLeavesTheOldSnapshot() {
        needs(StorageCapability.FAIL_WRITES);
        needs(StorageCapability.CRASH);
        write(1, 10);
        fixture().failWrites();
        assertThrows(StorageException.class, () -> write(2, 1_000));
        fixture().crash();
        assertEquals(List.of(1L), snapshots().zxids());
        assertReadable(1, 10);
    }

    @Test
    @Remedy("Verify a checksum in read(), and throw CorruptStorageException.")
    void aDamagedSnapshotIsNotServed() {
        needs(StorageCapability.DAMAGE);
        writeMarked(1);
        fixture().damage(MARKED);
        assertThrows(CorruptStorageException.class, () -> read(1));
        fixture().reopen();
        assertThrows(CorruptStorageException.class, () -> read(1));
    }

    @Test
    @Remedy("In retain(), verify each snapshot before you count it.")
    void aDamagedSnapshotDoesNotCountAsRetained() {
        needs(StorageCapability.DAMAGE);
        write(1, 10);
        write(2, 10);
        writeMarked(3);
        fixture().reopen();
        fixture().damage(MARKED);
        assertEquals(1, snapshots().retain(2));
        assertReadable(1, 10);
        assertReadable(2, 10);
        assertTrue(snapshots().retain(1) < 3, "the corrupt snapshot was counted");
        assertReadable(2, 10);
    }

    private void writeMarked(long zxid) {
        try (SnapshotWriter writer = writer(zxid)) {
            Random random = new Random(zxid);
            WrittenSnapshot.writeNodes(random, 500, writer);
            writer.node("/marked", ByteBuffer.wrap(MARKED), Acl.OPEN_UNSAFE, WrittenSnapshot.stat(random));
            WrittenSnapshot.writeNodes(random, 500, writer);
            writer.end(null);
        }
    }
}
