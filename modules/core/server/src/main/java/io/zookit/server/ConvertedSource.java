package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.kernel.StartException;
import io.zookit.server.repair.SetAsideDirectories;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.StorageAdapters;
import io.zookit.storage.StorageComparison;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether the files of Apache ZooKeeper that a conversion has set aside hold data that the server would hide. */
final class ConvertedSource {
    private static final Logger LOG = LoggerFactory.getLogger(ConvertedSource.class);

    private ConvertedSource() {}

    /** @param loader creates the unopened storage that a configuration selects */
    static void check(Config config, Function<Config, Storage> loader) throws IOException {
        List<Path> copies = new SetAsideDirectories(config).apacheCopies();
        if (copies.isEmpty()) {
            return;
        }
        Path source = copies.get(copies.size() - 1);

        if (source.endsWith(StoredData.APACHE_FOLDER)
                && wasWrittenLater(
                        config, String.valueOf(source.resolveSibling("").getFileName()), loader)) {
            throw new DataDirectoryException(
                    source + " has writes from after its conversion, so Apache ZooKeeper was still running. Stop it."
                            + " To keep those writes, move the converted data away, and move that directory back, also in dataLogDir."
                            + " To lose them, move it out of dataDir.");
        }
    }

    /**
     * Returns whether a set-aside copy was written after it was set aside. The time of a file changes when it is copied, and that of a transaction
     * comes from another clock, so both must agree.
     */
    private static boolean wasWrittenLater(Config config, String name, Function<Config, Storage> loader) {
        Path log = config.dataLogDir().resolve(name);
        try {
            if (new StoredData(log.resolve(StoredData.APACHE_FOLDER), 0)
                    .files().stream()
                            .noneMatch(file ->
                                    SetAsideDirectories.isAfter(file.toFile().lastModified(), name))) {
                return false;
            }
            Config old = StorageAdapters.configuration(
                    config, StoredData.FILES, config.dataDir().resolve(name), log);
            return SetAsideDirectories.isAfter(
                    new StorageComparison(old, loader, id -> false)
                            .extentOf(StoredData.FILES)
                            .timeMillis(),
                    name);
        } catch (IOException | StorageException | StartException unreadable) {
            LOG.debug("Cannot read the old files in {}, which the server does not need", log, unreadable);
            return false;
        }
    }
}
