package io.zookit.moves;

import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ConnectionInput;
import io.zookit.spi.ServerClock;
import io.zookit.wire.RelayNotice;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Keeps relays supplied with current {@link IdentityTickets}, and accepts the tickets that they present.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
final class RelayTickets {
    private static final int RENEWAL_MILLIS = IdentityTickets.LIFETIME_MILLIS / 6;

    /** A presented ticket is renewed early, so that it does not expire during a series of moves. */
    private static final int FIRST_RENEWAL_MILLIS = 1_000;

    private final IdentityTickets tickets;
    private final Collection<ClientConnection> connections;
    private final ServerClock clock;
    private long renewalMillis = Long.MAX_VALUE;

    /** @param connections a view of all client connections */
    RelayTickets(IdentityTickets tickets, Collection<ClientConnection> connections, ServerClock clock) {
        this.tickets = tickets;
        this.connections = connections;

        this.clock = clock;
    }

    /** Adds the identities of a ticket to a connection. Returns the refusal of an invalid ticket, or {@code null}. */
    @Nullable
    MoveRefusal redeem(ClientConnection connection, long sessionId, byte[] ticket) {
        AuthVerdict verdict = tickets.redeem(sessionId, ticket);
        if (!connection.authenticate(verdict)) {
            return MoveRefusal.permanent("the ticket was refused: " + verdict.reason());
        }
        renewWithin(FIRST_RENEWAL_MILLIS);
        return null;
    }

    /** Notifies a relay of the effect of an authentication step. Call before the step's response is written. */
    void authenticated(RelayConnection relay) {
        ClientConnection connection = relay.connection;
        byte[] ticket = tickets.issue(connection.sessionId(), connection.authInfo());
        boolean pinned = ticket == null || connection.exchange().isOpen();
        if (relay.state.pinIdentities(pinned) || (ticket != null && ticket.length > 0)) {
            relay.notice(RelayNotice.Kind.TICKET, 0, ticket == null ? new byte[0] : ticket);
            renewWithin(RENEWAL_MILLIS);
        }
    }

    private void renewWithin(int millis) {
        renewalMillis = Math.min(renewalMillis, clock.monotonicMillis() + millis);
    }

    public void run(long nowMillis) {
        if (nowMillis < renewalMillis) {
            return;
        }
        renewalMillis = Long.MAX_VALUE;
        for (ClientConnection connection : connections) {
            if (!(connection.protocol() instanceof RelayConnection relay)) {
                continue;
            }
            byte[] ticket = tickets.issue(connection.sessionId(), connection.authInfo());
            if (ticket != null && ticket.length > 0) {
                // Until the connection is open, its session password has not been accepted.
                boolean open = connection.input().phase() == ConnectionInput.Phase.OPEN;
                if (open) {
                    relay.notice(RelayNotice.Kind.TICKET, 0, ticket);
                }
                renewWithin(open ? RENEWAL_MILLIS : FIRST_RENEWAL_MILLIS);
            }
        }
    }

    public long nextDeadlineMillis(long nowMillis) {
        return renewalMillis;
    }
}
