package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.kernel.PluginSource;
import io.zookit.server.repair.DataReset;
import io.zookit.server.repair.DataSwap;
import io.zookit.server.repair.DirectoryState;
import io.zookit.server.repair.InstalledStorages;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.DirectoryInventory;
import io.zookit.storage.FolderContent;
import io.zookit.storage.LostLog;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageResolver;
import io.zookit.storage.StorageSelection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The entry point of {@code zkFolders.sh}, which lists the commands. It is not in the tools, because a distribution may omit those. */
final class FoldersMain {
    private final Config config;
    private final Predicate<String> plugins;

    private FoldersMain(Config config, PluginSource source) {
        this.config = config;
        this.plugins = InstalledStorages.of(config, source);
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
            case "prepare" -> DataReset.run(config, false, plugins);
            case "delete" -> DataReset.run(config, true, plugins);
            case "has-data" -> {
                DirectoryInventory inventory = DirectoryInventory.scan(config, plugins);
                System.out.println(!inventory.withData().isEmpty()
                        || inventory.folders().stream().anyMatch(FolderContent::hasData));
            }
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
        Config selected = StorageResolver.resolveAnyOwner(config);
        LostLog log = new LostLog(selected);
        if (IntegritySettings.of(selected).members() > 1
                && DirectoryState.read(selected) instanceof DirectoryState.Live) {
            log.recordLogOfApache();
        }
        DirectoryState state = DirectoryState.read(selected);
        if (state instanceof DirectoryState.LogLost || state instanceof DirectoryState.LegacyPair) {
            log.createDirectory();
        }
    }

    /** Returns whether the data was written without a separate {@code dataLogDir}. */
    private boolean hasLogInDataDir() throws IOException {
        if (DataSwap.isPending(config)) {
            return Files.notExists(config.dataLogDir().resolve(DataSwap.STAGING));
        }
        Config selected = StorageResolver.resolveAnyOwner(config);
        DirectoryInventory inventory = DirectoryInventory.scan(selected, plugins);
        if (inventory.hasLogIn(config.dataLogDir())) {
            return false;
        }
        String storage = StorageSelection.name(selected);
        List<Path> paths = inventory.pathsOf(storage);
        boolean isStandard = StorageOwnership.isStandard(storage);
        if (isStandard && inventory.hasLogIn(config.dataDir())) {
            return true;
        }
        boolean usesLogDirectory =
                paths.stream().anyMatch(path -> config.dataLogDir().equals(path.getParent()));
        if (paths.isEmpty() || usesLogDirectory || new LostLog(selected).wasSeparate()) {
            return false;
        }
        // After a repair or a salvage, a standard storage has values, but no log files yet.
        return !isStandard || inventory.foldersOf(storage).stream().anyMatch(FolderContent::hasValues);
    }
}
