package io.zookit.cli.common;

import io.zookit.config.Config;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.layout.StorageLocks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A temporary copy of a stopped storage that has no read-only view, which a tool can open without changing the originals.
 */
public final class StorageCopy {

    private final DataLocation place;
    private final Path directory;

    private StorageCopy(DataLocation place, Path directory) {
        this.place = place;
        this.directory = directory;
    }

    /**
     * Opens a copy, passes it to a function, and deletes it. A storage whose files are unknown is opened in place, which
     * fails while its server runs. A database is read through its view.
     *
     * @param mayBeDamaged whether the function can read the archive of a storage that fails to open
     */
    public static <T> T read(DataLocation place, boolean mayBeDamaged, Function<Storage, T> reader) {
        if (place.directory().database().isPresent()) {
            try (OpenData view = place.directory().open(OpenData.Access.UNLOCKED)) {
                if (view.inspected().isEmpty()) {
                    throw place.noData();
                }
                return reader.apply(view.storage());
            }
        }
        if (!place.directory().hasFolder()) {
            try (OpenData opened = place.read()) {
                return reader.apply(opened.storage());
            }
        }
        try {
            StorageCopy copy = new StorageCopy(place, Files.createTempDirectory("zookit-copy"));
            try {
                return copy.read(mayBeDamaged, reader);
            } finally {
                Directories.delete(copy.directory);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new ToolException("cannot copy " + place.text() + " to the temporary directory: " + e
                    + ". If the server has just purged that file, retry");
        }
    }

    private <T> T read(boolean mayBeDamaged, Function<Storage, T> reader) throws IOException {
        String storage = place.storage();
        copyAll();
        Config config = StorageAdapters.configuration(
                place.config(),
                storage,
                Files.createDirectories(counterpart(place.config().dataDir())),
                Files.createDirectories(counterpart(place.config().dataLogDir())));
        try (Storage copy = place.directory().with(config).load()) {
            try {
                copy.open();
            } catch (CorruptStorageException | UnreadableStorageException damaged) {
                // A history query reads up to the damage, and reports it.
                if (!mayBeDamaged || copy.archive().isEmpty()) {
                    throw damaged;
                }
            }
            return reader.apply(copy);
        }
    }

    private void copyAll() throws IOException {
        for (Path path : place.directory().paths()) {
            if (StorageLocks.isHeld(List.of(path))) {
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

    /** Returns the place of a file in the copy, which mirrors its absolute path, and creates the parent. */
    private Path counterpart(Path file) throws IOException {
        Path absolute = file.toAbsolutePath().normalize();
        Path copy = directory.resolve(absolute.subpath(0, absolute.getNameCount()));
        Files.createDirectories(copy.getParent());
        return copy;
    }
}
