package io.zookit.cli;

import io.zookit.config.Problem;
import io.zookit.kernel.StoredData;
import io.zookit.server.ServerHeap;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.tree.HeapLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares a server's stored data with {@code limits.dataBytes}. The data is loaded from a temporary directory that
 * holds a link to the newest snapshot and copies of the later logs. The original files are not modified, so the server
 * may be running.
 */
final class DataLimitCheck {
    /** The percentage of the limit from which the server logs a warning. */
    private static final int WARNING_PERCENT = 80;

    private static final String REMEDY = " Increase the heap (ZK_SERVER_HEAP or -Xmx) or delete znodes.";

    private DataLimitCheck() {}

    /** Returns a warning if the data is near or above the limit, or a note if it cannot be read. */
    static Optional<Problem> run(DataLocation place, ServerHeap heap, Main tools) {
        long limit = heap.dataLimitBytes(place.config());
        try {
            List<Path> files = limit == 0 ? List.of() : place.files();
            if (files.isEmpty()) {
                return Optional.empty();
            }
            return finding(measure(place.storage(), files, heap, tools), limit, heap);
        } catch (IOException | StorageException | ToolException unreadable) {
            return Optional.of(new Problem(
                    Problem.Severity.NOTE,
                    "the data was not compared with limits.dataBytes: " + unreadable.getMessage()));
        } catch (OutOfMemoryError tooLarge) {
            // The tool has the same heap size as the server, so the server would run out of memory too. It is safe to
            // continue, because the partly loaded tree is no longer referenced.
            return Optional.of(
                    Problem.warning("the data does not fit into a heap of " + heap.maxBytes() + " bytes." + REMEDY));
        }
    }

    private static Optional<Problem> finding(long used, long limit, ServerHeap heap) {
        if (used < limit / 100 * WARNING_PERCENT) {
            return Optional.empty();
        }
        return Optional.of(
                Problem.warning("the data takes " + used + " bytes of heap, " + (used > limit ? "above" : "close to")
                        + " the limit of " + limit + " bytes (limits.dataBytes, with a heap of " + heap.maxBytes()
                        + " bytes). Above the limit, the server starts but refuses writes that add data." + REMEDY));
    }

    private static long measure(String storage, List<Path> files, ServerHeap heap, Main tools) throws IOException {
        Path directory = Files.createTempDirectory("zookit-check");
        try {
            Optional<Path> snapshot = newest(files, "snapshot", Long.MAX_VALUE);
            long firstLogZxid = snapshot.flatMap(file -> newest(files, "log", StoredData.zxidOf(file)))
                    .map(StoredData::zxidOf)
                    .orElse(0L);
            if (snapshot.isPresent()) {
                Files.createSymbolicLink(
                        counterpart(snapshot.get(), directory), snapshot.get().toRealPath());
            }
            for (Path file : files) {
                if (is(file, "log") && StoredData.zxidOf(file) >= firstLogZxid) {
                    // Copy log files instead of linking them, because opening the storage truncates an incomplete last
                    // write.
                    Files.copy(file, counterpart(file, directory));
                }
            }
            try (Storage copy =
                    DataLocation.parse(storage + ":" + directory, tools).load(tools)) {
                copy.open();
                return StoredState.of(copy)
                        .tree()
                        .heapBytes(new HeapLayout(heap.compressedReferences(), heap.regionBytes()));
            }
        } finally {
            try (Stream<Path> copies = Files.walk(directory)) {
                for (Path copy : copies.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(copy);
                }
            }
        }
    }

    private static Optional<Path> newest(List<Path> files, String kind, long zxidMax) {
        return files.stream()
                .filter(file -> is(file, kind) && StoredData.zxidOf(file) <= zxidMax)
                .max(Comparator.comparingLong(StoredData::zxidOf));
    }

    private static boolean is(Path file, String kind) {
        return String.valueOf(file.getFileName()).startsWith(kind);
    }

    /**
     * Returns the path for a file's copy or link in the temporary directory, in a subdirectory named after the file's
     * parent.
     */
    private static Path counterpart(Path file, Path directory) throws IOException {
        int names = file.getNameCount();
        return Files.createDirectories(directory.resolve(file.getName(names - 2)))
                .resolve(file.getName(names - 1));
    }
}
