/**
 * Reports load, slow requests and sessions. Load is sampled and aggregated in bounded memory, so the cost does not grow with the request
 * rate or the number of paths.
 */
module io.zookit.diagnostics {
    requires transitive io.zookit.pipeline;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.diagnostics;

    provides io.zookit.pipeline.operator.Diagnostics.Provider with
            io.zookit.diagnostics.DiagnosticsProvider;
}
