package io.zookit.pipeline.auth;

import io.zookit.model.Id;
import io.zookit.spi.auth.AccessRequest;
import io.zookit.spi.authorization.Authorizer;
import java.util.List;
import java.util.Optional;

/** Wraps an authorization plugin so that it fails closed. If a check throws anything, the failure is logged and access is denied. */
public final class GuardedAuthorizer implements Authorizer {
    private static final String DENIED = "denied";

    private final String subject;
    private final Authorizer authorizer;
    private final AuthLog log;

    public GuardedAuthorizer(String id, Authorizer authorizer, AuthLog log) {
        this.subject = "authorization plugin " + id;
        this.authorizer = authorizer;
        this.log = log;
    }

    @Override
    public boolean allows(List<Id> identities, AccessRequest request) {
        try {
            return authorizer.allows(identities, request);
        } catch (Throwable failure) {
            log.failed(subject, "allows", failure, DENIED);
            return false;
        }
    }

    @Override
    public boolean allowsFullAccess(List<Id> identities) {
        try {
            return authorizer.allowsFullAccess(identities);
        } catch (Throwable failure) {
            log.failed(subject, "allowsFullAccess", failure, DENIED);
            return false;
        }
    }

    /** Delegates without a guard, because a reload reports the failure to its requester. */
    @Override
    public Optional<Runnable> prepareReload() throws Exception {
        return authorizer.prepareReload();
    }
}
