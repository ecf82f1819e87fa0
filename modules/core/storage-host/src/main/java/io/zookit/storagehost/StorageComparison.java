package io.zookit.storagehost;

import io.zookit.config.Config;
import io.zookit.config.internal.Installation;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects whether another storage plugin has newer data in the server's directories than the selected storage plugin.
 * The conversions of earlier releases have left both copies on disk, and only one receives further writes.
 *
 * <p>The candidates are the storages that have files in those directories, and the recorded owner of the directories, whose files may be elsewhere.
 * Each is opened and compared by its {@link StoredExtent}. If that fails, the owner is always reported, and any other candidate is compared by the
 * zxids in its file names. The result means nothing for unrelated histories; see {@link StorageOwnership#exclusiveOwner}.
 *
 * @param config the server's configuration
 * @param loader creates the unopened storage that a configuration selects
 * @param isPlugin whether an id is that of a plugin, whose directory may be older than the record of the owner
 */
public record StorageComparison(Config config, Function<Config, Storage> loader, Predicate<String> isPlugin) {
    private static final Logger LOG = LoggerFactory.getLogger(StorageComparison.class);

    /**
     * Returns the recorded owner of the directories, unless it is the selected storage or a standard one. Without an ownership file, uses the mark that
     * a conversion by an earlier release has left in its source.
     */
    private Optional<String> otherOwner(Storage chosen) throws IOException {
        StorageOwnership ownership = StorageOwnership.read(config);
        Optional<String> owner = ownership.exists()
                ? ownership.owner()
                : Optional.ofNullable(chosen.values().get(StoredExtent.GIVEN_TO))
                        .map(name -> new String(name, StandardCharsets.UTF_8));
        return owner.filter(name -> !StorageOwnership.isStandard(name) && !name.equals(StorageSelection.name(config)));
    }

    /**
     * Returns a message with remedies for each storage that has newer data than the selected one.
     *
     * @param chosen the selected storage, which must be open
     * @throws IOException if a data directory cannot be read
     */
    public List<String> newerThan(Storage chosen) throws IOException {
        return newerThan(StoredExtent.of(chosen), chosen.location(), otherOwner(chosen));
    }

    /** Like {@link #newerThan(Storage)}, for a storage that has no files yet. */
    public List<String> newerThanEmpty(String location) throws IOException {
        return newerThan(
                new StoredExtent(0, 0, 0, false),
                location,
                StorageOwnership.read(config).owner());
    }

    private List<String> newerThan(StoredExtent own, String location, Optional<String> owner) throws IOException {
        DirectoryInventory inventory = DirectoryInventory.scan(config, isPlugin);
        Map<String, List<Path>> others = inventory.others(StorageSelection.name(config));
        owner.ifPresent(name -> others.putIfAbsent(name, List.of()));
        List<String> findings = new ArrayList<>();
        others.forEach((storage, folders) -> {
            StoredExtent other;
            boolean isConvertible = canConvert();
            try {
                other = extentOf(storage);
            } catch (RuntimeException unreadable) {
                if (owner.equals(Optional.of(storage))) {
                    findings.add(unreadableOwnerMessage(storage, unreadable));
                    return;
                }
                LOG.warn(
                        "Cannot open the data in {} to check whether it is newer than that of the configured storage engine; comparing by file names instead: {}",
                        folders,
                        unreadable.getMessage());
                long newestName = inventory.foldersOf(storage).stream()
                        .mapToLong(FolderContent::newestName)
                        .reduce(0, Math::max);
                other = new StoredExtent(newestName, 0, 0, false);
                isConvertible = false;
            }
            if (own.isOlderThan(other)) {
                findings.add(newerDataMessage(location, own, storage, folders, other, isConvertible));
            }
        });
        return findings;
    }

    private String newerDataMessage(
            String location,
            StoredExtent own,
            String storage,
            List<Path> folders,
            StoredExtent other,
            boolean isConvertible) {
        String paths = folders.isEmpty()
                ? "the data of the storage engine " + storage
                : folders.stream().map(Path::toString).collect(Collectors.joining(" and "));
        return paths + " (" + other + ") contains a newer version of the data in "
                + location + " (" + own
                + "). To use the newer data: plugin.storage=" + storage
                + (isConvertible
                        ? ", or bin/zkTool.sh convert --set-aside " + convertArgument(storage) + " "
                                + convertArgument(StorageSelection.name(config))
                        : "")
                + ". To use the older data and lose the newer data, move " + paths
                + " to another directory";
    }

    /** Returns whether the selected storage keeps converted data, and the running distribution does not omit the tools. */
    public boolean canConvert() {
        return !StorageOwnership.isVolatile(StorageSelection.name(config))
                && Installation.running()
                        .map(home -> Files.exists(home.resolve("bin/zkTool.sh")))
                        .orElse(true);
    }

    /** Returns how {@code zkTool.sh convert} names the data of a storage. */
    private String convertArgument(String storage) {
        if (!StorageOwnership.isStandard(storage)) {
            // Name a configuration file, because the storage may need its settings, such as a key.
            return storage + ":PATH/zoo.cfg";
        }
        return storage + ":" + config.dataDir()
                + (config.dataLogDir().equals(config.dataDir()) ? "" : "," + config.dataLogDir());
    }

    private String unreadableOwnerMessage(String owner, RuntimeException failure) {
        return config.dataDir() + " belongs to the storage engine " + owner + ", which cannot be opened ("
                + failure.getMessage() + "). To use its data: plugin.storage=" + owner
                + ". To abandon its data, write owner=" + StorageSelection.name(config) + " into "
                + config.dataDir().resolve(StorageOwnership.FILE);
    }

    /** Reads the extent of a storage in the same directories, through a view if it has one. */
    public StoredExtent extentOf(String storage) {
        Config other = StorageAdapters.configuration(config, storage, config.dataDir(), config.dataLogDir());
        try (Storage files = loader.apply(other);
                Storage view = files.readOnlyView().or(files::lockedView).orElse(files)) {
            view.open();
            return StoredExtent.of(view);
        }
    }
}
