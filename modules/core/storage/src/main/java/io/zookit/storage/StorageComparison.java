package io.zookit.storage;

import io.zookit.config.Config;
import io.zookit.spi.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects whether another storage plugin has newer data in the server's directories than the selected storage plugin.
 * Converting data to another storage format leaves both copies on disk, but only one copy receives further writes. A
 * server that opened the other copy would serve stale data. Used by the startup thread and by tools.
 */
public final class StorageComparison {
    private static final Logger LOG = LoggerFactory.getLogger(StorageComparison.class);

    private final Config config;
    private final Function<Config, Storage> loader;

    /**
     * @param config the server's configuration
     * @param loader creates the unopened storage that a configuration selects
     */
    public StorageComparison(Config config, Function<Config, Storage> loader) {
        this.config = config;
        this.loader = loader;
    }

    /**
     * Returns the other storages that may have data, by name, each with its known directories.
     *
     * @throws IOException if a data directory cannot be read
     */
    public Map<String, List<StoredData>> others() throws IOException {
        String chosen = StorageSelection.name(config);
        Map<String, List<StoredData>> others = new TreeMap<>();
        StorageOwnership ownership = ownership();
        List<Path> own = ownership.paths(chosen);
        Set<Path> directories = new LinkedHashSet<>(List.of(config.dataDir()));
        directories.add(config.dataLogDir());
        for (Path directory : directories) {
            for (StoredData data : StoredData.in(directory)) {
                if (!data.storage().equals(chosen) && !own.contains(data.folder())) {
                    others.computeIfAbsent(data.storage(), id -> new ArrayList<>())
                            .add(data);
                }
            }
        }
        for (String storage : ownership.storages()) {
            List<Path> paths = ownership.paths(storage);
            if (!storage.equals(chosen) && !paths.isEmpty()) {
                others.putIfAbsent(
                        storage,
                        paths.stream().map(path -> new StoredData(path, 0)).toList());
            }
        }
        ownership
                .owner()
                .filter(owner -> !owner.equals(chosen))
                .ifPresent(owner -> others.putIfAbsent(owner, List.of()));
        return others;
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
        Map<String, List<StoredData>> others = others();
        Optional<String> owner = owner(chosen);
        owner.ifPresent(name -> others.putIfAbsent(name, List.of()));
        List<String> findings = new ArrayList<>();
        if (others.isEmpty()) {
            return findings;
        }
        StoredExtent own = StoredExtent.of(chosen);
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
                findings.add(finding(chosen, own, storage, folders, other));
            }
        });
        return findings;
    }

    private String finding(
            Storage chosen, StoredExtent own, String storage, List<StoredData> folders, StoredExtent other) {
        List<String> paths = folders.isEmpty()
                ? List.of("the data of the storage " + storage)
                : folders.stream().map(each -> each.folder().toString()).toList();
        return String.join(" and ", paths) + " (" + other + ") contains a newer version of the data in "
                + chosen.location() + " (" + own
                + "). To use the newer data: plugin.storage=" + storage + ", or bin/zkTool.sh convert --set-aside "
                + place(storage) + " " + place(StorageSelection.name(config))
                + ". To use the older data and lose the newer data, move " + String.join(" and ", paths)
                + " to another directory";
    }

    private String place(String storage) {
        return storage + ":" + config.dataDir()
                + (config.dataLogDir().equals(config.dataDir()) ? "" : "," + config.dataLogDir());
    }

    private String unreadableOwner(String owner, RuntimeException failure) {
        return config.dataDir() + " belongs to the storage " + owner + ", which cannot be opened ("
                + failure.getMessage() + "). To use its data: plugin.storage=" + owner
                + ". To abandon its data, write owner=" + StorageSelection.name(config) + " into "
                + config.dataDir().resolve(StorageOwnership.FILE);
    }

    /** Opens another storage with its plugin to determine its extent. */
    private StoredExtent extentOf(String storage) {
        Config other = StorageAdapters.configuration(config, storage, config.dataDir(), config.dataLogDir());
        try (Storage opened = new UnchangedStorage(loader.apply(other))) {
            opened.open();
            return StoredExtent.of(opened);
        }
    }
}
