package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.watch.WatchEventType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The client that sent a request, as operations see it: its identities and the destination of its watch events. */
public interface Caller {
    /** Returns the client's session ID. */
    long sessionId();

    /** Returns all identities of the client. */
    List<Id> identities();

    /** Returns the hint for the client's access checks, or {@code null} if it has none. */
    default @Nullable AclHint aclHint() {
        return null;
    }

    /**
     * Sends a watch event to the client, ahead of any response that is written later.
     *
     * @param zxid the zxid of the change, or -1 for a change that the client missed while disconnected
     */
    void event(WatchEventType type, String path, long zxid);

    /**
     * Reports a watch event that was not sent because the client lacks READ permission. If its credentials have expired,
     * the client receives the event after it renews them.
     */
    default void eventDenied(WatchEventType type, String path, List<Acl> acl, AccessControl access) {}

    /** Returns whether this is Zookit's client, which can decode every error code. */
    default boolean isZookitClient() {
        return false;
    }

    /** Switches the client's later multiRead requests to the extended form. */
    default void useExtendedMultiRead() {}
}
