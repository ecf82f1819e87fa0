package io.zookit.pipeline.arrival;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Grants the ensemble's permit for a large write to one member at a time, in the order of their first requests. Runs on the leader; see
 * {@link LargeWritePermit}. Not thread-safe.
 */
final class LargeWriteArbiter {
    /** A member that has not repeated its request for this long loses the permit, or its place in the queue. */
    static final long EXPIRY_MILLIS = 3_000;

    private final Map<Long, Long> lastRequestMillis = new LinkedHashMap<>();

    /** Returns whether the member holds the permit. Otherwise the member is queued. */
    boolean request(long serverId, long nowMillis) {
        lastRequestMillis.put(serverId, nowMillis);
        lastRequestMillis.values().removeIf(millis -> nowMillis - millis > EXPIRY_MILLIS);
        return lastRequestMillis.keySet().iterator().next() == serverId;
    }

    void release(long serverId) {
        lastRequestMillis.remove(serverId);
    }
}
