package io.zookit.config.keys;

import static io.zookit.config.keys.Declaration.file;
import static io.zookit.config.keys.Declaration.prefixed;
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
import static io.zookit.config.keys.KeyProperty.COMMON;
import static io.zookit.config.keys.KeyProperty.OWN;

import io.zookit.config.SwitchWords;

/** The keys for the admin server, metrics, the audit log, watch management and logging. */
@SuppressWarnings("ImmutableEnumChecker") // Declaration is immutable.
public enum MonitoringKey implements DeclaredKey {
    ADMIN_ENABLE_SERVER(
            prefixed("admin.enableServer", words(SwitchWords.OFF_BY_SMALL_FALSE), true),
            "Enables the admin server, which serves the HTTP commands and the console."),
    ADMIN_SERVER_ADDRESS(
            prefixed("admin.serverAddress", ADDRESS, "127.0.0.1", COMMON).ofPlugin(),
            "The listen address of the admin server."),
    ADMIN_SERVER_PORT(
            prefixed("admin.serverPort", PORT, 8080, COMMON).ofPlugin(),
            "The port of the admin server; 0 selects a free port."),
    ADMIN_IDLE_TIMEOUT(
            prefixed("admin.idleTimeout", DURATION, 30_000).ofPlugin(),
            "The time that a client may take to send its request headers."),
    ADMIN_COMMAND_URL(
            prefixed("admin.commandURL", TEXT, "/commands").ofPlugin(), "The URL path of the admin commands."),
    ADMIN_HOST_NAMES(
            file("admin.hostNames", TEXT, "", OWN).ofPlugin(),
            "Host names, separated by commas, under which browsers may reach the admin server besides localhost and"
                    + " IP addresses, such as that of a reverse proxy."),
    ADMIN_REMOTE_PROBES(
            prefixed("admin.remoteProbes", OWN_SWITCH, false, OWN).ofPlugin(),
            "If the admin server is on loopback, also serves its health checks, and nothing else, on all other"
                    + " addresses."),
    ADMIN_HTTP_VERSION(
            prefixed("admin.httpVersion", COUNT, 11).ignored(Reason.ONE_HTTP), "The HTTP version of the admin server."),
    ADMIN_PORT_UNIFICATION(
            prefixed("admin.portUnification", SWITCH, false).ofPlugin(),
            "Accepts both HTTPS and HTTP on the admin port."),
    ADMIN_FORCE_HTTPS(prefixed("admin.forceHttps", SWITCH, false).ofPlugin(), "Accepts only HTTPS on the admin port."),
    ADMIN_NEED_CLIENT_AUTH(
            prefixed("admin.needClientAuth", SWITCH, false).ofPlugin(),
            "Requires a client certificate for HTTPS on the admin port."),
    ADMIN_RATE_LIMITER_INTERVAL_IN_MS(
            prefixed("admin.rateLimiterIntervalInMS", MILLIS, 300_000).ofPlugin(),
            "The minimum interval between two snapshot commands, and between two restore commands."),
    ADMIN_SNAPSHOT_ENABLED(
            prefixed("admin.snapshot.enabled", SWITCH, true).ofPlugin(), "Enables the admin command snapshot."),
    ADMIN_RESTORE_ENABLED(
            prefixed("admin.restore.enabled", SWITCH, true).ofPlugin(), "Enables the admin command restore."),
    METRICS_PROVIDER_CLASS_NAME(
            file("metricsProvider.className", CLASS, "", COMMON),
            "The metrics provider. org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider enables the"
                    + " Prometheus endpoint."),
    METRICS_PROVIDER_HTTP_HOST(
            file("metricsProvider.httpHost", ADDRESS, "0.0.0.0").ofPlugin(),
            "The listen address of the Prometheus endpoint."),
    METRICS_PROVIDER_HTTP_PORT(
            file("metricsProvider.httpPort", PORT, "").ofPlugin(),
            "The HTTP port of the Prometheus endpoint; 0 selects a free port. The default is 7000, or none if"
                    + " httpsPort is set."),
    METRICS_PROVIDER_HTTPS_PORT(
            file("metricsProvider.httpsPort", PORT, "").ofPlugin(),
            "The HTTPS port of the Prometheus endpoint. If it equals the HTTP port, that port accepts both protocols."),
    METRICS_PROVIDER_SSL_NEED_CLIENT_AUTH(
            file("metricsProvider.ssl.need.client.auth", SWITCH, true).ofPlugin(),
            "Requires a client certificate on the HTTPS port."),
    METRICS_PROVIDER_SSL_WANT_CLIENT_AUTH(
            file("metricsProvider.ssl.want.client.auth", SWITCH, true).ofPlugin(),
            "Requests an optional client certificate on the HTTPS port."),
    METRICS_PROVIDER_EXPORT_JVM_INFO(
            file("metricsProvider.exportJvmInfo", SWITCH, true).ofPlugin(), "Includes JVM and process metrics."),
    METRICS_PROVIDER_NUM_WORKER_THREADS(
            file("metricsProvider.numWorkerThreads", TEXT, 1).ignored(Reason.NO_QUEUE),
            "The number of threads that record summaries."),
    METRICS_PROVIDER_MAX_QUEUE_SIZE(
            file("metricsProvider.maxQueueSize", TEXT, 10_000).ignored(Reason.NO_QUEUE),
            "The capacity of the queue of values to record."),
    METRICS_PROVIDER_WORKER_SHUTDOWN_TIMEOUT_MS(
            file("metricsProvider.workerShutdownTimeoutMs", TEXT, 1000).ignored(Reason.NO_QUEUE),
            "The time to wait for those threads at shutdown."),
    METRICS_PROVIDER_OTHER(
            file("metricsProvider.*", TEXT, "").ignored("no plugin has such a setting"),
            "Any other setting of the metrics provider."),
    AUDIT_ENABLE(
            prefixed("audit.enable", SWITCH, false),
            "Writes an audit log of all changes and of server starts and stops."),
    AUDIT_IMPL_CLASS(
            prefixed("audit.impl.class", CLASS, "org.apache.zookeeper.audit.Slf4jAuditLogger"),
            "The name of the logger that receives the audit log. No class is loaded."),
    PATH_STATS_ENABLED(
            prefixed("pathStats.enabled", SWITCH, false).ignored(Reason.NO_PATH_STATS),
            "Logs the most requested paths periodically."),
    PATH_STATS_SLOT_CAPACITY(
            prefixed("pathStats.slotCapacity", COUNT, 60).ignored(Reason.NO_PATH_STATS),
            "The number of time slots of the path statistics."),
    PATH_STATS_SLOT_DURATION(
            prefixed("pathStats.slotDuration", COUNT, 15).ignored(Reason.NO_PATH_STATS),
            "The length of a time slot in seconds."),
    PATH_STATS_MAX_DEPTH(
            prefixed("pathStats.maxDepth", COUNT, 6).ignored(Reason.NO_PATH_STATS),
            "The maximum depth of the reported paths."),
    PATH_STATS_SAMPLE_RATE(
            prefixed("pathStats.sampleRate", DECIMAL, 0.1).ignored(Reason.NO_PATH_STATS),
            "The fraction of requests that is sampled."),
    PATH_STATS_INITIAL_DELAY(
            prefixed("pathStats.initialDelay", COUNT, 5).ignored(Reason.NO_PATH_STATS),
            "The minutes before the first report."),
    PATH_STATS_DELAY(
            prefixed("pathStats.delay", COUNT, 5).ignored(Reason.NO_PATH_STATS), "The minutes between reports."),
    PATH_STATS_TOP_PATH_MAX(
            prefixed("pathStats.topPathMax", COUNT, 20).ignored(Reason.NO_PATH_STATS),
            "The number of paths in a report."),
    WATCH_MANAGER_NAME(
            prefixed("watchManagerName", CLASS, "").ignored(Reason.OWN_WATCHES), "The class that stores watches."),
    WATCHER_CLEAN_THRESHOLD(
            prefixed("watcherCleanThreshold", COUNT, 1000).ignored(Reason.OWN_WATCHES),
            "The number of dead watchers that triggers a cleanup."),
    WATCHER_CLEAN_INTERVAL_IN_SECONDS(
            prefixed("watcherCleanIntervalInSeconds", COUNT, 600).ignored(Reason.OWN_WATCHES),
            "The interval between cleanups of dead watchers."),
    WATCHER_CLEAN_THREADS_NUM(
            prefixed("watcherCleanThreadsNum", COUNT, 2).ignored(Reason.OWN_WATCHES), "The number of cleanup threads."),
    MAX_IN_PROCESSING_DEAD_WATCHERS(
            prefixed("maxInProcessingDeadWatchers", COUNT, -1).ignored(Reason.OWN_WATCHES),
            "The maximum backlog of dead watchers."),
    BIT_HASH_CACHE_SIZE(
            prefixed("bitHashCacheSize", COUNT, 10).ignored(Reason.OWN_WATCHES),
            "The cache size of a watcher bit set."),
    JMX_LOG4J_DISABLE(
            prefixed("jmx.log4j.disable", SWITCH, false).ignored(Reason.NO_JMX_LOG), "Disables the MBeans of Log4j."),
    JMX_LOG4J_MBEAN(prefixed("jmx.log4j.mbean", TEXT, "").ignored(Reason.NO_JMX_LOG), "The name of the Log4j MBean.");

    private final Declaration declaration;

    MonitoringKey(Declaration declaration, String meaning) {
        this.declaration = declaration.describedAs(meaning);
    }

    @Override
    public Declaration declaration() {
        return declaration;
    }

    /** The reasons that several ignored keys share. */
    private static final class Reason {
        static final String ONE_HTTP = "the port serves HTTP/1.1 and HTTP/1.0";
        static final String NO_QUEUE = "metrics are recorded without a queue";
        static final String NO_PATH_STATS = "the admin command top reports the busiest paths instead";
        static final String OWN_WATCHES = "watches are removed when their connection closes, without a cleaner";
        static final String NO_JMX_LOG = "logging is configured in logback.xml";
    }
}
