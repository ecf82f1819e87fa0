/**
 * Server statistics and operator interfaces: four-letter commands, admin commands, metrics and the audit log. Commands read the server
 * through {@code ServerFacts}, so that they can be tested without a server.
 */
module io.zookit.monitoring {
    requires transitive io.zookit.operation;
    requires transitive io.zookit.memberstatus;
    requires io.zookit.watch;
    requires org.slf4j;
    requires static org.jspecify;

    // Internal, for the pipeline and the modules that attach to it.
    exports io.zookit.monitoring;
    exports io.zookit.monitoring.admin;
    exports io.zookit.monitoring.audit;
    exports io.zookit.monitoring.metrics;
    exports io.zookit.monitoring.fourletter;
}
