package io.zookit.benchmarks;

import java.io.IOException;
import java.util.List;

/** Sets watches on distinct paths, in blocks that are assigned to the clients round-robin. */
final class WatchCapacityLoad implements CapacityLoad {
    private static final int SAMPLES = 100;

    private final CapacityEnsemble ensemble;
    private final int clients;
    private final int block;
    private int size;

    WatchCapacityLoad(CapacityEnsemble ensemble, int clients) {
        this.ensemble = ensemble;
        this.clients = clients;
        block = clients == 1 ? 1_000 : 100;
    }

    @Override
    public void growTo(int target) throws IOException {
        ensemble.clients().growTo(clients);
        while (size < target) {
            int first = size;
            size = Math.min(target, (first / block + 1) * block);
            watch(first, size);
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public void resumeAndVerify() throws IOException {
        ensemble.clients().reconnect(CapacityClients.BATCH, List.of());
        for (int first = 0; first < size; first += block) {
            watch(first, Math.min(size, first + block));
        }
        for (int index = size - 1; index >= 0; index -= size / SAMPLES + 1) {
            WatchedPaths.verify(index, List.of(watcher(index)));
        }
    }

    private void watch(int first, int end) throws IOException {
        WatchedPaths.watch(WatchedPaths.range(first, end), List.of(watcher(first)));
        ensemble.reportProgress();
    }

    private ClientSocket watcher(int index) {
        return ensemble.clients().get(index / block % clients);
    }
}
