package io.zookit.pipeline.member.digest;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The digests of the connected members, as one member sees them. An <em>unconfirmed</em> member has copied its data from a
 * leader, which may have been wrong, so it is no evidence against a third member.
 *
 * @param isQuorum whether a set of server ids is a quorum
 */
record DigestEvidence(Member self, List<Member> others, Predicate<Set<Long>> isQuorum) {
    /**
     * @param samples the member's digests, by zxid
     * @param mismatchZxid the zxid at which the member first differed from a leader's digest, or 0
     */
    record Member(long id, boolean voter, NavigableMap<Long, Long> samples, long mismatchZxid, boolean unconfirmed) {
        /** Returns whether the two members have different digests at a zxid that both have sampled. */
        boolean conflictsWith(Member other) {
            return samples.entrySet().stream()
                    .anyMatch(sample ->
                            !sample.getValue().equals(other.samples.getOrDefault(sample.getKey(), sample.getValue())));
        }

        boolean has(long zxid, long digest) {
            return Long.valueOf(digest).equals(samples.get(zxid));
        }
    }

    /**
     * Returns the other members that form a quorum with one digest where this member has another, or none. They must agree
     * in all their samples, so that a faulty digest cannot take two members out of service.
     */
    Set<Long> quorumAgainstSelf() {
        for (Map.Entry<Long, Long> own : self.samples.descendingMap().entrySet()) {
            for (Member reference : others) {
                Long digest = reference.samples.get(own.getKey());
                if (digest == null) {
                    continue;
                }
                Set<Long> group = otherVoterIds(member ->
                        !member.unconfirmed && member.has(own.getKey(), digest) && !member.conflictsWith(reference));
                if (isQuorum.test(group)) {
                    return digest.equals(own.getValue()) ? Set.of() : group;
                }
            }
        }
        return Set.of();
    }

    /** Returns whether a quorum of confirmed members, or every voter, has this member's data since its mismatch. */
    boolean confirmsSelf(List<Long> voters) {
        for (Map.Entry<Long, Long> own : self.samples.tailMap(self.mismatchZxid).entrySet()) {
            Predicate<Member> agrees =
                    member -> member.has(own.getKey(), own.getValue()) && !member.conflictsWith(self);
            if (isQuorum.test(idsWithSelf(agrees.and(member -> !member.unconfirmed)))
                    || idsWithSelf(agrees).containsAll(voters)) {
                return true;
            }
        }
        return false;
    }

    boolean hasConflict() {
        return others.stream().anyMatch(self::conflictsWith);
    }

    /**
     * Returns a voter that should lead instead of this member while no quorum agrees. That voter still matched an earlier
     * leader when this member no longer did, so it is more likely to be right.
     */
    OptionalLong betterLeader() {
        List<Member> voters = others.stream()
                .filter(member -> member.voter && !member.unconfirmed)
                .toList();
        if (self.mismatchZxid == 0 || !voters.stream().allMatch(self::conflictsWith)) {
            return OptionalLong.empty();
        }
        return voters.stream()
                .filter(member -> member.mismatchZxid == 0 || member.mismatchZxid > self.mismatchZxid)
                .mapToLong(Member::id)
                .findFirst();
    }

    private Set<Long> otherVoterIds(Predicate<Member> filter) {
        return others.stream()
                .filter(Member::voter)
                .filter(filter)
                .map(Member::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Set<Long> idsWithSelf(Predicate<Member> filter) {
        Set<Long> ids = new TreeSet<>(otherVoterIds(filter));
        if (filter.test(self)) {
            ids.add(self.id);
        }
        return ids;
    }
}
