/** The request pipeline: a standalone server, from the connection of a client to its responses. */
module io.zookit.pipeline {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.wire;
    requires transitive io.zookit.tree;
    requires transitive io.zookit.watch;
    requires transitive io.zookit.session;
    requires transitive io.zookit.operation;
    requires transitive io.zookit.integrity;
    requires transitive io.zookit.persistence;
    requires transitive io.zookit.monitoring;
    requires transitive com.lmax.disruptor;
    requires org.slf4j;
    requires static org.jspecify;

    // Internal, for the modules that attach to the pipeline.
    exports io.zookit.pipeline;
    exports io.zookit.pipeline.auth;
    exports io.zookit.pipeline.connection;
    exports io.zookit.pipeline.cycle;
    exports io.zookit.pipeline.limits;
    exports io.zookit.pipeline.memory;
    exports io.zookit.pipeline.memory.monitor;
    exports io.zookit.pipeline.schedule;
    exports io.zookit.pipeline.session;
    exports io.zookit.pipeline.setup;
    exports io.zookit.pipeline.snapshot;
    exports io.zookit.pipeline.stage.accept;
    exports io.zookit.pipeline.stage.apply;
    exports io.zookit.pipeline.stage.authenticate;
    exports io.zookit.pipeline.stage.commit;
    exports io.zookit.pipeline.stage.decode;
    exports io.zookit.pipeline.stage.log;
    exports io.zookit.pipeline.stage.prepare;
    exports io.zookit.pipeline.stage.propose;
    exports io.zookit.pipeline.stage.reply;
    exports io.zookit.pipeline.state;
    exports io.zookit.pipeline.thread;
}
