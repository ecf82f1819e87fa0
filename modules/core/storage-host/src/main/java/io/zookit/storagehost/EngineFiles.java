package io.zookit.storagehost;

import io.zookit.spi.storage.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects that an engine has lost its files in one directory. It may keep them open, so its writes still succeed. Thread-safe. */
final class EngineFiles {
    private static final Logger LOG = LoggerFactory.getLogger(EngineFiles.class);

    private final Path directory;
    private final BooleanSupplier hasBlobs;
    private final Map<Path, Object> permanent = new LinkedHashMap<>();
    private final Optional<Object> directoryIdentity;
    private final Optional<Object> parentIdentity;

    /** Any file of the engine, which spares listing the directory while it exists. Null if the engine has opened none. */
    private volatile @Nullable Path sample;

    /** Records the files of an engine that has just been opened. */
    EngineFiles(Path directory, List<Path> permanentFiles, BooleanSupplier hasBlobs) throws IOException {
        this.directory = directory;
        this.hasBlobs = hasBlobs;
        directoryIdentity = identity(directory);
        parentIdentity = identity(directory.resolveSibling(""));
        for (Path file : permanentFiles) {
            identity(file).ifPresent(key -> permanent.put(file, key));
        }
        sample = anyFile();
    }

    private static Optional<Object> identity(Path path) throws IOException {
        try {
            return Optional.of(Directories.identity(path));
        } catch (NoSuchFileException absent) {
            return Optional.empty();
        }
    }

    private @Nullable Path anyFile() throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !String.valueOf(entry.getFileName())
                            .matches("zookit\\.(lock|damaged).*|lost\\+found|data\\.until-.*|\\..*"))
                    .findAny()
                    .orElse(null);
        } catch (NoSuchFileException absent) {
            return null;
        }
    }

    /** Describes the loss, if there is proof of one. */
    Optional<String> loss() {
        try {
            for (Map.Entry<Path, Object> file : permanent.entrySet()) {
                if (!identity(file.getKey()).equals(Optional.of(file.getValue()))) {
                    return Optional.of(file.getKey() + " was deleted or replaced");
                }
            }
            return hasBlobsWithoutFiles()
                    ? Optional.of("all files in " + directory + " were deleted")
                    : Optional.empty();
        } catch (IOException | UncheckedIOException undecided) {
            LOG.debug("Cannot examine {}; the next write retries: {}", directory, undecided.toString());
            return Optional.empty();
        }
    }

    private boolean hasBlobsWithoutFiles() throws IOException {
        Path known = sample;
        if (known == null || identity(known).isPresent()) {
            return false;
        }
        Path other = anyFile();
        if (other != null) {
            sample = other;
            return false;
        }
        // A store with one file for each blob lists none now, and the background check writes them again.
        return listsBlobs() && anyFile() == null;
    }

    private boolean listsBlobs() {
        try {
            return hasBlobs.getAsBoolean();
        } catch (StorageException reportedByItsOwnCalls) {
            return false;
        }
    }

    /** Returns false if the directory or its parent was replaced, so that the files may return with the next mount. */
    boolean isOnSameVolume() {
        try {
            Optional<Object> now = identity(directory);
            return now.isPresent()
                    ? now.equals(directoryIdentity)
                    : identity(directory.resolveSibling("")).equals(parentIdentity);
        } catch (IOException unknown) {
            return false;
        }
    }
}
