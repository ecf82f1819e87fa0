package io.zookit.cli.common;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.integrity.Damage;
import io.zookit.integrity.IntegrityCheck;
import io.zookit.integrity.StoredValues;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.DataReplacement;
import io.zookit.server.data.IntegritySettings;
import io.zookit.server.data.OpenData;
import io.zookit.server.data.RunningServerGuard;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.LostLog;
import io.zookit.storagehost.layout.ReplacementJournal;
import io.zookit.storagehost.layout.StorageResolver;
import io.zookit.storagehost.layout.StoredData;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The location of a server's data on this machine: a storage plugin and its directories.
 *
 * @param text the location as given on the command line
 * @param directory the data, with the configuration of a server that uses it
 * @param server the configuration as it was written, which has the client port even if another storage was specified
 */
public record DataLocation(String text, DataDirectory directory, Config server) {
    /** The help text of a parameter that specifies a location. */
    public static final String HELP =
            "[STORAGE:]zoo.cfg, or [STORAGE:]DATADIR[,DATALOGDIR] such as files:/var/lib/zookeeper";

    private static final Pattern STORAGE_AND_PATHS = Pattern.compile("([a-z][a-z0-9+-]*):([^,]+)(?:,(.+))?");

    public DataLocation(String text, Config config, ToolContext context) {
        this(text, new DataDirectory(config, context.pluginSource()), config);
    }

    public Config config() {
        return directory.config();
    }

    /** Returns the id of the storage plugin. */
    public String storage() {
        return directory.storage();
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
        return new DataLocation(text, directory.resolved(), server);
    }

    /** Like {@link #parse}, for new data: without {@code plugin.storage}, a configuration file means the default storage. */
    public static DataLocation parseTarget(String text, ToolContext context) {
        Matcher form = STORAGE_AND_PATHS.matcher(withDetectedStorage(text, context));
        if (!form.matches() || startsWithDriveLetter(form.group())) {
            if (isMissing(text)) {
                // Otherwise the defaults of an empty configuration would select some other data.
                throw new ToolException(text + " does not exist", ExitCodes.INVALID);
            }
            return new DataLocation(text, Config.read(List.of(text), context.serverProperties()), context);
        }
        String storage = form.group(1);
        String path = form.group(2);
        String logDirectory = form.group(3);
        if (logDirectory == null && Files.isRegularFile(Path.of(path))) {
            DataLocation configured =
                    new DataLocation(text, Config.read(List.of(path), context.serverProperties()), context);
            return configured.storage().equals(storage)
                    ? new DataLocation(text, configured.config().withDefaultPlugin("storage", storage), context)
                    : new DataLocation(text, configured.directory.withStorage(storage), configured.server);
        }
        Config.Builder builder =
                Config.builder().set(BasicKey.PLUGIN_STORAGE.key(), storage).dataDir(Path.of(path));
        if (logDirectory != null) {
            builder.set(BasicKey.DATA_LOG_DIR.key(), Path.of(logDirectory).toAbsolutePath());
        }
        return new DataLocation(text, builder.build(), context);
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

    /** Uses no {@link Path}, because {@code STORAGE:DATADIR} is not a valid one on Windows. */
    private static boolean isDirectory(String text) {
        return new File(text).isDirectory();
    }

    /** Prepends the storage id if the text consists only of directories. */
    private static String withDetectedStorage(String text, ToolContext context) {
        String[] names = text.split(",", 2);
        if (!Stream.of(names).allMatch(DataLocation::isDirectory)) {
            return text;
        }
        Config config = Config.of(
                Map.of(BasicKey.DATA_DIR.key(), names[0], BasicKey.DATA_LOG_DIR.key(), names[names.length - 1]));
        DirectoryInventory inventory = new DataDirectory(config, context.pluginSource()).scan();
        List<String> found = ReplacementJournal.isCommandPending(config)
                ? List.of(inventory.recordedOwner().orElse(StoredData.FILES))
                : StorageResolver.existing(inventory);
        if (found.size() != 1) {
            throw new ToolException(text
                    + (found.isEmpty()
                            ? " holds no data"
                            : " holds the data of " + found + ". Specify STORAGE:" + text));
        }
        return found.get(0) + ":" + text;
    }

    /**
     * Locks existing data, and opens it for reading.
     *
     * @throws ToolException if there is no data
     */
    public OpenData read() {
        requireDirectories();
        OpenData opened;
        try {
            opened = directory.open(OpenData.Access.INTACT);
        } catch (StorageException failure) {
            if (mayOmitLogDirectory() && directory.folders().stream().anyMatch(LostLog::isRecordedIn)) {
                throw new ToolException(text + " was written with a separate dataLogDir. Specify " + storage()
                        + ":PATH/zoo.cfg, or " + storage() + ":" + config().dataDir() + ",DATALOGDIR");
            }
            throw failure;
        }
        if (opened.discardIfEmpty()) {
            throw noData();
        }
        return opened;
    }

    /** Returns the open data, or closes it and fails if the log lacks a write that was durable, as the startup would. */
    public OpenData requireComplete(OpenData opened) {
        try {
            Storage storage = opened.storage();
            Optional<Damage> shortened = new IntegrityCheck(storage, IntegritySettings.of(config()))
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

    /** Like {@link #read} and {@link #requireComplete}, but for writing. As at a startup, an incomplete last write is then truncated. */
    public OpenData open() {
        requireStopped();
        requireComplete(read()).close();
        return directory.open(OpenData.Access.WRITABLE);
    }

    /** Fails if a server uses these directories. Every command that changes data calls this before it opens a storage. */
    public void requireStopped() {
        RunningServerGuard.requireStopped(directory.with(server));
    }

    /** Fails if the files are partly moved. Unlike a server, a tool may choose among several storages. */
    public void requireFilesInPlace() {
        directory.disorder().ifPresent(cause -> {
            throw new ToolException(text + ": " + cause);
        });
    }

    /** Fails if a data directory is missing, or the files are partly moved. */
    public void requireDirectories() {
        requireFilesInPlace();
        for (Path root : directory.roots()) {
            if (!Files.isDirectory(root) && directory.database().isEmpty()) {
                throw new ToolException(root + " does not exist: " + text + " contains no data");
            }
        }
    }

    /**
     * Completes the replacement of an interrupted run of a command, and fails on that of another command.
     *
     * @return what that run has passed to {@link DataReplacement#prepare}, if there was one
     */
    public Optional<String> resume(String commandName, PrintWriter out) {
        Optional<String> command = directory.replacement().pendingCommand();
        if (command.isEmpty()) {
            return command;
        }
        if (!ReplacementJournal.nameOf(command.get()).equals(commandName)) {
            directory.requireNoPendingCommand();
        }
        requireStopped();
        directory.replacement().complete().forEach(folder -> out.println("The old data is kept in " + folder + "."));
        out.println("Completed the interrupted replacement of the data in " + config().dataDir() + ".");
        out.flush();
        return command;
    }

    public ToolException noData() {
        if (directory.database().isPresent()) {
            return new ToolException(
                    text + ": there is no data in " + directory.database().orElseThrow());
        }
        Optional<String> placeholder = directory.scan().placeholderWithoutLog();
        if (placeholder.isPresent()) {
            return new ToolException(placeholder.get());
        }
        return new ToolException(
                text + ": there is no data of this storage engine in "
                        + directory.roots().stream().map(Path::toString).collect(Collectors.joining(" and "))
                        + "; specify the storage engine, for example files: for Apache's version-2, or set plugin.storage in zoo.cfg");
    }

    /** Returns whether both locations have the same data directory, and so belong to the same server. */
    public boolean isBeside(DataLocation other) {
        try {
            return Files.isSameFile(config().dataDir(), other.config().dataDir());
        } catch (IOException notThere) {
            return false;
        }
    }

    /** Returns whether only a data directory was given, and it has no log. */
    public boolean mayOmitLogDirectory() {
        return isDirectory(text.replaceFirst("^" + Pattern.quote(storage() + ":"), ""))
                && directory.files().stream()
                        .noneMatch(file -> String.valueOf(file.getFileName()).startsWith("log."));
    }
}
