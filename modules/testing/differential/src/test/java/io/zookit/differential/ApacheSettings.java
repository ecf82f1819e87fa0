package io.zookit.differential;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.jute.BinaryInputArchive;
import org.apache.zookeeper.common.ClientX509Util;
import org.apache.zookeeper.common.QuorumX509Util;
import org.apache.zookeeper.common.ZKConfig;
import org.apache.zookeeper.server.AuthenticationHelper;
import org.apache.zookeeper.server.EphemeralType;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.RequestThrottler;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.apache.zookeeper.server.persistence.FilePadding;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.FastLeaderElection;
import org.apache.zookeeper.server.quorum.QuorumPeer.LearnerType;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;

/**
 * Reads the effective settings of Apache ZooKeeper for one configuration file. ZooKeeper's parser keeps some values and
 * converts the others to system properties, which the server classes read when they are loaded. Those classes are
 * therefore queried too, and are reloaded for each file.
 */
public final class ApacheSettings implements Function<Path, Map<String, String>> {
    /** The name prefix of files that set only the parser's keys, and so need no other class. */
    static final String PARSER_ONLY = "parser-";

    /**
     * The name prefix of files that configure the connection throttle, whose class fails to load if any fraction is
     * invalid.
     */
    static final String THROTTLE_ONLY = "throttle-";

    /** The result for a key whose value prevents startup. */
    static final String REFUSED = "refused";

    private Map<String, String> values = new TreeMap<>();

    @Override
    public Map<String, String> apply(Path file) {
        values = new TreeMap<>();
        QuorumPeerConfig.setStandaloneEnabled(true);
        QuorumPeerConfig.setReconfigEnabled(false);
        QuorumPeerConfig config = new QuorumPeerConfig();
        try {
            config.parse(file.toString());
        } catch (QuorumPeerConfig.ConfigException | StringIndexOutOfBoundsException refused) {
            return Map.of(REFUSED, String.valueOf(refused.getCause() == null ? refused : refused.getCause()));
        }
        addParsed(config);
        addMembers(config);
        String name = file.getFileName().toString();
        if (!name.startsWith(PARSER_ONLY)) {
            addThrottle();
            if (!name.startsWith(THROTTLE_ONLY)) {
                addSwitches(file);
                addNumbers();
                addTls();
            }
        }
        return values;
    }

    private void addParsed(QuorumPeerConfig config) {
        put("mode", () -> config.isDistributed() ? "QUORUM" : "STANDALONE");
        put("dataDir", config::getDataDir);
        put("dataLogDir", config::getDataLogDir);
        put("clients", () -> text(config.getClientPortAddress()).replace("localhost:", "127.0.0.1:"));
        if (config.getClientPortAddress() != null) {
            put("clientPort", config.getClientPortAddress()::getPort);
        }
        InetSocketAddress secure = config.getSecureClientPortAddress();
        put("secureClientPort", () -> secure == null ? 0 : secure.getPort());
        put("tickTime", config::getTickTime);
        put("initLimit", config::getInitLimit);
        put("syncLimit", config::getSyncLimit);
        put("minSessionTimeout", config::getMinSessionTimeout);
        put("maxSessionTimeout", config::getMaxSessionTimeout);
        put("maxClientCnxns", () -> Math.max(0, config.getMaxClientCnxns()));
        put("clientPortListenBacklog", () -> Math.max(-1, config.getClientPortListenBacklog()));
        put("autopurge.snapRetainCount", config::getSnapRetainCount);
        put(
                "autopurge.purgeInterval",
                () -> Math.max(0, -Math.floorDiv(-(long) config.getPurgeIntervalInMs(), 3_600_000)));
        put("jvm.pause.monitor", config::isJvmPauseMonitorToRun);
        put("jvm.pause.sleep.time.ms", () -> Math.max(1, config.getJvmPauseSleepTimeMs()));
        put("jvm.pause.info-threshold.ms", () -> Math.max(0, config.getJvmPauseInfoThresholdMs()));
        put("jvm.pause.warn-threshold.ms", () -> Math.max(0, config.getJvmPauseWarnThresholdMs()));
        put("observerMasterPort", config::getObserverMasterPort);
        put("standaloneEnabled", QuorumPeerConfig::isStandaloneEnabled);
        put("reconfigEnabled", QuorumPeerConfig::isReconfigEnabled);
        put("localSessionsEnabled", config::areLocalSessionsEnabled);
        put("localSessionsUpgradingEnabled", config::isLocalSessionsUpgradingEnabled);
        put("quorumListenOnAllIPs", config::getQuorumListenOnAllIPs);
        put("multiAddress.enabled", config::isMultiAddressEnabled);
        put("sslQuorum", config::isSslQuorum);
        put("portUnification", config::shouldUsePortUnification);
        Map.of(
                        "sslQuorumReloadCertFiles", "sslQuorumReloadCertFiles",
                        "quorum.auth.enableSasl", "quorumEnableSasl",
                        "quorum.auth.learnerRequireSasl", "quorumLearnerRequireSasl",
                        "quorum.auth.serverRequireSasl", "quorumServerRequireSasl")
                .forEach((key, field) -> put(key, () -> field(QuorumPeerConfig.class, config, field)));
    }

    private void addMembers(QuorumPeerConfig config) {
        for (QuorumServer server : config.getServers().values()) {
            put(
                    "server." + server.id,
                    () -> server.addr.getAllAddresses().stream()
                                    .map(ApacheSettings::text)
                                    .sorted()
                                    .collect(Collectors.joining("|"))
                            + " "
                            + server.electionAddr.getAllPorts() + " "
                            + (server.type == LearnerType.OBSERVER ? "OBSERVER" : "PARTICIPANT"));
        }
    }

    private static String text(InetSocketAddress address) {
        if (address == null) {
            return "none";
        }
        boolean everywhere =
                address.getAddress() != null && address.getAddress().isAnyLocalAddress();
        return (everywhere ? "everywhere" : address.getHostString()) + ":" + address.getPort();
    }

    private void addSwitches(Path file) {
        put("skipACL", () -> field(ZooKeeperServer.class, null, "skipACL"));
        put("enforceQuota", () -> ZooKeeperServer.enforceQuota);
        put("digest.enabled", ZooKeeperServer::isDigestEnabled);
        put("extendedTypesEnabled", EphemeralType::extendedEphemeralTypesEnabled);
        put("DigestAuthenticationProvider.enabled", DigestAuthenticationProvider::isEnabled);
        put(
                "forceSync",
                () -> field(FileTxnLog.class, new FileTxnLog(file.getParent().toFile()), "forceSync"));
        put("datadir.autocreate", () -> createsDirectories(file));
        put("request_throttle_drop_stale", () -> field(RequestThrottler.class, null, "dropStaleRequests"));
        put("request_stale_connection_check", () -> field(Request.class, null, "staleConnectionCheck"));
        put("request_stale_latency_check", () -> field(Request.class, null, "staleLatencyCheck"));

        put(
                "enforce.auth.enabled",
                () -> field(AuthenticationHelper.class, new AuthenticationHelper(), "enforceAuthEnabled"));
        put(
                "sessionRequireClientSASLAuth",
                () -> field(AuthenticationHelper.class, new AuthenticationHelper(), "saslAuthRequired"));
    }

    private static boolean createsDirectories(Path file) {
        Path missing = file.resolveSibling(file.getFileName() + ".missing");
        try {
            new FileTxnSnapLog(missing.toFile(), missing.toFile()).close();
            return true;
        } catch (java.io.IOException refused) {
            return false;
        }
    }

    private void addThrottle() {
        put("connection_throttle_weight_enabled", () -> throttle("connectionWeightEnabled"));
        for (String name : List.of(
                "tokens",
                "fill_time",
                "fill_count",
                "freeze_time",
                "drop_increase",
                "drop_decrease",
                "decrease_ratio")) {
            put(
                    "connection_throttle_" + name,
                    () -> throttle("DEFAULT_CONNECTION_THROTTLE_" + name.toUpperCase(Locale.ROOT)));
        }
        for (String kind : List.of("global", "local", "renew")) {
            put(
                    "connection_throttle_" + kind + "_session_weight",
                    () -> throttle("DEFAULT_" + kind.toUpperCase(Locale.ROOT) + "_SESSION_WEIGHT"));
        }
    }

    private void addNumbers() {
        put("jute.maxbuffer", () -> BinaryInputArchive.maxBuffer);
        put("snapSizeLimitInKb", () -> Math.max(0, ZooKeeperServer.getSnapSizeInBytes() / 1024));
        put("txnLogSizeLimitInKb", () -> Math.max(0, FileTxnLog.getTxnLogSizeLimit() / 1024));
        put("snapCount", ZooKeeperServer::getSnapCount);
        put("globalOutstandingLimit", () -> Math.max(1, new ZooKeeperServer().getGlobalOutstandingLimit()));
        put("maxCnxns", ApacheSettings::connectionsMax);
        put("preAllocSize", () -> Math.max(1, FilePadding.getPreAllocSize() / 1024));
        put(
                "fsync.warningthresholdms",
                () -> Math.max(0, (long) field(FileTxnLog.class, null, "fsyncWarningThresholdMS")));
        put("request_throttle_max_requests", () -> Math.max(0, RequestThrottler.getMaxRequests()));
        put(
                "throttled_op_wait_time",
                () -> Math.max(0, (int) field(ZooKeeperServer.class, null, "throttledOpWaitTime")));
        put("largeRequestMaxBytes", () -> withLargeRequests().getLargeRequestMaxBytes());
        put("largeRequestThreshold", () -> withLargeRequests().getLargeRequestThreshold());

        put(
                "fastleader.minNotificationInterval",
                () -> field(FastLeaderElection.class, null, "minNotificationInterval"));
        put(
                "fastleader.maxNotificationInterval",
                () -> field(FastLeaderElection.class, null, "maxNotificationInterval"));
    }

    private void addTls() {
        ZKConfig properties = new ZKConfig();
        ClientX509Util tls = new ClientX509Util();
        // The defaults differ on purpose, so only a value that is set is compared.
        put(
                "fips-mode",
                () -> System.getProperty(ClientX509Util.FIPS_MODE_PROPERTY) != null
                        && ClientX509Util.getFipsMode(properties));
        put("ssl.crl", () -> properties.getBoolean(tls.getSslCrlEnabledProperty()));
        put("ssl.ocsp", () -> properties.getBoolean(tls.getSslOcspEnabledProperty()));
        put(
                "ssl.hostnameVerification",
                () -> properties.getBoolean(tls.getSslHostnameVerificationEnabledProperty(), true));
        put(
                "ssl.clientHostnameVerification",
                () -> properties.getBoolean(tls.getSslClientHostnameVerificationEnabledProperty()));
        put("ssl.allowReverseDnsLookup", () -> tls.allowReverseDnsLookup(properties));
        QuorumX509Util quorum = new QuorumX509Util();
        put("ssl.quorum.crl", () -> properties.getBoolean(quorum.getSslCrlEnabledProperty()));
        put("ssl.quorum.ocsp", () -> properties.getBoolean(quorum.getSslOcspEnabledProperty()));
        put(
                "ssl.quorum.hostnameVerification",
                () -> properties.getBoolean(quorum.getSslHostnameVerificationEnabledProperty(), true));
        put(
                "ssl.quorum.clientHostnameVerification",
                () -> properties.getBoolean(quorum.getSslClientHostnameVerificationEnabledProperty(), true));
        put("ssl.quorum.allowReverseDnsLookup", () -> quorum.allowReverseDnsLookup(properties));
    }

    private static Object connectionsMax() throws ReflectiveOperationException {
        NIOServerCnxnFactory factory = new NIOServerCnxnFactory();
        Method read = ServerCnxnFactory.class.getDeclaredMethod("initMaxCnxns");
        read.setAccessible(true);
        read.invoke(factory);
        return factory.getMaxCnxns();
    }

    private static ZooKeeperServer withLargeRequests() throws ReflectiveOperationException {
        ZooKeeperServer server = new ZooKeeperServer();
        Method read = ZooKeeperServer.class.getDeclaredMethod("initLargeRequestThrottlingSettings");
        read.setAccessible(true);
        read.invoke(server);
        return server;
    }

    private static Object throttle(String name) throws ReflectiveOperationException {
        return field(Class.forName("org.apache.zookeeper.server.BlueThrottle"), null, name);
    }

    private static Object field(Class<?> type, Object instance, String name) throws ReflectiveOperationException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(instance);
    }

    /** Records a value. ZooKeeper would exit if the value makes a class initializer or a constructor fail. */
    private void put(String key, Callable<Object> value) {
        String text;
        try {
            text = String.valueOf(value.call());
        } catch (Exception | LinkageError refused) {
            text = REFUSED;
        }
        values.put(key, text);
    }
}
