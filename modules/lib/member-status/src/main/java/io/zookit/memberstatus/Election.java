package io.zookit.memberstatus;

import org.jspecify.annotations.Nullable;

/**
 * A period in which a member had no leader.
 *
 * @param member the server id of the member that recorded it
 * @param startMillis the start on that member's clock, in milliseconds since 1970
 * @param reason the reason why the member started or joined the election
 * @param result the result, or {@code null} while the election is running
 */
public record Election(
        long member,
        long startMillis,
        String reason,
        @Nullable Result result) {
    /**
     * The result of an election.
     *
     * @param durationMillis the time for which the recording member had no leader
     * @param epoch the epoch of the elected leader
     * @param leader the server id of the elected leader, or {@code null} if it is not known. A member records only its own id
     */
    public record Result(
            long durationMillis, long epoch, @Nullable Long leader) {}
}
