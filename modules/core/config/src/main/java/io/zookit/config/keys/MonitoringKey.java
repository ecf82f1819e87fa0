package io.zookit.config.keys;

import static io.zookit.config.keys.Forms.ADDRESS;
import static io.zookit.config.keys.Forms.CLASS;
import static io.zookit.config.keys.Forms.COUNT;
import static io.zookit.config.keys.Forms.DECIMAL;
import static io.zookit.config.keys.Forms.DURATION;
import static io.zookit.config.keys.Forms.MILLIS;
import static io.zookit.config.keys.Forms.OWN_SWITCH;
import static io.zookit.config.keys.Forms.PORT;
import static io.zookit.config.keys.Forms.SWITCH;
import static io.zookit.config.keys.Forms.TEXT;
import static io.zookit.config.keys.Forms.words;
import static io.zookit.config.keys.Key.file;
import static io.zookit.config.keys.Key.prefixed;
import static io.zookit.config.keys.KeyProperty.COMMON;
import static io.zookit.config.keys.KeyProperty.OWN;

import io.zookit.config.keys.DeclaredKey.FlagKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;

/** The keys for the admin server, metrics, the audit log, watch management and logging. */
public final class MonitoringKey {
    private static final String ONE_HTTP = "the port serves HTTP/1.1 and HTTP/1.0";
    private static final String NO_QUEUE = "metrics are recorded without a queue";
    private static final String NO_PATH_STATS = "the admin command top reports the busiest paths instead";
    private static final String OWN_WATCHES = "watches are removed when their connection closes, without a cleaner";
    private static final String NO_JMX_LOG = "logging is configured in logback.xml";

    static final KeyGroup KEYS = new KeyGroup("Monitoring");

    public static final FlagKey ADMIN_ENABLE_SERVER = KEYS.flag(
            prefixed("admin.enableServer", words(SwitchWords.OFF_BY_SMALL_FALSE), true),
            "Enables the admin server, which serves the HTTP commands and the console.");
    public static final DeclaredKey ADMIN_SERVER_ADDRESS = KEYS.text(
            prefixed("admin.serverAddress", ADDRESS, "127.0.0.1", COMMON).ofPlugin(),
            "The listen address of the admin server.");
    public static final NumberKey ADMIN_SERVER_PORT = KEYS.number(
            prefixed("admin.serverPort", PORT, 8080, COMMON).ofPlugin(),
            "The port of the admin server; 0 selects a free port.");
    public static final NumberKey ADMIN_IDLE_TIMEOUT = KEYS.number(
            prefixed("admin.idleTimeout", DURATION, 30_000).ofPlugin(),
            "The time that a client may take to send its request headers.");
    public static final DeclaredKey ADMIN_COMMAND_URL = KEYS.text(
            prefixed("admin.commandURL", TEXT, "/commands").ofPlugin(), "The URL path of the admin commands.");
    public static final DeclaredKey ADMIN_HOST_NAMES = KEYS.text(
            file("admin.hostNames", TEXT, "", OWN).ofPlugin(),
            "Host names, separated by commas, under which browsers may reach the admin server besides localhost and"
                    + " IP addresses, such as that of a reverse proxy.");
    public static final FlagKey ADMIN_REMOTE_PROBES = KEYS.flag(
            prefixed("admin.remoteProbes", OWN_SWITCH, false, OWN).ofPlugin(),
            "If the admin server is on loopback, also serves its health checks, and nothing else, on all other"
                    + " addresses.");
    public static final FlagKey ADMIN_PORT_UNIFICATION = KEYS.flag(
            prefixed("admin.portUnification", SWITCH, false).ofPlugin(),
            "Accepts both HTTPS and HTTP on the admin port.");
    public static final FlagKey ADMIN_FORCE_HTTPS =
            KEYS.flag(prefixed("admin.forceHttps", SWITCH, false).ofPlugin(), "Accepts only HTTPS on the admin port.");
    public static final FlagKey ADMIN_NEED_CLIENT_AUTH = KEYS.flag(
            prefixed("admin.needClientAuth", SWITCH, false).ofPlugin(),
            "Requires a client certificate for HTTPS on the admin port.");
    public static final NumberKey ADMIN_RATE_LIMITER_INTERVAL_IN_MS = KEYS.number(
            prefixed("admin.rateLimiterIntervalInMS", MILLIS, 300_000).ofPlugin(),
            "The minimum interval between two snapshot commands, and between two restore commands.");
    public static final FlagKey ADMIN_SNAPSHOT_ENABLED = KEYS.flag(
            prefixed("admin.snapshot.enabled", SWITCH, true).ofPlugin(), "Enables the admin command snapshot.");
    public static final FlagKey ADMIN_RESTORE_ENABLED =
            KEYS.flag(prefixed("admin.restore.enabled", SWITCH, true).ofPlugin(), "Enables the admin command restore.");
    public static final DeclaredKey METRICS_PROVIDER_CLASS_NAME = KEYS.text(
            file("metricsProvider.className", CLASS, "", COMMON),
            "The metrics provider. org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider enables the"
                    + " Prometheus endpoint.");
    public static final DeclaredKey METRICS_PROVIDER_HTTP_HOST = KEYS.text(
            file("metricsProvider.httpHost", ADDRESS, "0.0.0.0").ofPlugin(),
            "The listen address of the Prometheus endpoint.");
    public static final NumberKey METRICS_PROVIDER_HTTP_PORT = KEYS.number(
            file("metricsProvider.httpPort", PORT, "").ofPlugin(),
            "The HTTP port of the Prometheus endpoint; 0 selects a free port. The default is 7000, or none if"
                    + " httpsPort is set.");
    public static final NumberKey METRICS_PROVIDER_HTTPS_PORT = KEYS.number(
            file("metricsProvider.httpsPort", PORT, "").ofPlugin(),
            "The HTTPS port of the Prometheus endpoint. If it equals the HTTP port, that port accepts both protocols.");

    static {
        KEYS.keys().addAll(new TlsPortKeys("metricsProvider.ssl.", Spelling.FILE).stores());
    }

    public static final FlagKey METRICS_PROVIDER_SSL_NEED_CLIENT_AUTH = KEYS.flag(
            file("metricsProvider.ssl.need.client.auth", SWITCH, true).ofPlugin(),
            "Requires a client certificate on the HTTPS port.");
    public static final FlagKey METRICS_PROVIDER_SSL_WANT_CLIENT_AUTH = KEYS.flag(
            file("metricsProvider.ssl.want.client.auth", SWITCH, true).ofPlugin(),
            "Requests an optional client certificate on the HTTPS port.");
    public static final FlagKey METRICS_PROVIDER_EXPORT_JVM_INFO = KEYS.flag(
            file("metricsProvider.exportJvmInfo", SWITCH, true).ofPlugin(), "Includes JVM and process metrics.");
    public static final DeclaredKey METRICS_PROVIDER_OTHER = KEYS.text(
            file("metricsProvider.*", TEXT, "").ignored("no plugin has such a setting"),
            "Any other setting of the metrics provider.");
    public static final FlagKey AUDIT_ENABLE = KEYS.flag(
            prefixed("audit.enable", SWITCH, false),
            "Writes an audit log of all changes and of server starts and stops.");
    public static final DeclaredKey AUDIT_IMPL_CLASS = KEYS.text(
            prefixed("audit.impl.class", CLASS, "org.apache.zookeeper.audit.Slf4jAuditLogger"),
            "The name of the logger that receives the audit log. No class is loaded.");

    // No code reads these keys.
    static {
        KEYS.add(prefixed("admin.httpVersion", COUNT, 11).ignored(ONE_HTTP), "The HTTP version of the admin server.");
        KEYS.add(
                file("metricsProvider.numWorkerThreads", TEXT, 1).ignored(NO_QUEUE),
                "The number of threads that record summaries.");
        KEYS.add(
                file("metricsProvider.maxQueueSize", TEXT, 10_000).ignored(NO_QUEUE),
                "The capacity of the queue of values to record.");
        KEYS.add(
                file("metricsProvider.workerShutdownTimeoutMs", TEXT, 1000).ignored(NO_QUEUE),
                "The time to wait for those threads at shutdown.");
        KEYS.add(
                prefixed("pathStats.enabled", SWITCH, false).ignored(NO_PATH_STATS),
                "Logs the most requested paths periodically.");
        KEYS.add(
                prefixed("pathStats.slotCapacity", COUNT, 60).ignored(NO_PATH_STATS),
                "The number of time slots of the path statistics.");
        KEYS.add(
                prefixed("pathStats.slotDuration", COUNT, 15).ignored(NO_PATH_STATS),
                "The length of a time slot in seconds.");
        KEYS.add(
                prefixed("pathStats.maxDepth", COUNT, 6).ignored(NO_PATH_STATS),
                "The maximum depth of the reported paths.");
        KEYS.add(
                prefixed("pathStats.sampleRate", DECIMAL, 0.1).ignored(NO_PATH_STATS),
                "The fraction of requests that is sampled.");
        KEYS.add(
                prefixed("pathStats.initialDelay", COUNT, 5).ignored(NO_PATH_STATS),
                "The minutes before the first report.");
        KEYS.add(prefixed("pathStats.delay", COUNT, 5).ignored(NO_PATH_STATS), "The minutes between reports.");
        KEYS.add(
                prefixed("pathStats.topPathMax", COUNT, 20).ignored(NO_PATH_STATS), "The number of paths in a report.");
        KEYS.add(prefixed("watchManagerName", CLASS, "").ignored(OWN_WATCHES), "The class that stores watches.");
        KEYS.add(
                prefixed("watcherCleanThreshold", COUNT, 1000).ignored(OWN_WATCHES),
                "The number of dead watchers that triggers a cleanup.");
        KEYS.add(
                prefixed("watcherCleanIntervalInSeconds", COUNT, 600).ignored(OWN_WATCHES),
                "The interval between cleanups of dead watchers.");
        KEYS.add(prefixed("watcherCleanThreadsNum", COUNT, 2).ignored(OWN_WATCHES), "The number of cleanup threads.");
        KEYS.add(
                prefixed("maxInProcessingDeadWatchers", COUNT, -1).ignored(OWN_WATCHES),
                "The maximum backlog of dead watchers.");
        KEYS.add(prefixed("bitHashCacheSize", COUNT, 10).ignored(OWN_WATCHES), "The cache size of a watcher bit set.");
        KEYS.add(prefixed("jmx.log4j.disable", SWITCH, false).ignored(NO_JMX_LOG), "Disables the MBeans of Log4j.");
        KEYS.add(prefixed("jmx.log4j.mbean", TEXT, "").ignored(NO_JMX_LOG), "The name of the Log4j MBean.");
    }

    private MonitoringKey() {}
}
