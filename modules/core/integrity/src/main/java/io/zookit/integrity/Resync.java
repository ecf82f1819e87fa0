package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.wire.StoredValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The repair of a stopped member that joins an ensemble whose history may be another than its own. */
public final class Resync {
    private Resync() {}

    /**
     * Like {@link DataRepair#setAside}, with the given values in place of the member's own. The old files keep theirs.
     *
     * @param acceptedEpoch the caller must have ruled out that a later promise of this member still counts
     * @param membership the value to store
     */
    public static List<Path> setAside(DataRepair repair, long acceptedEpoch, String membership) {
        ReplaceableStorage storage = (ReplaceableStorage) repair.storage();
        // A repair keeps the values that are in memory, like those of a member that waits with damaged files.
        storage.replace(ActiveData.empty(
                storage.location(),
                Map.of(
                        StoredValue.ACCEPTED_EPOCH.key(),
                        Long.toString(acceptedEpoch).getBytes(UTF_8),
                        StoredValue.MEMBERSHIP.key(),
                        membership.getBytes(UTF_8),
                        StoredValue.SNAPSHOT_FORMAT_KEY,
                        StoredValues.snapshotFormat(storage.values()))));
        return repair.setAside();
    }
}
