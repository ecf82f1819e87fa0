package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.ANY_COUNT;
import static io.zookit.config.keys.Forms.BYTES;
import static io.zookit.config.keys.Forms.COUNT;
import static io.zookit.config.keys.Forms.DECIMAL;
import static io.zookit.config.keys.Forms.MILLIS;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.range;
import static io.zookit.config.keys.Forms.textOf;
import static io.zookit.config.keys.Forms.words;
import static io.zookit.config.keys.Key.prefixed;
import static io.zookit.config.keys.KeyProperty.OWN;

import io.zookit.config.keys.DeclaredKey.FlagKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;

/** The keys for the transaction log, snapshots and durability. */
public final class StorageKey {
    private static final String ONE_SYNC = "each sync covers all transactions that are waiting";

    static final KeyGroup KEYS = new KeyGroup("Storage");

    public static final FlagKey FORCE_SYNC = KEYS.flag(
            prefixed("forceSync", words(SwitchWords.OFF_BY_NO), "yes").ofPlugin(),
            "Syncs each write to disk before it is acknowledged. With no, a power failure can lose acknowledged"
                    + " writes.");
    public static final NumberKey PRE_ALLOC_SIZE = KEYS.number(
            prefixed("preAllocSize", range(1, Long.MAX_VALUE / 1024, "KB"), 65_536)
                    .orLeast()
                    .ofPlugin(),
            "The disk space that is preallocated for the transaction log at a time, from 4 to 1048576. mapdb uses"
                    + " about 4096 at most.");
    public static final NumberKey FSYNC_WARNING_THRESHOLD_MS = KEYS.number(
            prefixed("fsync.warningthresholdms", range(0, Long.MAX_VALUE, "ms"), 1000)
                    .orLeast()
                    .ofPlugin(),
            "A log sync that takes longer is logged as a warning.");
    public static final NumberKey SNAP_COUNT = KEYS.number(
            prefixed("snapCount", ANY_COUNT, 100_000),
            "The maximum number of transactions between snapshots; at least 2. If it is not set, a snapshot also"
                    + " waits until the log has grown by 256 MB and by twice the size of the data, or until its"
                    + " replay would take too long, but at most ten minutes. The files storage engine does not wait.");
    public static final FlagKey SNAPSHOT_AFTER_RESTART = KEYS.flag(
            prefixed("snapshot.afterRestart", SWITCH, true, OWN),
            "Takes a snapshot if a restart would need more than three log files, and with mapdb and files also after a"
                    + " restart or a log truncation. Jobs that keep or copy only the newest files rely on it.");
    public static final NumberKey SNAP_SIZE_LIMIT_IN_KB = KEYS.number(
            prefixed("snapSizeLimitInKb", range(0, Long.MAX_VALUE / 1024, "KB"), 4_194_304)
                    .orLeast(),
            "The maximum growth of the log between snapshots, regardless of snapCount; 0 or less disables the limit."
                    + " Each server picks a threshold between half and all of it.");
    public static final NumberKey TXN_LOG_SIZE_LIMIT_IN_KB = KEYS.number(
            prefixed("txnLogSizeLimitInKb", range(0, Long.MAX_VALUE / 1024, "KB"), 0)
                    .orLeast()
                    .ofPlugin(),
            "The size above which a new log file is started; 0 or less disables the limit.");
    public static final DeclaredKey SNAPSHOT_COMPRESSION_METHOD = KEYS.text(
            prefixed("snapshot.compression.method", textOf("gz or snappy"), "none")
                    .ofPlugin(),
            "The compression of new snapshots with the files storage engine. All formats are always readable.");
    public static final FlagKey DATA_DIR_AUTOCREATE = KEYS.flag(
            prefixed("datadir.autocreate", SWITCH, true),
            "Creates missing data directories. With false, the server also refuses to start in empty ones.");
    public static final FlagKey DB_AUTOCREATE = KEYS.flag(
            prefixed("db.autocreate", SWITCH, true),
            "Lets a member without data vote as long as no other member has data. With false, it votes only if"
                    + " dataDir contains the file initialize.");
    public static final FlagKey REPAIR_AUTO = KEYS.flag(
            prefixed("repair.auto", SWITCH, true, OWN),
            "Lets a member with corrupt or diverged data move it to data.until-TIME and copy the leader's. With false, such a"
                    + " member serves no clients until you run zkTool.sh resync.");
    public static final NumberKey REPAIR_MAX_PER_DAY = KEYS.number(
            prefixed("repair.maxPerDay", range(1, 1_000, ""), 3, OWN),
            "The number of directories data.until-TIME from the last 24 hours at which automatic repairs stop.");
    public static final NumberKey REPAIR_CHECK_INTERVAL_SECONDS = KEYS.number(
            prefixed("repair.checkIntervalSeconds", range(0, Integer.MAX_VALUE, "seconds"), 60, OWN),
            "The pause between background checks of the files that a restart needs; 0 disables them. If it is not"
                    + " set, the pause is at least 100 times as long as a check.");
    public static final FlagKey DIGEST_ENABLED = KEYS.flag(
            prefixed("digest.enabled", SWITCH, true),
            "Maintains a digest of the data, which members compare to detect divergence.");

    // No code reads these keys.
    static {
        KEYS.add(
                prefixed("commitLogCount", COUNT, 500)
                        .ignored("up to 500 are kept in memory, and learners receive older ones from the log"),
                "The number of recent transactions kept in memory to synchronize learners.");
        KEYS.add(
                prefixed("snapshotSizeFactor", DECIMAL, 0.33)
                        .ignored("the leader chooses between log and snapshot by its own limits"),
                "The maximum log size, relative to the snapshot, that is used to synchronize a learner.");
        KEYS.add(
                prefixed("snapshot.trust.empty", SWITCH, false)
                        .ignored("the storage engine detects by itself whether a log is complete"),
                "Allows startup from a log without a snapshot.");
        KEYS.add(
                prefixed("flushDelay", MILLIS, 0).ignored(ONE_SYNC),
                "The time that a batch of transactions may wait for more.");
        KEYS.add(
                prefixed("maxWriteQueuePollTime", MILLIS, -1).ignored(ONE_SYNC),
                "The time that the log waits for the next transaction of a batch.");
        KEYS.add(
                prefixed("maxBatchSize", COUNT, 1000).ignored(ONE_SYNC),
                "The maximum number of transactions per sync.");
        KEYS.add(
                prefixed("closeSessionTxn.enabled", SWITCH, true)
                        .ignored("they are always recorded, up to 512 kB of paths"),
                "Records the deleted ephemeral znodes in the closeSession transaction.");
        KEYS.add(
                prefixed("serializeLastProcessedZxid.enabled", SWITCH, true).ignored("it is always recorded"),
                "Records the last zxid in each snapshot.");
        KEYS.add(prefixed("testingonly.initialZxid", BYTES, -1).ignored(Key.FOR_TESTS), "The first zxid.");
    }

    private StorageKey() {}
}
