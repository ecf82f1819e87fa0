package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.internal.Installation;
import io.zookit.config.keys.BasicKey;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.DirectoryFacts;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.LostLog;
import io.zookit.storagehost.layout.Refusal;
import io.zookit.storagehost.layout.ReplacementJournal;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StoredCopy;
import io.zookit.storagehost.layout.StoredData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words the refusals and warnings about a server's directories. To describe a copy, it may open that copy for reading. */
record DirectoryMessages(DataDirectory directory) {
    /** Returns the cause and the remedy. The text of a cause that the tools also report has no final period. */
    String describe(Refusal cause) {
        return switch (cause) {
            case Refusal.InterruptedCommand(String command) ->
                "zkTool.sh " + ReplacementJournal.nameOf(command) + " was interrupted while it replaced the data in "
                        + config().dataDir() + ". No data is lost. Repeat that command to complete it";
            case Refusal.WrongDirectory(var moves) ->
                "the data is in the wrong directory. Move the files "
                        + join(moves.keySet(), from -> "in " + from + " to " + moves.get(from), ", and ")
                        + ", or correct dataDir and dataLogDir. To start without these files, move them out of the data directories";
            case Refusal.TwoLayouts(Path first, Path second) ->
                "mapdb has files in two layouts, directly in " + first + " and in " + second
                        + ", or likewise in dataLogDir. If you were moving them, move the rest. Otherwise move the unwanted ones out of dataDir and dataLogDir";
            case Refusal.NotWritable(Path root) ->
                root.toAbsolutePath() + " is not writable by this user. Change its owner or mode, or set "
                        + (root.equals(config().dataDir()) ? "dataDir." : "dataLogDir.");
            case Refusal.NotMounted(Path root, boolean exists) -> notMounted(root, exists);
            case Refusal.SampleDirectoryMissing() ->
                "dataDir=./run/data does not exist in " + Path.of("").toAbsolutePath()
                        + ", and the data may be in another working directory. Set dataDir to an absolute path.";
            case Refusal.NotCreatable(Path root, Path ancestor) ->
                notCreatable(root, ancestor + " is not a directory that this user can write to");
            case Refusal.SourceSetAside(Path source, Path marker) -> missingConversion(source, marker);
            case Refusal.MarkerOnly(Path marker) ->
                marker
                        + " was copied without the data of its server. Restore the whole dataDir and dataLogDir. To start without data, delete it.";
            case Refusal.PlaceholderOnly(StoredCopy copy) ->
                "the only snapshot in " + foldersOf(copy)
                        + " has no data, and there is no transaction log. Restore the files log.* too, or correct dataLogDir. To start without data, delete snapshot.0000000000000000.";
            case Refusal.OtherStorage(StoredCopy hidden) -> hiddenData(hidden);
            case Refusal.LocalData(StoredCopy copy) ->
                foldersOf(copy) + " holds the data of " + copy.storage()
                        + ", which a server on a database would ignore." + " Convert it (zkTool.sh convert "
                        + copy.storage() + ":PATH/zoo.cfg PATH/zoo.cfg), or move it out of the data directories.";
            case Refusal.SeveralStorages(DirectoryInventory found) -> severalStorages(found);
            case Refusal.ApacheLogLost(Path snapshots, boolean hasState) -> lostApacheLog(snapshots, hasState);
            case Refusal.WrittenAfterConversion(Path source) ->
                source + " has writes from after its conversion, so Apache ZooKeeper was still running. Stop it."
                        + " To keep those writes, move the converted data away, and move that directory back, also in dataLogDir."
                        + " To lose them, move it out of dataDir.";
            case Refusal.Outdated(var causes) ->
                join(causes, this::describe, "\n") + ". This server would serve the older data, so it does not start.";
            case Refusal.NewerCopy newer -> newerCopy(newer);
            case Refusal.UnreadableOwner(String owner, RuntimeException failure) ->
                config().dataDir() + " belongs to the storage engine " + owner + ", which cannot be opened ("
                        + failure.getMessage() + "). To use its data: plugin.storage=" + owner
                        + ". To abandon its data, write owner=" + directory.storage() + " into "
                        + config().dataDir().resolve(StorageOwnership.FILE);
        };
    }

    static String interruptedRepair(String setAsideName) {
        return "a repair was interrupted, and has moved files to the subdirectory " + setAsideName
                + " of the data directories. The server continues it when it starts. To use the old data instead, move those files back, in place of any new ones";
    }

    static String notCreatable(Path root, String reason) {
        return root.toAbsolutePath() + " cannot be created: " + reason + ". Correct dataDir, or its parent's mode.";
    }

    private String notMounted(Path root, boolean exists) {
        List<Path> roots =
                Stream.of(config().dataDir(), config().dataLogDir()).distinct().toList();
        return root.toAbsolutePath()
                + (exists
                        ? " contains no storage directory, and datadir.autocreate=false. The volume may not be mounted."
                        : " does not exist, and datadir.autocreate=false.")
                + " Mount the volume, or correct dataDir or dataLogDir. "
                + (config().mode() == Mode.STANDALONE
                        ? "For a new server, run bin/zkServer-initialize.sh."
                        : "To start this member without data, run: mkdir -p "
                                + join(
                                        roots,
                                        each -> "\"" + StoredData.apacheFolder(each.toAbsolutePath()) + "\"",
                                        " "));
    }

    /** With the old files, a member would vote as if it had never acknowledged the later writes. */
    private String missingConversion(Path source, Path marker) {
        return "the data that was converted from " + source + " is missing. Restore it, or mount its volume."
                + (hasPeers()
                        ? " To copy the data from the other members instead, delete "
                        : " To return to the state before the conversion, move those files back to version-2, also in dataLogDir. To start empty, delete ")
                + marker + ".";
    }

    private String hiddenData(StoredCopy hidden) {
        String storage = hidden.storage();
        if (hidden.isConverted()) {
            return withExtent(hidden)
                    + " has been converted to another storage engine, whose data is missing. If the server has run on that copy, restore it."
                    + " If the conversion was only a trial, set plugin.storage=" + storage
                    + ". To start empty, move the old data out of the data directories.";
        }
        List<String> missing = Stream.of(storage.split("\\+", -1))
                .filter(id -> !directory.isInstalled(id))
                .toList();
        String howToUse = missing.isEmpty()
                ? "Set plugin.storage=" + storage
                        + (canConvert()
                                ? ", or convert the data (zkTool.sh convert " + storage + ":PATH/zoo.cfg PATH/zoo.cfg)"
                                : "")
                : "The plugin " + String.join(" and the plugin ", missing)
                        + " must be installed to read that data. Then set plugin.storage=" + storage;
        return foldersOf(hidden) + " holds the data of "
                + (storage.equals(StoredData.FILES) ? "an Apache ZooKeeper server" : "another storage engine")
                + ", and the selected storage engine " + directory.storage()
                + " has none. Starting would serve an empty tree, so this server does not start. "
                + howToUse + ", or move it out of the data directories to start empty.";
    }

    private String severalStorages(DirectoryInventory found) {
        StoredCopy mapdb = found.copyOf(StoredData.MAPDB);
        return "several storage engines have data, and the server cannot tell which is current: "
                + withExtent(found.copyOf(directory.storage())) + "; "
                + join(found.othersWithData(directory.storage()), other -> withExtent(found.copyOf(other)), "; ")
                + ". Each may have writes that the other lacks; see zkTool.sh summary STORAGE:PATH/zoo.cfg."
                + (Collections.disjoint(
                                mapdb.entries(), found.copyOf(StoredData.FILES).entries())
                        ? " Keep one, and move the directories of the other out of dataDir and dataLogDir."
                        : mapdb.isFlat()
                                ? " To keep mapdb, move acceptedEpoch, currentEpoch, dataLogDir, and the logs and snapshots with fewer than 16 digits in their names out of each version-2."
                                        + " To keep files, move those with 16 digits, value.*, history.* and dataLogDir."
                                : " To keep files, move each version-2/mapdb-1 out of dataDir and dataLogDir. To keep mapdb, move only the files that are directly in version-2.");
    }

    /** Describes the finding of {@link LostLog#ofApache}. */
    String missingLog(Path snapshots) {
        return snapshots + " has the snapshots of a ZooKeeper server, but " + config().dataLogDir()
                + " has no transaction log, so any writes after the newest snapshot are missing";
    }

    private String lostApacheLog(Path snapshots, boolean hasState) {
        String file = configFile();
        return missingLog(snapshots) + ". Mount the volume of the log, or correct dataLogDir. "
                + (hasPeers()
                        ? "If the log is lost, run zkTool.sh resync " + file
                                + " to copy the data of the other members. "
                        : "")
                + (hasState
                        ? "If you have restored only the snapshots, accept them with: zkTool.sh salvage " + file
                                + " --restored"
                        : "To start without data, delete snapshot.0.");
    }

    private String newerCopy(Refusal.NewerCopy newer) {
        String storage = newer.storage();
        String paths = newer.folders().isEmpty()
                ? "the data of the storage engine " + storage
                : join(newer.folders(), Path::toString, " and ");
        String conversion = ", or bin/zkTool.sh convert --set-aside " + convertArgument(storage) + " "
                + convertArgument(directory.storage());
        return paths + " (" + newer.extent() + ") contains a newer version of the data in " + newer.location() + " ("
                + newer.own()
                + "). To use the newer data: plugin.storage=" + storage
                + (newer.isReadable() && canConvert() ? conversion : "")
                + ". To use the older data and lose the newer data, move " + paths + " to another directory";
    }

    /** Returns the warnings for data that is current, without final periods. */
    List<String> warnings(DirectoryFacts facts) {
        List<String> warnings = new ArrayList<>(UnencodedData.warnings(config()));
        Path apacheFolder = StoredData.apacheFolder(config().dataDir());
        StoredCopy selected = facts.selected();
        boolean isMapdb = selected.storage().equals(StoredData.MAPDB);
        // Apache ZooKeeper does not record where its log is, so dataLogDir may be wrong. The startup refuses such data
        // unless it may be a restored snapshot, which has no log either.
        if (selected.storage().equals(StoredData.FILES) && selected.hasOnlySnapshotsIn(apacheFolder)) {
            warnings.add(
                    apacheFolder + " has snapshots, but " + config().dataLogDir()
                            + " has no transaction log, so any writes after the newest snapshot are missing. If ZooKeeper had a separate dataLogDir, set that key or mount its volume before clients connect");
        }
        // Beside a server's values this is no refusal, because a crash during the first write or a truncation leaves
        // the same files.
        facts.found()
                .placeholderWithoutLog()
                .ifPresent(text -> warnings.add(text + ", unless this server is meant to start without data"));
        if (isMapdb && selected.exists() && !selected.isFlat()) {
            warnings.add("the data is in " + foldersOf(selected)
                    + (selected.isOutsideApacheFolder()
                            ? ", so copying version-2 saves nothing, and its purge jobs delete nothing."
                            : ", where backup and purge jobs on version-2/log.* and snapshot.* miss it.")
                    + " To move it to version-2, stop the server and run: zkTool.sh convert --flatten " + configFile()
                    + ". Purge jobs then take effect");
        }
        StoredCopy apache = facts.found().copyOf(StoredData.FILES);
        List<Path> oldApacheData = apache.hasData() ? apache.entries() : facts.apacheCopies();
        if (selected.isOutsideApacheFolder() && !oldApacheData.isEmpty()) {
            warnings.add(apacheFolder + " is no longer updated, because the storage engine is " + selected.storage()
                    + ". A backup job that copies it does not save the current data."
                    + " Switch such jobs to bin/zkTool.sh backup, and then move the old files " + oldApacheData
                    + " away; a rollback does not need them");
        } else if (selected.isOutsideApacheFolder() && !isMapdb) {
            warnings.add(
                    "the data is in " + foldersOf(selected) + ", so copying " + apacheFolder
                            + " saves nothing, and deleting it resets nothing. Back up the whole dataDir and dataLogDir, or use bin/zkTool.sh backup");
        }
        return warnings;
    }

    /** Returns whether the selected storage keeps converted data, and the running distribution does not omit the tools. */
    private boolean canConvert() {
        return !StorageOwnership.isVolatile(directory.storage())
                && Installation.running()
                        .map(home -> Files.exists(home.resolve("bin/zkTool.sh")))
                        .orElse(true);
    }

    /** Returns how {@code zkTool.sh convert} names the data of a storage. */
    private String convertArgument(String storage) {
        String roots = config().dataDir()
                + (config().dataLogDir().equals(config().dataDir()) ? "" : "," + config().dataLogDir());
        // Any other storage may need its settings, such as a key.
        return storage + ":" + (StorageOwnership.isStandard(storage) ? roots : "PATH/zoo.cfg");
    }

    private String withExtent(StoredCopy copy) {
        String extent;
        try {
            extent = directory.withStorage(copy.storage()).extent().toString();
        } catch (StorageException unreadable) {
            extent = "not read: " + unreadable.getMessage();
        }
        return copy.storage() + " in " + foldersOf(copy) + " (" + extent + ")";
    }

    private static String foldersOf(StoredCopy copy) {
        return join(copy.folders(), folder -> folder.toAbsolutePath().toString(), " and ");
    }

    private static <T> String join(Collection<T> items, Function<T, String> text, String separator) {
        return items.stream().map(text).collect(Collectors.joining(separator));
    }

    private String configFile() {
        return BasicKey.CONFIG_FILE.text(config()).orElse("PATH/zoo.cfg");
    }

    private boolean hasPeers() {
        return IntegritySettings.of(config()).members() > 1;
    }

    private Config config() {
        return directory.config();
    }
}
