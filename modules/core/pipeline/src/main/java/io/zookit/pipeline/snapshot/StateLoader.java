package io.zookit.pipeline.snapshot;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.monitoring.metrics.Summary;
import io.zookit.pipeline.limits.SizeLimits;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.state.ServerRole;
import io.zookit.pipeline.state.TxnHistory;
import io.zookit.snapshotting.Recovery;
import io.zookit.snapshotting.SnapshotPreloader;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.TreeOptions;
import java.util.concurrent.ThreadFactory;

/** Builds the state of a server from its storage. Used by one thread at a time. */
public final class StateLoader {
    private final PipelineParts parts;
    private final TreeOptions treeOptions;
    private final SizeLimits sizes;
    private final TxnHistory history;
    private final ThreadFactory threads;
    private final SnapshotPreloader preloader;

    public StateLoader(PipelineParts parts, PipelineOptions options, TxnHistory history) {
        this.parts = parts;
        this.treeOptions = new TreeOptions(
                options.digest(), options.extendedTypes(), parts.random().nextLong(), options.changesBytesMax());
        this.sizes = options.limits().sizes();
        this.history = history;
        this.threads = parts.threads().apply("recovery");
        this.preloader = new SnapshotPreloader(parts.storage(), treeOptions, threads);
    }

    /** Returns the receiver of a snapshot that the next {@link #load} need not read again. */
    public SnapshotPreloader preloader() {
        return preloader;
    }

    /**
     * Loads the newest valid snapshot, and replays the log after it.
     *
     * @throws io.zookit.spi.storage.StorageException if the state cannot be recovered
     */
    public Recovery.Recovered<SessionRecovery> load() {
        return new Recovery<>(
                        parts.storage(),
                        treeOptions,
                        parts.clock(),
                        parts.progress(),
                        threads,
                        tree -> SessionRecovery.startingAt(tree, history))
                .recover(preloader);
    }

    /** Returns the context of a server that starts with a loaded state. */
    public ServerContext context(Recovery.Recovered<SessionRecovery> recovered, ServerRole role) {
        ReplicaState state = new ReplicaState(
                recovered.tree(),
                recovered.sessions().table(),
                parts.random().nextLong(),
                new ChildListCache(sizes.childLists(), sizes.childListBytes()),
                history);
        ServerContext server = ServerContext.of(state, role, parts.clock());
        server.metrics()
                .register(new StartupMetrics(recovered.replayed(), recovered.snapshotMillis(), recovered.tookMillis()));
        return server;
    }

    private record StartupMetrics(long replayed, long snapshotMillis, long tookMillis)
            implements MetricRegistry.Source {
        @Override
        public void writeTo(Measurements measurements) {
            measurements.put("startup_txns_loaded", Summary.of(replayed));
            measurements.put("startup_snap_load_time", Summary.of(snapshotMillis));
            measurements.put("startup_txns_load_time", Summary.of(tookMillis - snapshotMillis));
            measurements.put("dbinittime", Summary.of(tookMillis));
        }
    }
}
