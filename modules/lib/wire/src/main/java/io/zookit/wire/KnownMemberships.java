package io.zookit.wire;

import io.zookit.model.Zxid;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The memberships under which a server's history may have been continued. The server stores them with its data, and adds
 * them to its votes while it is {@linkplain MembershipRules provisional}. Immutable.
 *
 * @param committed the newest membership that is known to have taken effect. Its version is 0 without {@code reconfigEnabled}
 * @param undecided later memberships that may have taken effect, in the order in which they became known
 */
public record KnownMemberships(@Nullable MembershipText committed, List<MembershipText> undecided) {
    /** The state of a new server, and of data from Apache ZooKeeper. */
    public static final KnownMemberships NONE = new KnownMemberships(null, List.of());

    private static final String COMMITTED = "#committedMembers=";
    private static final String UNDECIDED = "#undecidedMembers=";

    /** Returns the state in which nothing is undecided. */
    public static KnownMemberships of(MembershipText committed) {
        return new KnownMemberships(committed, List.of());
    }

    /** Parses the result of {@link #storedText}, or throws {@link MembershipFormatException}. */
    public static KnownMemberships parseStored(String text) {
        return text.isEmpty() ? NONE : new KnownMemberships(MembershipText.parse(text), inComments(UNDECIDED, text));
    }

    /** Returns whether a stored value, which may be malformed, has an undecided membership. */
    public static boolean hasUndecided(String stored) {
        return stored.contains(UNDECIDED);
    }

    /** Parses the {@link #voteComments} in a vote, or throws {@link MembershipFormatException}. */
    public static KnownMemberships parseVote(String text) {
        List<MembershipText> committed = inComments(COMMITTED, text);
        return new KnownMemberships(committed.isEmpty() ? null : committed.get(0), inComments(UNDECIDED, text));
    }

    private static List<MembershipText> inComments(String prefix, String text) {
        return text.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line ->
                        MembershipText.parse(line.substring(prefix.length()).replace('\t', '\n')))
                .toList();
    }

    /** Returns the committed membership in the standard format, after a comment line for each undecided one. */
    public String storedText() {
        return committed == null ? "" : undecidedComments() + committed;
    }

    /** Returns a comment line for each membership. Servers without this extension ignore them. */
    public String voteComments() {
        return committed == null ? "" : comment(COMMITTED, committed) + undecidedComments();
    }

    private String undecidedComments() {
        StringBuilder comments = new StringBuilder();
        for (MembershipText each : undecided) {
            comments.append(comment(UNDECIDED, each));
        }
        return comments.toString();
    }

    private static String comment(String prefix, MembershipText members) {
        return prefix + members.toString().replace('\n', '\t') + "\n";
    }

    /** Returns the version of the committed membership, or 0. */
    public long version() {
        return committed == null ? 0 : committed.version();
    }

    /** Returns the committed and the undecided memberships. */
    public List<MembershipText> all() {
        List<MembershipText> all = new ArrayList<>(undecided);
        if (committed != null) {
            all.addFirst(committed);
        }
        return all;
    }

    /** Adds a membership that may take effect. Failed attempts at the same quorum leave at most two entries. */
    public KnownMemberships withUndecided(MembershipText next) {
        List<MembershipText> kept = new ArrayList<>();
        for (MembershipText each : undecided) {
            if (each.hasSameQuorumAs(next) && each.version() >= next.version()) {
                return this;
            }
            // The first entry shows from which zxid the reconfigurations in the log are relevant.
            if (kept.isEmpty() || !each.hasSameQuorumAs(next)) {
                kept.add(each);
            }
        }
        kept.add(next);
        return new KnownMemberships(committed == null ? next.withVersion(0) : committed, List.copyOf(kept));
    }

    /**
     * Records a membership that has taken effect, and forgets those that it replaces. An older one changes nothing.
     *
     * @param currentEpoch the server's current epoch, up to which a membership without a version may have been in use
     */
    public KnownMemberships withCommitted(MembershipText next, long currentEpoch) {
        if (committed != null && !replaces(next, committed)) {
            return this;
        }
        // An unversioned membership with another quorum may have been in use up to the current epoch. Keep it as
        // undecided, unless the new one is later than that.
        KnownMemberships before = committed != null && committed.isUnversioned() && !committed.hasSameQuorumAs(next)
                ? withUndecided(committed.withVersion(Zxid.of(currentEpoch, 0)))
                : this;
        return new KnownMemberships(
                next,
                before.undecided.stream().filter(each -> !replaces(next, each)).toList());
    }

    /**
     * Returns whether a membership supersedes an earlier one. Equal versions can differ, if a dynamic file was edited or empty servers have elected a
     * leader of their own.
     */
    static boolean replaces(MembershipText next, MembershipText earlier) {
        return next.version() > earlier.version()
                || (next.version() == earlier.version() && next.hasSameQuorumAs(earlier));
    }
}
