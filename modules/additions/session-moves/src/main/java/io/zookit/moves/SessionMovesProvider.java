package io.zookit.moves;

import io.zookit.pipeline.GatewayTrust;
import io.zookit.pipeline.MemberPipeline;
import io.zookit.pipeline.RelayParts;
import io.zookit.pipeline.Relays;
import io.zookit.pipeline.SessionMoves;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeOptions;

/** Provides session moves to a server. */
public final class SessionMovesProvider implements SessionMoves.Provider {
    /** Called by {@link java.util.ServiceLoader}. */
    public SessionMovesProvider() {}

    @Override
    public SessionMoves forMember() {
        return new MemberMoves();
    }

    @Override
    public Relays forStandalone(RelayParts parts, GatewayTrust trust) {
        return new ServerRelays(parts, null, null, trust);
    }

    private static final class MemberMoves implements SessionMoves {
        /** The recovery resets it to the member's tree. */
        private final MoveHistory history = new MoveHistory(new DataTree(new TreeOptions(false, false)));

        @Override
        public MoveLog log() {
            return history;
        }

        @Override
        public Relays createRelays(RelayParts parts, MemberPipeline member, GatewayTrust trust) {
            return new ServerRelays(parts, member, new RelayMoves(parts, member, history), trust);
        }
    }
}
