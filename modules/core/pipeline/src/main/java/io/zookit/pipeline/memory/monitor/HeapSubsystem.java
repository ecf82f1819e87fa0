package io.zookit.pipeline.memory.monitor;

import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.ensemble.EnsembleSubsystem;
import io.zookit.pipeline.limits.LimitSubsystem;
import io.zookit.pipeline.memory.HeapSettings;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.pipeline.thread.TimedTask;
import java.util.Collection;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Builds the components that measure the heap, and that act when it is nearly full. */
public final class HeapSubsystem {
    private final HeapMonitor monitor;
    private final VoterBudgets voters;
    private final ServerContext server;
    private final LimitSubsystem limits;

    /** @param snapshotBytesMax receives the heap that a snapshot may retain */
    public HeapSubsystem(
            ServerContext server,
            PipelineOptions options,
            LimitSubsystem limits,
            EnsembleSubsystem members,
            LongConsumer snapshotBytesMax) {
        this.server = server;
        this.limits = limits;
        HeapSettings heap = options.limits().sizes().heap();
        voters = new VoterBudgets(
                server,
                options.description().machine().serverId(),
                members.attributes(),
                limits.data(),
                members.configNode()::text);
        voters.own(heap);
        monitor = new HeapMonitor(heap, server.state(), limits.data(), limits.memory(), snapshotBytesMax);
    }

    public HeapMonitor monitor() {
        return monitor;
    }

    public VoterBudgets voters() {
        return voters;
    }

    /** Returns the tasks that make the data and the largest connections give way when memory is short. */
    public List<TimedTask> reliefTasks(
            Collection<ClientConnection> connections, OutboundBufferTracker unread, LongSupplier nearlyFullHeapBytes) {
        return List.of(
                new PoolDemand(server.state(), limits.memory(), connections, voters::withhold),
                new MemoryShedder(
                        limits.memory(),
                        connections,
                        server.state().watches(),
                        unread,
                        nearlyFullHeapBytes,
                        limits.violations()));
    }

    public void reload(HeapSettings heap) {
        voters.own(heap);
        monitor.heap(heap);
    }
}
