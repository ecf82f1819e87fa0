/**
 * The change history of znodes, read from snapshots and transaction logs. It reads files only through {@code StorageArchive}, so it works
 * while the server runs. A query replays only the selected subtree, so its memory does not depend on the length of the log. The
 * {@code mapdb} plugin provides the indexes: MapDB has no module descriptor, and a second copy among the server's modules would keep that
 * plugin from loading.
 */
module io.zookit.history {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.pipeline;
    requires transitive io.zookit.subtree;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.history;

    provides io.zookit.pipeline.operator.HistoryJobs.Provider with
            io.zookit.history.HistoryProvider;
}
