package io.zookit.pipeline;

import io.zookit.monitoring.audit.AuditedWrites;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.auth.AccessPlugins;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.stage.reply.ReadExecutor;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.session.SessionPasswords;

/** The components of a server on which its {@link Relays} are built. */
public record RelayParts(
        ServerContext server,
        ReplyStage replies,
        ReadExecutor reads,
        MemoryAccount memory,
        AuditedWrites audit,
        AccessPlugins access,
        SessionPasswords passwords,
        LimitListener violations) {
    static RelayParts of(StateComponents state, LimitComponents limits, OutputComponents output) {
        return new RelayParts(
                state.server,
                output.replies,
                output.reads,
                limits.memory,
                output.audit,
                state.access,
                state.parts.passwords(),
                limits.violations);
    }
}
