package io.zookit.pipeline;

import io.zookit.monitoring.FourLetterCommandRunner;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.cycle.ClosedConnections;
import io.zookit.pipeline.cycle.SlowClients;
import io.zookit.pipeline.memory.monitor.HeapMonitor;
import io.zookit.pipeline.memory.monitor.MemoryShedder;
import io.zookit.pipeline.memory.monitor.PoolDemand;
import io.zookit.pipeline.memory.monitor.StoredDemand;
import io.zookit.pipeline.operator.MemberJobs;
import io.zookit.pipeline.operator.MemberQueries;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.snapshot.Snapshots;
import io.zookit.pipeline.stage.accept.HandshakeTimeouts;
import io.zookit.pipeline.stage.log.DiskSpaceMonitor;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.CycleTimer;

/** Builds and names the work that each {@linkplain RequestPipeline#runCycle cycle} does besides requests. */
final class CycleDuties {
    final HandshakeTimeouts handshakes;
    final ClosedConnections closed;
    final SlowClients slowClients;
    final PoolDemand poolDemand;
    final MemoryShedder shedder;
    final HeapMonitor heap;
    final DiskSpaceMonitor diskSpace;
    final Snapshots snapshots;
    final Relays relays;
    final FourLetterCommandRunner commands;
    final MemberQueries queries;
    final MemberJobs jobs;

    /** Starts a cycle when the next duty is due. */
    final CycleTimer timer;

    CycleDuties(
            StateComponents state,
            SnapshotComponents storage,
            LimitComponents limits,
            OutputComponents output,
            Replication replication,
            Relays relays,
            OperatorComponents operators,
            IntakeComponents intake) {
        this.relays = relays;
        heap = limits.heap;
        diskSpace = storage.diskSpace;
        snapshots = storage.snapshots;
        commands = operators.commandRunner;
        queries = operators.queries;
        jobs = operators.jobs;
        ServerContext server = state.server;
        PipelineOptions options = state.options;
        OutboundBufferTracker unread = output.replies.unread();
        handshakes = new HandshakeTimeouts(
                intake.accept.accepted(), options.handshakeTimeoutMillis(), commands::isResponding, server.metrics());
        closed = new ClosedConnections(
                server,
                intake.accept,
                handshakes,
                state.runQueue,
                intake.conditions,
                replication.sessions(),
                unread,
                limits.memory,
                output.responses,
                replication,
                state.diagnostics);
        slowClients = new SlowClients(
                unread,
                intake.decode.paused(),
                state.runQueue,
                intake.conditions,
                replication.sessions().tracker(),
                limits.violations);
        StoredDemand stored = new StoredDemand(state.parts.storage().values(), state.bookkeeping::add);
        poolDemand = new PoolDemand(server, limits.memory, stored, options.sessionTimeoutMillisMax(), bytes -> {
            limits.heap.demand(bytes);
            replication.dataBudget().demand(bytes);
        });
        shedder = new MemoryShedder(
                limits.memory,
                server.connections(),
                server.state().watches(),
                unread,
                heap::usedBytes,
                options.runtime()::nearlyFullHeapBytes,
                limits.violations);
        timer = new CycleTimer(server.clock(), state.executor::schedule, state.parts.workers());
    }

    /** Returns when one of these duties needs the next cycle, or {@link Long#MAX_VALUE} if none does. */
    long nextDeadlineMillis(long nowMillis) {
        long next = slowClients.nextDeadlineMillis(nowMillis);
        next = Math.min(next, handshakes.nextDeadlineMillis(nowMillis));
        next = Math.min(next, relays.nextDeadlineMillis(nowMillis));
        next = Math.min(next, commands.nextDeadlineMillis(nowMillis));
        next = Math.min(next, queries.nextDeadlineMillis(nowMillis));
        next = Math.min(next, jobs.nextDeadlineMillis(nowMillis));
        return Math.min(next, snapshots.nextDeadlineMillis(nowMillis));
    }
}
