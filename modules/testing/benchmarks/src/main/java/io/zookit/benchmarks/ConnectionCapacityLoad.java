package io.zookit.benchmarks;

import java.io.IOException;
import java.util.List;

/** Opens connections, each with a session and with watches on the same paths. */
final class ConnectionCapacityLoad implements CapacityLoad {
    private final CapacityEnsemble ensemble;
    private final List<String> watched;
    private final int simultaneousReconnects;
    private int size;

    ConnectionCapacityLoad(CapacityEnsemble ensemble, int watches, int simultaneousReconnects) {
        this.ensemble = ensemble;
        this.watched = WatchedPaths.range(0, watches);
        this.simultaneousReconnects = simultaneousReconnects;
    }

    @Override
    public void growTo(int target) throws IOException {
        while (size < target) {
            int first = size;
            size = Math.min(target, first + CapacityClients.BATCH);
            ensemble.clients().growTo(size);
            WatchedPaths.watch(watched, ensemble.clients().range(first, size));
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void resumeAndVerify() throws IOException {
        ensemble.clients().reconnect(simultaneousReconnects, watched);
        WatchedPaths.verify(watched.size() - 1, ensemble.clients().range(0, size));
    }
}
