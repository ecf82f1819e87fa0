package io.zookit.pipeline;

import io.zookit.operation.MemberControl;
import io.zookit.operation.Operations;
import io.zookit.pipeline.member.forward.RequestForwarder;
import io.zookit.pipeline.member.session.ConnectionRetention;
import io.zookit.pipeline.member.session.MemberSessions;
import io.zookit.pipeline.member.session.SessionLeases;
import io.zookit.pipeline.member.session.SessionOwners;
import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberContext;
import io.zookit.pipeline.member.state.MoveLog;
import io.zookit.pipeline.member.write.LeaderRequestHandler;
import io.zookit.pipeline.member.write.LearnerRequestQueue;
import io.zookit.pipeline.session.ConnectResponder;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.stage.propose.OutstandingProposals;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.session.SessionIds;

/** Builds the components that take the requests and the sessions of a member's clients to the leader, and that receive them there. */
final class ForwardingComponents {
    final RequestForwarder forwarder;
    final SessionOwners owners;
    final SessionLeases leases;
    final ConnectResponder responder;
    final MemberSessions sessions;
    final ConnectionRetention retention;
    final LeaderRequestHandler leader;

    ForwardingComponents(
            MemberContext server,
            EnsembleOptions options,
            StateComponents state,
            LimitComponents limits,
            OutputComponents output,
            WriteComponents writes,
            PeerComponents peers,
            MoveLog moves) {
        SessionIds ids = state.parts.sessionIds();
        OutstandingProposals proposals = writes.proposals;
        ReplyStage replies = output.replies;
        forwarder = new RequestForwarder(server, proposals, output.responses, ids);
        owners = new SessionOwners(
                server, options.sessionScope(), ids, state.parts.expiry(), proposals, writes.propose, replies, moves);
        leases = new SessionLeases(server, peers.channel, owners, state.runQueue);
        SessionTracker tracker = writes.newTracker(leases);
        responder = writes.newResponder(tracker);
        sessions = new MemberSessions(
                server, options, ids, state.parts.passwords(), responder, tracker, owners, forwarder, leases, replies);
        retention = new ConnectionRetention(
                server,
                options,
                state.server.connections(),
                sessions,
                forwarder,
                proposals,
                output.responses,
                state.runQueue,
                replies,
                moves);
        leader = new LeaderRequestHandler(
                server,
                proposals,
                writes.propose,
                writes.prepare,
                owners,
                new Operations(MemberControl.NONE, peers.extensions.extensions()),
                new LearnerRequestQueue(limits.memory, limits.violations));
    }
}
