package io.zookit.cli.common;

import io.zookit.config.Config;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.storage.Directories;
import io.zookit.storage.StorageAdapters;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A temporary copy of a storage's files, which a tool can open without changing the originals. Only the files of the standard
 * storages may be copied while their server runs; see {@link LocalServer}.
 */
public final class StorageCopy {
    /** The part of the data that the caller needs. */
    public enum Scope {
        NEWEST_STATE,
        HISTORY
    }

    private final DataLocation place;
    private final Path directory;

    private StorageCopy(DataLocation place, Path directory) {
        this.place = place;
        this.directory = directory;
    }

    /**
     * Opens a copy, passes it to a function, and deletes it. A storage whose files are unknown is opened in place, which
     * fails while its server runs.
     */
    public static <T> T read(DataLocation place, ToolContext context, Scope scope, Function<Storage, T> reader) {
        if (!place.hasFolder()) {
            try (DataLocation.Opened opened = place.read(context)) {
                return reader.apply(opened.storage());
            }
        }
        try {
            StorageCopy copy = new StorageCopy(place, Files.createTempDirectory("zookit-copy"));
            try {
                return copy.read(context, scope, reader);
            } finally {
                copy.delete();
            }
        } catch (IOException | UncheckedIOException e) {
            throw new ToolException("cannot copy " + place.text() + " to the temporary directory: " + e
                    + ". If the server has just purged that file, retry");
        }
    }

    private <T> T read(ToolContext context, Scope scope, Function<Storage, T> reader) throws IOException {
        String storage = place.storage();
        if (scope == Scope.HISTORY || !StorageOwnership.isStandard(storage.substring(storage.lastIndexOf('+') + 1))) {
            copyAll();
        } else {
            copyNewestState();
        }
        Config config = StorageAdapters.configuration(
                place.config(),
                storage,
                Files.createDirectories(counterpart(place.config().dataDir())),
                Files.createDirectories(counterpart(place.config().dataLogDir())));
        try (Storage copy = new DataLocation(place.text(), config).load(context)) {
            try {
                copy.open();
            } catch (CorruptStorageException | UnreadableStorageException damaged) {
                // A history query reads up to the damage, and reports it.
                if (scope == Scope.NEWEST_STATE || copy.archive().isEmpty()) {
                    throw damaged;
                }
            }
            return reader.apply(copy);
        }
    }

    private void copyAll() throws IOException {
        for (Path path : place.paths()) {
            if (StorageAdapters.isInUse(path)) {
                throw new ToolException(
                        path
                                + " is in use by a server that has no socket for tools; see its log. Use --server, or stop it.");
            }
            try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    Files.copy(file, counterpart(file));
                }
            }
        }
    }

    /** Links the newest snapshot. The later logs are copied, because opening a storage truncates an incomplete write. */
    private void copyNewestState() throws IOException {
        List<Path> files = place.files();
        Optional<Path> snapshot = newest(files, "snapshot", Long.MAX_VALUE);
        long firstLogZxid = snapshot.flatMap(file -> newest(files, "log", StoredData.zxidOf(file)))
                .map(StoredData::zxidOf)
                .orElse(0L);
        if (snapshot.isPresent()) {
            Files.createSymbolicLink(counterpart(snapshot.get()), snapshot.get().toRealPath());
        }
        for (Path file : files) {
            if (is(file, "log") && StoredData.zxidOf(file) >= firstLogZxid) {
                Files.copy(file, counterpart(file));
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

    /** Returns the place of a file in the copy, which mirrors its absolute path, and creates the parent. */
    private Path counterpart(Path file) throws IOException {
        Path absolute = file.toAbsolutePath().normalize();
        Path copy = directory.resolve(absolute.subpath(0, absolute.getNameCount()));
        Files.createDirectories(copy.getParent());
        return copy;
    }

    private void delete() throws IOException {
        Directories.delete(directory);
    }
}
