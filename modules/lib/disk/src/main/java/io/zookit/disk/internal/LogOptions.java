package io.zookit.disk.internal;

import io.zookit.spi.Setting;
import io.zookit.spi.Settings;

/**
 * The settings of a transaction log, which have ZooKeeper's keys.
 *
 * @param growthBytes how far a log file is extended ahead of its records
 * @param fileBytesMax the size at which a new file starts. One batch may exceed it
 * @param forceSync whether a sync flushes to the disk rather than only to the operating system
 * @param syncWarningMillis the sync duration above which a warning is logged
 */
public record LogOptions(long growthBytes, long fileBytesMax, boolean forceSync, long syncWarningMillis) {
    public static final Setting GROWTH_KILOBYTES = Setting.standard("preAllocSize", "preAllocSize");
    public static final Setting FILE_KILOBYTES = Setting.standard("txnLogSizeLimitInKb", "txnLogSizeLimitInKb");
    public static final Setting FORCE_SYNC = Setting.standard("forceSync", "forceSync");
    public static final Setting SYNC_WARNING_MILLIS =
            Setting.standard("fsyncWarningThresholdMillis", "fsync.warningthresholdms");

    private static final int GROWTH_KILOBYTES_MIN = 4;
    private static final int GROWTH_KILOBYTES_MAX = 1024 * 1024;

    public static LogOptions of(Settings settings) {
        long fileKilobytes = settings.number(FILE_KILOBYTES.name(), 0, Long.MAX_VALUE / 1024);
        return new LogOptions(
                1024 * settings.number(GROWTH_KILOBYTES.name(), GROWTH_KILOBYTES_MIN, GROWTH_KILOBYTES_MAX),
                fileKilobytes == 0 ? Long.MAX_VALUE : 1024 * fileKilobytes,
                settings.flag(FORCE_SYNC.name()),
                settings.number(SYNC_WARNING_MILLIS.name(), 0, Integer.MAX_VALUE));
    }
}
