package io.zookit.pipeline.auth;

import io.zookit.model.Id;
import io.zookit.spi.auth.IdentityGrant;
import java.util.List;
import java.util.Objects;

/**
 * Wraps a plugin that grants additional identities to clients. If the plugin fails, the failure is logged and no
 * identity is granted.
 */
public record GuardedGrant(IdentityGrant grant, AuthLog log) implements IdentityGrant {

    @Override
    public List<Id> grant(List<Id> identities) {
        try {
            List<Id> granted = List.copyOf(grant.grant(identities));
            granted.forEach(id -> {
                Objects.requireNonNull(id.scheme(), "scheme");
                Objects.requireNonNull(id.id(), "id");
            });
            return granted;
        } catch (Throwable failure) {
            log.failed(grant.getClass().getName(), "grant", failure, "nothing is granted");
            return List.of();
        }
    }
}
