package io.zookit.ensemble;

import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.ServerLine;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.membership.Membership;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Produces a repeated warning that names the missing voters while this server has no leader. Not thread-safe. */
final class QuorumLossWarning {
    /** An ordinary election or the start of an ensemble takes less time. */
    static final long FIRST_MILLIS = 10_000;

    static final long REPEAT_MILLIS = 30_000;

    /** The silence after which a voter is reported as missing. */
    private static final long SILENCE_MILLIS = 5_000;

    private static final long SERVING = Long.MIN_VALUE;

    private long sinceMillis = SERVING;
    private long dueMillis;
    private final boolean shadow;

    QuorumLossWarning(boolean shadow) {
        this.shadow = shadow;
    }

    /**
     * Returns the warning to log, or empty if none is due. Call at least once a second while there is no leader.
     *
     * @param silentSince returns the other voters that have sent no vote since a time
     */
    Optional<String> at(
            long nowMillis,
            Phase phase,
            Membership members,
            KnownMemberships known,
            LongFunction<Set<Long>> silentSince) {
        if (phase == Phase.BROADCAST) {
            sinceMillis = SERVING;
            return Optional.empty();
        }
        if (sinceMillis == SERVING) {
            sinceMillis = nowMillis;
            dueMillis = nowMillis + FIRST_MILLIS;
        }
        // In the other phases a leader has been elected, and the voters send no votes.
        if (phase != Phase.ELECTION || nowMillis < dueMillis) {
            return Optional.empty();
        }
        dueMillis = nowMillis + REPEAT_MILLIS;
        if (shadow) {
            return Optional.of(
                    "This shadow has had no leader for " + (nowMillis - sinceMillis) / 1_000
                            + " s. Unless it is pausing, check its credentials and its access to the election and quorum ports");
        }
        return Optional.of(
                text(nowMillis - sinceMillis, members, known, silentSince.apply(nowMillis - SILENCE_MILLIS)));
    }

    private static String text(long millis, Membership members, KnownMemberships known, Set<Long> silent) {
        String event = "No quorum for " + millis / 1_000 + " s, so this server cannot process writes: ";
        Optional<String> impossible = MembershipRules.missingQuorum(members.toText(), known);
        if (impossible.isPresent()) {
            return event + impossible.get();
        }
        if (silent.isEmpty()) {
            return event + "all voters respond, but this server has not joined a leader. Check the earlier messages in"
                    + " the log of each voter";
        }
        return event + "missing " + silent.stream().map(id -> name(id, members)).collect(Collectors.joining(", "))
                + " of the voters " + members.voters()
                + known.all().stream()
                        .filter(former -> !former.hasSameQuorumAs(members.toText()))
                        .map(former -> ". The edited lines also need a quorum of " + former.voters())
                        .distinct()
                        .collect(Collectors.joining())
                + ". Start the missing servers, or restore the network; see \"Quorum lost\" in docs/runbook.md";
    }

    private static String name(long id, Membership members) {
        ServerLine member = members.member(id);
        if (member == null) {
            return "server " + id;
        }
        ServerLine.Address address = member.addresses().get(0);
        String host = address.host().contains(":") ? "[" + address.host() + "]" : address.host();
        return "server " + id + " (" + host + ":" + address.electionPort() + ")";
    }
}
