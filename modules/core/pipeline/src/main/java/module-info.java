/**
 * The request processor chain, from the connection of a client to its responses. The server process and the simulator both run it.
 *
 * <p>The root package wires the components and runs them. Below it, {@code operator} has commands, queries, jobs and reloads, {@code member} has
 * the components of an ensemble member, and the other packages have the stages. Each of these four groups uses only those after it.
 */
@SuppressWarnings("module") // The modules that use the exports are compiled later.
module io.zookit.pipeline {
    requires io.zookit.json;
    requires transitive io.zookit.spi;
    requires transitive io.zookit.jobs;
    requires transitive io.zookit.wire;
    requires transitive io.zookit.tree;
    requires transitive io.zookit.watch;
    requires transitive io.zookit.session;
    requires transitive io.zookit.operation;
    requires transitive io.zookit.integrity;
    requires transitive io.zookit.snapshotting;
    requires transitive io.zookit.monitoring;
    requires transitive com.lmax.disruptor;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.zookit.pipeline.member.peer to
            io.zookit.server;
    exports io.zookit.pipeline.member.secret to
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.member.session to
            io.zookit.moves;
    exports io.zookit.pipeline.member.state to
            io.zookit.moves,
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline to
            io.zookit.moves,
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.operator to
            io.zookit.diagnostics,
            io.zookit.history,
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.auth to
            io.zookit.moves;
    exports io.zookit.pipeline.connection to
            io.zookit.diagnostics,
            io.zookit.moves;
    exports io.zookit.pipeline.limits to
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.memory to
            io.zookit.moves,
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.session to
            io.zookit.diagnostics,
            io.zookit.moves;
    exports io.zookit.pipeline.setup to
            io.zookit.server,
            io.zookit.simulator;
    exports io.zookit.pipeline.stage.reply to
            io.zookit.moves;
    exports io.zookit.pipeline.state to
            io.zookit.diagnostics,
            io.zookit.moves;
    exports io.zookit.pipeline.thread to
            io.zookit.moves,
            io.zookit.server,
            io.zookit.simulator;

    uses io.zookit.pipeline.SessionMoves.Provider;
    uses io.zookit.pipeline.operator.Diagnostics.Provider;
    uses io.zookit.pipeline.operator.HistoryJobs.Provider;
}
