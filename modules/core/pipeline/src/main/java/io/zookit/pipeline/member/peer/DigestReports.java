package io.zookit.pipeline.member.peer;

import io.zookit.pipeline.member.state.MemberAttributes;
import io.zookit.spi.consensus.MemberReport;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Shares digest mismatches among the members, so that the leader knows which of them have diverged. Each learner
 * publishes the difference between its digest and the leader's. Learners with equal differences have equal data.
 */
public final class DigestReports {
    /** The attribute of a member whose data may be only a copy of a wrong leader's. */
    public static final String UNCONFIRMED = "digest.unconfirmed";

    private static final String DIFFERENCE = "digest.difference";
    private static final String NONE = "0";

    private DigestReports() {}

    /** Publishes this server's digest minus the leader's. */
    public static void publish(MemberAttributes attributes, long difference) {
        if (difference != 0 || attributes.has(DIFFERENCE)) {
            attributes.put(DIFFERENCE, Long.toHexString(difference));
        }
    }

    /** Returns the confirmed voters that agree with one another and not with the leader if they are a majority, otherwise none. */
    public static Set<Long> majorityAgainstLeader(List<MemberReport> reports) {
        long voters = reports.stream().filter(MemberReport::voter).count();
        return reports.stream()
                .filter(member -> member.voter()
                        && member.connected()
                        && !member.attributes().containsKey(UNCONFIRMED)
                        && !difference(member).equals(NONE))
                .collect(Collectors.groupingBy(
                        DigestReports::difference, Collectors.mapping(MemberReport::id, Collectors.toSet())))
                .values()
                .stream()
                .filter(group -> group.size() > voters / 2)
                .findFirst()
                .orElse(Set.of());
    }

    /** Returns whether a member differs from a majority of the voters or, if no majority agrees, from the leader. */
    public static boolean hasDiverged(List<MemberReport> reports, long id) {
        Set<Long> majority = majorityAgainstLeader(reports);
        return majority.isEmpty()
                ? reports.stream()
                        .anyMatch(member ->
                                member.id() == id && !difference(member).equals(NONE))
                : !majority.contains(id);
    }

    private static String difference(MemberReport member) {
        return member.attributes().getOrDefault(DIFFERENCE, NONE);
    }
}
