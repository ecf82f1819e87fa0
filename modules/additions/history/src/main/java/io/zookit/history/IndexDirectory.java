package io.zookit.history;

import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.spi.storage.SortedTables;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageArchive.Segment;
import io.zookit.spi.storage.StorageArchive.SegmentReader;
import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Manages the directory of log indexes, which has one index file for each complete transaction log file. The indexes
 * are only a cache: a missing, corrupt or outdated index is rebuilt, and if rebuilding fails, the query scans the log
 * file instead. Several processes may use the directory at once. Not thread-safe.
 */
public final class IndexDirectory {
    /** The name of the directory below {@code dataDir}. */
    public static final String NAME = HistoryJobs.INDEX_DIRECTORY;

    private static final String PREFIX = "index.";
    private static final String UNFINISHED = ".tmp";

    /**
     * The free disk space below which no index is written, so that indexes do not use up space that the server needs.
     */
    private static final long FREE_BYTES_MIN = 256L << 20;

    private final Path directory;
    private final SortedTables tables;
    private final Consumer<Path> created;
    private @Nullable String failure;

    /**
     * Creates the object without accessing the disk.
     *
     * @param created called with the directory and each file after it was created, for example to change its owner
     */
    public IndexDirectory(Path directory, SortedTables tables, Consumer<Path> created) {
        this.directory = directory;
        this.tables = tables;
        this.created = created;
    }

    /** Returns the reason why no more indexes are written, if there is one. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Returns the index of a closed segment, building it if necessary, or {@code null} if the segment must be scanned. */
    @Nullable
    SegmentIndex open(StorageArchive archive, Segment segment, Runnable checkpoint) {
        SegmentIndex index = existing(segment);
        if (index != null || failure != null) {
            return index;
        }
        try {
            return build(archive, segment, checkpoint) ? existing(segment) : null;
        } catch (IOException | StorageException unwritable) {
            failure = "Cannot write an index in " + directory + ": " + unwritable;
            return null;
        }
    }

    private @Nullable SegmentIndex existing(Segment segment) {
        try {
            return SegmentIndex.of(tables.open(directory.resolve(name(segment))), segment.fingerprint());
        } catch (StorageException missingOrCorrupt) {
            return null;
        }
    }

    private boolean build(StorageArchive archive, Segment segment, Runnable checkpoint) throws IOException {
        if (!Files.isDirectory(directory)) {
            created.accept(Files.createDirectories(directory));
        }
        // A volume that reports no size has an unknown amount of free space.
        if (directory.toFile().getTotalSpace() > 0 && directory.toFile().getUsableSpace() < FREE_BYTES_MIN) {
            throw new IOException("less than " + (FREE_BYTES_MIN >> 20) + " MiB are free");
        }
        // Only the owner can read a temporary file. That is intended, because an index lists paths.
        Path unfinished = Files.createTempFile(directory, name(segment) + ".", UNFINISHED);
        try {
            try (SegmentReader reader = archive.read(segment).orElse(null);
                    SortedTables.Writer table = tables.create(unfinished)) {
                if (reader == null || !new IndexWriter(reader, table).write(segment.fingerprint(), checkpoint)) {
                    return false;
                }
            }
            created.accept(unfinished);
            Files.move(unfinished, directory.resolve(name(segment)), StandardCopyOption.ATOMIC_MOVE);
            return true;
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    /** Deletes the index files of all segments that are not in the list. */
    public void retain(List<Segment> segments) {
        if (!Files.isDirectory(directory)) {
            return;
        }
        Set<String> names = segments.stream().map(IndexDirectory::name).collect(Collectors.toSet());
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, PREFIX + "*")) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                int suffix = name.indexOf('.', PREFIX.length());
                if (!names.contains(suffix < 0 ? name : name.substring(0, suffix))) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException unwritable) {
            failure = "Cannot delete outdated indexes in " + directory + ": " + unwritable;
        }
    }

    private static String name(Segment segment) {
        return PREFIX + HexFormat.of().toHexDigits(segment.firstZxid());
    }
}
