package io.zookit.moves;

import io.zookit.model.Id;
import io.zookit.monitoring.metrics.Counter;
import io.zookit.pipeline.GatewayTrust;
import io.zookit.pipeline.MemberPipeline;
import io.zookit.pipeline.RelayParts;
import io.zookit.pipeline.Relays;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.ConnectRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.RelayConnect;
import io.zookit.wire.RelayNotice;
import io.zookit.wire.RelayNotice.Kind;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Recognizes the connections of relays by their first frame, and gives each a {@link RelayConnection}. */
final class ServerRelays implements Relays {
    private final RelayConnection.Shared shared;
    private final @Nullable RelayMoves moves;
    private final GatewayAdmission gateways;
    private final RelayHeartbeats heartbeats;
    private final RelayTickets tickets;

    /** Both {@code member} and {@code moves} are {@code null} on a standalone server, whose relays stay where they are. */
    ServerRelays(RelayParts parts, @Nullable MemberPipeline member, @Nullable RelayMoves moves, GatewayTrust trust) {
        this.moves = moves;
        this.gateways =
                new GatewayAdmission(List.copyOf(parts.access().schemes().values()), trust, parts.violations());
        this.heartbeats = new RelayHeartbeats(parts.server(), parts.replies(), member);
        this.tickets = new RelayTickets(
                new IdentityTickets(
                        parts.passwords(),
                        parts.server().clock(),
                        parts.access().grants()),
                parts.server().connections(),
                parts.server().clock());
        Counter refusedMoves = parts.server().metrics().counter("session_moves_refused");
        this.shared = new RelayConnection.Shared(parts.replies(), parts.memory(), heartbeats, tickets, refusedMoves);
    }

    @Override
    public Selection select(ClientConnection connection, ConnectRequest request, JuteReader rest) {
        if (RelayConnect.isPrefix(request)) {
            RelayConnect first = RelayConnect.read(rest);
            return new Selection(first.connect(), admit(connection, first));
        }
        if (RelayConnection.wantsNotices(request)) {
            RelayConnect implied = new RelayConnect(request, 0, null, new byte[0], null);
            connection.protocol(new RelayConnection(connection, implied, false, shared));
        }
        return Relays.super.select(connection, request, rest);
    }

    /** Returns why a relay is refused, or {@code null} if it is admitted. */
    private @Nullable String admit(ClientConnection connection, RelayConnect first) {
        RelayConnect.ForwardedClient client = first.client();
        RelayConnect.Move move = first.move();
        String refusal = client == null ? connection.input().admission().admit() : gateways.admit(connection, client);
        if (first.ticket().length > IdentityTickets.BYTES_MAX) {
            refusal = "the ticket is too long";
        }
        if (refusal != null) {
            // Another member may accept a session that is moving.
            return refuse(connection, move == null ? Kind.CLOSE : Kind.LEAVE, refusal);
        } else if (move == null) {
            connection.protocol(new RelayConnection(connection, first, true, shared));
        } else if (moves == null) {
            return refuse(connection, Kind.CLOSE, "a standalone server does not support moves");
        } else {
            connection.protocol(moves.newConnection(connection, first, shared));
        }
        return null;
    }

    private static String refuse(ClientConnection connection, Kind kind, String reason) {
        connection.transport().send(RelayNotice.refusal(kind, reason));
        return reason;
    }

    @Override
    public boolean mayBeProxy(PeerFacts peer, Supplier<List<Id>> identities) {
        return gateways.mayBeGateway(peer, identities);
    }

    @Override
    public void run(long nowMillis) {
        heartbeats.run(nowMillis);
        heartbeats.connecting.run(nowMillis);
        tickets.run(nowMillis);
    }

    @Override
    public long nextDeadlineMillis(long nowMillis) {
        long next =
                Math.min(heartbeats.nextDeadlineMillis(nowMillis), heartbeats.connecting.nextDeadlineMillis(nowMillis));
        return Math.min(next, tickets.nextDeadlineMillis(nowMillis));
    }

    @Override
    public void reload(GatewayTrust trust) {
        gateways.reload(trust).forEach(shared.replies()::disconnect);
    }

    @Override
    public int count() {
        return heartbeats.count();
    }

    @Override
    public boolean dismiss(ClientConnection connection) {
        return connection.protocol() instanceof RelayConnection relay && heartbeats.dismiss(relay);
    }

    @Override
    public void dismissAll(Runnable done) {
        heartbeats.dismissAll(done);
    }
}
