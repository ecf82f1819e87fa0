package io.zookit.storage.mapdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.RealDisk;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each record fills one segment. */
final class NeededSegmentsTest {
    @TempDir
    Path directory;

    private Path folder;
    private Storage storage;

    @BeforeEach
    void logFourSegments() {
        folder = directory.resolve(MapdbStorage.DIRECTORY);
        open();
        append(1, 2, 3, 4);
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private void open() {
        DiskCalls disk = new NeededSegments(new RealDisk(false), folder, folder);
        storage = Storages.inDirectory(directory, disk);
        storage.open();
    }

    private void append(long... zxids) {
        for (long zxid : zxids) {
            storage.log().append(zxid, new byte[40_000]);
            storage.log().sync();
        }
    }

    private void snapshot(long zxid) {
        try (SnapshotWriter writer = storage.snapshots().write(zxid)) {
            writer.end(null);
        }
    }

    private void deleteLogs(long... zxids) throws IOException {
        for (long zxid : zxids) {
            Files.delete(folder.resolve(FileNames.of(FileNames.LOG, zxid)));
        }
    }

    private List<Long> links() {
        return FileNames.zxids(new RealDisk(false), folder, "needed.");
    }

    private static List<Long> records(Storage open) {
        List<Long> zxids = new ArrayList<>();
        try (LogReader reader = open.log().read(0)) {
            while (reader.next()) {
                zxids.add(reader.zxid());
            }
        }
        return zxids;
    }

    private List<Long> recordsAfterRestart() {
        close();
        open();
        return records(storage);
    }

    @Test
    void aJobThatKeepsOnlyTheNewestLogFileCostsNoRecord() throws IOException {
        deleteLogs(1, 2, 3);
        assertEquals(List.of(1L, 2L, 3L, 4L), records(storage));
        try (Storage view = storage.readOnlyView().orElseThrow()) {
            view.open();
            assertEquals(List.of(1L, 2L, 3L, 4L), records(view));
        }
        append(5);
        deleteLogs(4);
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), recordsAfterRestart());
        assertEquals(5, storage.archive().orElseThrow().segments().size());
    }

    @Test
    void aSnapshotReleasesTheSegmentsThatItCovers() throws IOException {
        deleteLogs(1, 2, 3);
        snapshot(2);
        assertEquals(List.of(3L), links());
        assertEquals(List.of(3L, 4L), recordsAfterRestart());
        snapshot(4);
        append(5);
        assertEquals(List.of(), links());
    }

    @Test
    void theNewestSnapshotStaysAmongTheNewestFiles() throws IOException {
        snapshot(2);
        Path snapshot = folder.resolve(FileNames.of(FileNames.SNAPSHOT, 2));
        Files.setLastModifiedTime(snapshot, FileTime.fromMillis(0));
        append(5);
        assertTrue(snapshot.toFile().lastModified()
                >= folder.resolve(FileNames.of(FileNames.LOG, 4)).toFile().lastModified());
    }

    @Test
    void aTruncationCanEndInAPurgedSegment() throws IOException {
        deleteLogs(1, 2, 3);
        storage.log().truncateAfter(2);
        assertEquals(List.of(1L, 2L), recordsAfterRestart());
        storage.log().truncateAfter(0);
        assertEquals(List.of(), links());
    }

    @Test
    void aRetiredLogLeavesNoLinks() throws IOException {
        deleteLogs(1, 2);
        storage.log().retire(4, 9);
        assertEquals(List.of(), links());
        assertEquals(List.of(), recordsAfterRestart());
    }

    @Test
    void linksNeverBringBackTheEndOfTheLog() throws IOException {
        deleteLogs(2, 3, 4);
        assertEquals(List.of(1L), recordsAfterRestart());
        append(0x100000001L);
        assertEquals(List.of(1L, 0x100000001L), recordsAfterRestart());
    }
}
