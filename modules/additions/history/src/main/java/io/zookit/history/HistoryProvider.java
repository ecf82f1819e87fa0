package io.zookit.history;

import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.storage.StorageArchive;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Provides the history to a server. */
public final class HistoryProvider implements HistoryJobs.Provider {
    /** Called by {@link java.util.ServiceLoader}. */
    public HistoryProvider() {}

    @Override
    public HistoryJobs create(
            WatchedServer server,
            Supplier<StorageArchive> archives,
            Path dataDir,
            long heapBytesMax,
            ServerClock clock) {
        return new ServerHistory(server, archives, dataDir, heapBytesMax, clock);
    }
}
