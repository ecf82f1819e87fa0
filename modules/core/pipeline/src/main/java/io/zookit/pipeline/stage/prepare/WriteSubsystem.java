package io.zookit.pipeline.stage.prepare;

import io.zookit.operation.MemberControl;
import io.zookit.operation.Operations;
import io.zookit.pipeline.ensemble.EnsembleSubsystem;
import io.zookit.pipeline.limits.LimitSubsystem;
import io.zookit.pipeline.session.SessionOwners;
import io.zookit.pipeline.stage.propose.ProposeSubsystem;
import io.zookit.pipeline.stage.reply.ReplySubsystem;
import io.zookit.pipeline.state.ServerContext;

/** Builds the two ways into the PROPOSE stage: for the writes of this server's clients, and for those that learners forward. */
public final class WriteSubsystem {
    private final WritePath local;
    private final LeaderRequestHandler leader;

    public WriteSubsystem(
            ServerContext server,
            LimitSubsystem limits,
            ReplySubsystem reply,
            ProposeSubsystem propose,
            EnsembleSubsystem members,
            SessionOwners owners) {
        local = new WritePath(
                server.role(),
                propose.transactions(),
                propose.stage(),
                propose.outstanding(),
                members.forwarder(),
                reply.responses(),
                reply.stage(),
                members.extensions()::isLeaderCapable);
        Operations forwardable =
                new Operations(MemberControl.NONE, members.extensions().extensions());
        LearnerRequestQueue queue = new LearnerRequestQueue(limits.memory(), limits.violations());
        leader = new LeaderRequestHandler(
                server, propose.outstanding(), propose.stage(), propose.transactions(), owners, forwardable, queue);
    }

    public WritePath local() {
        return local;
    }

    public LeaderRequestHandler leader() {
        return leader;
    }
}
