package io.zookit.pipeline;

import io.zookit.model.Id;
import io.zookit.spi.auth.AuthScheme;
import java.util.List;

/**
 * Determines which gateways may forward the address and the certificates of their clients.
 *
 * @param trusted the gateways, written like the ids of ACL entries
 * @param certificateRequired whether TLS clients need a certificate, which then also applies to forwarded clients
 */
public record GatewayTrust(List<Id> trusted, boolean certificateRequired) {
    /** Trusts no gateway. */
    public static final GatewayTrust NONE = new GatewayTrust(List.of(), true);

    /** Returns whether a peer with these identities is a trusted gateway. */
    public boolean trusts(List<Id> identities, List<AuthScheme> schemes) {
        for (AuthScheme scheme : schemes) {
            for (Id entry : trusted) {
                if (entry.scheme().equals(scheme.scheme())
                        && identities.stream()
                                .anyMatch(id ->
                                        id.scheme().equals(entry.scheme()) && scheme.matches(id.id(), entry.id()))) {
                    return true;
                }
            }
        }
        return false;
    }
}
