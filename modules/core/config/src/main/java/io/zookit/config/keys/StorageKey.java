package io.zookit.config.keys;

import static io.zookit.config.keys.Declaration.prefixed;
import static io.zookit.config.keys.Forms.ANY_COUNT;
import static io.zookit.config.keys.Forms.BYTES;
import static io.zookit.config.keys.Forms.COUNT;
import static io.zookit.config.keys.Forms.DECIMAL;
import static io.zookit.config.keys.Forms.MILLIS;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.range;
import static io.zookit.config.keys.Forms.textOf;
import static io.zookit.config.keys.Forms.words;
import static io.zookit.config.keys.KeyProperty.OWN;

import io.zookit.config.SwitchWords;

/** The keys for the transaction log, snapshots and durability. */
@SuppressWarnings("ImmutableEnumChecker") // Declaration is immutable.
public enum StorageKey implements DeclaredKey {
    FORCE_SYNC(
            prefixed("forceSync", words(SwitchWords.OFF_BY_NO), "yes").ofPlugin(),
            "Syncs each write to disk before it is acknowledged. With no, a power failure can lose acknowledged"
                    + " writes."),
    PRE_ALLOC_SIZE(
            prefixed("preAllocSize", range(1, Long.MAX_VALUE / 1024, "KB"), 65_536)
                    .orLeast()
                    .ofPlugin(),
            "The disk space that is preallocated for the transaction log at a time, from 4 to 1048576. mapdb uses"
                    + " about 4096 at most."),
    FSYNC_WARNING_THRESHOLD_MS(
            prefixed("fsync.warningthresholdms", range(0, Long.MAX_VALUE, "ms"), 1000)
                    .orLeast()
                    .ofPlugin(),
            "A log sync that takes longer is logged as a warning."),
    SNAP_COUNT(
            prefixed("snapCount", ANY_COUNT, 100_000),
            "The maximum number of transactions between snapshots; at least 2. If it is not set, a snapshot also"
                    + " waits until the log has grown by 256 MB and by twice the size of the data, or until its"
                    + " replay would take too long. The files storage engine does not wait."),
    SNAPSHOT_AFTER_RESTART(
            prefixed("snapshot.afterRestart", SWITCH, true, OWN),
            "Takes a snapshot if a restart would need more than three log files, and with the files storage engine also"
                    + " after a restart or a log truncation. Jobs that keep only the newest files rely on it."),
    SNAP_SIZE_LIMIT_IN_KB(
            prefixed("snapSizeLimitInKb", range(0, Long.MAX_VALUE / 1024, "KB"), 4_194_304)
                    .orLeast(),
            "The maximum growth of the log between snapshots, regardless of snapCount; 0 or less disables the limit."
                    + " Each server picks a threshold between half and all of it."),
    TXN_LOG_SIZE_LIMIT_IN_KB(
            prefixed("txnLogSizeLimitInKb", range(0, Long.MAX_VALUE / 1024, "KB"), 0)
                    .orLeast()
                    .ofPlugin(),
            "The size above which a new log file is started; 0 or less disables the limit."),
    COMMIT_LOG_COUNT(
            prefixed("commitLogCount", COUNT, 500)
                    .ignored("up to 500 are kept in memory, and learners receive older ones from the log"),
            "The number of recent transactions kept in memory to synchronize learners."),
    SNAPSHOT_SIZE_FACTOR(
            prefixed("snapshotSizeFactor", DECIMAL, 0.33)
                    .ignored("the leader chooses between log and snapshot by its own limits"),
            "The maximum log size, relative to the snapshot, that is used to synchronize a learner."),
    SNAPSHOT_COMPRESSION_METHOD(
            prefixed("snapshot.compression.method", textOf("gz or snappy"), "none")
                    .ofPlugin(),
            "The compression of new snapshots with the files storage engine. All formats are always readable."),
    SNAPSHOT_TRUST_EMPTY(
            prefixed("snapshot.trust.empty", SWITCH, false)
                    .ignored("the storage engine detects by itself whether a log is complete"),
            "Allows startup from a log without a snapshot."),
    DATA_DIR_AUTOCREATE(
            prefixed("datadir.autocreate", SWITCH, true),
            "Creates missing data directories. With false, the server also refuses to start in empty ones."),
    DB_AUTOCREATE(
            prefixed("db.autocreate", SWITCH, true),
            "Lets a member without data vote as long as no other member has data. With false, it votes only if"
                    + " dataDir contains the file initialize."),
    REPAIR_AUTO(
            prefixed("repair.auto", SWITCH, true, OWN),
            "Lets a member with corrupt or diverged data move it to data.until-TIME and copy the leader's. With false, such a"
                    + " member serves no clients until you run zkTool.sh resync."),
    REPAIR_MAX_PER_DAY(
            prefixed("repair.maxPerDay", range(1, 1_000, ""), 3, OWN),
            "The number of directories data.until-TIME from the last 24 hours at which automatic repairs stop."),
    REPAIR_CHECK_INTERVAL_SECONDS(
            prefixed("repair.checkIntervalSeconds", range(0, Integer.MAX_VALUE, "seconds"), 60, OWN),
            "The pause between background checks of the files that a restart needs; 0 disables them. If it is not"
                    + " set, the pause is at least 100 times as long as a check."),
    FLUSH_DELAY(
            prefixed("flushDelay", MILLIS, 0).ignored(Reason.ONE_SYNC),
            "The time that a batch of transactions may wait for more."),
    MAX_WRITE_QUEUE_POLL_TIME(
            prefixed("maxWriteQueuePollTime", MILLIS, -1).ignored(Reason.ONE_SYNC),
            "The time that the log waits for the next transaction of a batch."),
    MAX_BATCH_SIZE(
            prefixed("maxBatchSize", COUNT, 1000).ignored(Reason.ONE_SYNC),
            "The maximum number of transactions per sync."),
    DIGEST_ENABLED(
            prefixed("digest.enabled", SWITCH, true),
            "Maintains a digest of the data, which members compare to detect divergence."),
    CLOSE_SESSION_TXN_ENABLED(
            prefixed("closeSessionTxn.enabled", SWITCH, true)
                    .ignored("they are always recorded, up to 512 kB of paths"),
            "Records the deleted ephemeral znodes in the closeSession transaction."),
    SERIALIZE_LAST_PROCESSED_ZXID_ENABLED(
            prefixed("serializeLastProcessedZxid.enabled", SWITCH, true).ignored("it is always recorded"),
            "Records the last zxid in each snapshot."),
    TESTING_ONLY_INITIAL_ZXID(
            prefixed("testingonly.initialZxid", BYTES, -1).ignored(Declaration.FOR_TESTS), "The first zxid.");

    private final Declaration declaration;

    StorageKey(Declaration declaration, String meaning) {
        this.declaration = declaration.describedAs(meaning);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** The reasons that several ignored keys share. */
    private static final class Reason {
        static final String ONE_SYNC = "each sync covers all transactions that are waiting";
    }
}
