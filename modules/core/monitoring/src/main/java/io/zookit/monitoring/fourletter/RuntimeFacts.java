package io.zookit.monitoring.fourletter;

import io.zookit.spi.consensus.EnsembleFacts;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of process and host information, collected from files, the operating system and the consensus.
 *
 * @param environment the names and values for {@code envi}, in output order
 * @param configuration the names and values for {@code conf}, in output order
 * @param snapshotBytes the size of the snapshot directory on disk
 * @param logBytes the size of the transaction log directory on disk
 * @param openFiles the number of open file descriptors, or -1 if the operating system does not report it
 * @param openFilesMax the file descriptor limit, or -1 if the operating system does not report it
 * @param ensemble the ensemble status; {@code null} on a standalone server
 * @param plugins the values measured by plugins, by metric name
 */
public record RuntimeFacts(
        Map<String, String> environment,
        Map<String, String> configuration,
        long snapshotBytes,
        long logBytes,
        long openFiles,
        long openFilesMax,
        @Nullable EnsembleFacts ensemble,
        Map<String, List<Double>> plugins) {
    /** The placeholder for commands that need no process or host information. */
    public static final RuntimeFacts NOT_COLLECTED = new RuntimeFacts(Map.of(), Map.of(), 0, 0, -1, -1, null, Map.of());

    /** Returns an instance with only the values that metrics need. */
    public static RuntimeFacts of(long openFiles, long openFilesMax, Map<String, List<Double>> plugins) {
        return new RuntimeFacts(Map.of(), Map.of(), 0, 0, openFiles, openFilesMax, null, plugins);
    }

    /** Returns a copy with the given ensemble status. */
    public RuntimeFacts with(@Nullable EnsembleFacts ensembleFacts) {
        return new RuntimeFacts(
                environment, configuration, snapshotBytes, logBytes, openFiles, openFilesMax, ensembleFacts, plugins);
    }
}
