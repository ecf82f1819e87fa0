package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.StartException;
import io.zookit.kernel.Surroundings;
import io.zookit.spi.PluginKind;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.StorageAdapters;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.StoredExtent;
import io.zookit.storagehost.layout.DataFileModes;
import io.zookit.storagehost.layout.DirectoryFacts;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.DirectoryScanner;
import io.zookit.storagehost.layout.LostLog;
import io.zookit.storagehost.layout.Refusal;
import io.zookit.storagehost.layout.ReplacementJournal;
import io.zookit.storagehost.layout.RollbackMarker;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StorageResolver;
import io.zookit.storagehost.layout.StoredData;
import io.zookit.storagehost.layout.VolumeCheck;
import io.zookit.storagehost.remote.RemoteStorage;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server's {@code dataDir} and {@code dataLogDir}, with the storage that a configuration selects in them. The server and every tool go
 * through the same steps:
 *
 * <ol>
 *   <li>{@link #resolved} selects the storage of the existing data.
 *   <li>{@link #check} scans the directories, and carries out the {@link Decision}. A tool may choose among several storages, so it
 *       needs only {@link #disorder}.
 *   <li>{@link #open} opens the data.
 *   <li>{@link #replacement} replaces it.
 * </ol>
 *
 * Methods throw a {@link StorageException} if the directories cannot be read. Immutable.
 */
public final class DataDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(DataDirectory.class);

    private final Config config;
    private final PluginSource source;
    private final DirectoryScanner scanner;

    /** The scan that has selected the storage. A startup checks it instead of listing a large directory again. */
    private final @Nullable DirectoryInventory selectingScan;

    /** The first remote storage of each location that this object or a derived one has loaded. Later ones share its lease. */
    private final Map<String, RemoteStorage> leases;

    public DataDirectory(Config config, PluginSource source) {
        this(config, source, null, new ConcurrentHashMap<>());
    }

    private DataDirectory(
            Config config,
            PluginSource source,
            @Nullable DirectoryInventory selectingScan,
            Map<String, RemoteStorage> leases) {
        this.leases = leases;
        this.config = config;
        this.source = source;
        this.scanner = new DirectoryScanner(config);
        this.selectingScan = selectingScan;
    }

    /** Returns the directories of another configuration, with the same plugins. */
    public DataDirectory with(Config other) {
        return new DataDirectory(other, source, null, leases);
    }

    /** Returns another storage in the same directories, with the same {@code storage.*} keys. */
    public DataDirectory withStorage(String storage) {
        return with(StorageAdapters.configuration(config, storage, config.dataDir(), config.dataLogDir()));
    }

    /** Returns the same storage without its wrappers, because opening those changes the files. */
    public DataDirectory withoutWrappers() {
        return with(StorageSelection.withoutWrappers(config));
    }

    /** Selects the storage of the existing data, unless {@code plugin.storage} is set. The result may conflict with other data. */
    public DataDirectory resolved() {
        if (BasicKey.PLUGIN_STORAGE.isSet(config)) {
            return this;
        }
        DirectoryInventory found = scan();
        return new DataDirectory(read(() -> StorageResolver.select(config, found)), source, found, leases);
    }

    public Config config() {
        return config;
    }

    /** Returns the name of the selected storage. */
    public String storage() {
        return StorageSelection.name(config);
    }

    /** Returns whether the storage is {@code mapdb}, and has its files directly in {@code version-2} or would create them there. */
    public boolean isFlat() {
        return scanner.isFlat();
    }

    /** Returns {@code dataDir}, and {@code dataLogDir} if that is another directory. */
    public List<Path> roots() {
        return Directories.of(config);
    }

    // Inspection

    /** Lists the directories. The result includes the folders that plugins have written before there was a record of the owner. */
    public DirectoryInventory scan() {
        return read(() -> scanner.scan(this::isThirdPartyStorage));
    }

    boolean isThirdPartyStorage(String id) {
        return !StorageOwnership.isStandard(id) && isInstalled(id);
    }

    /** Each call discovers the plugins. */
    boolean isInstalled(String id) {
        return Plugins.list(config, source).stream()
                .anyMatch(plugin ->
                        plugin.kind() == PluginKind.STORAGE && plugin.id().equals(id));
    }

    /** Returns what the stored data implies, without the rules that only keep a server from starting. */
    public Decision decision() {
        return Decision.of(read(() -> scanner.inspect(scan())), Optional.empty(), Optional.empty());
    }

    /**
     * Decides whether a server may use the selected storage. It creates nothing, and opens a storage only if there are two.
     *
     * @param loaded the plugins of the server
     * @param mayBeRunning whether only a check is run, beside which a server may have the storage open
     * @param refusal creates the exception that is thrown if the server must not start
     * @return the warnings, without final periods
     */
    public List<String> check(PluginSource loaded, boolean mayBeRunning, Function<String, RuntimeException> refusal) {
        DataDirectory directory = new DataDirectory(config, loaded);
        DirectoryInventory found;
        try {
            // A conversion may have ended while the plugins were starting.
            Optional<String> owner = StorageOwnership.read(config).recordedOwner();
            found = selectingScan != null && selectingScan.recordedOwner().equals(owner)
                    ? selectingScan
                    : directory.scan();
        } catch (IOException unreadable) {
            throw refusal.apply(unsearchable(unreadable));
        }
        DirectoryFacts facts = read(() -> scanner.inspect(found));
        Optional<Refusal> volumeProblem = VolumeCheck.problem(config, found);
        DirectoryMessages messages = new DirectoryMessages(directory);
        Function<Refusal, RuntimeException> failure = cause -> switch (cause) {
            case Refusal.InterruptedCommand _ -> new StorageException(messages.describe(cause), null);
            case Refusal.WrongDirectory _, Refusal.TwoLayouts _ -> refusal.apply(messages.describe(cause) + ".");
            default -> refusal.apply(messages.describe(cause));
        };
        if (directory.database().isPresent()) {
            Decision.ofRemote(facts, volumeProblem).ifPresent(cause -> {
                throw failure.apply(cause);
            });
            return List.of();
        }
        Optional<Refusal> missingWrites = read(
                () -> scanner.missingWrites(facts, old -> directory.with(old).extent()));
        return switch (Decision.of(facts, volumeProblem, missingWrites)) {
            case Decision.Start(var content) ->
                content == Decision.Content.LOST_LOG ? List.of() : messages.warnings(facts);
            case Decision.ContinueRepair _ -> List.of();
            case Decision.Compare _ -> new StorageComparison(directory, facts, failure).run(mayBeRunning);
            case Decision.Refuse(var cause) -> throw failure.apply(cause);
        };
    }

    /** Returns the cause and the remedy if the files are partly moved, so that no tool may use them. Fails if a command is pending. */
    public Optional<String> disorder() {
        requireNoPendingCommand();
        return interruptedRepair().or(() -> read(scanner::disorder).map(new DirectoryMessages(this)::describe));
    }

    /** Describes a repair that has moved some or all of the files, and has not started the new storage yet. */
    public Optional<String> interruptedRepair() {
        return journal()
                .filter(ReplacementJournal::isRepair)
                .map(repair -> DirectoryMessages.interruptedRepair(repair.setAsideName()));
    }

    Optional<ReplacementJournal> journal() {
        return read(scanner::journal);
    }

    /** Fails if a tool has been interrupted while it replaced the local files, whichever storage is selected. */
    public void requireNoPendingCommand() {
        new DirectoryReplacement(this, false).pendingCommand().ifPresent(command -> {
            throw new StorageException(
                    new DirectoryMessages(this).describe(new Refusal.InterruptedCommand(command)), null);
        });
    }

    /** Describes the finding of {@link LostLog#ofApache}. */
    public Optional<String> lostApacheLog() {
        return read(() -> new LostLog(config).ofApache()).map(new DirectoryMessages(this)::missingLog);
    }

    public StorageOwnership ownership() {
        return read(() -> StorageOwnership.read(config));
    }

    /** See {@link StorageOwnership#owner}. */
    public Optional<String> pluginOwner() {
        return read(() -> ownership().owner());
    }

    /** See {@link StorageOwnership#formatOf}. */
    public String formatOf(String name, Storage storage) {
        return read(() -> ownership().formatOf(name, storage));
    }

    /** Returns the existing files and directories of the selected storage, directly in the data directories. */
    public List<Path> paths() {
        return read(() -> ownership().paths(storage()));
    }

    /** Returns whether the selected storage has any path, or a database instead. Before the first transaction, that is the only sign of its use. */
    public boolean hasFolder() {
        return !paths().isEmpty() || database().isPresent();
    }

    /** Returns the location of the selected storage, if that is a database. Needs no connection. */
    public Optional<String> database() {
        try {
            return StorageOwnership.isStandard(StorageSelection.format(config).getFirst())
                    ? Optional.empty()
                    : withoutWrappers()
                            .loadPlugins(Surroundings.ofMachine("tool"))
                            .remoteStorage()
                            .map(Storage::location);
        } catch (StartException reportedByTheNextLoad) {
            return Optional.empty();
        }
    }

    /** Like {@link #paths}, with {@code version-2/mapdb-1} in place of its parent. */
    public List<Path> folders() {
        return read(scanner::folders);
    }

    /** Returns those files of the selected storage that are named like ZooKeeper's logs and snapshots. */
    public List<Path> files() {
        return read(scanner::files);
    }

    // Opening

    /** Loads the storage plugin for a tool, without opening it. */
    public Storage load() {
        return load(Surroundings.ofMachine("tool"));
    }

    /** Loads the storage plugin without opening it. */
    public Storage load(Surroundings surroundings) {
        return loadPlugins(surroundings).storage();
    }

    Plugins loadPlugins(Surroundings surroundings) {
        Plugins plugins = Plugins.ofStorage(config, source, surroundings);
        plugins.remoteStorage()
                .ifPresent(remote -> remote.shareLease(leases.computeIfAbsent(remote.location(), _ -> remote)));
        return plugins;
    }

    /** Returns whether {@link OpenData.Access#UNLOCKED} changes nothing, and works beside a running server. */
    public boolean hasReadOnlyView() {
        try (Storage storage = withoutWrappers().load()) {
            return storage.readOnlyView().isPresent();
        }
    }

    /** Opens the data for a tool. The server opens its own storage, through a {@link DirectoryStorageLocation}. */
    public OpenData open(OpenData.Access access) {
        return new OpenData(this, access);
    }

    /** Reads the extent of the selected storage, through a view if it has one. */
    StoredExtent extent() {
        try (Storage files = load();
                Storage view = files.readOnlyView().or(files::lockedView).orElse(files)) {
            view.open();
            return StoredExtent.of(view);
        } catch (StartException notInstalled) {
            throw new StorageException(String.valueOf(notInstalled.getMessage()), notInstalled);
        }
    }

    /** Returns whether the selected storage has data, which must not be in use. */
    public boolean holdsData() {
        try (OpenData data = open(OpenData.Access.INTACT)) {
            return !data.discardIfEmpty();
        }
    }

    /** Creates the missing directories, which {@link #check} has accepted. */
    public void create(Function<String, RuntimeException> refusal) {
        for (Path root : roots()) {
            try {
                if (!Files.isDirectory(root)) {
                    Files.createDirectories(root);
                }
            } catch (IOException failure) {
                throw refusal.apply(DirectoryMessages.notCreatable(root, failure.toString()));
            }
        }
    }

    /** Records an open storage as the owner. A full disk must not keep the server from starting, so a failure is logged. */
    public void claimIfPossible(Storage storage) {
        try {
            StorageOwnership.claim(config, storage);
        } catch (IOException unwritable) {
            LOG.warn(
                    "Cannot record the storage plugin in {}: {}. Keep plugin.storage in the configuration; the next startup retries",
                    config.dataDir(),
                    unwritable.toString());
        }
    }

    /** Applies {@link DataFileModes} to the directories, and logs what it cannot change. */
    public void restrictAccess() {
        DataFileModes.apply(config);
    }

    /** Updates the marker that keeps Apache ZooKeeper from starting empty, and logs a failure. */
    public void updateRollbackMarker() {
        try {
            if (!storage().equals(StoredData.MEMORY) && !EnsembleKey.SHADOW_ENABLED.flag(config)) {
                RollbackMarker.update(config);
            }
        } catch (IOException unwritable) {
            LOG.warn(
                    "Cannot update the marker in {}: {}. Without it, Apache ZooKeeper would start empty in this directory; the next startup retries",
                    StoredData.apacheFolder(config.dataDir()),
                    unwritable.toString());
        }
    }

    /** Returns a warning if the operator may rely on a job that cannot purge the selected storage. */
    public Optional<String> purgeWarning() {
        boolean isPurged = config.autopurgePurgeIntervalHours() > 0
                || storage().equals(StoredData.FILES)
                || isFlat()
                || StorageSelection.format(config).get(0).equals(StoredData.MEMORY);
        String warning = "autopurge is off, and neither ZooKeeper's PurgeTxnLog nor a job on version-2/log.* purges "
                + storage() + ". Set autopurge.purgeInterval=1, or schedule Zookit's bin/zkCleanup.sh";
        return isPurged ? Optional.empty() : Optional.of(warning);
    }

    // Replacement

    /** Returns the procedure that replaces the data of the selected storage. */
    public DataReplacement replacement() {
        return database().isPresent() ? new RemoteReplacement(this) : new DirectoryReplacement(this, false);
    }

    interface Reading<T> {
        T get() throws IOException;
    }

    <T> T read(Reading<T> reading) {
        try {
            return reading.get();
        } catch (IOException unreadable) {
            throw new StorageException(unsearchable(unreadable), unreadable);
        }
    }

    private String unsearchable(IOException cause) {
        return config.dataDir().toAbsolutePath() + " cannot be searched for data: " + cause
                + (cause instanceof AccessDeniedException ? ". Change its owner or mode." : "");
    }
}
