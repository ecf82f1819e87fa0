package io.zookit.moves;

import io.zookit.model.Id;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.GatewayTrust;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.RelayConnect;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets a trusted gateway connect with the address and the certificates of its client. Thread-safe. */
final class GatewayAdmission {
    /** A gateway as it has connected, before it has named its client. */
    private record Gateway(InetAddress address, List<Id> identities) {}

    private final List<AuthScheme> schemes;
    private final LimitListener limits;
    private volatile GatewayTrust trust;

    /** The open connections with a forwarded client. */
    private final Map<ClientConnection, Gateway> forwarded = new ConcurrentHashMap<>();

    /** The number of those connections, by the address of their gateway. */
    private final Map<InetAddress, Integer> counts = new ConcurrentHashMap<>();

    GatewayAdmission(List<AuthScheme> schemes, GatewayTrust trust, LimitListener limits) {
        this.schemes = schemes;
        this.trust = trust;
        this.limits = limits;
    }

    /** Certificates are not available yet, so a gateway that is trusted by certificate is recognized by its other connections. */
    boolean mayBeGateway(PeerFacts peer, Supplier<List<Id>> identities) {
        return !trust.trusted().isEmpty()
                && (counts.containsKey(peer.remoteAddress().getAddress()) || trusts(identities.get()));
    }

    /** Admits a connection for a forwarded client, and returns {@code null}. Otherwise logs and returns the reason. */
    @Nullable
    String admit(ClientConnection connection, RelayConnect.ForwardedClient client) {
        Gateway gateway = new Gateway(connection.peer().remoteAddress().getAddress(), connection.identities());
        // Added before the check, so that a concurrent reload cannot miss this connection.
        if (forwarded.putIfAbsent(connection, gateway) != null) {
            return null;
        }

        String refusal =
                trusts(gateway.identities()) ? forward(connection, client, gateway) : distrust(connection, gateway);
        if (refusal == null) {
            counts.merge(gateway.address(), 1, Integer::sum);
        } else {
            forwarded.remove(connection);
        }
        return refusal;
    }

    private @Nullable String forward(
            ClientConnection connection, RelayConnect.ForwardedClient client, Gateway gateway) {
        PeerFacts own = connection.peer();
        if (trust.certificateRequired()
                && !own.certificates().isEmpty()
                && client.certificates().isEmpty()) {
            return refuse(connection, "the gateway's client has no certificate, but ssl.clientAuth is need");
        }
        PeerFacts peer;
        try {
            peer = ForwardedPeer.decode(own, client.address(), client.port(), client.certificates());
        } catch (IllegalArgumentException invalid) {
            return refuse(connection, "the forwarded client is invalid: " + invalid.getMessage());
        }
        return connection.input().admission().admitFor(peer, () -> remove(connection, gateway));
    }

    private void remove(ClientConnection connection, Gateway gateway) {
        forwarded.remove(connection);
        counts.computeIfPresent(gateway.address(), (address, count) -> count == 1 ? null : count - 1);
    }

    /** Replaces the trusted gateways. Logs and returns the connections of those that have lost their trust. */
    List<ClientConnection> reload(GatewayTrust changed) {
        trust = changed;
        List<ClientConnection> distrusted = new ArrayList<>();
        forwarded.forEach((connection, gateway) -> {
            if (!trusts(gateway.identities())) {
                distrust(connection, gateway);
                distrusted.add(connection);
            }
        });
        return distrusted;
    }

    private boolean trusts(List<Id> identities) {
        return trust.trusts(identities, schemes);
    }

    private String distrust(ClientConnection connection, Gateway gateway) {
        return refuse(
                connection,
                "the gateway at " + gateway.address().getHostAddress()
                        + " is not trusted; add its address or certificate to gateway.trusted.N on every member");
    }

    private String refuse(ClientConnection connection, String reason) {
        limits.exceeded(Limit.GATEWAY_TRUST, () -> connection.peer().remoteAddress() + " refused: " + reason);
        return reason;
    }
}
