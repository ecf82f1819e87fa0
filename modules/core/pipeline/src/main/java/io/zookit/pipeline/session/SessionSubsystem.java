package io.zookit.pipeline.session;

import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.ensemble.EnsembleSubsystem;
import io.zookit.pipeline.setup.PipelineParts;
import io.zookit.pipeline.setup.SessionScope;
import io.zookit.pipeline.stage.propose.ProposeSubsystem;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.state.ServerContext;
import io.zookit.session.SessionIds;

/** Builds the components that open, move, renew and expire sessions. */
public final class SessionSubsystem {
    private final SessionLifecycle lifecycle;
    private final SessionTracker tracker;
    private final SessionOwners owners;
    private final SessionLeases leases;
    private final RelayHeartbeats relays;
    private final PendingConnects pending;

    public SessionSubsystem(
            ServerContext server,
            PipelineParts parts,
            SessionScope scope,
            ProposeSubsystem propose,
            ReplyStage replies,
            EnsembleSubsystem members,
            RunQueue runQueue) {
        SessionIds ids = parts.sessionIds();
        owners = new SessionOwners(server, scope, ids, parts.expiry(), propose.outstanding(), propose.stage(), replies);
        leases = new SessionLeases(server, members.channel(), owners, runQueue);
        tracker = new SessionTracker(server, parts.expiry(), leases, propose.outstanding(), propose.stage(), replies);
        pending = new PendingConnects(replies, parts.passwords());
        relays = new RelayHeartbeats(server, replies, leases);
        RelayMoves moves = new RelayMoves(
                server,
                pending,
                leases,
                replies,
                members.extensions().extensions().extendsMultiRead());
        lifecycle = new SessionLifecycle(
                server, scope, ids, pending, tracker, owners, members.forwarder(), replies, relays, moves);
    }

    public SessionLifecycle lifecycle() {
        return lifecycle;
    }

    public SessionTracker tracker() {
        return tracker;
    }

    public SessionOwners owners() {
        return owners;
    }

    public SessionLeases leases() {
        return leases;
    }

    public RelayHeartbeats relays() {
        return relays;
    }

    /** Returns the number of connect requests that wait for the leader. */
    public int pendingConnects() {
        return pending.size();
    }
}
