package io.zookit.pipeline;

import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.operator.Diagnostics;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.stage.log.LogQueue;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.BackgroundTasks;
import io.zookit.pipeline.thread.CycleClock;
import io.zookit.pipeline.thread.StateExecutor;
import io.zookit.pipeline.thread.StateTaskQueue;
import io.zookit.pipeline.thread.StateThread;

/** Holds the recovered state, and builds the state thread that owns it. All later components of a {@link Node} depend on these. */
final class StateComponents {
    final PipelineParts parts;

    /** The options at startup. */
    final PipelineOptions options;

    final ServerContext server;
    final AccessPlugins access;
    final Diagnostics diagnostics;
    final StateThread thread;
    final StateExecutor executor;
    final StateTaskQueue tasks;
    final CycleClock cycleClock = new CycleClock();
    final RunQueue runQueue = new RunQueue();

    /** Runs small writes to the storage, which must not block the state thread. */
    final BackgroundTasks bookkeeping;

    /** @param logQueue takes no further transaction after a fatal error */
    StateComponents(
            PipelineParts parts,
            PipelineOptions options,
            ServerContext server,
            Additions additions,
            LogQueue logQueue) {
        this.parts = parts;
        this.options = options;
        this.server = server;
        access = AccessPlugins.of(parts, options.skipAcl());
        diagnostics = additions
                .diagnostics()
                .map(provider -> provider.create(
                        server, access.users(), options.runtime().serverId()))
                .orElse(Diagnostics.OMITTED);
        thread = new StateThread(parts.transport(), parts.workers(), (where, cause) -> {
            logQueue.end();
            parts.fatal().stop(where, cause);
        });
        executor = thread.executor();
        tasks = thread.tasks();
        bookkeeping = new BackgroundTasks(parts.workers(), "bookkeeping");
    }
}
