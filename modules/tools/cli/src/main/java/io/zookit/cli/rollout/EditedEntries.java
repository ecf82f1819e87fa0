package io.zookit.cli.rollout;

import static java.util.Objects.requireNonNull;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.health.Findings;
import io.zookit.health.ServerLineCheck;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus.Note;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.MemberStatus.Setting;
import io.zookit.wire.ServerLine;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A rolling edit of the {@code server.N} entries without {@code reconfigEnabled}, as one status shows it. Until the leader restarts, the previous and the
 * edited entries may each have a quorum. The edit is therefore safe only while all voters of both follow that leader, and its election is the only one.
 *
 * @param previous the leader's entries
 * @param source the id of the member that reports the edited entries
 */
record EditedEntries(
        EnsembleStatus status, Member leader, EnsembleConfig previous, long source, EnsembleConfig edited) {
    /**
     * A reason to restart no further member.
     *
     * @param next the members to restart after the remedy, if a rollout can continue at all
     */
    record Obstacle(String message, Set<Long> next) {}

    /** Finds the edit that a member reports. The entries of a pending member are about to be replaced, so they are ignored. */
    static Optional<EditedEntries> find(EnsembleStatus status, Set<Long> pending, Set<Long> restarted) {
        EnsembleConfig previous = status.config();
        Member leader = status.leader().orElse(null);
        if (previous == null || leader == null) {
            return Optional.empty();
        }
        return previous.servers().keySet().stream()
                .filter(id -> restarted.contains(id) || !pending.contains(id))
                .sorted(Comparator.comparing(id -> !restarted.contains(id)))
                .flatMap(id -> status.member(id).stream())
                .filter(member -> differs(member, status))
                .map(member -> new EditedEntries(status, leader, previous, id(member), entriesOf(member, previous)))
                // The entries of an observer take part in no election, and may have been outdated for long.
                .filter(edit -> restarted.contains(edit.source)
                        || previous.voters().contains(edit.source)
                        || edit.edited.voters().contains(edit.source))
                .findFirst();
    }

    /** Returns whether a member runs with other voters or addresses than the leader. With {@code reconfigEnabled}, it adopts the leader's. */
    static boolean differs(Member member, EnsembleStatus status) {
        EnsembleConfig previous = status.config();
        return previous != null
                && !member.leads()
                && member.report().membership().isPresent()
                && member.report().software().reconfigEnabled() != Setting.ON
                && !reports(member, previous, status);
    }

    private static boolean reports(Member member, EnsembleConfig entries, EnsembleStatus status) {
        return member.report()
                        .membership()
                        .filter(own -> own.quorum().equals(entries.quorum()))
                        .isPresent()
                && ServerLineCheck.differences(
                                member, status.leader().map(Member::report).orElse(null), entries)
                        .isEmpty();
    }

    /** Behind NAT, a member's entry for itself is not the one that the others have. */
    private static EnsembleConfig entriesOf(Member member, EnsembleConfig previous) {
        EnsembleConfig own = member.report().membership().orElseThrow();
        ServerLine listed = requireNonNull(previous.servers().get(id(member)));
        return member.report().has(Note.HOST_ALIAS)
                ? own.with(listed.withVote(own.voters().contains(listed.id())))
                : own;
    }

    private static long id(Member member) {
        return requireNonNull(member.id());
    }

    /** Returns the entries of the voters that the leader does not list. */
    List<ServerLine> newVoters() {
        return edited.servers().values().stream()
                .filter(line -> line.voter() && !previous.servers().containsKey(line.id()))
                .toList();
    }

    /** Returns whether a new voter is connected to the leader, and has yet to be admitted or to receive the data. */
    boolean awaitsJoiner() {
        return newVoters().stream()
                .flatMap(line -> status.member(line.id()).stream())
                .anyMatch(member -> member.state() == MemberState.LEADERLESS
                        && leader.report().conditions().outsiders().containsKey(id(member)));
    }

    /** Returns whether a voter has no entry any more. Observers often list no other observer, so their absence proves nothing. */
    boolean removes(long id) {
        return previous.voters().contains(id) && !edited.servers().containsKey(id);
    }

    /** Returns whether a member has the edited entries, follows the leader, and has no problem. */
    boolean isReliable(Member member) {
        return isApplied(member) && Findings.isReliable(member, leader.report(), edited);
    }

    /** Returns whether a voter of the leader's entries now observes that leader. */
    boolean isDemoted(Member member) {
        return isApplied(member)
                && member.voter()
                && member.report().role() == Role.OBSERVER
                && Objects.equals(member.report().epoch(), leader.report().epoch());
    }

    private boolean isApplied(Member member) {
        return !member.leads() && reports(member, edited, status);
    }

    private boolean isApplied(long id) {
        return status.member(id).filter(this::isApplied).isPresent();
    }

    /** Returns whether some members elect exactly one leader when the leader restarts. */
    boolean canElect(Set<Long> running) {
        return canElect(running::contains, this::isApplied);
    }

    private boolean canElect(LongPredicate running, LongPredicate applied) {
        LongPredicate others = id -> id != id(leader) && running.test(id);
        return previous.quorum().holds(others.and(applied.negate()))
                ? !edited.quorum().holds(others.and(applied).or(id -> id == id(leader)))
                : edited.quorum().holds(others.and(applied));
    }

    /** Returns why restarting the pending members would not complete the edit, or {@code null} if it would. */
    @Nullable
    Obstacle obstacle(Set<Long> pending, Set<Long> restarted) {
        String entries = "the server.N entries of server " + source;
        // With these entries, the source may not follow the leader. If it is the only member that remains, its missed
        // writes would be lost.
        String fullRestart = " Restart server " + source + " with its previous entries, so that it misses no write."
                + " Once it serves, stop all members as in \"Edit the configured membership\" in docs/operate/membership.md.";
        List<Long> lost = previous.voters().stream()
                .filter(id -> !edited.voters().contains(id))
                .toList();
        List<Long> deviating = restarted.stream()
                .filter(id -> edited.servers().containsKey(id) && !isApplied(id))
                .filter(id -> status.member(id)
                        .flatMap(member -> member.report().membership())
                        .isPresent())
                .toList();
        if (!deviating.isEmpty()) {
            return new Obstacle(
                    "the server.N entries of " + servers(deviating) + " differ from those of server " + source
                            + ". Put the same entries into every zoo.cfg.",
                    union(pending, union(Set.of(source), deviating)));
        } else if (previous.quorum().holds(lost::contains)) {
            return new Obstacle(
                    entries + " remove a majority of the voters, which would keep accepting writes." + fullRestart,
                    Set.of());
        } else if (!edited.quorum().holds(id -> id != id(leader))) {
            return new Obstacle(entries + " have no quorum while the leader restarts." + fullRestart, Set.of());
        } else if (!edited.quorum().holds(id -> previous.servers().containsKey(id))) {
            return new Obstacle(
                    entries + " have no majority without new voters, so these cannot follow the leader." + fullRestart,
                    Set.of());
        }
        Set<Long> next = new TreeSet<>(pending);
        next.removeIf(this::removes);
        List<Long> absent = newVoters().stream()
                .map(ServerLine::id)
                .filter(id -> !status.serving().contains(id))
                .toList();
        if (lost.contains(id(leader))) {
            return new Obstacle(
                    "the leader, " + leader.name() + ", has no vote in " + entries + ". " + moveLeader(lost), next);
        } else if (!absent.isEmpty()) {
            String problem = entries + " add voters that do not follow the leader, or cannot be queried: "
                    + servers(absent) + ". If they follow it, add their client addresses to --server. Otherwise ";
            // A server follows only a leader that a quorum of its own entries reports.
            return edited.quorum().holds(status.serving()::contains)
                    ? new Obstacle(problem + "start them with the same entries.", next)
                    : new Obstacle(
                            problem + "restart server " + source
                                    + " with its previous entries, so that they can join, and start them."
                                    + " Once they serve or wait for admission, edit its entries again.",
                            union(next, Set.of(source)));
        } else if (pending.contains(id(leader)) && !canElect(_ -> true, id -> next.contains(id) || isApplied(id))) {
            List<Long> omitted = edited.servers().keySet().stream()
                    .filter(id -> !next.contains(id) && !isApplied(id))
                    .toList();
            return new Obstacle(
                    "restarting the leader could elect two leaders or none, because too few members have " + entries
                            + ". Put the same entries into every zoo.cfg.",
                    union(next, omitted));
        }
        return null;
    }

    private String moveLeader(List<Long> lost) {
        String target = previous.voters().stream()
                .filter(id -> status.serving().contains(id) && !lost.contains(id) && !isApplied(id))
                .findFirst()
                .map(id -> "Run zkTool.sh move-leader " + id + " as the superuser. Otherwise stop ")
                .orElse("Stop ");
        return target + servers(lost) + ", and start them with the previous entries once another member leads.";
    }

    private static Set<Long> union(Set<Long> ids, Collection<Long> more) {
        return new TreeSet<>(Stream.concat(ids.stream(), more.stream()).toList());
    }

    /** Returns a phrase such as {@code servers 4, 5}. */
    static String servers(List<Long> ids) {
        return (ids.size() == 1 ? "server " : "servers ") + RollingRestart.join(ids, ", ");
    }
}
