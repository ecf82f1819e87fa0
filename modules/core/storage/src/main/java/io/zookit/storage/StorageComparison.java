package io.zookit.storage;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects whether another storage plugin has newer data in the server's directories than the selected storage plugin.
 * The conversions of earlier releases have left both copies on disk, and only one receives further writes. The result means
 * nothing for unrelated histories; see {@link StorageOwnership#exclusiveOwner}.
 */
public final class StorageComparison {
    private static final Logger LOG = LoggerFactory.getLogger(StorageComparison.class);

    private final Config config;
    private final Function<Config, Storage> loader;
    private final Predicate<String> plugins;

    /**
     * @param config the server's configuration
     * @param loader creates the unopened storage that a configuration selects
     * @param plugins whether an id is that of a plugin, whose directory may be older than the record of the owner
     */
    public StorageComparison(Config config, Function<Config, Storage> loader, Predicate<String> plugins) {
        this.plugins = plugins;
        this.config = config;
        this.loader = loader;
    }

    /**
     * Returns the other storages that may have data, by name, each with its known directories.
     *
     * @throws IOException if a data directory cannot be read
     */
    public Map<String, List<StoredData>> others() throws IOException {
        return DirectoryInventory.scan(config, plugins).others(StorageSelection.name(config));
    }

    private StorageOwnership ownership() throws IOException {
        return StorageOwnership.read(config.dataDir(), config.dataLogDir());
    }

    /** Returns the storage that presumably has the current data. A conversion by an earlier release marked only its source. */
    private Optional<String> owner(Storage chosen) throws IOException {
        StorageOwnership ownership = ownership();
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
        return newerThan(StoredExtent.of(chosen), chosen.location(), owner(chosen));
    }

    /** Like {@link #newerThan(Storage)}, for a storage that has no files yet. */
    public List<String> newerThanEmpty(String location) throws IOException {
        return newerThan(new StoredExtent(0, 0, 0, false), location, ownership().owner());
    }

    private List<String> newerThan(StoredExtent own, String location, Optional<String> owner) throws IOException {
        Map<String, List<StoredData>> others = others();
        owner.ifPresent(name -> others.putIfAbsent(name, List.of()));
        List<String> findings = new ArrayList<>();

        others.forEach((storage, folders) -> {
            StoredExtent other;
            try {
                other = extentOf(storage);
            } catch (RuntimeException unreadable) {
                if (owner.equals(Optional.of(storage))) {
                    findings.add(unreadableOwner(storage, unreadable));
                    return;
                }
                LOG.warn(
                        "Cannot open the data in {} to check whether it is newer than the configured storage; comparing by file names instead: {}",
                        folders.get(0).folder(),
                        unreadable.getMessage());
                other = new StoredExtent(
                        folders.stream().mapToLong(StoredData::newestName).max().orElse(0), 0, 0, false);
            }
            if (own.isOlderThan(other)) {
                findings.add(finding(location, own, storage, folders, other));
            }
        });
        return findings;
    }

    private String finding(
            String location, StoredExtent own, String storage, List<StoredData> folders, StoredExtent other) {
        List<String> paths = folders.isEmpty()
                ? List.of("the data of the storage " + storage)
                : folders.stream().map(each -> each.folder().toString()).toList();
        return String.join(" and ", paths) + " (" + other + ") contains a newer version of the data in "
                + location + " (" + own
                + "). To use the newer data: plugin.storage=" + storage + ", or bin/zkTool.sh convert --set-aside "
                + place(storage) + " " + place(StorageSelection.name(config))
                + ". To use the older data and lose the newer data, move " + String.join(" and ", paths)
                + " to another directory";
    }

    private String place(String storage) {
        if (!StorageOwnership.isStandard(storage)) {
            // It may need its settings, such as a key.
            return storage + ":PATH/zoo.cfg";
        }
        return storage + ":" + config.dataDir()
                + (config.dataLogDir().equals(config.dataDir()) ? "" : "," + config.dataLogDir());
    }

    private String unreadableOwner(String owner, RuntimeException failure) {
        return config.dataDir() + " belongs to the storage " + owner + ", which cannot be opened ("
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
