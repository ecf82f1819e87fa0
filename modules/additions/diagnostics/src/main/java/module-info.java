/** Reports load, slow requests and sessions. */
module io.zookit.diagnostics {
    requires transitive io.zookit.operator;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.diagnostics;

    provides io.zookit.operator.Diagnostics.Provider with
            io.zookit.diagnostics.DiagnosticsProvider;
}
