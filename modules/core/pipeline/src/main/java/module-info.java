/** The request pipeline: the stages that a client request passes through, from its connection to its response. */
// The targets of the qualified exports are compiled after this module, so the compiler cannot resolve them.
@SuppressWarnings("module")
module io.zookit.pipeline {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.integrity;
    requires transitive io.zookit.persistence;
    requires io.zookit.wire;
    requires transitive io.zookit.tree;
    requires io.zookit.watch;
    requires transitive io.zookit.monitoring;
    requires io.zookit.operation;
    requires transitive io.zookit.session;
    requires transitive com.lmax.disruptor;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.pipeline;
    exports io.zookit.pipeline.auth to
            io.zookit.simulator;
    // The types that the server builds from its configuration or uses to query a running pipeline.
    exports io.zookit.pipeline.limits to
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.memory to
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.query to
            io.zookit.server;
    exports io.zookit.pipeline.thread to
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.setup to
            io.zookit.server,
            io.zookit.simulator;
}
