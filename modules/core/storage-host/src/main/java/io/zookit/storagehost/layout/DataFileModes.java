package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the access of other users from stored data. ZooKeeper, earlier releases and restores leave files that every user can read, and
 * the server appends to the newest log. The access of the owner and the group stays. Not thread-safe.
 *
 * <p>In the folder of a standard storage, this changes each data file, so that new and old directories have the same modes. Of a plugin's
 * folder and of data that was set aside, it changes the folder itself, because the names in it are unknown. Everything else belongs to the
 * operator. A symbolic link is followed only where a storage would follow it.
 */
public final class DataFileModes {
    private static final Logger LOG = LoggerFactory.getLogger(DataFileModes.class);

    /** Unlike the POSIX view, this attribute keeps the set-group-ID bit of a shared volume. */
    private static final String MODE = "unix:mode";

    private static final int OTHERS = 07;
    private static final int SETTABLE_BITS = 07777;
    private static final List<String> PREFIXES = List.of("log.", "snapshot.", "history.", "value.", "unfinished.");

    /** Sets the mode of a file, like {@code chmod}. */
    interface ModeSetter {
        void set(Path path, int mode) throws IOException;
    }

    /** Lists some files and folders. */
    interface PathListing {
        List<Path> get() throws IOException;
    }

    private final ModeSetter setter;
    private final Set<Path> visitedFolders = new HashSet<>();
    private int changed;
    private int failed;
    private @Nullable IOException firstFailure;

    DataFileModes() {
        this((path, mode) -> Files.setAttribute(path, MODE, mode));
    }

    DataFileModes(ModeSetter setter) {
        this.setter = setter;
    }

    /** Restricts the directories of a server, and logs what it cannot change. */
    public static void apply(Config config) {
        if (StorageSelection.format(config).getFirst().equals(StoredData.MEMORY)) {
            return;
        }
        String storage = StorageSelection.name(config);
        DataFileModes modes = new DataFileModes();
        modes.restrict(
                Directories.of(config),
                () -> StorageOwnership.isStandard(storage)
                        ? List.of()
                        : StorageOwnership.read(config).paths(storage));
        if (modes.changed > 0) {
            LOG.info("Removed the access of other users from {} of the data files and folders", modes.changed);
        }
        modes.warning().ifPresent(warning -> LOG.warn("{}", warning));
    }

    /**
     * Restricts as much as it can. Does nothing on a file system without modes.
     *
     * @param roots {@code dataDir} and {@code dataLogDir}
     * @param pluginPaths lists the files and folders of a storage other than the standard ones
     */
    void restrict(List<Path> roots, PathListing pluginPaths) {
        if (!roots.getFirst().getFileSystem().supportedFileAttributeViews().contains("unix")) {
            return;
        }
        roots.forEach(root -> restrictContent(root, false));
        try {
            pluginPaths.get().stream()
                    .filter(path -> !StoredData.isStandardFolder(path))
                    .forEach(this::restrict);
        } catch (IOException failure) {
            addFailure(failure);
        }
    }

    private void restrictContent(Path folder, boolean hasDataFiles) {
        try {
            if (!Files.isDirectory(folder) || (hasDataFiles && !visitedFolders.add(folder.toRealPath()))) {
                return;
            }
            for (String name : Directories.names(folder)) {
                Path entry = folder.resolve(name);
                if (hasDataFiles && isDataFile(name, entry)) {
                    restrict(entry);
                } else if (StoredData.isStandardFolder(entry)) {
                    restrictContent(entry, true);
                } else if (SetAsideDirectories.isName(name) && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    restrict(entry);
                }
            }
        } catch (IOException failure) {
            addFailure(failure);
        }
    }

    private static boolean isDataFile(String name, Path file) {
        if (StoredData.zxidOf(name) >= 0) {
            return true;
        }
        return PREFIXES.stream().anyMatch(name::startsWith)
                && !name.equals(RollbackMarker.GUARD)
                && !name.equals(RollbackMarker.NAME)
                && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
    }

    private void restrict(Path path) {
        try {
            int mode = (int) Files.getAttribute(path, MODE);
            // A device such as /dev/null is not data.
            if ((mode & OTHERS) != 0 && (Files.isRegularFile(path) || Files.isDirectory(path))) {
                setter.set(path, mode & SETTABLE_BITS & ~OTHERS);
                changed++;
            }
        } catch (NoSuchFileException purged) {
            // A cleanup job may run at any time.
        } catch (IOException failure) {
            addFailure(failure);
        }
    }

    private void addFailure(IOException failure) {
        if (failed++ == 0) {
            firstFailure = failure;
        }
    }

    /** Returns one warning for all failures, if there were any. */
    Optional<String> warning() {
        return Optional.ofNullable(firstFailure)
                .map(first -> "Cannot remove the access of other users from " + failed
                        + " of the data files and folders: " + first
                        + ". Every local user may be able to read the znodes. As the owner of the files, run"
                        + " chmod -R o-rwx on dataDir and dataLogDir");
    }
}
