package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.FileOwner;
import io.zookit.cli.common.Progress;
import io.zookit.cli.common.RecoveredState;
import io.zookit.cli.common.ToolContext;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Config;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.DirectorySync;
import io.zookit.spi.storage.SnapshotStore;
import io.zookit.spi.storage.SnapshotWriter;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.storage.Directories;
import io.zookit.storage.StorageAdapters;
import io.zookit.storage.StoredData;
import io.zookit.tree.BrokenSnapshotException;
import io.zookit.wire.StoredValue;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;

/**
 * Rewrites the snapshots of a {@code mapdb} storage in another format, and keeps the log. Each copy is read back and
 * compared before it atomically replaces the original, so the data is usable after an interruption.
 */
record SnapshotConversion(ToolContext context, DataLocation place, String format, PrintWriter out) {
    /** The name of the setting, and of the value in which the storage keeps the format of its directory. */
    static final String FORMAT = StoredValue.SNAPSHOT_FORMAT_KEY;

    private static final String STORAGE = "mapdb";
    private static final String KEY = "storage." + STORAGE + "." + FORMAT;

    /**
     * Returns a location whose new snapshots have a format.
     *
     * @throws ToolException if its storage or its configuration rules the format out
     */
    static DataLocation withFormat(DataLocation place, String format) {
        if (!place.storage().equals(STORAGE)) {
            throw new ToolException(
                    "--snapshot-format requires the storage engine mapdb, not " + place.storage(), ExitCodes.INVALID);
        }
        place.config()
                .entry(KEY)
                .filter(entry -> !entry.value().isEmpty() && !entry.value().equalsIgnoreCase(format))
                .ifPresent(entry -> {
                    throw new ToolException(
                            entry.shown(true) + " would undo the conversion. Change or remove the key first",
                            ExitCodes.INVALID);
                });
        return new DataLocation(place.text(), place.config().withKeysOf(Config.of(Map.of(KEY, format)), KEY::equals));
    }

    /** Converts the snapshots of the open storage. Returns false if it skipped a corrupt one. */
    boolean run(Storage storage) throws IOException {
        Path directory = place.config().dataDir().resolve("unfinished.convert");
        DataLocation temporary = new DataLocation(
                directory.toString(), StorageAdapters.configuration(place.config(), STORAGE, directory, directory));
        boolean complete = true;
        Directories.delete(directory);
        try (DataLocation.Opened copy = temporary.openEmpty(context)) {
            for (long zxid : storage.snapshots().zxids()) {
                Path original = file(place, zxid);
                try {
                    Conversion.StateSummary sum =
                            write(storage, zxid, copy.storage().snapshots());
                    sum.verify(copy.storage(), zxid);
                    replace(original, file(temporary, zxid));
                    out.println("converted " + original + " to " + format + ": " + sum);
                } catch (CorruptStorageException | UnreadableStorageException | BrokenSnapshotException corrupt) {
                    out.println("skipped " + original + ": " + corrupt.getMessage());
                    complete = false;
                }
                out.flush();
            }
        } catch (OutOfMemoryError tooLarge) {
            throw new ToolException(
                    "the tree does not fit in the tool's heap. Increase the heap, for example with JVMFLAGS=-Xmx4g, and repeat the command");
        } finally {
            Directories.delete(directory);
        }
        storage.values().put(FORMAT, format.getBytes(StandardCharsets.US_ASCII));
        out.println("new snapshots in " + place.config().dataDir() + " will be written as " + format);
        out.flush();
        return complete;
    }

    /** Writes the copy. Only this method references the tree, so the tree can be collected before the copy is read. */
    private Conversion.StateSummary write(Storage source, long zxid, SnapshotStore target) {
        RecoveredState state = RecoveredState.ofSnapshot(source, zxid);
        try (SnapshotWriter writer = target.write(zxid)) {
            state.writeTo(writer, new Progress(out, "znodes written"), state.snapshotHasDigest());
        }
        return Conversion.StateSummary.of(state);
    }

    private static void replace(Path original, Path copy) throws IOException {
        // The retention of the history depends on the time of a snapshot.
        Files.setLastModifiedTime(copy, Files.getLastModifiedTime(original));
        if (original.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(original);
            permissions.retainAll(PosixFilePermissions.fromString("rw-rw----"));
            Files.setPosixFilePermissions(copy, permissions);
        }
        // Closing the storage restores the owner too, but an interrupted command does not get there.
        FileOwner.of(original).ifPresent(owner -> owner.take(copy));
        Files.move(copy, original, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        DirectorySync.force(original.resolveSibling(""), unsupported -> {});
    }

    private static Path file(DataLocation location, long zxid) throws IOException {
        return StoredData.folder(location.config().dataDir(), STORAGE).resolve(String.format("snapshot.%016x", zxid));
    }
}
