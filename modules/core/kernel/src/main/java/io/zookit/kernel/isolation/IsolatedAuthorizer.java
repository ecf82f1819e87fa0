package io.zookit.kernel.isolation;

import io.zookit.model.Id;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.Authorizer;
import java.util.List;
import java.util.Optional;

/** Wraps an authorizer so that it reads its policy with the plugin's class loader as the context class loader. */
public record IsolatedAuthorizer(Authorizer given, ContextLoader context) implements Authorizer {
    @Override
    public boolean allows(List<Id> identities, AccessRequest request) {
        return given.allows(identities, request);
    }

    @Override
    public boolean allowsFullAccess(List<Id> identities) {
        return given.allowsFullAccess(identities);
    }

    @Override
    public Optional<Runnable> prepareReload() throws Exception {
        ClassLoader before = context.enter();
        try {
            return given.prepareReload();
        } finally {
            ContextLoader.leave(before);
        }
    }
}
