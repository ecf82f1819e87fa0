package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.kernel.StartException;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.storagehost.DirectoryInventory;
import io.zookit.storagehost.FolderContent;
import io.zookit.storagehost.MapdbLayout;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.StorageComparison;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns a {@link DirectoryState} into the refusal or the warnings of a startup; see {@link DataDirectory#check}. Used once. */
final class DirectoryCheck {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryCheck.class);

    private final DataDirectory directory;
    private final DirectoryState.Facts facts;
    private final Function<String, RuntimeException> refusal;
    private final Config config;
    private final String selected;
    private final DirectoryInventory found;
    private final StorageComparison comparison;

    DirectoryCheck(DataDirectory directory, DirectoryState.Facts facts, Function<String, RuntimeException> refusal) {
        this.directory = directory;
        this.facts = facts;
        this.refusal = refusal;
        this.config = directory.config();
        this.selected = facts.selected();
        this.found = facts.found();
        this.comparison = comparison(config);
    }

    private StorageComparison comparison(Config compared) {
        return new StorageComparison(compared, other -> directory.with(other).load(), directory::isThirdPartyStorage);
    }

    /** Warnings advise removing other data, so there are none unless the selected data is known to be current. */
    List<String> run(boolean mayBeRunning) throws IOException {
        DirectoryState state = DirectoryState.of(facts);
        directory.requireNoPendingCommand();
        refuse(facts.misplacement().map(text -> text + "."));
        refuse(VolumeCheck.problem(config, found));
        return switch (state) {
            case INTERRUPTED_COMMAND, INTERRUPTED_REPAIR, MISPLACED -> List.of();
            case SOURCE_SET_ASIDE -> throw refusal.apply(missingConversion());
            case MARKER_ONLY ->
                throw refusal.apply(
                        found.marker().orElseThrow()
                                + " was copied without the data of its server. Restore the whole dataDir and dataLogDir. To start without data, delete it.");
            case PLACEHOLDER_ONLY ->
                throw refusal.apply("the only snapshot in " + foldersOf(selected)
                        + " has no data, and there is no transaction log. Restore the files log.* too, or correct dataLogDir."
                        + " To start without data, delete snapshot.0000000000000000.");
            case OTHER_STORAGE ->
                throw refusal.apply(hiddenData(facts.hiddenStorage().orElseThrow()));
            case SEVERAL_STORAGES -> throw refusal.apply(severalStorages());
            case LOG_LOST, LIVE, NEW, LEGACY_PAIR -> {
                if (found.foldersOf(StoredData.FILES).stream().noneMatch(FolderContent::hasLog)) {
                    refuse(directory.lostApacheLog().map(this::lostApacheLog));
                }
                refuse(writesAfterConversion());
                yield state == DirectoryState.LEGACY_PAIR
                        ? compareZxids(mayBeRunning)
                        : state == DirectoryState.LOG_LOST ? List.of() : warnings();
            }
        };
    }

    private void refuse(Optional<String> message) {
        if (message.isPresent()) {
            throw refusal.apply(message.get());
        }
    }

    /** Compares the zxids of the storages, because the file names do not show which of them is current. */
    private List<String> compareZxids(boolean mayBeRunning) throws IOException {
        try (Storage engine = directory.withoutWrappers().load()) {
            boolean declaresPaths = !engine.paths().isEmpty();
            // A check must change nothing, but opening a storage of an unknown layout may create or change files.
            boolean mustNotOpen =
                    mayBeRunning && !declaresPaths && engine.readOnlyView().isEmpty();
            // An engine that may be opened, and declares no paths, counts as used.
            boolean isUnused = mustNotOpen
                    ? found.pathsOf(selected).isEmpty() && !found.recorded().contains(selected)
                    : declaresPaths && engine.paths().stream().noneMatch(Files::exists);
            if (isUnused) {
                refuse(facts.hiddenStorage().map(this::hiddenData));
                refuseIfAnyNewer(comparison.newerThanEmpty(engine.location()));
                return List.of();
            }
            return mustNotOpen
                    ? notCompared("the storage engine " + selected + " has no read-only view")
                    : compareContents(engine);
        } catch (StorageException failure) {
            if (!mayBeRunning) {
                throw failure;
            }
            return notCompared(String.valueOf(failure.getMessage()));
        }
    }

    private static List<String> notCompared(String reason) {
        return List.of("the data of the storage engines below dataDir was not compared: " + reason);
    }

    /** A storage that is corrupt or awaits a leader's data serves nothing of its own, so it is accepted without a comparison or warnings. */
    private List<String> compareContents(Storage engine) throws IOException {
        IntegrityOptions options = IntegritySettings.of(config);
        try (InspectedData data = InspectedData.unlocked(engine, options)) {
            if (!data.lostState().isEmpty()
                    || (options.isMember() && data.values().isIncomplete())) {
                return List.of();
            }
            if (data.isEmpty()) {
                refuse(facts.hiddenStorage().map(this::hiddenData));
            }
            refuseIfAnyNewer(comparison.newerThan(data.requireStorage()));
        } catch (CorruptStorageException | UnreadableStorageException reportedByRecovery) {
            return List.of();
        }
        if (found.converted().contains(selected)
                && !StorageSelection.isExplicit(config)
                && found.others(selected).isEmpty()) {
            throw refusal.apply(hiddenData(selected));
        }
        return warnings();
    }

    private void refuseIfAnyNewer(List<String> newer) {
        if (!newer.isEmpty()) {
            throw refusal.apply(
                    String.join("\n", newer) + ". This server would serve the older data, so it does not start.");
        }
    }

    private List<String> warnings() throws IOException {
        List<String> warnings = new ArrayList<>(UnencodedData.warnings(config));
        Path apacheFolder = config.dataDir().resolve(StoredData.APACHE_FOLDER);
        List<FolderContent> folders = found.foldersOf(StoredData.FILES);
        // Apache ZooKeeper does not record where its log is, so dataLogDir may be wrong. The startup refuses such data
        // unless it may be a restored snapshot, which has no log either.
        boolean lacksLog = folders.stream().anyMatch(folder -> folder.path().equals(apacheFolder) && folder.hasData())
                && folders.stream().noneMatch(folder -> !folder.isReadable() || folder.hasLog() || folder.hasValues());
        if (selected.equals(StoredData.FILES) && lacksLog) {
            warnings.add(
                    apacheFolder + " has snapshots, but " + config.dataLogDir()
                            + " has no transaction log, so any writes after the newest snapshot are missing."
                            + " If ZooKeeper had a separate dataLogDir, set that key or mount its volume before clients connect");
        }
        // Beside a server's values this is no refusal, because a crash during the first write or a truncation leaves
        // the same files.
        found.placeholderWithoutLog()
                .ifPresent(text -> warnings.add(text + ", unless this server is meant to start without data"));
        if (selected.equals(StoredData.MAPDB) && !found.pathsOf(selected).isEmpty() && !directory.isFlat()) {
            warnings.add("the data is in " + foldersOf(selected)
                    + (found.isOutsideApacheFolder(selected)
                            ? ", so copying version-2 saves nothing, and its purge jobs delete nothing."
                            : ", where backup and purge jobs on version-2/log.* and snapshot.* miss it.")
                    + " To move it to version-2, stop the server and run: zkTool.sh convert --flatten " + configFile()
                    + ". Purge jobs then take effect");
        }
        if (!found.isOutsideApacheFolder(selected)) {
            return warnings;
        }
        List<Path> oldApacheData =
                found.withData().contains(StoredData.FILES) ? found.pathsOf(StoredData.FILES) : facts.apacheCopies();
        if (!oldApacheData.isEmpty()) {
            warnings.add(apacheFolder + " is no longer updated, because the storage engine is " + selected
                    + ". A backup job that copies it does not save the current data."
                    + " Switch such jobs to bin/zkTool.sh backup, and then move the old files " + oldApacheData
                    + " away; a rollback does not need them");
        } else if (!selected.equals(StoredData.MAPDB)) {
            warnings.add(
                    "the data is in " + foldersOf(selected) + ", so copying " + apacheFolder
                            + " saves nothing, and deleting it resets nothing. Back up the whole dataDir and dataLogDir, or use bin/zkTool.sh backup");
        }
        return warnings;
    }

    /** Describes the data of a storage that the server would not serve. */
    private String hiddenData(String storage) {
        if (found.converted().contains(storage)) {
            return describe(storage)
                    + " has been converted to another storage engine, whose data is missing. If the server has run on that copy, restore it."
                    + " If the conversion was only a trial, set plugin.storage=" + storage
                    + ". To start empty, move the old data out of the data directories.";
        }
        List<String> missing = Stream.of(storage.split("\\+", -1))
                .filter(id -> !directory.isInstalled(id))
                .toList();
        String howToUse = missing.isEmpty()
                ? "Set plugin.storage=" + storage
                        + (comparison.canConvert()
                                ? ", or convert the data (zkTool.sh convert " + storage + ":PATH/zoo.cfg PATH/zoo.cfg)"
                                : "")
                : "The plugin " + String.join(" and the plugin ", missing)
                        + " must be installed to read that data. Then set plugin.storage=" + storage;
        return foldersOf(storage) + " holds the data of "
                + (storage.equals(StoredData.FILES) ? "an Apache ZooKeeper server" : "another storage engine")
                + ", and the selected storage engine " + selected
                + " has none. Starting would serve an empty tree, so this server does not start. "
                + howToUse + ", or move it out of the data directories to start empty.";
    }

    private String severalStorages() {
        boolean shareFolder = !Collections.disjoint(found.pathsOf(StoredData.MAPDB), found.pathsOf(StoredData.FILES));
        return "several storage engines have data, and the server cannot tell which is current: "
                + Stream.concat(Stream.of(selected), found.othersWithData(selected).stream())
                        .map(this::describe)
                        .collect(Collectors.joining("; "))
                + ". Each may have writes that the other lacks; see zkTool.sh summary STORAGE:PATH/zoo.cfg."
                + (!shareFolder
                        ? " Keep one, and move the directories of the other out of dataDir and dataLogDir."
                        : MapdbLayout.of(config) == MapdbLayout.FLAT
                                ? " To keep mapdb, move acceptedEpoch, currentEpoch, dataLogDir, and the logs and snapshots with fewer than 16 digits in their names out of each version-2."
                                        + " To keep files, move those with 16 digits, value.*, history.* and dataLogDir."
                                : " To keep files, move each version-2/mapdb-1 out of dataDir and dataLogDir. To keep mapdb, move only the files that are directly in version-2.");
    }

    /** With the old files, a member would vote as if it had never acknowledged the later writes. */
    private String missingConversion() {
        return "the data that was converted from "
                + facts.apacheCopies().getLast()
                + " is missing. Restore it, or mount its volume."
                + (hasPeers()
                        ? " To copy the data from the other members instead, delete "
                        : " To return to the state before the conversion, move those files back to version-2, also in dataLogDir. To start empty, delete ")
                + found.marker().orElseThrow() + ".";
    }

    private String lostApacheLog(String finding) {
        boolean hasState = found.foldersOf(StoredData.FILES).stream().anyMatch(folder -> folder.newestName() > 0);
        String file = configFile();
        return finding + ". Mount the volume of the log, or correct dataLogDir. "
                + (hasPeers()
                        ? "If the log is lost, run zkTool.sh resync " + file
                                + " to copy the data of the other members. "
                        : "")
                + (hasState
                        ? "If you have restored only the snapshots, accept them with: zkTool.sh salvage " + file
                                + " --restored"
                        : "To start without data, delete snapshot.0.");
    }

    /**
     * Describes the files of Apache ZooKeeper that a conversion has set aside, if they were written afterwards. The time of a file changes when
     * it is copied, and that of a transaction comes from another clock, so both must agree.
     */
    private Optional<String> writesAfterConversion() {
        Path source =
                facts.apacheCopies().isEmpty() ? null : facts.apacheCopies().getLast();
        if (source == null
                || !source.endsWith(StoredData.APACHE_FOLDER)
                || (found.marker().isEmpty() && !directory.isFlat())) {
            return Optional.empty();
        }
        String name = String.valueOf(source.resolveSibling("").getFileName());
        Path log = config.dataLogDir().resolve(name);
        try {
            Config old = StorageAdapters.configuration(
                    config, StoredData.FILES, config.dataDir().resolve(name), log);
            boolean wasWritten = StoredData.files(log.resolve(StoredData.APACHE_FOLDER)).stream()
                            .anyMatch(file ->
                                    SetAsideDirectories.isAfter(file.toFile().lastModified(), name))
                    && SetAsideDirectories.isAfter(
                            comparison(old).extentOf(StoredData.FILES).timeMillis(), name);
            return Optional.of(source
                            + " has writes from after its conversion, so Apache ZooKeeper was still running. Stop it."
                            + " To keep those writes, move the converted data away, and move that directory back, also in dataLogDir."
                            + " To lose them, move it out of dataDir.")
                    .filter(message -> wasWritten);
        } catch (IOException | StorageException | StartException unreadable) {
            LOG.debug("Cannot read the old files in {}, which the server does not need", log, unreadable);
            return Optional.empty();
        }
    }

    private String configFile() {
        return BasicKey.CONFIG_FILE.text(config).orElse("PATH/zoo.cfg");
    }

    private boolean hasPeers() {
        return IntegritySettings.of(config).members() > 1;
    }

    private String describe(String storage) {
        String extent;
        try {
            extent = comparison.extentOf(storage).toString();
        } catch (StorageException | StartException unreadable) {
            extent = "not read: " + unreadable.getMessage();
        }
        return storage + " in " + foldersOf(storage) + " (" + extent + ")";
    }

    private String foldersOf(String storage) {
        return found.pathsOf(storage).stream()
                .map(entry ->
                        MapdbLayout.folderOf(storage, entry).toAbsolutePath().toString())
                .collect(Collectors.joining(" and "));
    }
}
