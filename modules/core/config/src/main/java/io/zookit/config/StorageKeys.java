package io.zookit.config;

import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.ANY_COUNT;
import static io.zookit.config.ValueForm.BYTES;
import static io.zookit.config.ValueForm.COUNT;
import static io.zookit.config.ValueForm.DECIMAL;
import static io.zookit.config.ValueForm.MILLIS;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.number;
import static io.zookit.config.ValueForm.text;
import static io.zookit.config.ValueForm.words;

import java.util.List;

/** The keys for the transaction log, snapshots and durability. */
final class StorageKeys {
    private static final String ONE_SYNC = "each sync covers all transactions that are waiting";

    static final List<Key> KEYS = List.of(
            prefixed(
                            "forceSync",
                            words(SwitchWords.OFF_BY_NO),
                            "yes",
                            "Syncs each write to disk before it is acknowledged. With no, a power failure can lose"
                                    + " acknowledged writes.")
                    .ofPlugin(),
            prefixed(
                            "preAllocSize",
                            number(1, Long.MAX_VALUE / 1024, "KB").orLeast(),
                            65_536,
                            "The disk space that is preallocated for the transaction log at a time, from 4 to"
                                    + " 1048576. mapdb uses about 4096 at most.")
                    .ofPlugin(),
            prefixed(
                            "fsync.warningthresholdms",
                            number(0, Long.MAX_VALUE, "ms").orLeast(),
                            1000,
                            "A log sync that takes longer is logged as a warning.")
                    .ofPlugin(),
            prefixed(
                    "snapCount",
                    ANY_COUNT,
                    100_000,
                    "The maximum number of transactions between snapshots; at least 2. If it is not set, a"
                            + " snapshot also waits until the log has grown by 256 MB and by twice the size of the data,"
                            + " or until its replay would take too long. The storage files does not wait."),
            prefixed(
                    "snapshot.afterRestart",
                    SWITCH,
                    true,
                    "With the storage files, takes a snapshot after a restart or a log truncation, as ZooKeeper does. Jobs that keep only the newest files rely on it."),
            prefixed(
                    "snapSizeLimitInKb",
                    number(0, Long.MAX_VALUE / 1024, "KB").orLeast(),
                    4_194_304,
                    "The maximum growth of the log between snapshots, regardless of snapCount; 0 or less"
                            + " disables the limit. Each server picks a threshold between half and all of it."),
            prefixed(
                            "txnLogSizeLimitInKb",
                            number(0, Long.MAX_VALUE / 1024, "KB").orLeast(),
                            0,
                            "The size above which a new log file is started; 0 or less disables"
                                    + " the limit. The limit of mapdb is then preAllocSize.")
                    .ofPlugin(),
            prefixed(
                            "commitLogCount",
                            COUNT,
                            500,
                            "The number of recent transactions kept in memory to synchronize learners.")
                    .without("up to 500 are kept in memory, and learners receive older ones from the log"),
            prefixed(
                            "snapshotSizeFactor",
                            DECIMAL,
                            0.33,
                            "The maximum log size, relative to the snapshot, that is used to synchronize a learner.")
                    .without("the leader chooses between log and snapshot by its own limits"),
            prefixed(
                            "snapshot.compression.method",
                            text("gz or snappy"),
                            "none",
                            "The compression of new snapshots with the files storage. All formats are always"
                                    + " readable.")
                    .ofPlugin(),
            prefixed("snapshot.trust.empty", SWITCH, false, "Allows startup from a log without a snapshot.")
                    .without("the storage detects by itself whether a log is complete"),
            prefixed(
                    "datadir.autocreate",
                    SWITCH,
                    true,
                    "Creates missing data directories. With false, the server also refuses to start in empty ones."),
            prefixed(
                    "db.autocreate",
                    SWITCH,
                    true,
                    "Lets a member without data vote as long as no other member has data. With false, it"
                            + " votes only if dataDir contains the file initialize."),
            prefixed(
                    "repair.auto",
                    SWITCH,
                    true,
                    "Lets a member with damaged or diverged data set it aside and copy the leader's. With false,"
                            + " such a member serves no clients until you run zkTool.sh resync."),
            prefixed(
                    "repair.maxPerDay",
                    number(1, 1_000, ""),
                    3,
                    "The number of directories data.until-TIME from the last 24 hours at which"
                            + " automatic repairs stop."),
            prefixed(
                    "repair.checkIntervalSeconds",
                    number(0, Integer.MAX_VALUE, "seconds"),
                    60,
                    "The pause between background checks of the files that a restart needs; 0 disables them."
                            + " If it is not set, the pause is at least 100 times as long as a check."),
            prefixed("flushDelay", MILLIS, 0, "The time that a batch of transactions may wait for more.")
                    .without(ONE_SYNC),
            prefixed(
                            "maxWriteQueuePollTime",
                            MILLIS,
                            -1,
                            "The time that the log waits for the next transaction of a batch.")
                    .without(ONE_SYNC),
            prefixed("maxBatchSize", COUNT, 1000, "The maximum number of transactions per sync.")
                    .without(ONE_SYNC),
            prefixed(
                    "digest.enabled",
                    SWITCH,
                    true,
                    "Maintains a digest of the data, which members compare to detect divergence."),
            prefixed(
                            "closeSessionTxn.enabled",
                            SWITCH,
                            true,
                            "Records the deleted ephemeral znodes in the closeSession transaction.")
                    .without("they are always recorded, up to 512 kB of paths"),
            prefixed("serializeLastProcessedZxid.enabled", SWITCH, true, "Records the last zxid in each snapshot.")
                    .without("it is always recorded"),
            prefixed("testingonly.initialZxid", BYTES, -1, "The first zxid.").without(EnsembleKeys.FOR_TESTS));

    private StorageKeys() {}
}
