package io.zookit.pipeline.replica;

import io.zookit.pipeline.state.ServerRole;

/**
 * Limits how long client connections are kept during an election. An election takes a fraction of a second, less than a client needs to reconnect.
 * Requests stay queued meanwhile. If no leader is found in time, this server may be partitioned, and its clients should try another one.
 *
 * <p>Runs on the owner of the state.
 */
final class LeaderWait {
    private final ServerRole role;
    private final int longestMillis;
    private long endMillis = Long.MAX_VALUE;

    /**
     * @param longestMillis how long clients wait for a leader at most
     */
    LeaderWait(ServerRole role, int longestMillis) {
        this.role = role;
        this.longestMillis = longestMillis;
    }

    /** There is no leader from now on. */
    void begin(long nowMillis) {
        endMillis = role.isAlone() ? Long.MAX_VALUE : nowMillis + longestMillis;
    }

    /** There is a leader, or clients do not wait for one any more. */
    void end() {
        endMillis = Long.MAX_VALUE;
    }

    /** Whether clients wait. */
    boolean isOn() {
        return endMillis != Long.MAX_VALUE;
    }

    /** Whether clients have waited long enough. */
    boolean isOver(long nowMillis) {
        return nowMillis >= endMillis;
    }

    /** When that will be, in milliseconds of the monotonic clock; {@link Long#MAX_VALUE} while clients do not wait. */
    long endMillis() {
        return endMillis;
    }
}
