package io.zookit.server;

import com.sun.management.UnixOperatingSystemMXBean;
import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.config.Mode;
import io.zookit.config.keys.StorageKey;
import io.zookit.memberstatus.ActivePlugin;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.spi.MemoryBudget;
import io.zookit.spi.ServerClock;
import io.zookit.spi.StatusFact;
import io.zookit.spi.metrics.Metric;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.layout.StorageOwnership;
import io.zookit.storagehost.layout.StorageStack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.OperatingSystemMXBean;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Supplies the information on the host, JVM, configuration and data files that four-letter commands report. */
final class ServerRuntimeInfo implements RuntimeInfo {
    private static final List<String> PROPERTIES = List.of(
            "java.version",
            "java.vendor",
            "java.home",
            "java.class.path",
            "java.library.path",
            "java.io.tmpdir",
            "java.compiler",
            "os.name",
            "os.arch",
            "os.version",
            "user.name",
            "user.home",
            "user.dir");

    static final String UNKNOWN_VALUE = "<NA>";
    private static final long BYTES_PER_MEGABYTE = 1 << 20;
    private static final int NO_PORT = -1;
    private static final int NO_SERVER_ID = 0;
    /** The value of {@code electionAlg}. ZooKeeper has removed the other three algorithms. */
    private static final int ELECTION = 3;

    /** A quarter of the unused file descriptors, up to this number, is reserved for files, members and HTTP. */
    private static final int RESERVED_DESCRIPTORS_MAX = 2_048;

    private static final int NEARLY_FULL_PERCENT = 92;

    private final @Nullable String commit = ServerVersion.commit().orElse(null);
    private final FullCollections collections =
            new FullCollections(MemoryBudget.ofThisJvm().heapBytes() / 100 * NEARLY_FULL_PERCENT);
    private final Config config;
    private final DirectorySize.Cache sizes;
    private final Supplier<Config> running;
    private final ServerIdentity identity;
    private final HostName host;
    private final Map<String, String> systemProperties;
    private final MaskedSettings masked;
    private final Supplier<InetSocketAddress> clients;
    private final Supplier<Optional<InetSocketAddress>> secureClients;
    private final Supplier<Map<String, List<Double>>> plugins;
    private final Supplier<List<Metric>> pluginMetrics;
    private final Supplier<List<String>> readinessFailures;
    private final Supplier<List<String>> pluginWarnings;
    private final Supplier<List<StatusFact>> statusFacts;
    private final List<ActivePlugin> activePlugins;

    /**
     * @param identity the id and addresses of this server
     * @param host the host name
     * @param systemProperties the system properties; secrets in them are not shown
     * @param clients supplies the client address, with the port actually bound
     * @param secureClients supplies the address of the TLS-only port
     * @param plugins supplies the metric values that plugins have registered
     */
    ServerRuntimeInfo(
            ServerClock clock,
            Supplier<Config> running,
            ServerIdentity identity,
            HostName host,
            Map<String, String> systemProperties,
            MaskedSettings masked,
            Supplier<InetSocketAddress> clients,
            Supplier<Optional<InetSocketAddress>> secureClients,
            Supplier<Map<String, List<Double>>> plugins,
            Supplier<List<Metric>> pluginMetrics,
            Supplier<List<String>> readinessFailures,
            Supplier<List<String>> pluginWarnings,
            Supplier<List<StatusFact>> statusFacts,
            List<ActivePlugin> activePlugins) {
        this.config = running.get();
        this.running = running;
        this.sizes = new DirectorySize.Cache(clock::monotonicMillis);
        this.identity = identity;
        this.host = host;
        this.systemProperties = systemProperties;
        this.masked = masked;
        this.clients = clients;
        this.secureClients = secureClients;
        this.plugins = plugins;
        this.pluginMetrics = pluginMetrics;
        this.readinessFailures = readinessFailures;
        this.pluginWarnings = pluginWarnings;
        this.statusFacts = statusFacts;
        this.activePlugins = List.copyOf(activePlugins);
    }

    @Override
    public Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("host.name", host.name());
        for (String name : PROPERTIES) {
            environment.put(name, systemProperties.getOrDefault(name, UNKNOWN_VALUE));
        }
        Runtime runtime = Runtime.getRuntime();
        // ZooKeeper 3.10 has renamed these values.
        for (String prefix : List.of("os.memory.", "jvm.memory.")) {
            environment.put(prefix + "free", megabytes(runtime.freeMemory()));
            environment.put(prefix + "max", megabytes(runtime.maxMemory()));
            environment.put(prefix + "total", megabytes(runtime.totalMemory()));
        }
        return environment;
    }

    private static String megabytes(long bytes) {
        return bytes / BYTES_PER_MEGABYTE + "MB";
    }

    @Override
    public Map<String, String> configuration() {
        Map<String, String> lines = new LinkedHashMap<>();
        int secure = secureClients.get().map(InetSocketAddress::getPort).orElse(NO_PORT);
        int port = clients.get().getPort();
        lines.put("clientPort", Integer.toString(port == secure || port == 0 ? NO_PORT : port));
        lines.put("secureClientPort", Integer.toString(secure));
        lines.put("dataDir", files(config.dataDir()).toString());
        lines.put("dataLogDir", files(config.dataLogDir()).toString());
        lines.put("tickTime", Integer.toString(config.tickTimeMillis()));
        lines.put("maxClientCnxns", Integer.toString(running.get().maxClientCnxns()));
        lines.put("minSessionTimeout", Integer.toString(config.minSessionTimeoutMillis()));
        lines.put("maxSessionTimeout", Integer.toString(config.maxSessionTimeoutMillis()));
        lines.put("clientPortListenBacklog", Integer.toString(config.clientPortListenBacklog()));
        if (config.mode() == Mode.QUORUM) {
            lines.put("serverId", Long.toString(identity.serverId()));
            ensemble(lines);
        } else {
            lines.put("serverId", Integer.toString(NO_SERVER_ID));
        }
        return lines;
    }

    private void ensemble(Map<String, String> lines) {
        lines.put("initLimit", Integer.toString(config.initLimitTicks()));
        lines.put("syncLimit", Integer.toString(config.syncLimitTicks()));
        lines.put("electionAlg", Integer.toString(ELECTION));
        Ensemble.Member self = config.ensemble().members().get(identity.serverId());
        if (self != null) {
            lines.put("electionPort", ports(self, Ensemble.Address::electionPort));
            lines.put("quorumPort", ports(self, Ensemble.Address::quorumPort));
            lines.put("peerType", self.role() == Ensemble.Role.OBSERVER ? "1" : "0");
        }
    }

    private static String ports(Ensemble.Member self, ToIntFunction<Ensemble.Address> port) {
        return self.addresses().stream()
                .map(address -> Integer.toString(port.applyAsInt(address)))
                .collect(Collectors.joining("|"));
    }

    @Override
    public @Nullable String commit() {
        return commit;
    }

    @Override
    public String storage() {
        return StorageSelection.name(config);
    }

    @Override
    public long serverId() {
        return identity.serverId();
    }

    @Override
    public OptionalLong formerServerId() {
        return config.serverId();
    }

    @Override
    public boolean createsDatabase() {
        return StorageKey.DB_AUTOCREATE.flag(config);
    }

    @Override
    public long snapshotBytes() {
        return bytesBelow(files(config.dataDir()));
    }

    @Override
    public long logBytes() {
        return bytesBelow(files(config.dataLogDir()));
    }

    /** Returns a standard storage's own subdirectory, because tools look for the files directly in the reported path. */
    private Path files(Path directory) {
        Path folder = new StorageStack(config).folder(directory.toAbsolutePath());
        boolean isStandard =
                StorageOwnership.isStandard(StorageSelection.format(config).get(0));
        return isStandard && Files.isDirectory(folder) ? folder : directory.toAbsolutePath();
    }

    private long bytesBelow(Path directory) {
        try {
            return sizes.bytes(directory);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(directory + " cannot be measured", unreadable);
        }
    }

    @Override
    public long openFiles() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return system instanceof UnixOperatingSystemMXBean unix
                ? openFiles(unix::getOpenFileDescriptorCount, unix::getMaxFileDescriptorCount)
                : UNKNOWN.openFiles();
    }

    /**
     * Returns the number of open file descriptors. The JVM needs a descriptor to count them and throws an internal
     * error if none is left, in which case the count equals the limit.
     */
    static long openFiles(LongSupplier count, LongSupplier max) {
        try {
            return count.getAsLong();
        } catch (InternalError noneLeft) {
            return max.getAsLong();
        }
    }

    @Override
    public long openFilesMax() {
        OperatingSystemMXBean system = ManagementFactory.getOperatingSystemMXBean();
        return system instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : UNKNOWN.openFilesMax();
    }

    @Override
    public long clientDescriptorsMax() {
        long unused = openFilesMax() - openFiles();
        return unused <= 0 ? Long.MAX_VALUE : unused - Math.min(unused / 4, RESERVED_DESCRIPTORS_MAX);
    }

    @Override
    public long nearlyFullHeapBytes() {
        return collections.poll();
    }

    @Override
    public Map<String, List<Double>> plugins() {
        return plugins.get();
    }

    @Override
    public List<ActivePlugin> activePlugins() {
        return activePlugins;
    }

    @Override
    public String adminHost() {
        return config.adminHost();
    }

    @Override
    public List<Metric> pluginMetrics() {
        return pluginMetrics.get();
    }

    @Override
    public List<StatusFact> statusFacts() {
        return statusFacts.get();
    }

    @Override
    public List<String> pluginWarnings() {
        return pluginWarnings.get();
    }

    @Override
    public List<String> readinessFailures() {
        return readinessFailures.get();
    }

    @Override
    public String startConfiguration() {
        return masked.configuration(config);
    }

    @Override
    public String currentConfiguration() {
        return masked.lines(running.get().entries().stream());
    }

    @Override
    public Map<String, String> properties() {
        return masked.properties(systemProperties);
    }
}
