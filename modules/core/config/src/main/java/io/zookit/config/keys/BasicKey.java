package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.ADDRESS;
import static io.zookit.config.keys.Forms.ANY_COUNT;
import static io.zookit.config.keys.Forms.BYTES;
import static io.zookit.config.keys.Forms.COUNT;
import static io.zookit.config.keys.Forms.HOURS;
import static io.zookit.config.keys.Forms.MILLIS;
import static io.zookit.config.keys.Forms.OWN_SWITCH;
import static io.zookit.config.keys.Forms.PATH;
import static io.zookit.config.keys.Forms.PORT;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.TEXT;
import static io.zookit.config.keys.Forms.range;
import static io.zookit.config.keys.Forms.textOf;
import static io.zookit.config.keys.Key.bare;
import static io.zookit.config.keys.Key.file;
import static io.zookit.config.keys.Key.prefixed;
import static io.zookit.config.keys.KeyProperty.BLOCKING;
import static io.zookit.config.keys.KeyProperty.COMMON;
import static io.zookit.config.keys.KeyProperty.CONSEQUENTIAL;
import static io.zookit.config.keys.KeyProperty.OWN;
import static io.zookit.config.keys.KeyProperty.RELOADABLE;
import static io.zookit.config.keys.KeyProperty.SHARED;

import io.zookit.config.keys.DeclaredKey.FlagKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;

/** The basic keys: data directories, client addresses, timeouts and plugin selection. */
public final class BasicKey {
    static final KeyGroup KEYS = new KeyGroup("Basics");

    public static final DeclaredKey DATA_DIR = KEYS.text(
            file("dataDir", PATH, "", COMMON),
            "The directory for snapshots and the myid file. It also holds the transaction log unless dataLogDir is"
                    + " set.");
    public static final DeclaredKey DATA_LOG_DIR = KEYS.text(
            file("dataLogDir", PATH, "", COMMON),
            "The directory for the transaction log. The default is dataDir; a dedicated disk lowers write latency.");
    public static final NumberKey CLIENT_PORT = KEYS.number(
            file("clientPort", PORT, "", COMMON), "The port for plaintext client connections; 0 selects a free port.");
    public static final DeclaredKey CLIENT_PORT_ADDRESS = KEYS.text(
            file("clientPortAddress", ADDRESS, ""),
            "The listen address of the client port. The default is all addresses.");
    public static final NumberKey CLIENT_PORT_LISTEN_BACKLOG = KEYS.number(
            file("clientPortListenBacklog", COUNT, -1).orLeast(),
            "The listen backlog of the client ports; -1 uses the operating system's default.");
    public static final NumberKey SECURE_CLIENT_PORT = KEYS.number(
            file("secureClientPort", PORT, 0, COMMON), "The port for TLS client connections; 0 disables it.");
    public static final DeclaredKey SECURE_CLIENT_PORT_ADDRESS = KEYS.text(
            file("secureClientPortAddress", ADDRESS, ""),
            "The listen address of the TLS client port. The default is all addresses.");
    public static final NumberKey TICK_TIME = KEYS.number(
            file("tickTime", range(1, Integer.MAX_VALUE, "ms"), 3000, COMMON),
            "The length of a tick, which is the unit of initLimit, syncLimit and the default session timeouts. A"
                    + " session expires at most one tick after its timeout.");
    public static final NumberKey MIN_SESSION_TIMEOUT = KEYS.number(
            file("minSessionTimeout", MILLIS, -1),
            "The minimum session timeout that a client can negotiate; -1 means 2 ticks.");
    public static final NumberKey MAX_SESSION_TIMEOUT = KEYS.number(
            file("maxSessionTimeout", MILLIS, -1, COMMON),
            "The maximum session timeout that a client can negotiate; -1 means 20 ticks.");
    public static final NumberKey AUTOPURGE_SNAP_RETAIN_COUNT = KEYS.number(
            file("autopurge.snapRetainCount", ANY_COUNT, 3, COMMON),
            "The number of snapshots that purging keeps, with the logs that they need; at least 3.");
    public static final NumberKey AUTOPURGE_PURGE_INTERVAL = KEYS.number(
            file("autopurge.purgeInterval", HOURS, 0, COMMON),
            "Any positive value enables purging of old snapshots and logs, which runs continuously; 0 disables it."
                    + " The suffixes ms, s, m, h and d are accepted.");
    public static final NumberKey HISTORY_RETENTION_HOURS = KEYS.number(
            prefixed("history.retentionHours", range(0, Integer.MAX_VALUE, "hours"), 24, OWN),
            "How far back purging keeps the history, within history.maxBytes; 0 keeps only what"
                    + " autopurge.snapRetainCount requires. If it is not set, a longer autopurge.purgeInterval"
                    + " applies.");
    public static final NumberKey HISTORY_MAX_BYTES = KEYS.number(
            prefixed("history.maxBytes", BYTES, -1, OWN),
            "The disk space that purging leaves to the history, beyond what autopurge.snapRetainCount requires; -1"
                    + " means a quarter of the spare space, up to 4 GiB. Low disk space takes precedence.");
    public static final NumberKey JUTE_MAX_BUFFER = KEYS.number(
            bare("jute.maxbuffer", range(1, Integer.MAX_VALUE, "bytes"), 1_048_575, SHARED),
            "The maximum size of a request, which also limits the data of a znode. Use the same value on all servers"
                    + " and clients.");
    public static final FlagKey EXTENDED_TYPES_ENABLED = KEYS.flag(
            prefixed("extendedTypesEnabled", SWITCH, false, SHARED),
            "Enables TTL znodes, and the Keeper feature flag CREATE_TTL.");
    public static final FlagKey EMULATE_353_TTL_NODES = KEYS.flag(
            prefixed("emulate353TTLNodes", SWITCH, false, BLOCKING, CONSEQUENTIAL)
                    .ignored(
                            "only the format of 3.5.4 and later is supported. TTL znodes that ZooKeeper 3.5.3 created are"
                                    + " deleted like the ephemeral znodes of an expired session, unless they have children; create them again before you migrate"),
            "Reads TTL znodes in the format of ZooKeeper 3.5.3.");
    public static final FlagKey ENFORCE_QUOTA = KEYS.flag(
            prefixed("enforceQuota", SWITCH, false, RELOADABLE),
            "Refuses writes that exceed a hard quota with QuotaExceeded (-125). Otherwise they are only logged.");
    public static final FlagKey READ_ONLY_MODE_ENABLED = KEYS.flag(
            bare("readonlymode.enabled", SWITCH, false), "Lets a member that has no leader serve read-only clients.");
    public static final NumberKey ZNODE_CONTAINER_CHECK_INTERVAL_MS = KEYS.number(
            bare("znode.container.checkIntervalMs", range(1, Integer.MAX_VALUE, "ms"), 60_000),
            "The interval between scans for empty containers and expired TTL znodes.");
    public static final NumberKey ZNODE_CONTAINER_MAX_PER_MINUTE = KEYS.number(
            bare("znode.container.maxPerMinute", range(1, Integer.MAX_VALUE, ""), 10_000),
            "The maximum number of containers and TTL znodes that are deleted per minute.");
    public static final NumberKey ZNODE_CONTAINER_MAX_NEVER_USED_INTERVAL_MS = KEYS.number(
            bare("znode.container.maxNeverUsedIntervalMs", range(0, Long.MAX_VALUE, "ms"), 0),
            "The age at which a container that never had a child is deleted; 0 keeps it.");
    public static final DeclaredKey FOUR_LETTER_WHITELIST = KEYS.text(
            prefixed("4lw.commands.whitelist", textOf("commands, separated by commas, or *"), "srvr", COMMON),
            "The enabled four-letter commands. srvr and memb are always enabled.");
    public static final NumberKey ELECTION_PORT_BIND_RETRY = KEYS.number(
            prefixed("electionPortBindRetry", range(0, Integer.MAX_VALUE, ""), 3)
                    .orDefault()
                    .ofPlugin(),
            "The number of attempts to bind the election and quorum ports; 0 retries forever. One bound address of"
                    + " several suffices.");
    public static final DeclaredKey CONFIG_FILE = KEYS.text(
            file("config.file", PATH, "", OWN),
            "The path of the configuration file. The server sets this key; do not set it.");
    public static final DeclaredKey CONFIG_SERVER_ID = KEYS.text(
            file("config.serverId", TEXT, "", OWN),
            "This server's id. The server sets this key from the myid file; do not set it.");
    public static final FlagKey CONFIG_STRICT = KEYS.flag(
            file("config.strict", OWN_SWITCH, false, OWN),
            "Makes an unknown key a startup error instead of a warning.");
    public static final FlagKey JVM_PAUSE_MONITOR = KEYS.flag(
            file("jvm.pause.monitor", SWITCH, false),
            "Measures pauses of the JVM and its host, for the log and the metric jvm_pause_time_ms.");
    public static final NumberKey JVM_PAUSE_SLEEP_TIME_MS = KEYS.number(
            file("jvm.pause.sleep.time.ms", range(1, Long.MAX_VALUE, "ms"), 500).orLeast(),
            "The sampling interval of the pause monitor.");
    public static final NumberKey JVM_PAUSE_WARN_THRESHOLD_MS = KEYS.number(
            file("jvm.pause.warn-threshold.ms", range(0, Long.MAX_VALUE, "ms"), 10_000)
                    .orLeast(),
            "A longer pause is logged at level WARN.");
    public static final NumberKey JVM_PAUSE_INFO_THRESHOLD_MS = KEYS.number(
            file("jvm.pause.info-threshold.ms", range(0, Long.MAX_VALUE, "ms"), 1000)
                    .orLeast(),
            "A longer pause is logged at level INFO.");
    public static final DeclaredKey PLUGIN_TRANSPORT =
            KEYS.text(file("plugin.transport", TEXT, "netty", OWN), "The transport plugin.");
    public static final DeclaredKey PLUGIN_CONSENSUS = KEYS.text(
            file("plugin.consensus", TEXT, "", OWN),
            "The consensus plugin. The default is zab if the server.N entries form an ensemble, and otherwise single.");
    public static final DeclaredKey PLUGIN_STORAGE = KEYS.text(
            file("plugin.storage", TEXT, "mapdb", OWN, COMMON),
            "The storage plugin: mapdb, files (ZooKeeper's file formats), memory, or one that you have installed."
                    + " Storage codecs precede it, as in encrypted+mapdb. If unset, existing data selects mapdb or"
                    + " files.");
    public static final DeclaredKey PLUGIN_STORAGE_WRAPPERS = KEYS.text(
            file("plugin.storageWrappers", textOf("ids, separated by commas"), "", OWN),
            "The storage plugins that wrap the storage engine without changing its format, outermost first.");
    public static final DeclaredKey PLUGIN_SESSION =
            KEYS.text(file("plugin.session", TEXT, "buckets", OWN), "The session expiry plugin.");
    public static final NumberKey AUTH_TIMEOUT_MILLIS = KEYS.number(
            file("auth.timeoutMillis", range(1, 600_000, "ms"), 5_000, OWN),
            "The time limit for an authentication plugin to verify credentials. After it, the connection is closed,"
                    + " and the client retries with the same session.");
    public static final DeclaredKey PLUGIN_AUTH = KEYS.text(
            file("plugin.auth", textOf("ids, separated by commas"), "world,ip,digest,super", OWN, SHARED),
            "The authentication plugins, in the order in which they are consulted.");
    public static final DeclaredKey PLUGIN_AUTHORIZATION = KEYS.text(
            file("plugin.authorization", textOf("ids, separated by commas"), "", OWN, SHARED),
            "The authorization plugins. Each can deny a request that the ACL allows.");
    public static final DeclaredKey PLUGIN_METRICS = KEYS.text(
            file("plugin.metrics", textOf("ids, separated by commas"), "", OWN),
            "Additional metrics plugins. jmx is selected by default, and prometheus by metricsProvider.className.");
    public static final DeclaredKey PLUGIN_PROTOCOL = KEYS.text(
            file("plugin.protocol", textOf("ids, separated by commas"), "", OWN, SHARED),
            "Additional protocol extensions. keeper is selected by default.");
    public static final DeclaredKey PLUGIN_MANAGEMENT = KEYS.text(
            file("plugin.management", textOf("ids, separated by commas"), "", OWN),
            "Additional management plugins. admin.enableServer selects admin and console.");

    // No code reads these keys.
    static {
        KEYS.add(
                prefixed("jute.maxbuffer.extrasize", BYTES, "")
                        .ignored("the size of a transaction is bounded when it is created"),
                "The allowance above jute.maxbuffer for reading transactions.");
    }

    private BasicKey() {}
}
