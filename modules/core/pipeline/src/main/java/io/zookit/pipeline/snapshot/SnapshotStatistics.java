package io.zookit.pipeline.snapshot;

import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.words.ServerFacts.SnapshotAt;
import io.zookit.persistence.PersistenceMetrics;
import io.zookit.spi.ServerClock;

/** Records the events of the snapshot writer and the purger in the server's statistics. Thread-safe. */
record SnapshotStatistics(Statistics statistics, ServerClock clock) implements PersistenceMetrics {
    @Override
    public void snapshotWritten(long zxid, long tookMillis) {
        statistics.snapshotMillis().add(tookMillis);
        statistics.snapshotWritten(new SnapshotAt(zxid, clock.wallMillis()));
    }

    @Override
    public void snapshotFailed() {
        statistics.snapshotFailures().incrementAndGet();
    }

    @Override
    public void historyStart(long millis) {
        statistics.historyStartMillis(millis);
    }
}
