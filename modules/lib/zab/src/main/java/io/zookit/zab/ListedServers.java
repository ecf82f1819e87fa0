package io.zookit.zab;

import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.ServerLine;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.tracker.MembershipTracker;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The addresses that this server itself has for a server id: those of its memberships, and those that an operator has just named. */
final class ListedServers {
    /** Ten minutes by default. */
    private static final int NAMED_TICKS = 300;

    private final NodeClock clock;
    private final MembershipTracker members;

    /** The named entries, with the time at which each expires. */
    private final Map<ServerLine, Long> named = new LinkedHashMap<>();

    ListedServers(NodeClock clock, MembershipTracker members) {
        this.clock = clock;
        this.members = members;
    }

    void name(String entries) {
        named.values().removeIf(endMillis -> endMillis <= clock.nowMillis());
        parse(entries).forEach(line -> named.put(line, clock.nowMillis() + (long) NAMED_TICKS * clock.tickMillis()));
    }

    /** Returns the valid {@code server.N} entries among those that commas or line breaks separate. */
    static List<ServerLine> parse(String entries) {
        List<ServerLine> lines = new ArrayList<>();
        for (String entry : entries.split("[,\n]", -1)) {
            try {
                lines.add(ServerLine.parse(entry.strip()));
            } catch (MembershipFormatException _) {
                // A group, a weight, a version, or an entry that the reconfiguration refuses.
            }
        }
        return lines;
    }

    /** Returns whether the active or the proposed membership names a server. */
    boolean isMember(long serverId) {
        return members.active().member(serverId) != null || members.newest().member(serverId) != null;
    }

    Stream<ServerLine> entriesOf(long serverId) {
        Stream<ServerLine> ofMembers = Stream.of(members.active(), members.newest())
                .flatMap(membership -> membership.members().values().stream());
        Stream<ServerLine> ofOperators = named.entrySet().stream()
                .filter(entry -> entry.getValue() > clock.nowMillis())
                .map(Map.Entry::getKey);
        return Stream.concat(ofMembers, ofOperators)
                .filter(line -> line.id() == serverId)
                .distinct();
    }
}
