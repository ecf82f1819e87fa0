package io.zookit.zab.membership;

import io.zookit.model.ErrorCode;
import io.zookit.model.Zxid;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client's reconfiguration request (opcode 16). The request either lists joining and leaving servers (an incremental
 * change) or specifies the complete new membership. An ensemble with hierarchical quorums supports only the second
 * form. Immutable.
 *
 * @param joining the servers to add or change, as comma-separated {@code server.N=…} entries; {@code null} or empty for
 *     none
 * @param leaving the comma-separated ids of the servers to remove; {@code null} or empty for none
 * @param members all lines of the new membership, separated by commas or line breaks; {@code null} or empty for an
 *     incremental change
 * @param fromVersion the expected version of the current membership, or -1 for any
 */
public record MembershipChange(
        @Nullable String joining,
        @Nullable String leaving,
        @Nullable String members,
        long fromVersion) {
    /** The result of validating a change. */
    public sealed interface Outcome {
        /**
         * The change is valid and can be proposed.
         *
         * @param membership the new membership, with the zxid as its version
         */
        record Proposable(Membership membership) implements Outcome {}

        /**
         * The change is rejected.
         *
         * @param error the error code for the client
         * @param reason a human-readable explanation
         */
        record Refused(ErrorCode error, String reason) implements Outcome {}
    }

    /**
     * Validates the change and computes the new membership. The checks determine which error a client sees, and run in
     * this order: another change is pending, the version does not match, the text is invalid, there are too few voters,
     * no quorum of the new voters is synchronized with the leader.
     *
     * @param status the current status of the ensemble
     * @param votersMin the minimum number of voters
     * @param zxid the zxid of the transaction that will carry the change
     */
    public Outcome applyTo(MembershipStatus status, int votersMin, long zxid) {
        Membership current = status.membership();
        Membership proposed = status.proposed();
        if (proposed != null) {
            return refused(
                    ErrorCode.RECONFIG_IN_PROGRESS,
                    "the change of " + Zxid.text(proposed.version()) + " is in progress");
        }
        if (fromVersion != -1 && fromVersion != current.version()) {
            return refused(
                    ErrorCode.BAD_VERSION,
                    "the version is " + Zxid.text(current.version()) + ", but the request requires "
                            + Zxid.text(fromVersion));
        }
        Membership next;
        try {
            next = (members == null || members.isBlank() ? withChanges(current) : parseFull(members)).withVersion(zxid);
        } catch (MembershipFormatException e) {
            return refused(ErrorCode.BAD_ARGUMENTS, String.valueOf(e.getMessage()));
        }
        int voters = next.voters().size();
        if (voters < votersMin) {
            return refused(
                    ErrorCode.BAD_ARGUMENTS,
                    "the new membership has " + voters + " voters; the minimum is " + votersMin);
        }
        if (!next.quorum().contains(status.synced())) {
            return refused(
                    ErrorCode.NEW_CONFIG_NO_QUORUM,
                    "of the voters " + next.voters() + " only "
                            + intersection(next.voters(), status.synced())
                            + " are connected and synchronized; start the others first. If they were waiting to be admitted, repeat the request");
        }
        return new Outcome.Proposable(next);
    }

    private static Outcome refused(ErrorCode error, String reason) {
        return new Outcome.Refused(error, reason);
    }

    /** Parses a complete new membership. */
    private static Membership parseFull(String text) {
        Membership next = Membership.parse(text.replace(',', '\n'));
        checkEndpoints(next);
        return next;
    }

    private Membership withChanges(Membership current) {
        if (!current.groups().isEmpty()) {
            throw new MembershipFormatException(
                    "an ensemble with groups cannot be changed incrementally; specify the complete membership");
        }
        SortedMap<Long, ServerLine> members = new TreeMap<>(current.members());
        for (String id : splitAtCommas(leaving)) {
            members.remove(MembershipText.parseId(id));
        }
        for (String line : splitAtCommas(joining)) {
            ServerLine member = ServerLine.parse(line);
            if (member.client().isEmpty() && member.secureClient().isEmpty()) {
                throw new MembershipFormatException("\"" + line
                        + "\" names no client port; a joining server needs a quorum, an election and a client port");
            }
            members.put(member.id(), member);
        }
        Membership next = new Membership(current.version(), members, new TreeMap<>(), new TreeMap<>());
        checkEndpoints(next);
        return next;
    }

    private static List<String> splitAtCommas(@Nullable String text) {
        List<String> parts = new ArrayList<>();
        for (String part : text == null ? new String[0] : text.split(",", -1)) {
            if (!part.isBlank()) {
                parts.add(part.strip());
            }
        }
        return parts;
    }

    /** Rejects duplicate addresses. Wildcard and loopback client addresses are exempt. */
    private static void checkEndpoints(Membership membership) {
        Map<String, Long> owners = new HashMap<>();
        for (ServerLine member : membership.members().values()) {
            for (String endpoint : endpoints(member)) {
                Long owner = owners.putIfAbsent(endpoint, member.id());
                if (owner != null) {
                    throw new MembershipFormatException(
                            "server." + owner + " and server." + member.id() + " both have the address " + endpoint);
                }
            }
        }
    }

    private static List<String> endpoints(ServerLine member) {
        List<String> endpoints = new ArrayList<>();
        for (ServerLine.Address address : member.addresses()) {
            endpoints.add(address.host() + ":" + address.quorumPort());
            endpoints.add(address.host() + ":" + address.electionPort());
        }
        Stream.concat(member.clientBinding().stream(), member.secureClientBinding().stream())
                .filter(client -> !client.isWildcard() && !client.isLoopback())
                .forEach(client -> endpoints.add(client.toString()));
        return endpoints;
    }

    private static SortedSet<Long> intersection(SortedSet<Long> one, SortedSet<Long> other) {
        SortedSet<Long> common = new TreeSet<>(one);
        common.retainAll(other);
        return common;
    }
}
