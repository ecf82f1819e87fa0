package io.zookit.storagehost.layout;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What a server's directories show about the selected storage.
 *
 * @param disorder see {@link DirectoryScanner#disorder}. If it is present, the later facts are not examined
 * @param isRepairing whether a repair has been interrupted. The later facts are not examined then either
 * @param apacheCopies ZooKeeper's files that a conversion has set aside, oldest first
 * @param isGuardEmpty whether only the name of the guard exists, as after a job has archived {@code log.*} without recursion
 * @param isLogLost see {@link LostLog#isLost}
 */
public record DirectoryFacts(
        StoredCopy selected,
        DirectoryInventory found,
        Optional<Refusal> disorder,
        boolean isRepairing,
        List<Path> apacheCopies,
        boolean isGuardEmpty,
        boolean isLogLost) {
    /** Returns the storage whose data an empty server would hide. */
    public Optional<StoredCopy> hiddenCopy() {
        return found.othersWithData(selected.storage()).stream()
                .map(found::copyOf)
                .filter(other -> other.isConverted()
                        ? found.others(selected.storage()).size() == 1
                        : StorageOwnership.isStandard(other.storage()))
                .findFirst();
    }

    /** Returns false if the directories may have two copies of one history, as releases up to 1.1.0 left them after a conversion. */
    public boolean namesShowCurrentCopy() {
        // Those releases wrote neither an exclusive owner nor data of mapdb below version-2.
        return found.isExclusive()
                || found.copyOf(StoredData.MAPDB).dataFolders().stream()
                        .map(StoredData::entryOf)
                        .anyMatch(StoredData::isApacheFolder);
    }
}
