package io.zookit.differential;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.monitoring.metrics.MetricCatalog;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.metrics.MetricsContext;
import org.apache.zookeeper.metrics.MetricsContext.DetailLevel;
import org.apache.zookeeper.metrics.impl.DefaultMetricsProvider;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.SessionTrackerImpl;
import org.apache.zookeeper.server.ZKDatabase;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.quorum.FollowerZooKeeperServer;
import org.apache.zookeeper.server.quorum.LeaderZooKeeperServer;
import org.apache.zookeeper.server.quorum.ObserverZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares every metric that ZooKeeper registers, in any role, with Zookit's catalog. */
class MetricListTest {
    @TempDir
    Path directory;

    /** ZooKeeper's metrics by name, with their types in the notation of the catalog. */
    private final Map<String, String> apacheTypes = new TreeMap<>();

    @Test
    void everyMetricOfZooKeeperExistsWithTheSameType() throws Exception {
        ServerMetrics.metricsProviderInitialized(new RecordingProvider());
        try {
            registerGaugesOfAllRoles();
        } finally {
            ServerMetrics.metricsProviderInitialized(new DefaultMetricsProvider());
        }
        assertTrue(apacheTypes.size() > 150, apacheTypes::toString);
        assertTrue(
                apacheTypes.keySet().containsAll(List.of("synced_followers", "quota_count_limit_per_namespace")),
                apacheTypes::toString);

        Map<String, String> zookitTypes = catalog();
        List<String> differences = new ArrayList<>();
        apacheTypes.forEach((name, type) -> {
            if (!type.equals(zookitTypes.get(name))) {
                differences.add(name + ": " + type + " in ZooKeeper, " + zookitTypes.get(name) + " in Zookit");
            }
        });
        assertEquals(List.of(), differences);
    }

    private void registerGaugesOfAllRoles() throws ReflectiveOperationException, IOException {
        FileTxnSnapLog log = new FileTxnSnapLog(directory.toFile(), directory.toFile());
        ZKDatabase database = new ZKDatabase(log);
        QuorumPeer peer = new QuorumPeer();
        Method register = ZooKeeperServer.class.getDeclaredMethod("registerMetrics");
        register.setAccessible(true);
        for (Class<?> role :
                List.of(LeaderZooKeeperServer.class, FollowerZooKeeperServer.class, ObserverZooKeeperServer.class)) {
            var constructor = role.getDeclaredConstructor(FileTxnSnapLog.class, QuorumPeer.class, ZKDatabase.class);
            constructor.setAccessible(true);
            Object server = constructor.newInstance(log, peer, database);
            // The servers are not started, and one gauge refers to the session tracker that startup creates.
            Field sessions = ZooKeeperServer.class.getDeclaredField("sessionTracker");
            sessions.setAccessible(true);
            sessions.set(server, new SessionTrackerImpl(null, new ConcurrentHashMap<>(), 3000, 1, null));
            register.invoke(server);
        }
        log.close();
    }

    private static Map<String, String> catalog() throws IOException {
        Map<String, String> types = new TreeMap<>();
        try (InputStream file = MetricCatalog.class.getResourceAsStream("metrics.txt")) {
            new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .map(line -> line.split(" ", 3))
                    .forEach(fields -> types.put(
                            fields[1], fields[0].replace(",optional", "").replace(",least", "")));
        }
        return types;
    }

    /** A metrics provider that records the name and type of each registration. */
    private final class RecordingProvider extends DefaultMetricsProvider {
        @Override
        public MetricsContext getRootContext() {
            MetricsContext context = super.getRootContext();
            return (MetricsContext) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {MetricsContext.class}, (proxy, method, arguments) -> {
                        String percentiles = List.of(arguments).contains(DetailLevel.ADVANCED) ? ",percentiles" : "";
                        String type = switch (method.getName()) {
                            case "registerGauge" -> "gauge";
                            case "registerGaugeSet" -> "gauge,keyed";
                            case "getCounter" -> "counter";
                            case "getCounterSet" -> "counter,keyed";
                            case "getSummary" -> "summary" + percentiles;
                            case "getSummarySet" -> "summary,keyed" + percentiles;
                            default -> throw new AssertionError("unexpected call of " + method);
                        };
                        apacheTypes.put((String) arguments[0], type);
                        return method.invoke(context, arguments);
                    });
        }
    }
}
