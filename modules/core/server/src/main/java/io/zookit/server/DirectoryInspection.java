package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.StartException;
import io.zookit.kernel.Surroundings;
import io.zookit.server.repair.DataSwap;
import io.zookit.server.repair.InstalledStorages;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.server.repair.SetAsideDirectories;
import io.zookit.server.repair.UnencodedData;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.storage.StorageComparison;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a server may use the selected storage, given what else its directories hold. It creates nothing, and opens a
 * storage only if there are two. A server may be running.
 */
final class DirectoryInspection {
    private final Config config;
    private final PluginSource source;
    private final String selected;
    private final StorageOwnership ownership;
    private final StorageComparison comparison;

    private DirectoryInspection(Config config, PluginSource source) throws IOException {
        this.config = config;
        this.source = source;
        this.selected = StorageSelection.name(config);
        this.ownership = StorageOwnership.read(config);
        this.comparison = new StorageComparison(config, this::load, InstalledStorages.of(config, source));
    }

    /**
     * Inspects the directories.
     *
     * @param isCheck whether only a check is run, beside which a server may have the storage open
     * @return the warnings, without final periods
     * @throws DataDirectoryException if they cannot be used, or the server would ignore another storage's data
     */
    static List<String> run(Config config, PluginSource source, boolean isCheck) {
        DataSwap.requireNonePending(config);
        DataDirectories.validate(config);
        try {
            return new DirectoryInspection(config, source).inspect(isCheck);
        } catch (IOException unreadable) {
            throw DataDirectories.unsearchable(config, unreadable);
        }
    }

    private Storage load(Config other) {
        return Plugins.loadStorage(other, source, Surroundings.ofMachine("inspection"));
    }

    /** The warnings advise removing other data, so there are none unless the selected data is known to be current. */
    private List<String> inspect(boolean isCheck) throws IOException {
        if (new SetAsideDirectories(config).interruptedRepair().isPresent()) {
            return List.of();
        }
        ConvertedSource.check(config, ownership, this::load);
        if (comparison.others().isEmpty() && !ownership.isConverted(selected)) {
            return warnings();
        }
        if (ownership.exclusiveOwner().isPresent()) {
            refuseSecondStorage();
        }
        try (Storage files = load(StorageSelection.withoutWrappers(config))) {
            // Opening a storage of an unknown layout may create or change files.
            boolean staysClosed =
                    isCheck && files.paths().isEmpty() && files.readOnlyView().isEmpty();
            boolean isUnused = staysClosed
                    ? ownership.paths(selected).isEmpty()
                            && !ownership.storages().contains(selected)
                    : !files.paths().isEmpty() && files.paths().stream().noneMatch(Files::exists);
            if (isUnused) {
                refuseStandardData();
                refuse(comparison.newerThanEmpty(files.location()));
                return List.of();
            }
            if (staysClosed) {
                return notCompared("the storage " + selected + " has no read-only view");
            }
            return compare(files) ? warnings() : List.of();
        } catch (StorageException failure) {
            if (!isCheck) {
                throw failure;
            }
            return notCompared(String.valueOf(failure.getMessage()));
        }
    }

    private static List<String> notCompared(String reason) {
        return List.of("the storages below dataDir were not compared: " + reason);
    }

    /** Zxids cannot decide here, because the second storage may have any history. */
    private void refuseSecondStorage() throws IOException {
        Set<String> others = ownership.othersWithData(selected);
        boolean isStandard = StorageOwnership.isStandard(selected);
        if (isStandard && !ownership.withData().contains(selected)) {
            refuseStandardData();
        } else if (!others.isEmpty() && !ownership.paths(selected).isEmpty()) {
            StringBuilder text = new StringBuilder(
                    "several storages have data, and the server cannot tell which is current: " + describe(selected));
            for (String other : others) {
                text.append("; ").append(describe(other));
            }
            throw new DataDirectoryException(
                    text + ". Each may have writes that the other lacks; see zkTool.sh summary STORAGE:PATH/zoo.cfg."
                            + " Keep one, and move the directories of the other out of dataDir and dataLogDir.");
        }
    }

    private String describe(String storage) throws IOException {
        String extent;
        try {
            extent = comparison.extentOf(storage).toString();
        } catch (StorageException | StartException unreadable) {
            extent = "not read: " + unreadable.getMessage();
        }
        return storage + " in " + pathsOf(storage) + " (" + extent + ")";
    }

    private String pathsOf(String storage) throws IOException {
        return ownership.paths(storage).stream()
                .map(path -> path.toAbsolutePath().toString())
                .collect(Collectors.joining(" and "));
    }

    /** Returns false if the selected storage is damaged or awaits a leader's data. It then serves nothing of its own. */
    private boolean compare(Storage files) throws IOException {
        IntegrityOptions options = IntegritySettings.of(config);
        try (InspectedData data = InspectedData.unlocked(files, options)) {
            if (!data.lostState().isEmpty()
                    || (options.isMember() && data.values().isIncomplete())) {
                return false;
            }
            if (data.isEmpty()) {
                refuseStandardData();
            }
            refuse(comparison.newerThan(data.requireStorage()));
        } catch (CorruptStorageException | UnreadableStorageException reportedByRecovery) {
            return false;
        }
        if (ownership.isConverted(selected)
                && !StorageSelection.isExplicit(config)
                && comparison.others().isEmpty()) {
            throw converted(selected);
        }
        return true;
    }

    /** Called if the selected storage is empty. */
    private void refuseStandardData() throws IOException {
        for (String other : ownership.othersWithData(selected)) {
            if (StorageOwnership.isStandard(other) && !ownership.isConverted(other)) {
                throw new DataDirectoryException(
                        pathsOf(other) + " holds the data of "
                                + (other.equals(StoredData.FILES) ? "an Apache ZooKeeper server" : "another storage")
                                + ", and the selected storage " + selected
                                + " has none. Starting would serve an empty tree, so this server does not start."
                                + " Set plugin.storage=" + other
                                + ", or convert the data (bin/zkTool.sh convert), or move it out of the data directories to start empty.");
            }
            if (ownership.isConverted(other) && comparison.others().size() == 1) {
                throw converted(other);
            }
        }
    }

    private DataDirectoryException converted(String storage) throws IOException {
        return new DataDirectoryException(describe(storage)
                + " has been converted to another storage, whose data is missing. If the server has run on that copy, restore it."
                + " If the conversion was only a trial, set plugin.storage=" + storage
                + ". To start empty, move the old data out of the data directories.");
    }

    private static void refuse(List<String> newer) {
        if (!newer.isEmpty()) {
            throw new DataDirectoryException(
                    String.join("\n", newer) + ". This server would serve the older data, so it does not start.");
        }
    }

    private List<String> warnings() throws IOException {
        List<String> warnings = new ArrayList<>(UnencodedData.warnings(config));
        Path apache = config.dataDir().resolve(StoredData.APACHE_FOLDER);
        List<Path> own = ownership.paths(selected);
        if (selected.equals(StoredData.FILES) && lacksLog(apache)) {
            warnings.add(
                    apache + " has snapshots, but " + config.dataLogDir()
                            + " has no transaction log, so any writes after the newest snapshot are missing."
                            + " If ZooKeeper had a separate dataLogDir, set that key or mount its volume before clients connect");
        }
        if (own.isEmpty() || own.stream().anyMatch(path -> path.endsWith(StoredData.APACHE_FOLDER))) {
            return warnings;
        }
        List<Path> old = ownership.withData().contains(StoredData.FILES)
                ? ownership.paths(StoredData.FILES)
                : new SetAsideDirectories(config).apacheCopies();
        if (!old.isEmpty()) {
            warnings.add(apache + " is no longer updated, because the storage is " + selected
                    + ". A backup job that copies it does not save the current data."
                    + " Switch such jobs to bin/zkTool.sh backup, and then move the old files " + old
                    + " away; a rollback does not need them");
        }
        return warnings;
    }

    /** Apache ZooKeeper does not record where its log is. This is no error, because a restored snapshot has no log either. */
    private boolean lacksLog(Path apache) throws IOException {
        for (Path folder : ownership.paths(StoredData.FILES)) {
            StoredData data = new StoredData(folder, 0);
            if (!Files.isReadable(folder) || data.hasLog() || data.hasValues()) {
                return false;
            }
        }
        return Files.isDirectory(apache) && !new StoredData(apache, 0).files().isEmpty();
    }
}
