package io.zookit.gateway;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The known members, and the choice of one for a connection. A connection's number determines its home member, to which
 * the session returns after two consecutive queries have found that member serving.
 */
final class MemberTable {
    private static final Logger LOG = LoggerFactory.getLogger(MemberTable.class);
    private static final int FAILED_MILLIS = 1_000;
    /** An attempt at a frozen member costs a timeout, so members that refuse quickly are retried first. */
    private static final int UNRESPONSIVE_MILLIS = 4_000;

    /** A member that is cut off from its leader reports that it serves until {@code syncLimit} has passed. */
    private static final int SUSPECTED_MILLIS = 20_000;

    /** One member. */
    static final class Member {
        private final HandshakeQueue handshakes = new HandshakeQueue();
        private final MemberHeartbeats heartbeats = new MemberHeartbeats();
        private MemberMonitor.Report report;
        /** The number of consecutive reports of serving with gateway support, since the last failure. */
        private int goodReports;

        private long avoidUntilMillis = Long.MIN_VALUE;
        private long suspectedUntilMillis = Long.MIN_VALUE;
        private int connections;

        private Member(MemberMonitor.Report report) {
            this.report = report;
        }

        MemberMonitor.Report report() {
            return report;
        }

        HandshakeQueue handshakes() {
            return handshakes;
        }

        MemberHeartbeats heartbeats() {
            return heartbeats;
        }

        int connections() {
            return connections;
        }

        void addConnections(int count) {
            connections += count;
        }

        /** Makes this member the last choice for a while. */
        void failed(boolean unresponsive, long now) {
            goodReports = 0;
            avoidUntilMillis = Math.max(avoidUntilMillis, now + (unresponsive ? UNRESPONSIVE_MILLIS : FAILED_MILLIS));
        }

        /** Like {@link #failed}, but the member still counts as working, because the cause may lie with one client. */
        void refusedClient(long now) {
            goodReports = Math.min(goodReports, 1);
            avoidUntilMillis = Math.max(avoidUntilMillis, now + FAILED_MILLIS);
        }

        /** Records that this member does not reach its leader. Others are preferred, whatever it reports. */
        void suspect(long now) {
            suspectedUntilMillis = now + SUSPECTED_MILLIS;
        }

        boolean isSuspected(long now) {
            return now < suspectedUntilMillis;
        }
    }

    private List<Member> members = List.of();

    List<Member> all() {
        return members;
    }

    void update(List<MemberMonitor.Report> reports) {
        Map<String, Member> known = new HashMap<>();
        members.forEach(member -> known.put(member.report.name(), member));
        Map<String, Member> current = new TreeMap<>();
        for (MemberMonitor.Report report : reports) {
            Member previous = known.get(report.name());
            if (previous == null || !previous.report.text().equals(report.text())) {
                LOG.info("Member {} is {}", report.endpoint(), report.text());
            }
            Member member = previous == null ? new Member(report) : previous;
            member.report = report;
            member.goodReports = report.serving() && !report.plain() ? member.goodReports + 1 : 0;
            current.put(report.name(), member);
        }
        members = List.copyOf(current.values());
    }

    /** Returns the number of serving members that lack gateway support, or of those that have it. */
    long serving(boolean plain) {
        return members.stream()
                .filter(member -> member.report.serving() && member.report.plain() == plain)
                .count();
    }

    /** Returns whether a member with gateway support serves, and has not failed since it reported that. */
    boolean hasWorkingRelayMember() {
        return members.stream().anyMatch(member -> member.goodReports > 0);
    }

    /** Returns the best member of one kind. Members that did not serve remain candidates, because a report may be outdated. */
    Optional<Member> choose(int connectionNumber, boolean plain, Predicate<Member> eligible, long now) {
        return members.stream()
                .filter(member -> member.report.plain() == plain
                        && eligible.test(member)
                        && !member.report.address().isUnresolved())
                .min(Comparator.<Member>comparingLong(member -> Math.max(now, member.avoidUntilMillis))
                        .thenComparing(member -> !member.report.serving())
                        .thenComparing(member -> member.isSuspected(now))
                        .thenComparing(member -> member.report.diskFull())
                        .thenComparing(member -> member != home(connectionNumber))
                        .thenComparingInt(Member::connections)
                        // Spread the sessions of many small gateways.
                        .thenComparingInt(member -> Math.floorMod(
                                members.indexOf(member) + connectionNumber / members.size(), members.size())));
    }

    /** Returns whether a session should leave a working member, because that member was removed or the session's home is back. */
    boolean shouldLeave(int connectionNumber, Member current, long now) {
        if (serving(false) == 0) {
            return false;
        }
        if (!members.contains(current)) {
            return true;
        }
        Member home = home(connectionNumber);
        // A member without gateway support may be the leader, under which a move disconnects the client.
        return serving(true) == 0
                && current != home
                && home.goodReports >= 2
                && !home.report.diskFull()
                && !home.isSuspected(now);
    }

    /** Returns the member for a session that {@link #shouldLeave}, or empty if the move would have to wait for other handshakes. */
    Optional<Member> destination(int connectionNumber, Member current, long now) {
        boolean removed = !members.contains(current);
        return choose(connectionNumber, false, member -> removed || member == home(connectionNumber), now)
                .filter(member -> !member.handshakes.isFull());
    }

    private Member home(int connectionNumber) {
        return members.get(Math.floorMod(connectionNumber, members.size()));
    }
}
