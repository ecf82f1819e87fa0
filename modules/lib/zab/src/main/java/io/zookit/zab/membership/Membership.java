package io.zookit.zab.membership;

import io.zookit.model.Zxid;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.MembershipText;
import io.zookit.wire.Quorum;
import io.zookit.wire.ServerLine;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The members of an ensemble and their voting rights. Immutable.
 *
 * @param version the zxid of the last reconfiguration, or 0 for a static configuration file
 * @param members the members by server id
 * @param groups the voter ids of each group; empty for majority quorums
 * @param weights the weight of each voter within its group; the default is 1
 */
public record Membership(
        long version,
        SortedMap<Long, ServerLine> members,
        SortedMap<Long, List<Long>> groups,
        SortedMap<Long, Long> weights) {
    /** The server id that means "no server". */
    public static final long NO_SERVER = Long.MIN_VALUE;

    /**
     * Validates that there is at least one voter, that the groups, if any, contain exactly the voters, each once, and
     * that no weight is negative and the weight of each group fits in a {@code long}.
     *
     * @throws MembershipFormatException if validation fails
     */
    public Membership {
        members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
        groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
        weights = Collections.unmodifiableSortedMap(new TreeMap<>(weights));
        if (MembershipText.voters(members).isEmpty()) {
            throw new MembershipFormatException("an ensemble needs at least one server.N entry of a participant");
        }
        checkGroups(MembershipText.voters(members), groups, weights);
    }

    private static void checkGroups(
            SortedSet<Long> voters, SortedMap<Long, List<Long>> groups, SortedMap<Long, Long> weights) {
        SortedSet<Long> grouped = new TreeSet<>();
        groups.forEach((group, ids) -> {
            for (long id : ids) {
                if (!grouped.add(id)) {
                    throw new MembershipFormatException("server " + id + " is in two groups, group." + group
                            + " is one of them; a server belongs to one");
                }
            }
        });
        if (!groups.isEmpty() && !grouped.equals(voters)) {
            throw new MembershipFormatException("the group.N entries hold the servers " + grouped
                    + ", the participants are " + voters + "; every participant belongs to one group");
        }
        weights.forEach((id, weight) -> {
            if (weight < 0) {
                throw new MembershipFormatException("weight." + id + " is " + weight + "; the minimum is 0");
            }
        });
        groups.forEach((group, ids) -> {
            long total = 0;
            for (long id : ids) {
                total += weights.getOrDefault(id, 1L);
                // After an overflow, even the empty set would have more than half of the total.
                if (total < 0) {
                    throw new MembershipFormatException(
                            "the weights of group." + group + " add up to more than " + Long.MAX_VALUE);
                }
            }
        });
    }

    /**
     * Parses the standard text format of {@code /zookeeper/config}, dynamic configuration files and votes. It consists
     * of {@code server.N}, {@code group.N}, {@code weight.N} and {@code version} lines. A server without a role is a
     * participant.
     *
     * @throws MembershipFormatException if the text is not a valid membership
     */
    public static Membership parse(String text) {
        return of(MembershipText.parse(text));
    }

    /**
     * Parses the standard text format from UTF-8 bytes, as found in the znode, in votes and in NEWLEADER.
     *
     * @throws MembershipFormatException if the text is not a valid membership
     */
    public static Membership parse(byte[] text) {
        return parse(new String(text, StandardCharsets.UTF_8));
    }

    /**
     * Returns the standard text format: {@code server.N} lines ordered by id, then groups and weights, then
     * {@code version} in hexadecimal.
     */
    public String text() {
        return toText().toString();
    }

    /** Returns the lines and the version. */
    public MembershipText toText() {
        return new MembershipText(version, members, groups, weights);
    }

    /**
     * Validates parsed lines.
     *
     * @throws MembershipFormatException if they are not a valid membership
     */
    public static Membership of(MembershipText parsed) {
        return new Membership(parsed.version(), parsed.servers(), parsed.groups(), parsed.weights());
    }

    /** Returns the member with this id, or {@code null}. */
    public @Nullable ServerLine member(long id) {
        return members.get(id);
    }

    /** Returns the ids of all voters. */
    public SortedSet<Long> voters() {
        return MembershipText.voters(members);
    }

    /** Returns whether a server is a voter. */
    public boolean isVoter(long id) {
        ServerLine member = members.get(id);
        return member != null && member.voter();
    }

    /** Returns whether a server is a non-voting member. */
    public boolean isObserver(long id) {
        ServerLine member = members.get(id);
        return member != null && !member.voter();
    }

    /** Returns the weight of a server's vote, or 0 if it is not a voter. */
    public long weight(long id) {
        return isVoter(id) ? weights.getOrDefault(id, 1L) : 0;
    }

    /** Returns the quorum rule of this membership. */
    public Quorum quorum() {
        return Quorum.of(voters(), groups, weights);
    }

    /** Returns whether these are configured lines to which no leader has assigned a version. */
    public boolean isUnversioned() {
        return version == 0;
    }

    /** Returns whether the version is the zxid of a reconfiguration, and not 0 or the start of an epoch. */
    public boolean isLogged() {
        return Zxid.counter(version) != 0;
    }

    /** Returns a copy with another version. */
    public Membership withVersion(long version) {
        return new Membership(version, members, groups, weights);
    }

    // Written by hand because the first call of a record's generated equals adds 20 ms or more to startup.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Membership that
                && version == that.version
                && members.equals(that.members)
                && groups.equals(that.groups)
                && weights.equals(that.weights);
    }

    @Override
    public int hashCode() {
        return Objects.hash(version, members, groups, weights);
    }
}
