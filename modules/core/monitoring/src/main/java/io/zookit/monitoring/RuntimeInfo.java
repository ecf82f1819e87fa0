package io.zookit.monitoring;

import io.zookit.memberstatus.ActivePlugin;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.spi.StatusFact;
import io.zookit.spi.metrics.Metric;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Provides information about the server's process and host. It is queried again for each command that needs it. Methods
 * may read files, so four-letter commands call them on a separate thread.
 */
public interface RuntimeInfo {
    /** An implementation that provides no information. */
    RuntimeInfo UNKNOWN = new RuntimeInfo() {};

    /** Returns the names and values that {@code envi} prints after the version, in output order. */
    default Map<String, String> environment() {
        return Map.of();
    }

    /** Returns the names and values that {@code conf} prints, in output order, without the sizes of the directories. */
    default Map<String, String> configuration() {
        return Map.of();
    }

    /** Returns the size of the snapshot directory on disk. */
    default long snapshotBytes() {
        return 0;
    }

    /** Returns the size of the transaction log directory on disk. */
    default long logBytes() {
        return 0;
    }

    /** Returns the number of open file descriptors, or -1 if the operating system does not report it. */
    default long openFiles() {
        return -1;
    }

    /** Returns the file descriptor limit of the process, or -1 if the operating system does not report it. */
    default long openFilesMax() {
        return -1;
    }

    /** Returns the commit from which the server was built, or {@code null} if it is unknown. Returns immediately. */
    default @Nullable String commit() {
        return null;
    }

    /** Returns the name of the storage, such as {@code encrypted+mapdb}, or {@code null} if it is unknown. */
    default @Nullable String storage() {
        return null;
    }

    /** Returns the server id of an ensemble member. Returns immediately. */
    default long serverId() {
        return 0;
    }

    /** Returns the id in the file {@code myid} of a standalone server. Returns immediately. */
    default OptionalLong formerServerId() {
        return OptionalLong.empty();
    }

    /** Returns the value of {@code db.autocreate}. Returns immediately. */
    default boolean createsDatabase() {
        return true;
    }

    /** Returns the number of file descriptors that client connections may use. Called once, at startup. */
    default long clientDescriptorsMax() {
        return Long.MAX_VALUE;
    }

    /**
     * Returns the heap that was in use after the latest full garbage collection, if that collection has left the heap nearly
     * full and has not been reported before. Returns 0 otherwise. Returns immediately.
     */
    default long nearlyFullHeapBytes() {
        return 0;
    }

    /** Returns the facts that plugins add to the server's status. */
    default List<StatusFact> statusFacts() {
        return List.of();
    }

    /** Returns the values measured by plugins, by metric name. Several plugins may report the same metric. */
    default Map<String, List<Double>> plugins() {
        return Map.of();
    }

    /** Returns the loaded plugins. Returns immediately. */
    default List<ActivePlugin> activePlugins() {
        return List.of();
    }

    /** Returns the configured listen address of the admin server. Returns immediately. */
    default String adminHost() {
        return "127.0.0.1";
    }

    /** Returns the metrics that plugins define themselves. */
    default List<Metric> pluginMetrics() {
        return List.of();
    }

    /** Returns the current warnings of the plugins. Returns immediately. */
    default List<String> pluginWarnings() {
        return List.of();
    }

    /** Returns a sentence for each readiness check of a plugin that fails now. Returns immediately. */
    default List<String> readinessFailures() {
        return List.of();
    }

    /**
     * Collects the process and host information that commands report. This can be slow.
     *
     * @param withSizes whether to measure the directories, which reads the size of each file
     */
    default RuntimeFacts facts(boolean withSizes) {
        long snapshotBytes = withSizes ? snapshotBytes() : 0;
        long logBytes = withSizes ? logBytes() : 0;
        Map<String, String> lines = new LinkedHashMap<>();
        configuration().forEach((name, value) -> {
            lines.put(name, value);
            if (name.equals("dataDir")) {
                lines.put("dataDirSize", Long.toString(snapshotBytes));
            } else if (name.equals("dataLogDir")) {
                lines.put("dataLogSize", Long.toString(logBytes));
            }
        });
        return new RuntimeFacts(
                environment(), lines, snapshotBytes, logBytes, openFiles(), openFilesMax(), null, plugins());
    }

    /** Returns the startup configuration as {@code key=value} lines, with secrets replaced by three asterisks. */
    default String startConfiguration() {
        return "";
    }

    /** Like {@link #startConfiguration}, with the settings from system properties, and the changes that reloads have applied. */
    default String currentConfiguration() {
        return "";
    }

    /** Returns the system properties by name, with secrets replaced by three asterisks. */
    default Map<String, String> properties() {
        return Map.of();
    }
}
