package io.zookit.config;

import static io.zookit.config.Key.prefixed;
import static io.zookit.config.ValueForm.ADDRESS;
import static io.zookit.config.ValueForm.CLASS;
import static io.zookit.config.ValueForm.COUNT;
import static io.zookit.config.ValueForm.DECIMAL;
import static io.zookit.config.ValueForm.MILLIS;
import static io.zookit.config.ValueForm.OWN_SWITCH;
import static io.zookit.config.ValueForm.PORT;
import static io.zookit.config.ValueForm.SWITCH;
import static io.zookit.config.ValueForm.TEXT;
import static io.zookit.config.ValueForm.words;

import java.util.List;

/** The keys for the admin server, metrics, the audit log, watch management and logging. */
final class MonitoringKeys {
    private static final String ONE_HTTP = "the port serves HTTP/1.1 and HTTP/1.0";
    private static final String NO_QUEUE = "metrics are recorded without a queue";
    private static final String NO_PATH_STATS = "the admin command top reports the busiest paths instead";
    private static final String OWN_WATCHES = "watches are removed when their connection closes, without a cleaner";
    private static final String NO_JMX_LOG = "logging is configured in logback.xml";

    private static final List<Key> PORTS = List.of(
            prefixed(
                    "admin.enableServer",
                    words(SwitchWords.OFF_BY_SMALL_FALSE),
                    true,
                    "Enables the admin server, which serves the HTTP commands and the console."),
            prefixed("admin.serverAddress", ADDRESS, "127.0.0.1", "The listen address of the admin server.")
                    .ofPlugin(),
            prefixed("admin.serverPort", PORT, 8080, "The port of the admin server; 0 selects a free port.")
                    .ofPlugin(),
            prefixed(
                            "admin.idleTimeout",
                            ValueForm.DURATION,
                            30_000,
                            "The time that a client may take to send its request headers.")
                    .ofPlugin(),
            prefixed("admin.commandURL", TEXT, "/commands", "The URL path of the admin commands.")
                    .ofPlugin(),
            Key.file(
                            "admin.hostNames",
                            TEXT,
                            "",
                            "Host names, separated by commas, under which browsers may reach the admin server"
                                    + " besides localhost and IP addresses, such as that of a reverse proxy.")
                    .ofPlugin(),
            prefixed(
                            "admin.remoteProbes",
                            OWN_SWITCH,
                            false,
                            "If the admin server is on loopback, also serves its health checks, and nothing else, on all"
                                    + " other addresses.")
                    .ofPlugin(),
            prefixed("admin.httpVersion", COUNT, 11, "The HTTP version of the admin server.")
                    .without(ONE_HTTP),
            prefixed("admin.portUnification", SWITCH, false, "Accepts both HTTPS and HTTP on the admin port.")
                    .ofPlugin(),
            prefixed("admin.forceHttps", SWITCH, false, "Accepts only HTTPS on the admin port.")
                    .ofPlugin(),
            prefixed(
                            "admin.needClientAuth",
                            SWITCH,
                            false,
                            "Requires a client certificate for HTTPS on the admin port.")
                    .ofPlugin(),
            prefixed(
                            "admin.rateLimiterIntervalInMS",
                            MILLIS,
                            300_000,
                            "The minimum interval between two snapshot commands, and between two restore commands.")
                    .ofPlugin(),
            prefixed("admin.snapshot.enabled", SWITCH, true, "Enables the admin command snapshot.")
                    .ofPlugin(),
            prefixed("admin.restore.enabled", SWITCH, true, "Enables the admin command restore.")
                    .ofPlugin(),
            Key.file(
                    "metricsProvider.className",
                    CLASS,
                    "",
                    "The metrics provider. org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider"
                            + " enables the Prometheus endpoint."),
            Key.file("metricsProvider.httpHost", ADDRESS, "0.0.0.0", "The listen address of the Prometheus endpoint.")
                    .ofPlugin(),
            Key.file(
                            "metricsProvider.httpPort",
                            PORT,
                            "",
                            "The HTTP port of the Prometheus endpoint; 0 selects a free port. The default is 7000, or"
                                    + " none if httpsPort is set. metrics.prometheus.port=-1 also disables it.")
                    .ofPlugin(),
            Key.file(
                            "metricsProvider.httpsPort",
                            PORT,
                            "",
                            "The HTTPS port of the Prometheus endpoint. If it equals the HTTP port, that port accepts"
                                    + " both protocols.")
                    .ofPlugin());

    private static final List<Key> OTHERS = List.of(
            ssl("need.client.auth", SWITCH, true, "Requires a client certificate on the HTTPS port."),
            ssl("want.client.auth", SWITCH, true, "Requests an optional client certificate on the HTTPS port."),
            Key.file("metricsProvider.exportJvmInfo", SWITCH, true, "Includes JVM and process metrics.")
                    .ofPlugin(),
            Key.file("metricsProvider.numWorkerThreads", TEXT, 1, "The number of threads that record summaries.")
                    .without(NO_QUEUE),
            Key.file("metricsProvider.maxQueueSize", TEXT, 10_000, "The capacity of the queue of values to record.")
                    .without(NO_QUEUE),
            Key.file(
                            "metricsProvider.workerShutdownTimeoutMs",
                            TEXT,
                            1000,
                            "The time to wait for those threads at shutdown.")
                    .without(NO_QUEUE),
            Key.file("metricsProvider.*", TEXT, "", "Any other setting of the metrics provider.")
                    .without("no plugin has such a setting"),
            prefixed(
                    "audit.enable",
                    SWITCH,
                    false,
                    "Writes an audit log of all changes and of server starts and stops."),
            prefixed(
                    "audit.impl.class",
                    CLASS,
                    ConfigChecks.AUDIT_LOGGER,
                    "The name of the logger that receives the audit log. No class is loaded."),
            prefixed("pathStats.enabled", SWITCH, false, "Logs the most requested paths periodically.")
                    .without(NO_PATH_STATS),
            prefixed("pathStats.slotCapacity", COUNT, 60, "The number of time slots of the path statistics.")
                    .without(NO_PATH_STATS),
            prefixed("pathStats.slotDuration", COUNT, 15, "The length of a time slot in seconds.")
                    .without(NO_PATH_STATS),
            prefixed("pathStats.maxDepth", COUNT, 6, "The maximum depth of the reported paths.")
                    .without(NO_PATH_STATS),
            prefixed("pathStats.sampleRate", DECIMAL, 0.1, "The fraction of requests that is sampled.")
                    .without(NO_PATH_STATS),
            prefixed("pathStats.initialDelay", COUNT, 5, "The minutes before the first report.")
                    .without(NO_PATH_STATS),
            prefixed("pathStats.delay", COUNT, 5, "The minutes between reports.")
                    .without(NO_PATH_STATS),
            prefixed("pathStats.topPathMax", COUNT, 20, "The number of paths in a report.")
                    .without(NO_PATH_STATS),
            prefixed("watchManagerName", CLASS, "", "The class that stores watches.")
                    .without(OWN_WATCHES),
            prefixed("watcherCleanThreshold", COUNT, 1000, "The number of dead watchers that triggers a cleanup.")
                    .without(OWN_WATCHES),
            prefixed("watcherCleanIntervalInSeconds", COUNT, 600, "The interval between cleanups of dead watchers.")
                    .without(OWN_WATCHES),
            prefixed("watcherCleanThreadsNum", COUNT, 2, "The number of cleanup threads.")
                    .without(OWN_WATCHES),
            prefixed("maxInProcessingDeadWatchers", COUNT, -1, "The maximum backlog of dead watchers.")
                    .without(OWN_WATCHES),
            prefixed("bitHashCacheSize", COUNT, 10, "The cache size of a watcher bit set.")
                    .without(OWN_WATCHES),
            prefixed("jmx.log4j.disable", SWITCH, false, "Disables the MBeans of Log4j.")
                    .without(NO_JMX_LOG),
            prefixed("jmx.log4j.mbean", TEXT, "", "The name of the Log4j MBean.")
                    .without(NO_JMX_LOG));

    static final List<Key> KEYS = Key.concat(PORTS, TlsPortKeys.stores("metricsProvider.ssl.", Spelling.FILE), OTHERS);

    private MonitoringKeys() {}

    private static Key ssl(String name, ValueForm form, Object defaultValue, String meaning) {
        return Key.file("metricsProvider.ssl." + name, form, defaultValue, meaning)
                .ofPlugin();
    }
}
