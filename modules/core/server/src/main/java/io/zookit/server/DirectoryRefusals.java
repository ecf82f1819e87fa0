package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.StartException;
import io.zookit.server.repair.DirectoryState;
import io.zookit.server.repair.IntegritySettings;
import io.zookit.server.repair.SetAsideDirectories;
import io.zookit.spi.PluginKind;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.DirectoryInventory;
import io.zookit.storage.MapdbLayout;
import io.zookit.storage.StorageComparison;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the cause and the remedy for each reason to refuse a server's directories. */
record DirectoryRefusals(
        Config config, PluginSource source, DirectoryInventory inventory, StorageComparison comparison) {
    DataDirectoryException of(DirectoryState.Refused refused) throws IOException {
        String storage = refused.storage();
        return new DataDirectoryException(
                switch (refused.reason()) {
                    case TWO_LAYOUTS ->
                        "mapdb has files both inside and beside version-2: " + foldersOf(storage)
                                + ". If you were moving these directories, move the rest. Otherwise move the unwanted ones out of dataDir and dataLogDir.";
                    case SEVERAL_STORAGES -> severalStorages(storage);
                    case OTHER_STORAGE ->
                        foldersOf(storage) + " holds the data of "
                                + (storage.equals(StoredData.FILES)
                                        ? "an Apache ZooKeeper server"
                                        : "another storage engine")
                                + ", and the selected storage engine " + StorageSelection.name(config)
                                + " has none. Starting would serve an empty tree, so this server does not start."
                                + " " + howToUse(storage) + ", or move it out of the data directories to start empty.";
                    case SOURCE_IN_PLACE ->
                        describe(storage)
                                + " has been converted to another storage engine, whose data is missing. If the server has run on that copy, restore it."
                                + " If the conversion was only a trial, set plugin.storage=" + storage
                                + ". To start empty, move the old data out of the data directories.";
                    case SOURCE_SET_ASIDE -> missingConversion();
                    case MARKER_ONLY ->
                        inventory.marker().orElseThrow()
                                + " was copied without the data of its server. Restore the whole dataDir and dataLogDir. To start without data, delete it.";
                });
    }

    /** Returns the ways to use the data of another storage that this installation offers. */
    private String howToUse(String storage) {
        List<String> missing = new ArrayList<>(List.of(storage.split("\\+", -1)));
        Plugins.list(config, source).stream()
                .filter(plugin -> plugin.kind() == PluginKind.STORAGE)
                .forEach(plugin -> missing.remove(plugin.id()));
        if (!missing.isEmpty()) {
            return "The plugin " + String.join(" and the plugin ", missing) + " must be installed to read that data."
                    + " Then set plugin.storage=" + storage;
        }
        return "Set plugin.storage=" + storage
                + (comparison.canConvert()
                        ? ", or convert the data (zkTool.sh convert " + storage + ":PATH/zoo.cfg PATH/zoo.cfg)"
                        : "");
    }

    /** @param finding see {@link io.zookit.storage.LostLog#ofApache} */
    DataDirectoryException ofLostApacheLog(String finding) {
        boolean hasState = inventory.foldersOf(StoredData.FILES).stream().anyMatch(folder -> folder.newestName() > 0);
        String file = BasicKey.CONFIG_FILE.text(config).orElse("PATH/zoo.cfg");
        return new DataDirectoryException(finding + ". Mount the volume of the log, or correct dataLogDir. "
                + (IntegritySettings.of(config).members() > 1
                        ? "If the log is lost, run zkTool.sh resync " + file
                                + " to copy the data of the other members. "
                        : "")
                + (hasState
                        ? "If you have restored only the snapshots, accept them with: zkTool.sh salvage " + file
                                + " --restored"
                        : "To start without data, delete snapshot.0."));
    }

    private String severalStorages(String selected) {
        boolean shareFolder =
                !Collections.disjoint(inventory.pathsOf(StoredData.MAPDB), inventory.pathsOf(StoredData.FILES));
        return "several storage engines have data, and the server cannot tell which is current: "
                + Stream.concat(Stream.of(selected), inventory.othersWithData(selected).stream())
                        .map(this::describe)
                        .collect(Collectors.joining("; "))
                + ". Each may have writes that the other lacks; see zkTool.sh summary STORAGE:PATH/zoo.cfg."
                + (shareFolder
                        ? " To keep files, move each version-2/mapdb-1 out of dataDir and dataLogDir. To keep mapdb, move only the files that are directly in version-2."
                        : " Keep one, and move the directories of the other out of dataDir and dataLogDir.");
    }

    /**
     * Returns the refusal to start without the converted data. With the old files, a member would vote as if it had never acknowledged the later
     * writes.
     */
    private String missingConversion() throws IOException {
        List<Path> copies = new SetAsideDirectories(config).apacheCopies();
        return "the data that was converted from " + copies.get(copies.size() - 1)
                + " is missing. Restore it, or mount its volume."
                + (IntegritySettings.of(config).members() > 1
                        ? " To copy the data from the other members instead, delete "
                        : " To return to the state before the conversion, move those files back to version-2, also in dataLogDir. To start empty, delete ")
                + inventory.marker().orElseThrow() + ".";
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

    String foldersOf(String storage) {
        return inventory.pathsOf(storage).stream()
                .map(entry ->
                        MapdbLayout.folderOf(storage, entry).toAbsolutePath().toString())
                .collect(Collectors.joining(" and "));
    }
}
