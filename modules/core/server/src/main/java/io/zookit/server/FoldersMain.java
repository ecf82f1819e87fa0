package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.kernel.PluginSource;
import io.zookit.server.data.DataDirectory;
import io.zookit.server.data.DataReset;
import io.zookit.server.data.Decision;
import io.zookit.server.data.IntegritySettings;
import io.zookit.spi.PluginKind;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.LostLog;
import io.zookit.storagehost.layout.ReplacementJournal;
import io.zookit.storagehost.layout.StorageOwnership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The entry point of {@code zkFolders.sh}, which lists the commands. It is not in the tools, because a distribution may omit those. */
final class FoldersMain {
    private final Config config;
    private final DataDirectory directory;

    private FoldersMain(Config config, PluginSource source) {
        this.config = config;
        this.directory = new DataDirectory(config, source);
    }

    /** The arguments are the plugin directory, the command, and either a configuration file or the two data directories. */
    public static void main(String[] args) {
        Config config = args.length == 3
                ? Config.read(List.of(args[2]), Config.processProperties())
                : Config.of(Map.of(BasicKey.DATA_DIR.key(), args[2], BasicKey.DATA_LOG_DIR.key(), args[3]));
        try {
            new FoldersMain(config, PluginSource.directories(Path.of(args[0]))).run(args[1]);
        } catch (IOException | StorageException failure) {
            System.err.println(failure instanceof StorageException ? failure.getMessage() : failure.toString());
            System.exit(Main.EXIT_FAILED);
        }
    }

    private void run(String command) throws IOException {
        // Config replaces a missing or invalid dataDir with its default.
        if (BasicKey.DATA_DIR.text(config).isEmpty()
                || !config.dataDir()
                        .equals(Path.of(BasicKey.DATA_DIR.text(config).orElseThrow()))) {
            throw new StorageException("Unable to determine dataDir", null);
        }
        switch (command) {
            case "prepare" -> DataReset.run(directory, false);
            case "delete" -> DataReset.run(directory, true);
            case "has-data" ->
                System.out.println(
                        directory.scan().copies().stream().anyMatch(copy -> copy.hasData() || copy.newestName() >= 0));
            case "log-directory" ->
                System.out.println(hasLogInDataDir() ? BasicKey.DATA_DIR.key() : BasicKey.DATA_LOG_DIR.key());
            case "restore-log" -> restoreLog();
            default -> throw new IllegalArgumentException("unknown command " + command);
        }
    }

    /** Makes the next startup treat a missing log as damage, which a member repairs. */
    private void restoreLog() throws IOException {
        if (!config.dataDirAutocreate()) {
            return;
        }
        DataDirectory selected = withAnyOwner();
        LostLog log = new LostLog(selected.config());
        if (IntegritySettings.of(config).members() > 1
                && selected.decision() instanceof Decision.Start start
                && start.content() == Decision.Content.DATA) {
            log.recordLogOfApache();
        }
        Decision decision = selected.decision();
        if (decision instanceof Decision.Compare
                || (decision instanceof Decision.Start start && start.content() == Decision.Content.LOST_LOG)) {
            log.createDirectory();
        }
    }

    /** Returns whether the data was written without a separate {@code dataLogDir}. */
    private boolean hasLogInDataDir() throws IOException {
        if (ReplacementJournal.isCommandPending(config)) {
            // An interrupted command may have moved the logs away. Its staging folder shows which directories it has
            // used.
            return Files.notExists(config.dataLogDir().resolve(Directories.STAGING));
        }
        DataDirectory selected = withAnyOwner();
        DirectoryInventory inventory = selected.scan();
        if (inventory.hasLogIn(config.dataLogDir())) {
            return false;
        }
        String storage = selected.storage();
        List<Path> paths = inventory.copyOf(storage).entries();
        boolean isStandard = StorageOwnership.isStandard(storage);
        if (isStandard && inventory.hasLogIn(config.dataDir())) {
            return true;
        }
        boolean usesLogDirectory =
                paths.stream().anyMatch(path -> config.dataLogDir().equals(path.getParent()));
        if (paths.isEmpty() || usesLogDirectory || new LostLog(selected.config()).wasSeparate()) {
            return false;
        }
        // After a repair or a salvage, a standard storage has values, but no log files yet.
        return !isStandard || inventory.copyOf(storage).hasValues();
    }

    /** Selects the storage plugin that the directory records as its owner, because a script may not know {@code plugin.storage}. */
    private DataDirectory withAnyOwner() {
        return directory
                .pluginOwner()
                .map(owner -> directory.with(config.withDefaultPlugin(PluginKind.STORAGE.word(), owner)))
                .orElseGet(directory::resolved);
    }
}
