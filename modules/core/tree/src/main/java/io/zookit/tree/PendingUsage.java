package io.zookit.tree;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the outstanding changes add to the heap, to each quota, and to the ephemeral znodes of each session. */
final class PendingUsage {
    private final HeapUsage heap = new HeapUsage();
    private final Map<String, QuotaChange> quotas = new HashMap<>();
    private final Map<Long, Deque<String>> createdEphemerals = new HashMap<>();
    private final Map<Long, Integer> deletedEphemerals = new HashMap<>();

    void add(ProposedChange change) {
        if (change.growth != null) {
            heap.add(change.growth, 1);
        }
        if (change.quota != null) {
            quotas.merge(change.quota.path(), change.quota, QuotaChange::plus);
        }
        if (change.createsEphemeral()) {
            createdEphemerals
                    .computeIfAbsent(change.after.ephemeralOwner(), session -> new ArrayDeque<>())
                    .addLast(change.path);
        }
        if (change.deletesEphemeral()) {
            deletedEphemerals.merge(change.after.ephemeralOwner(), 1, Integer::sum);
        }
    }

    /** Removes the oldest change, which has been applied, or the newest, which is rolled back. */
    void remove(ProposedChange change, boolean oldest) {
        if (change.growth != null) {
            heap.add(change.growth, -1);
        }
        QuotaChange quota = change.quota;
        if (quota != null) {
            quotas.compute(quota.path(), (path, sum) -> (sum == null ? QuotaChange.NONE : sum).minus(quota));
        }
        if (change.createsEphemeral()) {
            createdEphemerals.computeIfPresent(change.after.ephemeralOwner(), (session, paths) -> {
                if (oldest) {
                    paths.removeFirst();
                } else {
                    paths.removeLast();
                }
                return paths.isEmpty() ? null : paths;
            });
        }
        if (change.deletesEphemeral()) {
            deletedEphemerals.computeIfPresent(
                    change.after.ephemeralOwner(), (session, count) -> count == 1 ? null : count - 1);
        }
    }

    long heapBytes(HeapLayout layout) {
        return heap.bytes(layout);
    }

    QuotaChange quota(String quotaPath) {
        return quotas.getOrDefault(quotaPath, QuotaChange.NONE);
    }

    /** Returns the ephemeral znodes that a session creates, oldest first. */
    Collection<String> createdEphemerals(long sessionId) {
        Deque<String> created = createdEphemerals.get(sessionId);
        return created == null ? List.of() : created;
    }

    /** Returns the number of ephemeral znodes that a session gains, which may be negative. */
    int ephemeralCount(long sessionId) {
        return createdEphemerals(sessionId).size() - deletedEphemerals.getOrDefault(sessionId, 0);
    }
}
