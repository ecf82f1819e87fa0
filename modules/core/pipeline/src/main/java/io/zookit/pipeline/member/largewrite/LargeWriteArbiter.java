package io.zookit.pipeline.member.largewrite;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Grants the ensemble's permit for a large write to one member at a time, in the order of their first requests. Runs on the leader; see
 * {@link LargeWritePermit}. Not thread-safe.
 */
final class LargeWriteArbiter {
    /** A member that has not repeated its request for this long loses the permit, or its place in the queue. */
    static final long EXPIRY_MILLIS = 3_000;

    private record Claim(int length, boolean holds, long millis) {}

    private final SequencedMap<Long, Claim> claims = new LinkedHashMap<>();

    /**
     * Returns whether it is the member's turn. Otherwise the member is queued.
     *
     * @param holds whether its write is in progress, which an earlier leader may have permitted
     */
    boolean request(long serverId, int length, boolean holds, long nowMillis) {
        claims.put(serverId, new Claim(length, holds, nowMillis));
        expire(nowMillis);
        return holds
                || (claims.firstEntry().getKey() == serverId
                        && claims.values().stream().noneMatch(Claim::holds));
    }

    void release(long serverId) {
        claims.remove(serverId);
    }

    private void expire(long nowMillis) {
        claims.values().removeIf(claim -> nowMillis - claim.millis() > EXPIRY_MILLIS);
    }

    /** Returns the length of the largest write that is in progress or waiting, or 0. */
    int largestLength(long nowMillis) {
        if (claims.isEmpty()) {
            return 0;
        }
        expire(nowMillis);
        return claims.values().stream().mapToInt(Claim::length).max().orElse(0);
    }
}
