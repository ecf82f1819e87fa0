package io.zookit.cli.data;

import io.zookit.cli.common.DataLocation;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Config;
import io.zookit.kernel.StartException;
import io.zookit.server.data.OpenData;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.StoredExtent;
import io.zookit.storagehost.layout.DirectoryInventory;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StoredData;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Decides whether a conversion may set the data in its target's directories aside. */
record ConversionTarget(DataLocation origin, DataLocation target, boolean setAside, boolean flattens) {
    /** Checks each storage that has data there, other than the open source. */
    void requireReplaceable(Storage source) {
        target.requireFilesInPlace();
        boolean inPlace = origin.isBeside(target);
        Optional<String> database = target.directory().database();
        if (database.isPresent() && database.equals(origin.directory().database())) {
            throw new ToolException("both locations name the same data in " + database.get() + "; nothing was changed");
        }
        if (inPlace && !flattens && database.isEmpty() && origin.storage().equals(target.storage())) {
            throw new ToolException(
                    origin.text() + " already has the storage engine " + target.storage() + "; nothing was changed");
        }
        StoredExtent own = StoredExtent.of(source);
        DirectoryInventory found = target.directory().scan();
        // Two storages in one folder have one lock, so only one can be opened.
        boolean shareFolder = inPlace
                && !Collections.disjoint(
                        found.copyOf(StoredData.MAPDB).folders(),
                        found.copyOf(StoredData.FILES).entries());
        if (shareFolder && found.withData().containsAll(List.of(StoredData.MAPDB, StoredData.FILES))) {
            throw new ToolException(
                    target.text()
                            + " has files of both mapdb and files in version-2; nothing was changed. See zkTool.sh check-config");
        }
        if (!flattens
                && target.directory().hasFolder()
                && !(shareFolder && StorageOwnership.isStandard(target.storage()))) {
            check(own, target, false);
        }
        Config config = target.config();
        for (String storage : found.othersWithData(target.storage())) {
            if (!inPlace || !storage.equals(target.directory().formatOf(origin.storage(), source))) {
                DataLocation other = new DataLocation(
                        storage + ":" + config.dataDir(), target.directory().withStorage(storage), config);
                check(own, other, inPlace && !found.isExclusive());
            }
        }
    }

    /** @param isLeftover whether the conversion of an earlier release may have left the data, which then needs no option */
    private void check(StoredExtent own, DataLocation old, boolean isLeftover) {
        StoredExtent other;
        try {
            if (!old.directory().holdsData()) {
                return;
            }
            try (OpenData opened = old.read()) {
                other = StoredExtent.of(opened.storage());
            }
        } catch (StorageException | StartException unreadable) {
            // The plugin or the key of a former owner may be gone.
            boolean isOutdated = isLeftover
                    && !target.directory().pluginOwner().equals(Optional.of(old.storage()))
                    && !StorageOwnership.isStandard(old.storage());
            boolean isDamaged = unreadable instanceof StorageException failure && failure.isDamage();
            // Unreadable data is set aside only if it is an outdated leftover, or corrupt and --set-aside is given. It
            // is never set aside for a source that was already converted.
            if (own.givenAway() || !(isOutdated || (setAside && isDamaged))) {
                throw unreadable;
            }
            return;
        }
        if (!setAside && !isLeftover) {
            throw new ToolException(
                    old.text()
                            + " already contains data; nothing was changed. Specify an empty location, or rename the old data with --set-aside");
        }
        if (origin.isBeside(target) && isNewer(other, own)) {
            throw new ToolException(old.text() + " (" + other + ") has newer data than " + origin.text() + " (" + own
                    + "); nothing was changed. To lose the newer data, first move "
                    + old.directory().folders()
                    + " to another directory");
        }
    }

    /**
     * Returns whether the other copy of the data is newer. Of unrelated histories, only the times can be compared. Otherwise the operator's choice of
     * the source applies if each copy is newer in some respect.
     */
    private boolean isNewer(StoredExtent other, StoredExtent own) {
        if (target.directory().ownership().exclusiveOwner().isPresent()) {
            return other.timeMillis() == 0 ? other.zxid() > own.zxid() : other.timeMillis() > own.timeMillis();
        }
        return own.isOlderThan(other) && !(setAside && other.isOlderThan(own));
    }
}
