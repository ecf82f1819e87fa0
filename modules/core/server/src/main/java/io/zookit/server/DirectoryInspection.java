package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.server.repair.DataSwap;
import io.zookit.server.repair.DirectoryState;
import io.zookit.server.repair.InstalledStorages;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.server.repair.SetAsideDirectories;
import io.zookit.server.repair.UnencodedData;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.storage.DirectoryInventory;
import io.zookit.storage.FolderContent;
import io.zookit.storage.LostLog;
import io.zookit.storage.StorageComparison;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageResolver.Resolved;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides whether a server may use the selected storage, given what else its directories hold. It creates nothing, and opens a
 * storage only if there are two. A server may be running.
 */
final class DirectoryInspection {
    private final Config config;
    private final PluginSource source;
    private final String selected;
    private final DirectoryInventory inventory;
    private final DirectoryRefusals refusals;
    private final StorageComparison comparison;

    private DirectoryInspection(Resolved resolved, PluginSource source) throws IOException {
        this.config = resolved.config();
        this.source = source;
        this.selected = StorageSelection.name(config);
        Predicate<String> plugins = InstalledStorages.of(config, source);
        // A conversion may have ended while the plugins were starting.
        Optional<String> owner = StorageOwnership.read(config).recordedOwner();
        Optional<DirectoryInventory> current =
                resolved.inventory().filter(earlier -> earlier.recordedOwner().equals(owner));
        this.inventory = current.isPresent() ? current.get() : DirectoryInventory.scan(config, plugins);
        this.comparison = new StorageComparison(config, this::load, plugins);
        this.refusals = new DirectoryRefusals(config, source, inventory, comparison);
    }

    /**
     * Inspects the directories.
     *
     * @param isCheck whether only a check is run, beside which a server may have the storage open
     * @return the warnings, without final periods
     * @throws DataDirectoryException if they cannot be used, or the server would ignore another storage's data
     */
    static List<String> run(Resolved resolved, PluginSource source, boolean isCheck) {
        try {
            return new DirectoryInspection(resolved, source).inspect(isCheck);
        } catch (IOException unreadable) {
            throw DataDirectories.unsearchable(resolved.config(), unreadable);
        }
    }

    private Storage load(Config other) {
        return Plugins.loadStorage(other, source, Surroundings.ofMachine("inspection"));
    }

    /**
     * Validates the data directories, and returns warnings. The warnings advise removing other data, so there are none unless the selected data is
     * known to be current.
     */
    private List<String> inspect(boolean isCheck) throws IOException {
        DirectoryState state = DirectoryState.read(config, inventory);
        if (state instanceof DirectoryState.InterruptedSwap) {
            throw DataSwap.interruption(config);
        }
        if (state instanceof DirectoryState.Misplaced misplaced) {
            throw new DataDirectoryException(misplaced.description() + ".");
        }
        DataDirectories.validate(config, inventory);
        if (state instanceof DirectoryState.InterruptedRepair) {
            return List.of();
        }
        if (state instanceof DirectoryState.Refused refused) {
            throw refusals.of(refused);
        }
        Optional<String> lostLog = new LostLog(config).ofApache();
        if (lostLog.isPresent()) {
            throw refusals.ofLostApacheLog(lostLog.get());
        }
        if (inventory.marker().isPresent()) {
            ConvertedSource.check(config, this::load);
        }
        if (state instanceof DirectoryState.LegacyPair) {
            return inspectLegacyPair(isCheck);
        }
        return state instanceof DirectoryState.LogLost ? List.of() : warnings();
    }

    /** Compares the zxids of the storages, because the file names do not show which of them is current. */
    private List<String> inspectLegacyPair(boolean isCheck) throws IOException {
        try (Storage engine = load(StorageSelection.withoutWrappers(config))) {
            boolean declaresPaths = !engine.paths().isEmpty();
            // A check must change nothing, but opening a storage of an unknown layout may create or change files.
            boolean mustNotOpen =
                    isCheck && !declaresPaths && engine.readOnlyView().isEmpty();
            // Unused means that the engine has never stored anything here. If it must not be opened, the inventory
            // decides: it has neither files nor a record of the engine. Otherwise, none of the declared paths may
            // exist. An engine that declares none counts as used, and is opened below.
            boolean isUnused = mustNotOpen
                    ? inventory.pathsOf(selected).isEmpty()
                            && !inventory.recorded().contains(selected)
                    : declaresPaths && engine.paths().stream().noneMatch(Files::exists);
            if (isUnused) {
                refuseIfOtherHasData();
                refuseIfAnyNewer(comparison.newerThanEmpty(engine.location()));
                return List.of();
            }
            if (mustNotOpen) {
                return notCompared("the storage engine " + selected + " has no read-only view");
            }
            return inspectContents(engine);
        } catch (StorageException failure) {
            if (!isCheck) {
                throw failure;
            }
            return notCompared(String.valueOf(failure.getMessage()));
        }
    }

    private static List<String> notCompared(String reason) {
        return List.of("the data of the storage engines below dataDir was not compared: " + reason);
    }

    /**
     * Opens the selected storage, compares it with the others, and returns the warnings. A storage that is corrupt or awaits a
     * leader's data serves nothing of its own, so it is accepted without a comparison or warnings.
     *
     * @throws DataDirectoryException if the storage is empty and another one is not, if another one has newer data, or if
     *     it is the leftover source of a conversion and was not selected explicitly
     */
    private List<String> inspectContents(Storage engine) throws IOException {
        IntegrityOptions options = IntegritySettings.of(config);
        try (InspectedData data = InspectedData.unlocked(engine, options)) {
            if (!data.lostState().isEmpty()
                    || (options.isMember() && data.values().isIncomplete())) {
                return List.of();
            }
            if (data.isEmpty()) {
                refuseIfOtherHasData();
            }
            refuseIfAnyNewer(comparison.newerThan(data.requireStorage()));
        } catch (CorruptStorageException | UnreadableStorageException reportedByRecovery) {
            return List.of();
        }
        if (inventory.converted().contains(selected)
                && !StorageSelection.isExplicit(config)
                && inventory.others(selected).isEmpty()) {
            throw refusals.of(new DirectoryState.Refused(DirectoryState.Reason.SOURCE_IN_PLACE, selected));
        }
        return warnings();
    }

    /** Called if the selected storage is empty. */
    private void refuseIfOtherHasData() throws IOException {
        Optional<DirectoryState.Refused> refused = DirectoryState.ifEmpty(inventory, selected);
        if (refused.isPresent()) {
            throw refusals.of(refused.get());
        }
    }

    private static void refuseIfAnyNewer(List<String> newer) {
        if (!newer.isEmpty()) {
            throw new DataDirectoryException(
                    String.join("\n", newer) + ". This server would serve the older data, so it does not start.");
        }
    }

    private List<String> warnings() throws IOException {
        List<String> warnings = new ArrayList<>(UnencodedData.warnings(config));
        Path apacheFolder = config.dataDir().resolve(StoredData.APACHE_FOLDER);
        List<FolderContent> folders = inventory.foldersOf(StoredData.FILES);
        // The log is missing if Apache ZooKeeper's folder has data, and all folders are readable but hold neither a log
        // nor stored values. Apache ZooKeeper does not record where its log is, so dataLogDir may be wrong. The
        // startup refuses such data unless it may be a restored snapshot, which has no log either.
        boolean lacksLog = folders.stream().anyMatch(folder -> folder.path().equals(apacheFolder) && folder.hasData())
                && folders.stream().noneMatch(folder -> !folder.isReadable() || folder.hasLog() || folder.hasValues());
        if (selected.equals(StoredData.FILES) && lacksLog) {
            warnings.add(
                    apacheFolder + " has snapshots, but " + config.dataLogDir()
                            + " has no transaction log, so any writes after the newest snapshot are missing."
                            + " If ZooKeeper had a separate dataLogDir, set that key or mount its volume before clients connect");
        }
        if (!inventory.isOutsideApacheFolder(selected)) {
            return warnings;
        }
        List<Path> oldApacheData = inventory.withData().contains(StoredData.FILES)
                ? inventory.pathsOf(StoredData.FILES)
                : new SetAsideDirectories(config).apacheCopies();
        if (!oldApacheData.isEmpty()) {
            warnings.add(apacheFolder + " is no longer updated, because the storage engine is " + selected
                    + ". A backup job that copies it does not save the current data."
                    + " Switch such jobs to bin/zkTool.sh backup, and then move the old files " + oldApacheData
                    + " away; a rollback does not need them");
        } else {
            warnings.add("the data is in " + refusals.foldersOf(selected) + ", so copying " + apacheFolder
                    + " saves nothing, and deleting it resets nothing. "
                    + (selected.equals(StoredData.MAPDB)
                            ? "To change that, see \"Changing the layout\" in docs/reference/data-directories.md"
                            : "Back up the whole dataDir and dataLogDir, or use bin/zkTool.sh backup"));
        }
        return warnings;
    }
}
