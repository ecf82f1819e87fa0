/** The change history of znodes, read from snapshots and transaction logs. */
module io.zookit.history {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.operator;
    requires io.zookit.subtree;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.history;

    provides io.zookit.operator.HistoryJobs.Provider with
            io.zookit.history.HistoryProvider;
}
