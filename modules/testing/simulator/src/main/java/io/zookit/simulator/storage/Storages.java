package io.zookit.simulator.storage;

import io.zookit.disk.DiskStorageProvider;
import io.zookit.model.Check;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Settings;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.tck.PluginUnderTest;
import io.zookit.tck.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/**
 * Finds the production storage plugins through the service loader, as a server does, and creates them on simulated
 * disks.
 */
public final class Storages {
    /** Selects the {@code mapdb} plugin with one log file for each snapshot, as by default. */
    public static final String UNLIMITED_SEGMENTS = "mapdb unlimited";

    private final Map<String, Shipped> shipped = new TreeMap<>();

    private record Shipped(DiskStorageProvider provider, Settings settings) {}

    /**
     * Finds the storage plugins.
     *
     * @param loader the class loader of the plugins
     * @param logKilobytes the size of a log file
     */
    public Storages(ClassLoader loader, int logKilobytes) {
        for (StorageProvider provider : ServiceLoader.load(StorageProvider.class, loader)) {
            if (provider instanceof DiskStorageProvider onDisk) {
                Map<String, String> given = new TreeMap<>(Map.of("preAllocSize", Integer.toString(logKilobytes)));
                if (provider.id().equals("mapdb")) {
                    Map<String, String> unlimited = new TreeMap<>(given);
                    unlimited.put("txnLogSizeLimitInKb", Integer.toString(Integer.MAX_VALUE));
                    shipped.put(UNLIMITED_SEGMENTS, new Shipped(onDisk, PluginUnderTest.settings(provider, unlimited)));
                    given.put("txnLogSizeLimitInKb", Integer.toString(logKilobytes));
                }
                shipped.put(provider.id(), new Shipped(onDisk, PluginUnderTest.settings(provider, given)));
            }
        }
        Check.state(!shipped.isEmpty(), "there is a storage on the class path");
    }

    /** Returns the plugin ids and {@link #UNLIMITED_SEGMENTS} in order. */
    public List<String> ids() {
        return List.copyOf(shipped.keySet());
    }

    /** Returns {@link #UNLIMITED_SEGMENTS}, unless a mutation test has hidden that plugin. */
    public String defaultId() {
        return shipped.containsKey(UNLIMITED_SEGMENTS) ? UNLIMITED_SEGMENTS : ids().get(0);
    }

    /**
     * Creates an unopened storage.
     *
     * @param id the plugin id, or {@link #UNLIMITED_SEGMENTS}
     */
    public Storage create(String id, SimulatedDisk disk, ServerClock clock, RandomGenerator random) {
        Shipped wanted = shipped.get(id);
        if (wanted == null) {
            throw new IllegalArgumentException("there is no storage " + id);
        }
        int generation = SimulatedStorageLocation.generation(disk);
        return wanted.provider()
                .create(
                        new Surroundings(
                                wanted.settings(),
                                clock,
                                random,
                                SimulatedStorageLocation.dataDirectory(generation),
                                SimulatedStorageLocation.logDirectory(generation)),
                        disk);
    }

    /** The plugin's context. */
    private record Surroundings(
            Settings settings, ServerClock clock, RandomGenerator random, Path dataDirectory, Path logDirectory)
            implements PluginContext {
        @Override
        public ThreadFactory threads(String role) {
            return task -> {
                throw new IllegalStateException("the simulator cannot schedule the storage thread " + role);
            };
        }
    }
}
