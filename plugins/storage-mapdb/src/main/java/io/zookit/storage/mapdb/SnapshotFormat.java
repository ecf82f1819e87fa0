package io.zookit.storage.mapdb;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.spi.storage.ValueStore;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The format of new snapshots. A directory stores its format as a value, because the newest snapshot does not show it:
 * one that was received as records has format 1 in any directory.
 */
enum SnapshotFormat {
    RECORDS,
    BLOCKS,
    TABLE;

    /** The name of the setting and of the stored value. */
    static final String NAME = "snapshotFormat";

    private static final Logger LOGGER = LoggerFactory.getLogger(SnapshotFormat.class);

    /** Returns the directory's format. Replaces a corrupt value with the format that every release reads. */
    static SnapshotFormat stored(ValueStore values, Consumer<String> repairs) {
        try {
            byte[] stored = values.get(NAME);
            for (SnapshotFormat format : values()) {
                if (Arrays.equals(stored, format.bytes())) {
                    return format;
                }
            }
            return RECORDS;
        } catch (CorruptStorageException | UnreadableStorageException corrupt) {
            values.put(NAME, RECORDS.bytes());
            repairs.accept(corrupt.getMessage() + "; new snapshots use the configured format, or else records");
            return RECORDS;
        }
    }

    /** Makes this the format of a directory that has none yet. A directory without the value uses records. */
    void initialize(ValueStore values) {
        if (this != RECORDS && values.get(NAME) == null) {
            values.put(NAME, bytes());
        }
    }

    /**
     * Returns the format for the next snapshot, and makes it the directory's.
     *
     * @param configured the value of the setting, or null to keep the directory's format
     */
    static SnapshotFormat select(@Nullable SnapshotFormat configured, ValueStore values) {
        SnapshotFormat stored = stored(values, LOGGER::warn);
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
