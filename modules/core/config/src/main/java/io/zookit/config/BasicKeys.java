package io.zookit.config;

import static io.zookit.config.Key.bare;
import static io.zookit.config.Key.file;
import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.ADDRESS;
import static io.zookit.config.ValueForm.ANY_COUNT;
import static io.zookit.config.ValueForm.COUNT;
import static io.zookit.config.ValueForm.MILLIS;
import static io.zookit.config.ValueForm.OWN_SWITCH;
import static io.zookit.config.ValueForm.PATH;
import static io.zookit.config.ValueForm.PORT;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.TEXT;
import static io.zookit.config.ValueForm.number;
import static io.zookit.config.ValueForm.text;

import java.util.List;

/** The basic keys: data directories, client addresses, timeouts and plugin selection. */
final class BasicKeys {
    static final List<Key> KEYS = List.of(
            file(
                    "dataDir",
                    PATH,
                    "",
                    "The directory for snapshots and the myid file. It also holds the transaction log unless"
                            + " dataLogDir is set."),
            file(
                    "dataLogDir",
                    PATH,
                    "",
                    "The directory for the transaction log. The default is dataDir; a dedicated disk lowers"
                            + " write latency."),
            file("clientPort", PORT, "", "The port for plaintext client connections; 0 selects a free port."),
            file(
                    "clientPortAddress",
                    ADDRESS,
                    "",
                    "The listen address of the client port. The default is all addresses."),
            file(
                    "clientPortListenBacklog",
                    COUNT.orLeast(),
                    -1,
                    "The listen backlog of the client ports; -1 uses the operating system's default."),
            file("secureClientPort", PORT, 0, "The port for TLS client connections; 0 disables it."),
            file(
                    "secureClientPortAddress",
                    ADDRESS,
                    "",
                    "The listen address of the TLS client port. The default is all addresses."),
            file(
                    "tickTime",
                    number(1, Integer.MAX_VALUE, "ms"),
                    3000,
                    "The length of a tick, which is the unit of initLimit, syncLimit and the default session"
                            + " timeouts. A session expires at most one tick after its timeout."),
            file(
                    "minSessionTimeout",
                    MILLIS,
                    -1,
                    "The minimum session timeout that a client can negotiate; -1 means 2 ticks."),
            file(
                    "maxSessionTimeout",
                    MILLIS,
                    -1,
                    "The maximum session timeout that a client can negotiate; -1 means 20 ticks."),
            file(
                    "autopurge.snapRetainCount",
                    ANY_COUNT,
                    3,
                    "The number of snapshots that purging keeps, with the logs that they need; at least 3."),
            file(
                    "autopurge.purgeInterval",
                    ValueForm.HOURS,
                    0,
                    "Any positive value enables purging of old snapshots and logs, which runs continuously; 0 disables"
                            + " it. The suffixes ms, s, m, h and d are accepted."),
            prefixed(
                    "history.retentionHours",
                    number(0, Integer.MAX_VALUE, "hours"),
                    24,
                    "How far back purging keeps the history, within history.maxBytes; 0 keeps only what"
                            + " autopurge.snapRetainCount requires. If it is not set, a longer autopurge.purgeInterval"
                            + " applies."),
            prefixed(
                    "history.maxBytes",
                    ValueForm.BYTES,
                    -1,
                    "The disk space that purging leaves to the history, beyond what autopurge.snapRetainCount"
                            + " requires; -1 means a quarter of the spare space, up to 4 GiB. Low disk space takes"
                            + " precedence."),
            bare(
                    "jute.maxbuffer",
                    number(1, Integer.MAX_VALUE, "bytes"),
                    1_048_575,
                    "The maximum size of a request, which also limits the data of a znode. Use the same"
                            + " value on all servers and clients."),
            prefixed(
                            "jute.maxbuffer.extrasize",
                            ValueForm.BYTES,
                            "",
                            "The allowance above jute.maxbuffer for reading transactions.")
                    .without("the size of a transaction is bounded when it is created"),
            prefixed(
                    "extendedTypesEnabled",
                    SWITCH,
                    false,
                    "Enables TTL znodes, and the Keeper feature flag CREATE_TTL."),
            prefixed("emulate353TTLNodes", SWITCH, false, "Reads TTL znodes in the format of ZooKeeper 3.5.3.")
                    .without(
                            "only the format of 3.5.4 and later is supported. TTL znodes that ZooKeeper 3.5.3 created are"
                                    + " deleted like the ephemeral znodes of an expired session, unless they have children; create them again before you migrate"),
            prefixed(
                    "enforceQuota",
                    SWITCH,
                    false,
                    "Refuses writes that exceed a hard quota with QuotaExceeded (-125). Otherwise they are"
                            + " only logged."),
            bare("readonlymode.enabled", SWITCH, false, "Lets a member that has no leader serve read-only clients."),
            bare(
                    "znode.container.checkIntervalMs",
                    number(1, Integer.MAX_VALUE, "ms"),
                    60_000,
                    "The interval between scans for empty containers and expired TTL znodes."),
            bare(
                    "znode.container.maxPerMinute",
                    number(1, Integer.MAX_VALUE, ""),
                    10_000,
                    "The maximum number of containers and TTL znodes that are deleted per minute."),
            bare(
                    "znode.container.maxNeverUsedIntervalMs",
                    number(0, Long.MAX_VALUE, "ms"),
                    0,
                    "The age at which a container that never had a child is deleted; 0 keeps it."),
            prefixed(
                    "4lw.commands.whitelist",
                    text("commands, separated by commas, or *"),
                    "srvr",
                    "The enabled four-letter commands. srvr and memb are always enabled."),
            prefixed(
                            "electionPortBindRetry",
                            number(0, Integer.MAX_VALUE, "").orDefault(),
                            3,
                            "The number of attempts to bind the election and quorum ports; 0 retries forever. One bound address of several suffices.")
                    .ofPlugin(),
            file(
                    "config.file",
                    PATH,
                    "",
                    "The path of the configuration file. The server sets this key; do not set it."),
            file(
                    "config.serverId",
                    TEXT,
                    "",
                    "This server's id. The server sets this key from the myid file; do not set it."),
            file("config.strict", OWN_SWITCH, false, "Makes an unknown key a startup error instead of a warning."),
            file(
                    "jvm.pause.monitor",
                    SWITCH,
                    false,
                    "Measures pauses of the JVM and its host, for the log and the metric jvm_pause_time_ms."),
            file(
                    "jvm.pause.sleep.time.ms",
                    number(1, Long.MAX_VALUE, "ms").orLeast(),
                    500,
                    "The sampling interval of the pause monitor."),
            file(
                    "jvm.pause.warn-threshold.ms",
                    number(0, Long.MAX_VALUE, "ms").orLeast(),
                    10_000,
                    "A longer pause is logged at level WARN."),
            file(
                    "jvm.pause.info-threshold.ms",
                    number(0, Long.MAX_VALUE, "ms").orLeast(),
                    1000,
                    "A longer pause is logged at level INFO."),
            file("plugin.transport", TEXT, PluginDefaults.TRANSPORT, "The transport plugin."),
            file(
                    "plugin.consensus",
                    TEXT,
                    "",
                    "The consensus plugin. The default is zab if the server lines form an ensemble, and"
                            + " otherwise single."),
            file(
                    "plugin.storage",
                    TEXT,
                    PluginDefaults.STORAGE,
                    "The storage plugin: mapdb, files (ZooKeeper's file formats), memory, or one that you"
                            + " have installed. Storage codecs precede it, as in encrypted+mapdb."
                            + " If unset, existing data selects mapdb or files."),
            file(
                    "plugin.storageWrappers",
                    text("ids, separated by commas"),
                    "",
                    "The storage plugins that wrap the storage without changing its format, outermost first."),
            file("plugin.session", TEXT, PluginDefaults.SESSION, "The session expiry plugin."),
            file(
                    "auth.timeoutMillis",
                    number(1, 600_000, "ms"),
                    5_000,
                    "The time limit for an authentication plugin to verify credentials. After it, the"
                            + " connection is closed, and the client retries with the same session."),
            file(
                    "plugin.auth",
                    text("ids, separated by commas"),
                    PluginDefaults.AUTH,
                    "The authentication plugins, in the order in which they are consulted."),
            file(
                    "plugin.authorization",
                    text("ids, separated by commas"),
                    "",
                    "The authorization plugins. Each can deny a request that the ACL allows."),
            file(
                    "plugin.metrics",
                    text("ids, separated by commas"),
                    "",
                    "Additional metrics plugins. jmx is selected by default, and prometheus by"
                            + " metricsProvider.className."),
            file(
                    "plugin.protocol",
                    text("ids, separated by commas"),
                    "",
                    "Additional protocol extensions. keeper is selected by default."),
            file(
                    "plugin.management",
                    text("ids, separated by commas"),
                    "",
                    "Additional management plugins. admin.enableServer selects admin and console."));

    private BasicKeys() {}
}
