package io.zookit.health;

import io.zookit.memberstatus.Election;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Merges the election records of all members into one entry for each epoch. An epoch can have many records, because a
 * member also records an election when it starts, and when it rejoins an existing leader.
 *
 * <p>An outage often ends when a member is started or resumed. That member may win, but it has seen only the end of the
 * outage. The entry is therefore the record of the member that had waited longest when the leader was elected.
 */
final class ElectionMerge {
    private static final int ELECTIONS_MAX = 20;

    /** A member that joins later than this after the election was cut off from a serving leader. Allows for clock skew. */
    private static final long JOIN_MILLIS = 10_000;

    /** The members' waits in an ordinary failover differ by less than this. */
    private static final long LONGER_WAIT_MILLIS = 1_000;

    private ElectionMerge() {}

    /** Returns the elections, newest first. A running one is included only if there is no leader. */
    static List<Election> of(List<Observation> observations, boolean hasLeader) {
        List<Election> startups = new ArrayList<>();
        List<Election> leaderLosses = new ArrayList<>();
        Map<Long, List<Election>> byEpoch = new TreeMap<>(Comparator.<Long>reverseOrder());
        for (Observation member : observations) {
            Election.Result previous = null;
            for (Election election : member.report().details().elections()) {
                (previous == null ? startups : leaderLosses).add(election);
                Election.Result result = election.result();
                if (result != null && (previous == null || previous.epoch() < result.epoch())) {
                    byEpoch.computeIfAbsent(result.epoch(), epoch -> new ArrayList<>())
                            .add(election);
                }
                previous = result;
            }
        }
        List<Election> merged = new ArrayList<>();
        if (!hasLeader) {
            running(leaderLosses, startups).ifPresent(merged::add);
        }
        for (List<Election> records : byEpoch.values()) {
            // Without the winner's record, only a member that had an earlier leader proves that there was an election.
            records.stream()
                    .filter(election -> result(election).leader() != null)
                    .findFirst()
                    .or(() -> records.stream()
                            .filter(leaderLosses::contains)
                            .min(Comparator.comparingLong(ElectionMerge::endMillis)))
                    .ifPresent(first -> merged.add(longestWait(first, records)));
        }
        return merged.stream().limit(ELECTIONS_MAX).toList();
    }

    /**
     * Returns the unfinished election of the last member that has lost its leader, which marks the loss of the quorum.
     * If all members have restarted since, returns that of the first one.
     */
    private static Optional<Election> running(List<Election> leaderLosses, List<Election> startups) {
        Comparator<Election> byStart = Comparator.comparingLong(Election::startMillis);
        return leaderLosses.stream()
                .filter(election -> election.result() == null)
                .max(byStart)
                .or(() -> startups.stream()
                        .filter(election -> election.result() == null)
                        .min(byStart));
    }

    /** Returns the longest wait that an election has ended, given the first record of its result. */
    private static Election longestWait(Election first, List<Election> records) {
        Election.Result elected = result(first);
        return records.stream()
                .filter(other -> other.startMillis() < first.startMillis()
                        && endMillis(other) <= endMillis(first) + JOIN_MILLIS
                        && result(other).durationMillis() >= elected.durationMillis() + LONGER_WAIT_MILLIS)
                .max(Comparator.comparingLong(other -> result(other).durationMillis()))
                .map(longest -> new Election(
                        longest.member(),
                        longest.startMillis(),
                        longest.reason(),
                        new Election.Result(result(longest).durationMillis(), elected.epoch(), elected.leader())))
                .orElse(first);
    }

    private static long endMillis(Election finished) {
        return finished.startMillis() + result(finished).durationMillis();
    }

    private static Election.Result result(Election finished) {
        return Objects.requireNonNull(finished.result());
    }
}
