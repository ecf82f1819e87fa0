package io.zookit.storage.mapdb;

/** The source of segment files for a read-only view, which needs none. */
final class NoSpareSegments implements SpareSegments {
    @Override
    public void request(long wantedBytes) {}

    @Override
    public boolean isReady() {
        return false;
    }

    @Override
    public SpareFile take(long bytes) {
        throw new IllegalStateException("the storage is read-only");
    }

    @Override
    public void close() {}
}
