package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.watch.WatchEventType;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Performs the access checks for the watch events of one transaction, with one {@link AccessCheck} for each client. Not thread-safe. */
public final class EventAccess {
    private final AccessControl access;
    private final LimitListener listener;
    private @Nullable IdentityHashMap<List<Id>, AccessCheck> checks;

    /**
     * Creates a checker.
     *
     * @param listener is notified if the work for one client exceeds the limit
     */
    public EventAccess(AccessControl access, LimitListener listener) {
        this.access = access;
        this.listener = listener;
    }

    /** Returns whether the client with these identities has a permission on a znode. */
    public boolean allows(String path, List<Acl> acl, int permission, List<Id> identities) {
        if (access.isUnrestricted(acl)) {
            return true;
        }
        if (checks == null) {
            checks = new IdentityHashMap<>();
        }
        return checks.computeIfAbsent(identities, _ -> new AccessCheck(access, listener))
                .allows(path, acl, permission, identities);
    }

    /** Discards the cached results at the end of a transaction. */
    public void reset() {
        checks = null;
    }

    /** Reports an event that a client may not read; see {@link Caller#eventDenied}. */
    public void denied(Caller client, WatchEventType type, String path, List<Acl> acl) {
        client.eventDenied(type, path, acl, access);
    }
}
