package io.zookit.pipeline.snapshot;

import io.zookit.monitoring.fourletter.ServerFacts.SnapshotAt;
import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.snapshotting.PersistenceMetrics;
import io.zookit.spi.ServerClock;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/** Records the events of the snapshot writer and the purger. Thread-safe. */
public final class SnapshotStatistics implements PersistenceMetrics, MetricRegistry.Source {
    private final ServerClock clock;
    private final Summary writeMillis;
    private final AtomicLong failures = new AtomicLong();
    private volatile SnapshotAt newest;
    private volatile boolean hasWritten;
    private volatile long historyStartMillis = -1;
    private volatile boolean purgeFailing;

    /** @param recovered the snapshot that the startup has loaded */
    public SnapshotStatistics(ServerContext server, SnapshotAt recovered) {
        this.clock = server.clock();
        this.newest = recovered;
        this.writeMillis = server.metrics().summary("snapshottime");
        server.metrics().register(this);
    }

    public SnapshotAt newest() {
        return newest;
    }

    /** Returns whether this process has written a snapshot. */
    public boolean hasWritten() {
        return hasWritten;
    }

    /** Returns how far back the history reaches, or empty if that is unknown. */
    public OptionalLong historySeconds() {
        long since = historyStartMillis;
        return since < 0 ? OptionalLong.empty() : OptionalLong.of(Math.max(0, clock.wallMillis() - since) / 1000);
    }

    @Override
    public void snapshotWritten(long zxid, long tookMillis) {
        writeMillis.add(tookMillis);
        hasWritten = true;
        newest = new SnapshotAt(zxid, clock.wallMillis());
    }

    @Override
    public void snapshotFailed() {
        failures.incrementAndGet();
    }

    @Override
    public void historyStart(long millis) {
        historyStartMillis = millis;
    }

    @Override
    public void purgeFailing(boolean failing) {
        purgeFailing = failing;
    }

    public boolean isPurgeFailing() {
        return purgeFailing;
    }

    @Override
    public void writeTo(Measurements measurements) {
        measurements.put("snapshot_error_count", failures.get());
        historySeconds().ifPresent(seconds -> measurements.put("history_reach_seconds", seconds));
    }
}
