/** The request pipeline: a standalone server, from the connection of a client to its responses. */
@SuppressWarnings("module") // The modules that attach to the pipeline are compiled later.
module io.zookit.pipeline {
    requires transitive io.zookit.spi;
    requires transitive io.zookit.jobs;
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
    exports io.zookit.pipeline to
            io.zookit.member,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.auth to
            io.zookit.moves,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.connection to
            io.zookit.diagnostics,
            io.zookit.member,
            io.zookit.moves,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.cycle to
            io.zookit.member;
    exports io.zookit.pipeline.limits to
            io.zookit.node,
            io.zookit.operator,
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.memory to
            io.zookit.member,
            io.zookit.moves,
            io.zookit.node,
            io.zookit.operator,
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.memory.monitor to
            io.zookit.member,
            io.zookit.operator;
    exports io.zookit.pipeline.session to
            io.zookit.diagnostics,
            io.zookit.member,
            io.zookit.moves,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.setup to
            io.zookit.member,
            io.zookit.node,
            io.zookit.operator,
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.snapshot to
            io.zookit.member,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.stage.accept to
            io.zookit.member,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.stage.apply to
            io.zookit.member,
            io.zookit.operator;
    exports io.zookit.pipeline.stage.commit to
            io.zookit.member;
    exports io.zookit.pipeline.stage.decode to
            io.zookit.member,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.stage.log to
            io.zookit.member,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.stage.prepare to
            io.zookit.member;
    exports io.zookit.pipeline.stage.propose to
            io.zookit.member,
            io.zookit.operator;
    exports io.zookit.pipeline.stage.reply to
            io.zookit.member,
            io.zookit.moves,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.state to
            io.zookit.diagnostics,
            io.zookit.member,
            io.zookit.moves,
            io.zookit.node,
            io.zookit.operator;
    exports io.zookit.pipeline.thread to
            io.zookit.member,
            io.zookit.moves,
            io.zookit.node,
            io.zookit.operator,
            io.zookit.server,
            io.zookit.simulator;
}
