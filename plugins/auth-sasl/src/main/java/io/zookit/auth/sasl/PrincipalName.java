package io.zookit.auth.sasl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A Kerberos principal name: {@code user@REALM}, {@code service/host@REALM}, or a user without a realm.
 *
 * @param components the user or service, followed by the host if there is one
 * @param realm the realm, or an empty string if there is none
 */
record PrincipalName(List<String> components, String realm) {
    private static final int COMPONENTS_MAX = 2;

    /** Parses a name. Returns empty if the realm is malformed or there are more than two components. */
    static Optional<PrincipalName> of(String text) {
        int at = text.indexOf('@');
        if (at < 0) {
            return Optional.of(new PrincipalName(List.of(text), ""));
        }
        String realm = text.substring(at + 1);
        List<String> components = List.of(text.substring(0, at).split("/", -1));
        return realm.isEmpty() || hasParts(realm) || components.size() > COMPONENTS_MAX
                ? Optional.empty()
                : Optional.of(new PrincipalName(components, realm));
    }

    /** Returns whether the text contains a component or realm separator. */
    static boolean hasParts(String text) {
        return text.indexOf('/') >= 0 || text.indexOf('@') >= 0;
    }

    /** Formats this name with a different user, optionally including the host and the realm. */
    String with(String user, boolean host, boolean withRealm) {
        List<String> parts = new ArrayList<>(List.of(user));
        if (host && components.size() == COMPONENTS_MAX) {
            parts.add(components.get(1));
        }
        return String.join("/", parts) + (withRealm && !realm.isEmpty() ? "@" + realm : "");
    }
}
