package io.zookit.config.keys;

import static io.zookit.config.keys.Declaration.bare;
import static io.zookit.config.keys.Declaration.file;
import static io.zookit.config.keys.Declaration.prefixed;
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
import static io.zookit.config.keys.KeyProperty.BLOCKING;
import static io.zookit.config.keys.KeyProperty.COMMON;
import static io.zookit.config.keys.KeyProperty.CONSEQUENTIAL;
import static io.zookit.config.keys.KeyProperty.OWN;
import static io.zookit.config.keys.KeyProperty.RELOADABLE;
import static io.zookit.config.keys.KeyProperty.SHARED;

/** The basic keys: data directories, client addresses, timeouts and plugin selection. */
@SuppressWarnings("ImmutableEnumChecker") // Declaration is immutable.
public enum BasicKey implements DeclaredKey {
    DATA_DIR(
            file("dataDir", PATH, "", COMMON),
            "The directory for snapshots and the myid file. It also holds the transaction log unless dataLogDir is"
                    + " set."),
    DATA_LOG_DIR(
            file("dataLogDir", PATH, "", COMMON),
            "The directory for the transaction log. The default is dataDir; a dedicated disk lowers write latency."),
    CLIENT_PORT(
            file("clientPort", PORT, "", COMMON), "The port for plaintext client connections; 0 selects a free port."),
    CLIENT_PORT_ADDRESS(
            file("clientPortAddress", ADDRESS, ""),
            "The listen address of the client port. The default is all addresses."),
    CLIENT_PORT_LISTEN_BACKLOG(
            file("clientPortListenBacklog", COUNT, -1).orLeast(),
            "The listen backlog of the client ports; -1 uses the operating system's default."),
    SECURE_CLIENT_PORT(
            file("secureClientPort", PORT, 0, COMMON), "The port for TLS client connections; 0 disables it."),
    SECURE_CLIENT_PORT_ADDRESS(
            file("secureClientPortAddress", ADDRESS, ""),
            "The listen address of the TLS client port. The default is all addresses."),
    TICK_TIME(
            file("tickTime", range(1, Integer.MAX_VALUE, "ms"), 3000, COMMON),
            "The length of a tick, which is the unit of initLimit, syncLimit and the default session timeouts. A"
                    + " session expires at most one tick after its timeout."),
    MIN_SESSION_TIMEOUT(
            file("minSessionTimeout", MILLIS, -1),
            "The minimum session timeout that a client can negotiate; -1 means 2 ticks."),
    MAX_SESSION_TIMEOUT(
            file("maxSessionTimeout", MILLIS, -1, COMMON),
            "The maximum session timeout that a client can negotiate; -1 means 20 ticks."),
    AUTOPURGE_SNAP_RETAIN_COUNT(
            file("autopurge.snapRetainCount", ANY_COUNT, 3, COMMON),
            "The number of snapshots that purging keeps, with the logs that they need; at least 3."),
    AUTOPURGE_PURGE_INTERVAL(
            file("autopurge.purgeInterval", HOURS, 0, COMMON),
            "Any positive value enables purging of old snapshots and logs, which runs continuously; 0 disables it."
                    + " The suffixes ms, s, m, h and d are accepted."),
    HISTORY_RETENTION_HOURS(
            prefixed("history.retentionHours", range(0, Integer.MAX_VALUE, "hours"), 24, OWN),
            "How far back purging keeps the history, within history.maxBytes; 0 keeps only what"
                    + " autopurge.snapRetainCount requires. If it is not set, a longer autopurge.purgeInterval"
                    + " applies."),
    HISTORY_MAX_BYTES(
            prefixed("history.maxBytes", BYTES, -1, OWN),
            "The disk space that purging leaves to the history, beyond what autopurge.snapRetainCount requires; -1"
                    + " means a quarter of the spare space, up to 4 GiB. Low disk space takes precedence."),
    JUTE_MAX_BUFFER(
            bare("jute.maxbuffer", range(1, Integer.MAX_VALUE, "bytes"), 1_048_575, SHARED),
            "The maximum size of a request, which also limits the data of a znode. Use the same value on all servers"
                    + " and clients."),
    JUTE_MAX_BUFFER_EXTRA_SIZE(
            prefixed("jute.maxbuffer.extrasize", BYTES, "")
                    .ignored("the size of a transaction is bounded when it is created"),
            "The allowance above jute.maxbuffer for reading transactions."),
    EXTENDED_TYPES_ENABLED(
            prefixed("extendedTypesEnabled", SWITCH, false, SHARED),
            "Enables TTL znodes, and the Keeper feature flag CREATE_TTL."),
    EMULATE_353_TTL_NODES(
            prefixed("emulate353TTLNodes", SWITCH, false, BLOCKING, CONSEQUENTIAL)
                    .ignored(
                            "only the format of 3.5.4 and later is supported. TTL znodes that ZooKeeper 3.5.3 created are"
                                    + " deleted like the ephemeral znodes of an expired session, unless they have children; create them again before you migrate"),
            "Reads TTL znodes in the format of ZooKeeper 3.5.3."),
    ENFORCE_QUOTA(
            prefixed("enforceQuota", SWITCH, false, RELOADABLE),
            "Refuses writes that exceed a hard quota with QuotaExceeded (-125). Otherwise they are only logged."),
    READ_ONLY_MODE_ENABLED(
            bare("readonlymode.enabled", SWITCH, false), "Lets a member that has no leader serve read-only clients."),
    ZNODE_CONTAINER_CHECK_INTERVAL_MS(
            bare("znode.container.checkIntervalMs", range(1, Integer.MAX_VALUE, "ms"), 60_000),
            "The interval between scans for empty containers and expired TTL znodes."),
    ZNODE_CONTAINER_MAX_PER_MINUTE(
            bare("znode.container.maxPerMinute", range(1, Integer.MAX_VALUE, ""), 10_000),
            "The maximum number of containers and TTL znodes that are deleted per minute."),
    ZNODE_CONTAINER_MAX_NEVER_USED_INTERVAL_MS(
            bare("znode.container.maxNeverUsedIntervalMs", range(0, Long.MAX_VALUE, "ms"), 0),
            "The age at which a container that never had a child is deleted; 0 keeps it."),
    FOUR_LETTER_WHITELIST(
            prefixed("4lw.commands.whitelist", textOf("commands, separated by commas, or *"), "srvr", COMMON),
            "The enabled four-letter commands. srvr and memb are always enabled."),
    ELECTION_PORT_BIND_RETRY(
            prefixed("electionPortBindRetry", range(0, Integer.MAX_VALUE, ""), 3)
                    .orDefault()
                    .ofPlugin(),
            "The number of attempts to bind the election and quorum ports; 0 retries forever. One bound address of"
                    + " several suffices."),
    CONFIG_FILE(
            file("config.file", PATH, "", OWN),
            "The path of the configuration file. The server sets this key; do not set it."),
    CONFIG_SERVER_ID(
            file("config.serverId", TEXT, "", OWN),
            "This server's id. The server sets this key from the myid file; do not set it."),
    CONFIG_STRICT(
            file("config.strict", OWN_SWITCH, false, OWN),
            "Makes an unknown key a startup error instead of a warning."),
    JVM_PAUSE_MONITOR(
            file("jvm.pause.monitor", SWITCH, false),
            "Measures pauses of the JVM and its host, for the log and the metric jvm_pause_time_ms."),
    JVM_PAUSE_SLEEP_TIME_MS(
            file("jvm.pause.sleep.time.ms", range(1, Long.MAX_VALUE, "ms"), 500).orLeast(),
            "The sampling interval of the pause monitor."),
    JVM_PAUSE_WARN_THRESHOLD_MS(
            file("jvm.pause.warn-threshold.ms", range(0, Long.MAX_VALUE, "ms"), 10_000)
                    .orLeast(),
            "A longer pause is logged at level WARN."),
    JVM_PAUSE_INFO_THRESHOLD_MS(
            file("jvm.pause.info-threshold.ms", range(0, Long.MAX_VALUE, "ms"), 1000)
                    .orLeast(),
            "A longer pause is logged at level INFO."),
    PLUGIN_TRANSPORT(file("plugin.transport", TEXT, "netty", OWN), "The transport plugin."),
    PLUGIN_CONSENSUS(
            file("plugin.consensus", TEXT, "", OWN),
            "The consensus plugin. The default is zab if the server.N entries form an ensemble, and otherwise single."),
    PLUGIN_STORAGE(
            file("plugin.storage", TEXT, "mapdb", OWN, COMMON),
            "The storage plugin: mapdb, files (ZooKeeper's file formats), memory, or one that you have installed."
                    + " Storage codecs precede it, as in encrypted+mapdb. If unset, existing data selects mapdb or"
                    + " files."),
    PLUGIN_STORAGE_WRAPPERS(
            file("plugin.storageWrappers", textOf("ids, separated by commas"), "", OWN),
            "The storage plugins that wrap the storage engine without changing its format, outermost first."),
    PLUGIN_SESSION(file("plugin.session", TEXT, "buckets", OWN), "The session expiry plugin."),
    AUTH_TIMEOUT_MILLIS(
            file("auth.timeoutMillis", range(1, 600_000, "ms"), 5_000, OWN),
            "The time limit for an authentication plugin to verify credentials. After it, the connection is closed,"
                    + " and the client retries with the same session."),
    PLUGIN_AUTH(
            file("plugin.auth", textOf("ids, separated by commas"), "world,ip,digest,super", OWN, SHARED),
            "The authentication plugins, in the order in which they are consulted."),
    PLUGIN_AUTHORIZATION(
            file("plugin.authorization", textOf("ids, separated by commas"), "", OWN, SHARED),
            "The authorization plugins. Each can deny a request that the ACL allows."),
    PLUGIN_METRICS(
            file("plugin.metrics", textOf("ids, separated by commas"), "", OWN),
            "Additional metrics plugins. jmx is selected by default, and prometheus by metricsProvider.className."),
    PLUGIN_PROTOCOL(
            file("plugin.protocol", textOf("ids, separated by commas"), "", OWN, SHARED),
            "Additional protocol extensions. keeper is selected by default."),
    PLUGIN_MANAGEMENT(
            file("plugin.management", textOf("ids, separated by commas"), "", OWN),
            "Additional management plugins. admin.enableServer selects admin and console.");

    private final Declaration declaration;

    BasicKey(Declaration declaration, String meaning) {
        this.declaration = declaration.describedAs(meaning);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }
}
