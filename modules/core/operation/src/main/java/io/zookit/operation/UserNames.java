package io.zookit.operation;

import io.zookit.model.Id;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a client's identities as user names, such as {@code digest:bob}. IP addresses and groups do not count as
 * users.
 * Thread-safe.
 *
 * @param access determines which part of an identity may be shown
 */
public record UserNames(AccessControl access) {
    private static final String ADDRESSES = "ip";
    /** The user name of an unauthenticated client. */
    public static final String ANYONE = "world:anyone";

    private static final List<String> UNKNOWN = List.of(ANYONE);

    /** Returns a client's user names. The list is never empty: an unauthenticated client is {@code world:anyone}. */
    public List<String> of(List<Id> identities) {
        List<String> names = null;
        for (Id identity : identities) {
            if (!identity.scheme().equals(ADDRESSES) && !identity.isSuper() && !access.isAttribute(identity)) {
                names = names == null ? new ArrayList<>(1) : names;
                names.add(name(identity));
            }
        }
        return names == null ? UNKNOWN : names;
    }

    /** Returns the user name of one identity, prefixed with its scheme. */
    public String name(Id identity) {
        return identity.scheme() + ":" + access.userName(identity);
    }
}
