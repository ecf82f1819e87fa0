package io.zookit.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.storage.SnapshotWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which log files are purged with the deleted snapshots. */
class PurgedFilesTest {
    private static final int KEPT = 3;
    private static final int STEP = 10;

    @TempDir
    Path directory;

    /** Snapshots without content. */
    private static final class Snapshots extends SnapshotsOnDisk {
        private final Set<Long> there = new HashSet<>();
        private final Set<Long> damaged = new HashSet<>();

        @Override
        public List<Long> zxids() {
            return there.stream().sorted(Comparator.reverseOrder()).toList();
        }

        @Override
        protected SnapshotWriter writeFile(long zxid, Runnable whenOver) {
            throw new AssertionError("a purge writes nothing");
        }

        @Override
        protected void readFile(long zxid, SnapshotSink sink) {
            if (damaged.contains(zxid)) {
                throw new CorruptStorageException("snapshot " + zxid + " is damaged");
            }
            sink.end(null);
        }

        @Override
        protected void deleteFiles(long zxid) {
            there.remove(zxid);
        }
    }

    private final Snapshots snapshots = new Snapshots();

    /** Writes a snapshot after every tenth transaction, and one log file between two snapshots. */
    private void write(int count) throws IOException {
        for (long zxid = STEP; zxid <= (long) count * STEP; zxid += STEP) {
            snapshots.there.add(zxid);
        }
        for (long first = 1; first <= (long) count * STEP + 1; first += STEP) {
            Files.createFile(directory.resolve("log." + first));
        }
    }

    /** Purges, and returns the first zxid of each remaining log file. */
    private List<Long> purge() throws IOException {
        NavigableMap<Long, Path> log = new TreeMap<>();
        for (long first : logFiles()) {
            log.put(first, directory.resolve("log." + first));
        }
        new PurgedFiles(snapshots, log).purge(new RealDisk(false), KEPT);
        return logFiles();
    }

    private List<Long> logFiles() throws IOException {
        List<Long> firsts = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            files.forEach(file ->
                    firsts.add(Long.parseLong(file.getFileName().toString().substring("log.".length()))));
        }
        firsts.sort(null);
        return firsts;
    }

    @Test
    void theLogBeforeTheOldestSnapshotThatStaysIsDeleted() throws IOException {
        write(5);
        assertEquals(List.of(31L, 41L, 51L), purge());
        assertEquals(List.of(50L, 40L, 30L), snapshots.zxids());
    }

    /** If the only snapshot becomes corrupt, the next startup needs the whole log. */
    @Test
    void wholeLogIsKeptBelowTheSnapshotRetainCount() throws IOException {
        write(2);
        assertEquals(List.of(1L, 11L, 21L), purge());
        assertEquals(List.of(20L, 10L), snapshots.zxids());
    }

    @Test
    void aDamagedSnapshotDoesNotCount() throws IOException {
        write(4);
        snapshots.damaged.addAll(List.of(20L, 40L));
        assertEquals(List.of(1L, 11L, 21L, 31L, 41L), purge());
        assertEquals(List.of(40L, 30L, 20L, 10L), snapshots.zxids());
    }
}
