package io.zookit.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Merges the election records of all members into one entry for each epoch. An epoch can have many records, because a
 * member also records an election when it rejoins an existing leader. This class uses the winner's record if it is
 * available, and otherwise the earliest record of a member that was also running in an earlier epoch. Any other record may be
 * that of a restart.
 */
final class ElectionMerge {
    private static final int ELECTIONS_MAX = 20;

    private ElectionMerge() {}

    /** Returns the elections, newest first. A running one is included only if there is no leader. */
    static List<Election> of(List<Observation> observations, boolean hasLeader) {
        List<Election> all = observations.stream()
                .flatMap(seen -> seen.report().elections().stream())
                .toList();
        List<Election> merged = new ArrayList<>();
        if (!hasLeader) {
            // Report the unfinished election that started last, which marks the loss of the quorum. Earlier ones come
            // from members that were partitioned before the quorum was lost.
            all.stream()
                    .filter(election -> election.result() == null)
                    .max(Comparator.comparingLong(Election::startMillis))
                    .ifPresent(merged::add);
        }
        Map<Long, Election> byEpoch = new TreeMap<>(Comparator.<Long>reverseOrder());
        Map<Long, Long> lastEpochs = new HashMap<>();
        for (Election election : all) {
            Election.Result result = election.result();
            if (result != null) {
                Long previous = lastEpochs.put(election.member(), result.epoch());
                if (result.won() || (previous != null && previous < result.epoch())) {
                    byEpoch.merge(result.epoch(), election, (one, other) -> rank(one) <= rank(other) ? one : other);
                }
            }
        }
        merged.addAll(byEpoch.values());
        return merged.stream().limit(ELECTIONS_MAX).toList();
    }

    private static long rank(Election election) {
        Election.Result result = election.result();
        return result == null || result.won() ? Long.MIN_VALUE : election.startMillis() + result.durationMillis();
    }
}
