package io.zookit.node;

import io.zookit.member.Member;
import io.zookit.member.state.MoveLog;
import io.zookit.pipeline.PipelineCore;
import org.jspecify.annotations.Nullable;

/** The service of the module {@code session-moves}. Each server has its own instance. */
public interface SessionMoves {
    /** Creates the history of a member, before its recovery. */
    MoveLog createLog();

    /** @param member the member that has the log of {@link #createLog}, or {@code null} on a standalone server */
    Relays createRelays(PipelineCore core, @Nullable Member member, GatewayTrust trust);
}
