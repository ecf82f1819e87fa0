package io.zookit.client;

import io.zookit.model.Acl;
import io.zookit.model.AclText;
import java.util.List;

/** The ACL of znodes whose creator specifies none. */
final class DefaultAcl {
    /** Equal to the open ACL, but a distinct object, so that a multi can tell an omitted ACL from an open one. */
    static final List<Acl> OMITTED = List.of(Acl.OPEN_UNSAFE.get(0));

    private DefaultAcl() {}

    /** @throws IllegalArgumentException if the property is malformed */
    static List<Acl> of(ClientOptions options) {
        String text = options.properties().get(ClientOptions.DEFAULT_ACL);
        try {
            return text == null
                    ? Acl.OPEN_UNSAFE
                    : AclText.split(text).stream()
                            .map(entry -> AclText.parse(entry.strip()))
                            .toList();
        } catch (IllegalArgumentException malformed) {
            throw new IllegalArgumentException(
                    "Invalid " + ClientOptions.DEFAULT_ACL + ": " + malformed.getMessage(), malformed);
        }
    }

    /** Gives a create without an ACL the default one. */
    @SuppressWarnings("ReferenceEquality")
    static Change apply(Change change, List<Acl> acl) {
        return change instanceof Change.Create create && create.acl() == OMITTED
                ? new Change.Create(create.path(), create.data(), create.mode(), acl, create.ttlMillis())
                : change;
    }
}
