package io.zookit.cli.common;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.integrity.Damage;
import io.zookit.integrity.InspectedData;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.integrity.StoredValues;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.Surroundings;
import io.zookit.server.repair.DataSwap;
import io.zookit.server.repair.DirectoryState;
import io.zookit.server.repair.InstalledStorages;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.server.repair.RunningServerGuard;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.Directories;
import io.zookit.storage.DirectoryInventory;
import io.zookit.storage.LostLog;
import io.zookit.storage.MapdbLayout;
import io.zookit.storage.StorageAdapters;
import io.zookit.storage.StorageLocks;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageResolver;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The location of a server's data on this machine: a storage plugin and its directories.
 *
 * @param text the location as given on the command line
 * @param config the configuration of a server that uses this data
 * @param server the configuration as it was written, which has the client port even if another storage was specified
 */
public record DataLocation(String text, Config config, Config server) {
    /** The help text of a parameter that specifies a location. */
    public static final String HELP =
            "[STORAGE:]zoo.cfg, or [STORAGE:]DATADIR[,DATALOGDIR] such as files:/var/lib/zookeeper";

    /** The id of the storage plugin that uses Apache ZooKeeper's file format. */
    public static final String APACHE_STORAGE = StoredData.FILES;

    private static final Pattern STORAGE_AND_PATHS = Pattern.compile("([a-z][a-z0-9+-]*):([^,]+)(?:,(.+))?");

    public DataLocation(String text, Config config) {
        this(text, config, config);
    }

    /**
     * @param text {@code [STORAGE:]FILE} for a configuration file, or {@code [STORAGE:]DATADIR[,DATALOGDIR]}; the
     *     default storage is the one that a server would use
     */
    public static DataLocation parse(String text, ToolContext context) {
        return parseTarget(text, context).resolved();
    }

    /** Returns this location with the storage that a server would use. */
    public DataLocation resolved() {
        return new DataLocation(text, StorageResolver.resolve(config), server);
    }

    /** Like {@link #parse}, for new data: without {@code plugin.storage}, a configuration file means the default storage. */
    public static DataLocation parseTarget(String text, ToolContext context) {
        Matcher form = STORAGE_AND_PATHS.matcher(withDetectedStorage(text, context));
        if (!form.matches() || startsWithDriveLetter(form.group())) {
            if (isMissing(text)) {
                // Otherwise the defaults of an empty configuration would select some other data.
                throw new ToolException(text + " does not exist", ExitCodes.INVALID);
            }
            return new DataLocation(text, Config.read(List.of(text), context.serverProperties()));
        }
        String storage = form.group(1);
        String path = form.group(2);
        String logDirectory = form.group(3);
        if (logDirectory == null && Files.isRegularFile(Path.of(path))) {
            DataLocation configured = new DataLocation(text, Config.read(List.of(path), context.serverProperties()));
            return configured.storage().equals(storage)
                    ? new DataLocation(text, configured.config().withDefaultPlugin("storage", storage))
                    : configured.withStorage(text, storage);
        }
        Config.Builder builder =
                Config.builder().set(BasicKey.PLUGIN_STORAGE.key(), storage).dataDir(Path.of(path));
        if (logDirectory != null) {
            builder.set(BasicKey.DATA_LOG_DIR.key(), Path.of(logDirectory).toAbsolutePath());
        }
        return new DataLocation(text, builder.build());
    }

    /** Returns the location of another storage in the same directories, with the same {@code storage.*} keys. */
    private DataLocation withStorage(String name, String storage) {
        return new DataLocation(
                name, StorageAdapters.configuration(config, storage, config.dataDir(), config.dataLogDir()), server);
    }

    /** Returns the location of the same storage, without its wrappers, in a subdirectory of each data directory. */
    public DataLocation inSubdirectory(String name) {
        Map<String, String> directories = Map.of(
                BasicKey.DATA_DIR.key(), config.dataDir().resolve(name).toString(),
                BasicKey.DATA_LOG_DIR.key(), config.dataLogDir().resolve(name).toString());
        return new DataLocation(
                config.dataDir().resolve(name).toString(),
                config.withKeysOf(
                        Config.of(directories),
                        key -> directories.containsKey(key) || BasicKey.PLUGIN_STORAGE_WRAPPERS.matches(key)));
    }

    /** Returns whether a text that looks like {@code STORAGE:DATADIR} starts with a Windows drive letter instead. */
    private static boolean startsWithDriveLetter(String text) {
        return text.charAt(1) == ':' && Path.of(text.substring(0, 2)).getRoot() != null;
    }

    private static boolean isMissing(String text) {
        try {
            return Files.notExists(Path.of(text));
        } catch (InvalidPathException noPath) {
            return true;
        }
    }

    private static boolean isDirectory(String text) {
        try {
            return Files.isDirectory(Path.of(text));
        } catch (InvalidPathException noPath) {
            // On Windows, STORAGE:DATADIR is not a valid path.
            return false;
        }
    }

    /** Prepends the storage id if the text consists only of directories. */
    private static String withDetectedStorage(String text, ToolContext context) {
        String[] names = text.split(",", 2);
        if (!Stream.of(names).allMatch(DataLocation::isDirectory)) {
            return text;
        }
        Config config = Config.of(
                Map.of(BasicKey.DATA_DIR.key(), names[0], BasicKey.DATA_LOG_DIR.key(), names[names.length - 1]));
        try {
            DirectoryInventory inventory =
                    DirectoryInventory.scan(config, InstalledStorages.of(config, context.pluginSource()));
            List<String> found = DataSwap.isPending(config)
                    ? List.of(inventory.recordedOwner().orElse(APACHE_STORAGE))
                    : StorageResolver.existing(inventory);
            if (found.size() != 1) {
                throw new ToolException(text
                        + (found.isEmpty()
                                ? " holds no data"
                                : " holds the data of " + found + ". Specify STORAGE:" + text));
            }
            return found.get(0) + ":" + text;
        } catch (IOException e) {
            throw new ToolException(text + " cannot be read: " + e);
        }
    }

    public List<Path> directories() {
        return Directories.of(config);
    }

    /**
     * Locks existing data, and opens it for reading.
     *
     * @throws ToolException if there is no data
     */
    public Opened read(ToolContext context) {
        requireDirectories();
        return requireData(openForReading(context));
    }

    /** Like {@link #read}, but fails if the log lacks a write that was durable, as the startup would. */
    public Opened readComplete(ToolContext context) {
        Opened opened = read(context);
        try {
            Storage storage = opened.storage();
            Optional<Damage> shortened = new IntegrityCheck(storage, IntegritySettings.of(config))
                    .endOfLog(StoredValues.read(storage.values(), storage.location()));
            if (shortened.isPresent()) {
                throw new CorruptStorageException(
                        shortened.get().text() + ". Nothing was changed; see zkTool.sh verify " + text);
            }
            return opened;
        } catch (RuntimeException failure) {
            opened.close();
            throw failure;
        }
    }

    /** Like {@link #readComplete}, but for writing. As at a startup, an incomplete last write is then truncated. */
    public Opened open(ToolContext context) {
        requireStopped();
        readComplete(context).close();
        return openForWriting(context);
    }

    /** Fails if a server uses these directories. Every command that changes data calls this before it opens a storage. */
    public void requireStopped() {
        RunningServerGuard.requireStopped(server);
    }

    private Opened requireData(Opened opened) {
        if (opened.isEmpty()) {
            discard(opened);
            throw noData();
        }
        return opened;
    }

    /** Closes an empty storage, and deletes what opening it has created. A server may be writing another storage's files. */
    public void discard(Opened empty) {
        List<Path> own = new ArrayList<>(empty.files().paths());
        own.addAll(folders());
        try {
            empty.close();
        } finally {
            empty.newcomers().removeBelow(own);
            empty.newcomers()
                    .removeIfEmpty(own.stream().map(MapdbLayout::entryOf).toList());
        }
    }

    /** Describes a repair that has moved some or all of the files, and has not started the new storage yet. */
    static String describe(DirectoryState.InterruptedRepair repair) {
        return "a repair was interrupted, and has moved files to the subdirectory " + repair.subdirectory()
                + " of the data directories. The server continues it when it starts. To use the old data instead, move those"
                + " files back, in place of any new ones";
    }

    /** Fails if the files are partly moved. Unlike a server, a tool may choose among several storages. */
    public void requireFilesInPlace() {
        DirectoryState.ifPartlyMoved(config).ifPresent(this::refuse);
    }

    private void refuse(DirectoryState state) {
        if (state instanceof DirectoryState.InterruptedSwap) {
            throw DataSwap.interruption(config);
        }
        if (state instanceof DirectoryState.InterruptedRepair repair) {
            throw new ToolException(text + ": " + describe(repair));
        }
        if (state instanceof DirectoryState.Misplaced misplaced) {
            throw new ToolException(text + ": " + misplaced.description());
        }
        if (state.equals(new DirectoryState.Refused(DirectoryState.Reason.TWO_LAYOUTS, storage()))) {
            throw new ToolException(text + " has files both inside and beside version-2: " + folders()
                    + ". See zkTool.sh check-config");
        }
    }

    /** Fails if a data directory is missing, or the files are partly moved. */
    public void requireDirectories() {
        requireFilesInPlace();
        for (Path directory : directories()) {
            if (!Files.isDirectory(directory)) {
                throw new ToolException(directory + " does not exist: " + text + " contains no data");
            }
        }
    }

    public ToolException noData() {
        return new ToolException(
                text + ": there is no data of this storage engine in "
                        + String.join(
                                " and ",
                                directories().stream().map(Path::toString).toList())
                        + "; specify the storage engine, for example files: for Apache's version-2, or set plugin.storage in zoo.cfg");
    }

    /**
     * Opens a location that has no data yet.
     *
     * @throws ToolException if it has data; nothing is changed in that case
     */
    public Opened openEmpty(ToolContext context) {
        if (hasFolder() && holdsData(context)) {
            throw notEmpty();
        }
        Opened opened = openForWriting(context);
        if (!opened.isEmpty()) {
            opened.close();
            throw notEmpty();
        }
        return opened;
    }

    public ToolException notEmpty() {
        return new ToolException(text
                + " already contains data; nothing was changed. Specify an empty location, or rename the old data with"
                + " --set-aside");
    }

    /** Returns whether this storage has data here. The data must not be in use. */
    public boolean holdsData(ToolContext context) {
        Opened opened = openForReading(context);
        if (opened.isEmpty()) {
            discard(opened);
            return false;
        }
        opened.close();
        return true;
    }

    /** Returns the id of the storage plugin. */
    public String storage() {
        return StorageSelection.name(config);
    }

    /** Returns whether both locations have the same data directory, and so belong to the same server. */
    public boolean isBeside(DataLocation other) {
        try {
            return Files.isSameFile(config.dataDir(), other.config.dataDir());
        } catch (IOException notThere) {
            return false;
        }
    }

    /** Loads the storage plugin without opening it. */
    public Storage load(ToolContext context) {
        return Plugins.loadStorage(config, context.pluginSource(), Surroundings.ofMachine("tool"));
    }

    public StorageOwnership ownership() throws IOException {
        return StorageOwnership.read(config);
    }

    /** Records an open storage as the owner of this location. */
    public void claim(Storage storage) {
        try {
            StorageOwnership.claim(config, storage);
        } catch (IOException e) {
            throw new ToolException("cannot record the storage plugin in " + config.dataDir() + ": " + e);
        }
    }

    /** Returns the existing files and directories of this storage, directly in the data directories. */
    public List<Path> paths() {
        try {
            return ownership().paths(storage());
        } catch (IOException e) {
            throw new ToolException(text + " cannot be read: " + e);
        }
    }

    /** Like {@link #paths}, with {@code version-2/mapdb-1} in place of its parent. */
    public List<Path> folders() {
        return paths().stream()
                .map(entry -> MapdbLayout.folderOf(storage(), entry))
                .toList();
    }

    /** Returns those files of this storage that are named like ZooKeeper's logs and snapshots. */
    public List<Path> files() {
        List<Path> files = new ArrayList<>();
        try {
            for (Path path : folders()) {
                if (Files.isDirectory(path)) {
                    // An encoded storage is one level down.
                    for (StoredData data :
                            storage().contains("+") ? StoredData.in(path) : List.of(new StoredData(path, 0))) {
                        files.addAll(data.files());
                    }
                }
            }
        } catch (IOException e) {
            throw new ToolException(text + " cannot be read: " + e);
        }
        return files;
    }

    /**
     * Returns whether a directory of this storage exists. For a server that has not written a transaction yet,
     * that directory is the only evidence of which storage the server uses.
     */
    public boolean hasFolder() {
        return !paths().isEmpty();
    }

    /** Like {@link #load}, without the wrappers, because opening those changes the files. */
    public Storage loadForReading(ToolContext context) {
        return new DataLocation(text, StorageSelection.withoutWrappers(config)).load(context);
    }

    /** Opens the storage for writing, without any check of its data. */
    public Opened openForWriting(ToolContext context) {
        Storage files = load(context);
        return openOrCleanUp(files, newcomers -> {
            files.open();
            return new Opened(files, newcomers);
        });
    }

    private Opened openForReading(ToolContext context) {
        Storage files = loadForReading(context);
        return openOrCleanUp(files, newcomers -> {
            IntegrityOptions options = IntegritySettings.of(config);
            InspectedData data =
                    isReadOnlyCopy() ? InspectedData.unlocked(files, options) : new InspectedData(files, options);
            if (data.storage().isEmpty()) {
                data.close();
            }
            return new Opened(data.requireStorage(), files, newcomers);
        });
    }

    /** Returns whether the files cannot be locked by this user, and are not locked by a server. */
    private boolean isReadOnlyCopy() {
        try {
            List<Path> paths = folders();
            return !paths.stream().allMatch(Files::isWritable) && !StorageLocks.isHeld(paths);
        } catch (IOException e) {
            throw new ToolException(text + " cannot be read: " + e);
        }
    }

    private Opened openOrCleanUp(Storage storage, Function<CreatedFiles, Opened> opener) {
        CreatedFiles newcomers = CreatedFiles.since(directories());
        try {
            return opener.apply(newcomers);
        } catch (RuntimeException e) {
            storage.close();
            newcomers.removeEmpty();
            newcomers.giveToOwners();
            if (e instanceof StorageException
                    && mayOmitLogDirectory()
                    && folders().stream().anyMatch(path -> Files.exists(path.resolve(LostLog.MARKER)))) {
                throw new ToolException(text + " was written with a separate dataLogDir. Specify " + storage()
                        + ":PATH/zoo.cfg, or " + storage() + ":" + config.dataDir() + ",DATALOGDIR");
            }
            throw e;
        }
    }

    /** See {@link LostLog#ofApache}. */
    public Optional<String> lostApacheLog() {
        try {
            return new LostLog(config).ofApache();
        } catch (IOException e) {
            throw new ToolException(text + " cannot be read: " + e);
        }
    }

    /** Returns whether only a data directory was given, and it has no log. */
    public boolean mayOmitLogDirectory() {
        return isDirectory(text.replaceFirst("^" + Pattern.quote(storage() + ":"), ""))
                && files().stream()
                        .noneMatch(file -> String.valueOf(file.getFileName()).startsWith("log."));
    }

    /**
     * An open storage whose new files can be removed again. On a normal close, the owner of each new file is set to the
     * owner of its directory.
     *
     * @param storage the plugin's storage {@code files}, or a view of it that changes nothing
     */
    public record Opened(Storage storage, Storage files, CreatedFiles newcomers) implements AutoCloseable {
        public Opened(Storage files, CreatedFiles newcomers) {
            this(files, files, newcomers);
        }

        /** Returns whether {@link #storage} is a view that leaves the files unchanged. */
        boolean isReadOnly() {
            return storage != files;
        }

        public boolean isEmpty() {
            return storage.log().lastZxid() == 0 && storage.snapshots().zxids().isEmpty();
        }

        @Override
        public void close() {
            try (files) {
                storage.close();
            } finally {
                newcomers.giveToOwners();
            }
        }
    }
}
