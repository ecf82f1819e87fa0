package io.zookit.spi;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Supplies a plugin with its clock, random source, directories and settings. A plugin must not obtain these in any
 * other way.
 */
public interface PluginContext {
    /** Returns the plugin's own settings. */
    Settings settings();

    /** Returns the server's clock. */
    ServerClock clock();

    /** Returns the server's random source. It is not thread-safe and must not be used to generate secrets. */
    RandomGenerator random();

    /**
     * Returns a factory for the plugin's threads. They are daemon threads named {@code zookit-<server>-<role>}. The
     * plugin must stop and join them.
     */
    ThreadFactory threads(String role);

    /**
     * Returns the factory that a consensus plugin uses for sockets to other servers. It creates plain TCP sockets
     * unless the application that embeds the server supplies another factory.
     */
    default PeerSockets peerSockets() {
        return PeerSockets.plain();
    }

    /**
     * Registers a source for a metric that only this plugin can measure. Call this while the plugin is being created.
     *
     * @param metric the name of one of the server's metrics, such as {@code unsuccessful_handshake}; unknown names are
     *     ignored. Values that several plugins register under one name are summed, or their minimum is used for metrics
     *     whose sum would be meaningless
     * @param number supplies the current value, or {@link Double#NaN} for none; must be fast and thread-safe, and is
     *     called until the server has stopped
     */
    default void measure(String metric, DoubleSupplier number) {}

    /**
     * Publishes a gauge of this plugin as {@code plugin_<kind>_<id>_<name>}, with underscores for the dashes of the id.
     * Call this while the plugin is being created.
     *
     * @param name lowercase letters, digits and underscores
     * @param meaning a one-sentence description
     * @param number supplies the current value, as for {@link #measure}
     * @throws IllegalArgumentException if the name is invalid or already published
     */
    default void gauge(String name, String meaning, DoubleSupplier number) {}

    /** Like {@link #gauge}, for a value that never decreases. */
    default void counter(String name, String meaning, DoubleSupplier number) {}

    /**
     * Registers a condition of the server's readiness. While it fails or throws, {@code /readyz} fails and the ensemble
     * status is degraded. The server still votes and serves the clients that reach it. Call this while the plugin is
     * being created.
     *
     * @param check returns why the plugin is not ready, or empty if it is. Must be fast, thread-safe and free of I/O.
     *     Anyone who can reach the probe can read the reason
     */
    default void readinessCheck(Supplier<Optional<String>> check) {}

    /**
     * Like {@link #readinessCheck}, for a problem that does not affect readiness. The ensemble status is degraded, and shows the warning to those
     * who may read its details. {@code check-config} also reports it, without starting the plugin.
     *
     * @param check returns the problem as a clause, or empty if there is none. Must be fast, thread-safe and free of I/O
     */
    default void warningCheck(Supplier<Optional<String>> check) {}

    /**
     * Registers a source for a fact in this server's status. Call this while the plugin is being created.
     *
     * @param source returns the current fact, or empty if there is none. Must be fast, thread-safe and free of I/O
     */
    default void statusFact(Supplier<Optional<StatusFact>> source) {}

    /** Returns the division of the server's memory. A plugin sizes its buffers by it, because the server may not have the whole JVM. */
    default MemoryBudget memoryBudget() {
        return MemoryBudget.ofThisJvm();
    }

    /**
     * Returns whether {@link #dataDirectory} and {@link #logDirectory} are ZooKeeper's {@code version-2} directories, in which the storage keeps its
     * files without a subdirectory. The server chooses this layout only for {@code mapdb}.
     */
    default boolean hasFlatLayout() {
        return false;
    }

    /** Returns the directory for snapshots and small values ({@code dataDir}). Only storage plugins write to it. */
    Path dataDirectory();

    /**
     * Returns the directory for the transaction log ({@code dataLogDir}, which defaults to {@code dataDir}). Only
     * storage plugins write to it.
     */
    Path logDirectory();
}
