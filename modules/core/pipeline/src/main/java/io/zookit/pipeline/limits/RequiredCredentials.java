package io.zookit.pipeline.limits;

import io.zookit.model.Id;
import io.zookit.operation.AccessControl;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Set;

/**
 * What the client ports require before they serve znodes. Every other port that reveals or changes znodes applies the same requirement, because it
 * may be the only protection of znodes with open ACLs. Immutable.
 *
 * @param schemes a client needs an identity of one of these schemes; empty if it needs none ({@code enforce.auth.schemes})
 * @param certificate the clients that can connect only with a certificate
 */
public record RequiredCredentials(Set<String> schemes, Certificate certificate) {
    /** Admits everyone. */
    public static final RequiredCredentials NONE = new RequiredCredentials(Set.of(), Certificate.OPTIONAL);

    /** The clients that can connect only with a certificate. */
    public enum Certificate {
        /** None, because some port accepts them without one. */
        OPTIONAL,
        /** Those on other machines, because the plaintext port listens only on loopback. */
        REMOTE_CLIENTS,
        /** All, because there is no plaintext port. */
        ALL_CLIENTS
    }

    /** Returns whether some clients need credentials. */
    public boolean isEnforced() {
        return !schemes.isEmpty() || certificate != Certificate.OPTIONAL;
    }

    /** Returns whether the identities include one of a required scheme, or no scheme is required. */
    public boolean hasScheme(List<Id> identities) {
        if (schemes.isEmpty()) {
            return true;
        }
        for (Id identity : identities) {
            if (schemes.contains(identity.scheme())) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a caller on another port has what the client ports require, or is the superuser. */
    public boolean admits(PeerFacts caller, List<Id> identities) {
        return AccessControl.isSuper(identities)
                || (hasScheme(identities) && !(caller.certificates().isEmpty() && needsCertificate(caller)));
    }

    private boolean needsCertificate(PeerFacts caller) {
        return switch (certificate) {
            case OPTIONAL -> false;
            case REMOTE_CLIENTS -> !caller.isOnLoopback();
            case ALL_CLIENTS -> true;
        };
    }
}
