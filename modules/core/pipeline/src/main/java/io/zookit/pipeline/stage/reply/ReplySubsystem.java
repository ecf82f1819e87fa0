package io.zookit.pipeline.stage.reply;

import io.zookit.monitoring.audit.AuditLog;
import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.monitoring.usage.UsageSamples;
import io.zookit.pipeline.auth.AccessSubsystem;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.limits.LimitSubsystem;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.pipeline.state.ServerContext;

/** Builds the REPLY stage, and the sequencer that orders its responses. */
public final class ReplySubsystem {
    private final ReplyStage stage;
    private final ResponseSequencer responses;
    private final AuditedWrites audit;

    /** @param needsSasl whether clients must authenticate with SASL */
    public ReplySubsystem(
            ServerContext server,
            AccessSubsystem access,
            LimitSubsystem limits,
            RunQueue runQueue,
            AuditLog auditLog,
            boolean needsSasl) {
        ReplicaState state = server.state();
        stage = new ReplyStage(server.statistics(), limits.memory(), limits.violations(), needsSasl);
        audit = new AuditedWrites(auditLog, access.control());
        UsageSamples usage = new UsageSamples(
                access.users(), state::tree, state.watches(), server.clock().monotonicNanos());
        responses = new ResponseSequencer(
                server, access.control(), stage, limits.memory(), runQueue, limits.requests(), audit, usage);
    }

    public ReplyStage stage() {
        return stage;
    }

    public ResponseSequencer responses() {
        return responses;
    }

    public AuditedWrites audit() {
        return audit;
    }
}
