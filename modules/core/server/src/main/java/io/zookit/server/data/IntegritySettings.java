package io.zookit.server.data;

import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.config.Mode;
import io.zookit.config.keys.NetworkKey;
import io.zookit.config.keys.StorageKey;
import io.zookit.config.keys.ValueText;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.pipeline.limits.FreeSpaceFloor;

/** Reads the {@link IntegrityOptions} and the required free space from a configuration. */
public final class IntegritySettings {
    /**
     * The default minimum free disk space (the <em>floor</em>) for a small tree: enough for a few snapshots and many
     * thousands of deletions.
     */
    private static final long FREE_SPACE_BYTES_MIN = 16L << 20;

    private IntegritySettings() {}

    /** Returns the free-space floor. A configured value is used exactly; the default scales with the data size. */
    public static FreeSpaceFloor freeSpaceFloor(Config config) {
        long bytes = NetworkKey.LIMITS_FREE_SPACE_FLOOR_BYTES.number(config);
        return NetworkKey.LIMITS_FREE_SPACE_FLOOR_BYTES.isSet(config)
                ? FreeSpaceFloor.fixed(bytes)
                : new FreeSpaceFloor(FREE_SPACE_BYTES_MIN, bytes);
    }

    /** Returns the options for a server with the standard consensus of its mode. */
    public static IntegrityOptions of(Config config) {
        return of(config, config.mode() == Mode.QUORUM);
    }

    /** @param repairable whether the server is an ensemble member whose consensus can repair it */
    public static IntegrityOptions of(Config config, boolean repairable) {
        return new IntegrityOptions(repairable ? members(config) : 0, StorageKey.REPAIR_AUTO.flag(config));
    }

    /** Returns the size to which the standard storages preallocate a log file. */
    static long logFileBytes(Config config) {
        String standard = StorageKey.PRE_ALLOC_SIZE.defaultValue();
        String kilobytes = config.entry(StorageKey.PRE_ALLOC_SIZE.key())
                .map(config::meaning)
                .orElse(standard);
        return ValueText.number(kilobytes).orElse(0) << 10;
    }

    /**
     * Returns the number of voters, plus this server if it is an observer. Other observers do not count, because they cannot lead. A tool may not
     * know the id.
     */
    private static int members(Config config) {
        return (int) config.ensemble().members().values().stream()
                .filter(member -> member.role() == Ensemble.Role.PARTICIPANT
                        || member.id() == config.serverId().orElse(member.id()))
                .count();
    }
}
