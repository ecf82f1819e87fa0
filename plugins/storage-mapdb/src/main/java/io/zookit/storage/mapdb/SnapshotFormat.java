package io.zookit.storage.mapdb;

import io.zookit.spi.storage.ValueStore;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The format of new snapshots. A directory stores its format as a value, because the newest snapshot does not show it:
 * one that was received as records has format 1 in any directory.
 */
enum SnapshotFormat {
    RECORDS,
    BLOCKS;

    /** The name of the setting and of the stored value. */
    static final String NAME = "snapshotFormat";

    static SnapshotFormat stored(ValueStore values) {
        return Arrays.equals(values.get(NAME), BLOCKS.bytes()) ? BLOCKS : RECORDS;
    }

    /**
     * Returns the format for the next snapshot, and makes it the directory's.
     *
     * @param configured the value of the setting, or null to keep the directory's format
     */
    static SnapshotFormat select(@Nullable SnapshotFormat configured, ValueStore values) {
        SnapshotFormat stored = stored(values);
        if (configured == null || configured == stored) {
            return stored;
        }
        values.put(NAME, configured.bytes());
        return configured;
    }

    private byte[] bytes() {
        return name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
    }
}
