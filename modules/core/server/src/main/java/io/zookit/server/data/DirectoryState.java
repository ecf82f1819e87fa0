package io.zookit.server.data;

import io.zookit.storagehost.DirectoryInventory;
import io.zookit.storagehost.FolderContent;
import io.zookit.storagehost.ReplacementJournal;
import io.zookit.storagehost.StorageOwnership;
import io.zookit.storagehost.StoredData;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The state of a server's directories for the selected storage. The first constant that applies to the {@link Facts} is the state. Pure. */
public enum DirectoryState {
    /** A tool has committed a replacement, and must be run again. */
    INTERRUPTED_COMMAND,
    /** A repair has moved files to a subdirectory. The server continues it. */
    INTERRUPTED_REPAIR,
    /** The data is in a folder where its storage does not look for it, or in two layouts. */
    MISPLACED,
    /** Only the source of a conversion is left, in {@code data.until-TIME}. */
    SOURCE_SET_ASIDE,
    /** A {@code version-2} has been restored that held no data. */
    MARKER_ONLY,
    /** Only the snapshots of {@code mapdb} have been restored, from before it took any. */
    PLACEHOLDER_ONLY,
    /** The selected storage has recorded a log in a separate directory, which is not there. */
    LOG_LOST,
    /** Only the selected storage has data. */
    LIVE,
    /** No storage has data. */
    NEW,
    /** The selected storage is empty, and another one is not. */
    OTHER_STORAGE,
    /** Another storage has data too, which may have any history. */
    SEVERAL_STORAGES,
    /** Only the zxids can show whether the selected storage is current, as after a conversion by release 1.1.0 or earlier. */
    LEGACY_PAIR;

    /**
     * What one inspection has found.
     *
     * @param misplacement the cause and the remedy, if files are in the wrong folder
     * @param apacheCopies ZooKeeper's files that a conversion has set aside, oldest first
     * @param isGuardEmpty whether only the name of the guard exists, as after a job has archived {@code log.*} without recursion
     */
    record Facts(
            String selected,
            DirectoryInventory found,
            Optional<ReplacementJournal> journal,
            Optional<String> misplacement,
            List<Path> apacheCopies,
            boolean isGuardEmpty,
            boolean isLogLost) {
        private boolean hasData() {
            return found.withData().contains(selected);
        }

        private boolean hasMarkerWithoutData() {
            return found.marker().isPresent()
                    && found.withData().isEmpty()
                    && found.pluginOwner().isEmpty()
                    && found.pathsOf(StoredData.MAPDB).isEmpty();
        }

        /** The name of a log has a zxid above 0, and a server that has run here has left values. */
        private boolean hasOnlyPlaceholder() {
            List<FolderContent> folders = found.foldersOf(StoredData.MAPDB);
            return folders.stream().noneMatch(folder -> folder.newestName() > 0)
                    && folders.stream()
                            .anyMatch(folder -> folder.hasData()
                                    && !folder.hasValues()
                                    && folder.path().endsWith(StoredData.APACHE_FOLDER));
        }

        private boolean isAlone() {
            return found.others(selected).isEmpty() && !found.converted().contains(selected);
        }

        /** Releases up to 1.1.0 left two copies, but wrote neither an exclusive owner nor data of {@code mapdb} in {@code version-2}. */
        private boolean namesDecide() {
            return found.isExclusive()
                    || found.foldersOf(StoredData.MAPDB).stream().anyMatch(FolderContent::hasDataInApacheFolder);
        }

        /** Returns the storage whose data an empty server would hide. */
        Optional<String> hiddenStorage() {
            return found.othersWithData(selected).stream()
                    .filter(other -> found.converted().contains(other)
                            ? found.others(selected).size() == 1
                            : StorageOwnership.isStandard(other))
                    .findFirst();
        }
    }

    static DirectoryState of(Facts facts) {
        for (DirectoryState state : values()) {
            if (state.appliesTo(facts, facts.found(), facts.selected())) {
                return state;
            }
        }
        throw new AssertionError("the last state always applies");
    }

    private boolean appliesTo(Facts facts, DirectoryInventory found, String selected) {
        return switch (this) {
            case INTERRUPTED_COMMAND ->
                facts.journal().isPresent() && !facts.journal().get().isRepair();
            case INTERRUPTED_REPAIR -> facts.journal().isPresent();
            case MISPLACED -> facts.misplacement().isPresent();
            case SOURCE_SET_ASIDE ->
                facts.hasMarkerWithoutData() && !facts.apacheCopies().isEmpty();
            case MARKER_ONLY ->
                facts.hasMarkerWithoutData()
                        && (found.recordedOwner().isEmpty() || facts.isGuardEmpty())
                        && found.others(selected).isEmpty()
                        && !found.isOutsideApacheFolder(selected);
            case PLACEHOLDER_ONLY -> selected.equals(StoredData.MAPDB) && facts.isAlone() && facts.hasOnlyPlaceholder();
            case LOG_LOST -> facts.isAlone() && facts.isLogLost();
            case LIVE -> facts.isAlone() && facts.hasData();
            case NEW -> facts.isAlone();
            case OTHER_STORAGE ->
                facts.namesDecide()
                        && StorageOwnership.isStandard(selected)
                        && !facts.hasData()
                        && facts.hiddenStorage().isPresent();
            case SEVERAL_STORAGES ->
                facts.namesDecide()
                        && (facts.hasData() || !StorageOwnership.isStandard(selected))
                        && !found.othersWithData(selected).isEmpty()
                        && !found.pathsOf(selected).isEmpty();
            case LEGACY_PAIR -> true;
        };
    }
}
