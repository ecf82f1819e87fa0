package io.zookit.pipeline.session;

import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.auth.IdentityTickets;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ConnectionInput;
import io.zookit.pipeline.connection.MoveRefusal;
import io.zookit.pipeline.stage.reply.ReplyStage;
import io.zookit.pipeline.thread.TimedTask;
import io.zookit.spi.ServerClock;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import java.util.Collection;

/**
 * Keeps relays supplied with current {@link IdentityTickets}, and accepts the tickets that they present.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class RelayTickets implements TimedTask {
    private static final int RENEWAL_MILLIS = IdentityTickets.LIFETIME_MILLIS / 6;

    /** A presented ticket is renewed early, so that it does not expire during a series of moves. */
    private static final int FIRST_RENEWAL_MILLIS = 1_000;

    private final IdentityTickets tickets;
    private final Collection<ClientConnection> connections;
    private final ReplyStage replies;
    private final ServerClock clock;
    private long renewalMillis = Long.MAX_VALUE;

    /** @param connections a view of all client connections */
    public RelayTickets(
            IdentityTickets tickets, Collection<ClientConnection> connections, ReplyStage replies, ServerClock clock) {
        this.tickets = tickets;
        this.connections = connections;
        this.replies = replies;
        this.clock = clock;
    }

    /** Adds the identities of the connection's ticket, if it has one. Closes it and returns false if the ticket is invalid. */
    public boolean redeem(ClientConnection connection) {
        RelayConnect first = connection.input().relay();
        if (first == null || first.ticket().length == 0 || connection.isClosed()) {
            return true;
        }
        connection
                .input()
                .relay(new RelayConnect(first.connect(), first.heartbeatMillis(), null, new byte[0], first.move()));
        AuthVerdict verdict = tickets.redeem(first.connect().sessionId(), first.ticket());
        if (!connection.authenticate(verdict)) {
            connection.negotiate(first.connect());
            replies.refuseMove(connection, MoveRefusal.permanent("the ticket was refused: " + verdict.reason()));
            return false;
        }
        renewWithin(FIRST_RENEWAL_MILLIS);
        return true;
    }

    /** Notifies a relay of the effect of an authentication step. Call before the step's response is written. */
    public void authenticated(ClientConnection connection) {
        if (!connection.isRelayed()) {
            return;
        }
        byte[] ticket = tickets.issue(connection.sessionId(), connection.authInfo());
        boolean pinned = ticket == null || connection.exchange().isOpen();
        if (connection.relay().pinIdentities(pinned) || (ticket != null && ticket.length > 0)) {
            replies.notice(connection, RelayNotice.Kind.TICKET, ticket == null ? new byte[0] : ticket);
            renewWithin(RENEWAL_MILLIS);
        }
    }

    private void renewWithin(int millis) {
        renewalMillis = Math.min(renewalMillis, clock.monotonicMillis() + millis);
    }

    @Override
    public void run(long nowMillis) {
        if (nowMillis < renewalMillis) {
            return;
        }
        renewalMillis = Long.MAX_VALUE;
        for (ClientConnection connection : connections) {
            byte[] ticket =
                    connection.isRelayed() ? tickets.issue(connection.sessionId(), connection.authInfo()) : null;
            if (ticket != null && ticket.length > 0) {
                // Until the connection is open, its session password has not been accepted.
                boolean open = connection.input().phase() == ConnectionInput.Phase.OPEN;
                if (open) {
                    replies.notice(connection, RelayNotice.Kind.TICKET, ticket);
                }
                renewWithin(open ? RENEWAL_MILLIS : FIRST_RENEWAL_MILLIS);
            }
        }
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        return renewalMillis;
    }
}
