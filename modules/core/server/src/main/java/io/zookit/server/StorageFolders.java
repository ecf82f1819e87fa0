package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.storage.Directories;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The directories of a running server's storage. If one is deleted, a new snapshot can be written only once it exists again. */
final class StorageFolders {
    private static final Logger LOG = LoggerFactory.getLogger(StorageFolders.class);

    /** Each directory precedes those inside it. */
    private final List<Path> folders = new ArrayList<>();

    /** Records the directories of a standard storage, with or without codecs. Other storages may delete their own. */
    StorageFolders(Config config) {
        String storage = StorageSelection.name(config);
        String format = storage.substring(storage.lastIndexOf('+') + 1);
        if (!StorageOwnership.isStandard(format)) {
            return;
        }
        try {
            for (Path path :
                    StorageOwnership.read(config.dataDir(), config.dataLogDir()).paths(storage)) {
                folders.add(path);
                if (!storage.equals(format)) {
                    folders.add(StoredData.folder(path, format));
                }
            }
        } catch (IOException failure) {
            LOG.warn("Cannot list the storage directories in {}: {}", config.dataDir(), failure.toString());
        }
    }

    /** Creates the missing directories, but not the data directories themselves, whose volume may have been unmounted. */
    void restore() {
        for (Path folder : folders) {
            try {
                if (Files.notExists(folder)) {
                    Files.createDirectory(folder);
                    Directories.force(folder.resolve(".."));
                    LOG.warn("The directory {} was deleted; created it again", folder);
                }
            } catch (IOException failure) {
                LOG.error("Cannot create the deleted directory {}: {}", folder, failure.toString());
            }
        }
    }
}
