package io.zookit.moves;

import io.zookit.member.Member;
import io.zookit.member.state.MoveLog;
import io.zookit.node.GatewayTrust;
import io.zookit.node.Relays;
import io.zookit.node.SessionMoves;
import io.zookit.pipeline.PipelineCore;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeOptions;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Provides session moves to one server. */
public final class SessionMovesProvider implements SessionMoves {
    private @Nullable MoveHistory history;

    /** Called by {@link java.util.ServiceLoader}. */
    public SessionMovesProvider() {}

    @Override
    public MoveLog createLog() {
        history = new MoveHistory(new DataTree(new TreeOptions(false, false)));
        return history;
    }

    @Override
    public Relays createRelays(PipelineCore core, @Nullable Member member, GatewayTrust trust) {
        RelayMoves moves =
                member == null ? null : new RelayMoves(core, member, Objects.requireNonNull(history, "history"));
        return new ServerRelays(core, member, moves, trust);
    }
}
