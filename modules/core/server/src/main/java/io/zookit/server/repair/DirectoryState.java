package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storage.Directories;
import io.zookit.storage.DirectoryInventory;
import io.zookit.storage.FolderContent;
import io.zookit.storage.LostLog;
import io.zookit.storage.MapdbLayout;
import io.zookit.storage.MisplacedData;
import io.zookit.storage.StorageOwnership;
import io.zookit.storage.StorageSelection;
import io.zookit.storage.StoredData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The state of a server's directories for the selected storage, as the file names show it. The server and the tools act on it. */
public sealed interface DirectoryState {
    /** No storage has data. */
    record New() implements DirectoryState {}

    /** Only the selected storage has data. */
    record Live() implements DirectoryState {}

    /** The selected storage has recorded a log in a separate directory, which is not there. */
    record LogLost() implements DirectoryState {}

    /** A tool has committed a {@link DataSwap}, and must be run again. */
    record InterruptedSwap() implements DirectoryState {}

    /** A repair has moved files to a subdirectory. The server continues it. */
    record InterruptedRepair(String subdirectory) implements DirectoryState {}

    /** Only the zxids can show whether the selected storage is current, as after a conversion by release 1.1.0 or earlier. */
    record LegacyPair(boolean hasData) implements DirectoryState {}

    /** The only data is in a directory where its storage does not look for it. */
    record Misplaced(String description) implements DirectoryState {}

    /** A server would ignore data, or start without it. The reason concerns the named storage. */
    record Refused(Reason reason, String storage) implements DirectoryState {}

    enum Reason {
        /** {@code mapdb} has files both inside and beside {@code version-2}. */
        TWO_LAYOUTS,
        /** Another storage has data too, which may have any history. */
        SEVERAL_STORAGES,
        /** The selected storage is empty, and the named one is not. */
        OTHER_STORAGE,
        /** Only the source of a conversion is left, in its original place. */
        SOURCE_IN_PLACE,
        /** Only the source of a conversion is left, in {@code data.until-TIME}. */
        SOURCE_SET_ASIDE,
        /** A {@code version-2} has been restored that held no data. */
        MARKER_ONLY
    }

    /** Returns whether the selected storage has data that a server may open. */
    default boolean hasData() {
        return this instanceof Live || this instanceof LogLost;
    }

    /** Scans the directories, and throws a {@link StorageException} if they cannot be read. */
    static DirectoryState read(Config config) {
        try {
            return read(config, DirectoryInventory.scan(config));
        } catch (IOException unreadable) {
            throw new StorageException(config.dataDir() + " cannot be read: " + unreadable, unreadable);
        }
    }

    /** Returns the state if the files are partly or wrongly moved. */
    static Optional<DirectoryState> ifPartlyMoved(Config config) {
        List<Path> roots = Directories.of(config);
        // A cheap check avoids scanning the directories in the usual case.
        boolean mayBePartlyMoved = DataSwap.isPending(config)
                || !Files.notExists(config.dataDir().resolve(RepairJournal.FILE))
                || (roots.stream().map(MapdbLayout::inside).anyMatch(Files::exists)
                        && roots.stream().anyMatch(MapdbLayout::isIn));
        try {
            return mayBePartlyMoved
                    ? Optional.of(read(config)).filter(DirectoryState::isPartlyMoved)
                    : MisplacedData.find(config).map(Misplaced::new);
        } catch (IOException unreadable) {
            throw new StorageException(config.dataDir() + " cannot be read: " + unreadable, unreadable);
        }
    }

    private boolean isPartlyMoved() {
        return this instanceof InterruptedSwap
                || this instanceof InterruptedRepair
                || this instanceof Misplaced
                || (this instanceof Refused refused && refused.reason() == Reason.TWO_LAYOUTS);
    }

    /** Reads the journals first, because an inventory means nothing while files are being moved. */
    static DirectoryState read(Config config, DirectoryInventory inventory) throws IOException {
        if (DataSwap.isPending(config)) {
            return new InterruptedSwap();
        }
        Optional<RepairJournal> repair = new SetAsideDirectories(config).journal();
        return repair.isPresent() ? new InterruptedRepair(repair.get().subdirectory()) : of(config, inventory);
    }

    private static DirectoryState of(Config config, DirectoryInventory found) throws IOException {
        String selected = StorageSelection.name(config);
        Optional<String> misplaced = MisplacedData.find(config);
        if (misplaced.isPresent()) {
            return new Misplaced(misplaced.get());
        }
        if (hasTwoLayouts(found)) {
            return new Refused(Reason.TWO_LAYOUTS, StoredData.MAPDB);
        }
        boolean hasMarkerWithoutData = found.marker().isPresent()
                && found.withData().isEmpty()
                && found.pluginOwner().isEmpty()
                && found.pathsOf(StoredData.MAPDB).isEmpty();
        if (hasMarkerWithoutData) {
            if (!new SetAsideDirectories(config).apacheCopies().isEmpty()) {
                return new Refused(Reason.SOURCE_SET_ASIDE, StoredData.FILES);
            }
            // A job that archives log.* without recursion saves only the name of the guard.
            Path marker = found.marker().get();
            boolean isEmptyGuard =
                    Files.isDirectory(marker) && Directories.list(marker).isEmpty();
            if ((found.recordedOwner().isEmpty() || isEmptyGuard)
                    && found.others(selected).isEmpty()
                    && !found.isOutsideApacheFolder(selected)) {
                return new Refused(Reason.MARKER_ONLY, selected);
            }
        }
        boolean hasData = found.withData().contains(selected);
        if (found.others(selected).isEmpty() && !found.converted().contains(selected)) {
            boolean isLogLost =
                    found.foldersOf(selected).stream().noneMatch(FolderContent::hasLog) && new LostLog(config).isLost();
            return isLogLost ? new LogLost() : hasData ? new Live() : new New();
        }
        // Another storage is present, or the selected one was the source of a conversion. Releases up to 1.1.0 left two
        // copies, but wrote neither an exclusive owner nor version-2/mapdb-1. If either exists, the names may decide
        // without the zxids.
        if (found.isExclusive() || found.folders().stream().anyMatch(folder -> folder.isInner() && folder.hasData())) {
            if (StorageOwnership.isStandard(selected) && !hasData) {
                return ifEmpty(found, selected).map(DirectoryState.class::cast).orElse(new LegacyPair(false));
            }
            if (!found.othersWithData(selected).isEmpty()
                    && !found.pathsOf(selected).isEmpty()) {
                return new Refused(Reason.SEVERAL_STORAGES, selected);
            }
        }
        return new LegacyPair(hasData);
    }

    /** Returns the refusal that applies if the selected storage is empty. */
    static Optional<Refused> ifEmpty(DirectoryInventory found, String selected) {
        for (String other : found.othersWithData(selected)) {
            boolean isConverted = found.converted().contains(other);
            if (isConverted ? found.others(selected).size() == 1 : StorageOwnership.isStandard(other)) {
                return Optional.of(new Refused(isConverted ? Reason.SOURCE_IN_PLACE : Reason.OTHER_STORAGE, other));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether {@code mapdb} has data both in an inner folder and beside it. A refused startup of an earlier release or of a delegating plugin
     * can leave values beside an inner folder. Those do not count.
     */
    private static boolean hasTwoLayouts(DirectoryInventory found) {
        List<FolderContent> folders = found.foldersOf(StoredData.MAPDB);
        List<Path> rootsWithInner = folders.stream()
                .filter(FolderContent::isInner)
                .map(FolderContent::root)
                .toList();
        return !rootsWithInner.isEmpty()
                && folders.stream()
                        .filter(folder -> !folder.isInner())
                        .anyMatch(beside ->
                                beside.hasData() || (beside.hasValues() && !rootsWithInner.contains(beside.root())));
    }
}
