package io.zookit.wire;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the configured server lines apply. An edit is treated like a reconfiguration: it needs a quorum of the old
 * voters and one of the new voters. At startup, the first matching row applies ({@link #source}):
 *
 * <pre>
 *     situation                                                membership
 * 1   reconfigEnabled=false                                    the lines
 * 2   resync has discarded these lines                         the stored membership
 * 3   a dynamic file with a version                            the newer of the file and the stored membership
 * 4   the stored membership comes from a reconfiguration,      the stored membership
 *     and the lines equal it or are unchanged since then
 * 5   otherwise                                                the lines, with version 0
 * </pre>
 *
 * <p>Row 5 also applies to an older file that keeps no stored address, and to discarded lines if the stored membership lacks a version
 * or this server.
 *
 * <p>Two rules complete the table: {@linkplain #requiredQuorum both quorums}, and {@linkplain #newVotersMayHelp new voters help}.
 */
public final class MembershipRules {
    /** The {@link #linesComment} that matches no lines. */
    public static final String NO_LINES = "#lines=none\n";

    /** The member attribute that is present while a server's edited lines have not taken effect. */
    public static final String UNAPPLIED_ATTRIBUTE = "lines.unapplied";

    /** When edited lines take effect, as a sentence without the final period. */
    public static final String EDIT_RULE =
            "With reconfigEnabled=true, edited server.N entries apply only if all members stop and then start with them";

    private static final String LINES = "#lines=";

    /** The membership with which a server starts. */
    public enum Source {
        /** The configuration, with the version that it has. */
        CONFIGURATION,
        /** The stored membership. */
        STORED,
        /** The configured lines with version 0, so that any membership with a version replaces them. */
        PROVISIONAL_LINES
    }

    private MembershipRules() {}

    /**
     * Applies the table.
     *
     * @param stored the stored membership, or a later reconfiguration in the log
     * @param linesComment the result of {@link #linesCommentIn} for the stored value
     */
    public static Source source(
            long serverId,
            boolean reconfigEnabled,
            MembershipText configured,
            @Nullable MembershipText stored,
            String linesComment) {
        // Row 1.
        if (!reconfigEnabled) {
            return Source.CONFIGURATION;
        }
        // Row 2.
        if (areDiscarded(configured, linesComment)) {
            return stored != null && !stored.isUnversioned() && stored.servers().containsKey(serverId)
                    ? Source.STORED
                    : Source.PROVISIONAL_LINES;
        }
        // Row 3.
        if (!configured.isUnversioned()) {
            if (stored == null || stored.version() <= configured.version()) {
                return Source.CONFIGURATION;
            }
            // A file without any stored address belongs to a copy, which must not connect to the original.
            return keepsAnyAddress(configured, stored) ? Source.STORED : Source.PROVISIONAL_LINES;
        }
        // Rows 4 and 5.
        if (stored != null
                && stored.isLogged()
                && (configured.lines().equals(stored.lines())
                        || areUnchanged(serverId, configured, stored, linesComment))) {
            return Source.STORED;
        }
        return Source.PROVISIONAL_LINES;
    }

    private static boolean areUnchanged(
            long serverId, MembershipText lines, MembershipText stored, String linesComment) {
        if (!linesComment.isEmpty()) {
            return linesComment.contains(linesComment(lines));
        }
        // Releases up to 1.1.0 stored no hash, and an upgrade must not undo their reconfigurations.
        ServerLine own = lines.servers().get(serverId);
        return (own == null || isWildcard(own) || !stored.servers().containsKey(serverId))
                ? keepsAnyAddress(lines, stored)
                : keepsAddress(own, stored);
    }

    private static boolean keepsAnyAddress(MembershipText lines, MembershipText stored) {
        return lines.servers().values().stream().anyMatch(line -> !isWildcard(line) && keepsAddress(line, stored));
    }

    private static boolean keepsAddress(ServerLine line, MembershipText stored) {
        ServerLine same = stored.servers().get(line.id());
        return same != null && same.addresses().stream().anyMatch(line.addresses()::contains);
    }

    private static boolean isWildcard(ServerLine line) {
        return line.addresses().get(0).quorum().isWildcard();
    }

    /** Returns a leading line of the stored value: a hash of the lines that the stored membership has superseded. */
    public static String linesComment(MembershipText lines) {
        return hashComment(String.join("\n", lines.lines()));
    }

    /** Returns whether configured lines, with their version, belong to a history that {@code resync} has set aside. */
    public static boolean areDiscarded(MembershipText configured, String linesComment) {
        return linesComment.contains(discardedComment(configured));
    }

    /**
     * Returns the comment that identifies a discarded configuration. Unlike {@link #linesComment}, this hash includes the version, even if it is 0.
     */
    private static String discardedComment(MembershipText configured) {
        return hashComment(configured.toString());
    }

    /**
     * Returns the stored value of a server that leaves its history to join a running ensemble. The configured lines are no edit of that
     * ensemble. They are discarded if they have a version, which cannot be compared with those of another history, or if they lead to
     * none of its voters.
     *
     * @param before the stored value until now
     */
    public static String valueAfterResync(
            long serverId, MembershipText configured, String before, MembershipText ensemble) {
        boolean isListed = ensemble.servers().containsKey(serverId);
        boolean findsEnsemble = configured.servers().values().stream()
                .anyMatch(line ->
                        line.id() != serverId && ensemble.voters().contains(line.id()) && keepsAddress(line, ensemble));
        // A server that has yet to be added needs its own line.
        String comments = isListed ? linesCommentIn(before) + linesComment(configured) : NO_LINES;
        if (!configured.isUnversioned() || !findsEnsemble) {
            comments += discardedComment(configured);
        }
        return comments.lines().distinct().collect(Collectors.joining("\n", "", "\n")) + ensemble;
    }

    private static String hashComment(String text) {
        CRC32 hash = new CRC32();
        hash.update(text.getBytes(StandardCharsets.UTF_8));
        return LINES + Long.toHexString(hash.getValue()) + "\n";
    }

    /**
     * Returns each {@link #linesComment} in a stored value. There are several after {@code force-quorum} or {@code resync}; 1.2.0 reads
     * only the first.
     */
    public static String linesCommentIn(String stored) {
        return stored.lines()
                .takeWhile(line -> line.startsWith(LINES))
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    /** Returns whether a membership has yet to replace the known ones. Its leader then assigns its epoch as the version. */
    public static boolean isProvisional(MembershipText members, KnownMemberships known) {
        return members.isUnversioned()
                || !known.all().stream().allMatch(each -> KnownMemberships.replaces(members, each));
    }

    /**
     * Both quorums: election, discovery and synchronization also need a quorum of each known membership that the active one
     * has not replaced. Those voters count by id, at their active addresses.
     *
     * @param usual the quorum of the active membership and of a pending reconfiguration
     */
    public static Quorum requiredQuorum(Quorum usual, MembershipText active, KnownMemberships known) {
        Quorum required = usual;
        for (MembershipText each : known.all()) {
            if (!each.hasSameQuorumAs(active)) {
                required = new Quorum.Both(each.quorum(), required);
            }
        }
        return required;
    }

    /** Explains why some voters can elect no leader under {@link #requiredQuorum}. */
    public static Optional<Wait> missingQuorum(Collection<Long> voters, KnownMemberships known) {
        return known.all().stream()
                .filter(each -> !each.quorum().holds(voters::contains))
                .findFirst()
                .map(former -> WaitReason.NO_PREVIOUS_QUORUM.with(
                        "the voters " + voters + " are too few of " + former.voters()));
    }

    /**
     * New voters help: empty voters may elect a candidate without waiting for every voter, if the responding voters with data
     * are a quorum of each known membership. One of them then has every committed transaction.
     */
    public static boolean newVotersMayHelp(KnownMemberships known, LongPredicate respondsWithData) {
        return known.committed() != null
                && known.all().stream().allMatch(each -> each.quorum().holds(respondsWithData));
    }
}
