package io.zookit.pipeline;

import io.zookit.model.ReloadReport;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.monitor.HeapMonitor;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.pipeline.operator.OperatorParts;
import io.zookit.pipeline.setup.PipelineOptions;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.state.ServerContext;
import java.util.Optional;

/** A node whose components a test drives directly. It is in this package because they are not public. */
public final class NodeInternals {
    public final Node node;
    public final ServerContext server;
    public final MemoryAccount memory;
    public final HeapMonitor heap;

    public NodeInternals(PipelineParts plugins, PipelineOptions configured) {
        OperatorParts operators = new OperatorParts(
                "test", "srvr"::equals, (dryRun, sessionId) -> ReloadReport.failed("no file"), HistoryJobs.OMITTED);
        Additions additions = new Additions(Optional.empty(), Optional.empty(), Optional.empty());
        node = new Node(plugins, operators, additions, new NodeOptions(configured, null, false, GatewayTrust.NONE));
        server = node.state.server;
        memory = node.limits.memory;
        heap = node.limits.heap;
    }

    /** Replaces the limits on the calling thread. */
    public void replaceLimits(PipelineOptions changed) {
        node.replaceLimits(changed);
    }
}
