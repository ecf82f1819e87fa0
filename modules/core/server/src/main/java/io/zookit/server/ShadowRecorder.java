package io.zookit.server;

import io.zookit.jobs.JobRunner;
import io.zookit.pipeline.Node;
import io.zookit.server.data.ShadowRecord;
import io.zookit.snapshotting.DigestComparison;
import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.ServerBusyException;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Adds the results of a shadow's digest comparisons to its {@link ShadowRecord}. */
final class ShadowRecorder implements JobRunner.Job {
    private static final Logger LOG = LoggerFactory.getLogger(ShadowRecorder.class);
    private static final long INTERVAL_MILLIS = 1_000;

    private final Path dataDirectory;
    private final Node node;
    private final ServerClock clock;
    private long recordedMatches;
    private boolean failing;

    ShadowRecorder(Path dataDirectory, Node node, ServerClock clock) {
        this.dataDirectory = dataDirectory;
        this.node = node;
        this.clock = clock;
    }

    /** Records the last results. The pipeline must still be open. */
    @Override
    public void afterStop() {
        work();
    }

    @Override
    public long work() {
        try {
            DigestComparison.Totals totals = node.digestTotals().orElse(null);
            if (totals != null) {
                ShadowRecord.read(dataDirectory)
                        .plus(
                                clock.wallMillis(),
                                totals.matches() - recordedMatches,
                                totals.divergedZxid(),
                                totals.differs())
                        .write(dataDirectory);
                recordedMatches = totals.matches();
                failing = false;
            }
        } catch (ServerBusyException busy) {
            LOG.debug("The record of the shadow is updated later: {}", busy.getMessage());
        } catch (IOException failure) {
            if (!failing) {
                LOG.warn("Cannot update the record of the shadow: {}. Its report is outdated", failure.toString());
            }
            failing = true;
        }
        return INTERVAL_MILLIS;
    }
}
