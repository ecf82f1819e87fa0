package io.zookit.auth.superuser;

import io.zookit.model.Id;
import io.zookit.spi.auth.IdentityGrant;
import java.util.List;
import java.util.Set;

/** Grants superuser rights to clients with any of the configured {@code sasl} identities. */
final class SaslSuperuser implements IdentityGrant {
    private static final String PROVED_BY = "sasl";
    /** An identity of the {@code super} scheme, which passes every ACL check. */
    private static final List<Id> SUPERUSER = List.of(new Id("super", ""));

    private final Set<String> users;

    SaslSuperuser(Set<String> users) {
        this.users = users;
    }

    @Override
    public List<Id> grant(List<Id> identities) {
        for (Id identity : identities) {
            if (identity.scheme().equals(PROVED_BY) && users.contains(identity.id())) {
                return SUPERUSER;
            }
        }
        return List.of();
    }
}
