package io.zookit.pipeline.connection;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.operation.AccessCheck;
import io.zookit.operation.AccessControl;
import io.zookit.operation.Caller;
import io.zookit.pipeline.auth.AuthInfo;
import io.zookit.watch.WatchEventType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The watch events that wait for a client to renew its credentials. Not thread-safe; used only by the state thread. */
final class HeldEvents {
    static final int EVENTS_MAX = 10_000;

    /** The heap of an event, in addition to the characters of its path. */
    private static final int EVENT_BYTES = 128;

    /** The zxid of an event that is delivered late, as after a reconnect. */
    static final long MISSED = -1;

    private record Event(WatchEventType type, String path) {
        long heapBytes() {
            return EVENT_BYTES + (long) Character.BYTES * path.length();
        }
    }

    private final AccessControl access;
    private final Map<Event, List<Acl>> events = new LinkedHashMap<>();
    private long heapBytes;

    HeldEvents(AccessControl access) {
        this.access = access;
    }

    /** Returns whether a client may be able to read a znode once it has renewed its credentials. */
    static boolean renewalMayAllow(List<Acl> acl, AuthInfo authInfo, AccessControl access) {
        // The policy of an authorizer may name any scheme.
        return access.hasAuthorizers() ? authInfo.awaitsRenewal() : authInfo.renewalMayAllow(acl);
    }

    /** Appends an event, replacing an equal earlier one. Returns false if there are now too many. */
    boolean add(WatchEventType type, String path, List<Acl> acl) {
        Event event = new Event(type, path);
        if (events.remove(event) == null) {
            heapBytes += event.heapBytes();
        }
        events.put(event, acl);
        return events.size() <= EVENTS_MAX;
    }

    /** Sends the events that the client may now read, and discards those that no further renewal would release. */
    void release(Caller client, AuthInfo authInfo) {
        // Beyond the work limit of the check, an event counts as unreadable, as when it is triggered.
        AccessCheck check = new AccessCheck(access, (limit, message) -> {});
        List<Id> identities = authInfo.identities();
        for (var entries = events.entrySet().iterator(); entries.hasNext(); ) {
            var entry = entries.next();
            Event event = entry.getKey();
            if (check.allows(event.path(), entry.getValue(), Permissions.READ, identities)) {
                client.event(event.type(), event.path(), MISSED);
            } else if (renewalMayAllow(entry.getValue(), authInfo, access)) {
                continue;
            }
            heapBytes -= event.heapBytes();
            entries.remove();
        }
    }

    long heapBytes() {
        return heapBytes;
    }
}
