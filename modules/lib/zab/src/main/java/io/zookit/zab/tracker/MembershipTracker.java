package io.zookit.zab.tracker;

import io.zookit.model.Zxid;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipDifferences;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipText;
import io.zookit.wire.Quorum;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.storage.StoredState;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the active membership, a pending reconfiguration or edit, and the quorums that they require.
 *
 * <p>A <em>reconfiguration</em> is a transaction in the log. An <em>edit</em> is an operator's change to the server
 * lines of a configuration file, and is in no log. {@link KnownMemberships} holds the last committed membership and the
 * undecided ones, whose quorums an edit also needs.
 */
public final class MembershipTracker {
    private final ZabSettings settings;
    private final ZabEffects effects;
    private final LocalStorage storage;
    private final Runnable listener;
    private Membership active;
    private @Nullable Membership proposed;
    private KnownMemberships known;
    /** The membership in the last NEWLEADER. */
    private @Nullable Membership leaderMembership;
    /** The text of the last save, or an empty string before the first one. */
    private String saved = "";
    /** The version below which the current leader's server lines supersede the memberships in its history. */
    private long supersededBelow;

    // Cached, because acknowledgements are checked against them.
    private Quorum activeQuorum;
    private Quorum newestQuorum;
    private Quorum requiredQuorum;

    /** @param listener see {@link #statusChanged} */
    public MembershipTracker(
            ZabSettings settings,
            ZabEffects effects,
            LocalStorage storage,
            Membership active,
            StoredState stored,
            Runnable listener) {
        this.settings = settings;
        this.effects = effects;
        this.storage = storage;
        this.listener = listener;
        this.active = active;
        this.proposed = stored.proposed();
        this.known = reconfigEnabled() && !active.isUnversioned()
                ? withCommitted(stored.memberships(), active.toText())
                : stored.memberships();
        this.activeQuorum = active.quorum();
        this.newestQuorum = newest() == active ? activeQuorum : newest().quorum();
        updateRequiredQuorum();
    }

    /** Returns this server's id. */
    public long self() {
        return settings.serverId();
    }

    /** Returns whether this server is an observer that is not being promoted. */
    public boolean selfObserves() {
        return selfIsShadow() || (active.isObserver(self()) && !isVoter(self()));
    }

    /** Returns whether this server observes whatever the membership says. */
    public boolean selfIsShadow() {
        return settings.observerLimits().shadow();
    }

    public boolean reconfigEnabled() {
        return settings.reconfigEnabled();
    }

    public Membership active() {
        return active;
    }

    /** Returns the proposed but uncommitted membership, or {@code null}. */
    public @Nullable Membership proposed() {
        return proposed;
    }

    /** Returns the proposed membership if it is newer than the active one, otherwise the active one. */
    public Membership newest() {
        return proposed != null && proposed.version() > active.version() ? proposed : active;
    }

    /** Sets the pending reconfiguration, or drops it with {@code null}. */
    public void proposed(@Nullable Membership next) {
        proposed = next;
        statusChanged();
        newestQuorum = newest() == active ? activeQuorum : newest().quorum();
        updateRequiredQuorum();
    }

    private void updateRequiredQuorum() {
        requiredQuorum = reconfigEnabled()
                ? MembershipRules.requiredQuorum(jointQuorum(), active.toText(), known)
                : jointQuorum();
    }

    public KnownMemberships known() {
        return known;
    }

    private KnownMemberships withCommitted(KnownMemberships before, MembershipText next) {
        return before.withCommitted(next, storage.epochs().current());
    }

    private void save(KnownMemberships next) {
        known = next;
        updateRequiredQuorum();
        String text = next.storedText();
        if (!text.equals(saved)) {
            saved = text;
            effects.saveMemberships(next, active);
        }
    }

    /** Returns whether a server votes in a membership that an edit may have activated, or is about to replace. */
    public boolean mayHaveVoted(long serverId) {
        return known.all().stream()
                .anyMatch(each ->
                        each.voters().contains(serverId) && (!each.isLogged() || each.version() != newest().version()));
    }

    /** Returns whether a membership has the lines of the active, the proposed or a known one, whatever its version. */
    public boolean hasLinesOf(Membership other) {
        return Stream.concat(Stream.of(active.toText(), newest().toText()), known.all().stream())
                .anyMatch(each ->
                        MembershipDifferences.between(each, other.toText()).isEmpty());
    }

    /** See {@link MembershipRules#isProvisional}. */
    public boolean isProvisional() {
        return reconfigEnabled() && MembershipRules.isProvisional(newest().toText(), known);
    }

    /**
     * Proposes the membership of NEWLEADER. One that is in no log is saved before the epoch, because the leader may activate it
     * as soon as this server has acknowledged that epoch.
     */
    public void proposeWithEpoch(Membership next) {
        if (!next.isLogged()) {
            KnownMemberships before = newest() == active ? known : known.withUndecided(newest().toText());
            save(before.withUndecided(next.toText()));
        }
        proposed(next);
    }

    /**
     * Saves the quorums that a provisional leader needs, before any of its history. That history can win the next election,
     * and does not show the edits that this server has missed.
     *
     * @param vote the membership in the leader's last vote, or {@code null} if it is unknown
     */
    public void synchronizesWith(@Nullable VotedMembership vote, long epoch) {
        long version = Zxid.of(epoch, 0);
        supersededBelow = vote != null && vote.active().isUnversioned() ? version : 0;
        if (vote == null || !vote.isProvisional() || !reconfigEnabled()) {
            return;
        }
        KnownMemberships next = known;
        MembershipText committed = vote.known().committed();
        if (committed != null) {
            next = withCommitted(next, committed);
            if (!committed.hasSameQuorumAs(Objects.requireNonNull(next.committed()))) {
                next = next.withUndecided(committed.withVersion(version));
            }
        }
        for (MembershipText each : vote.known().undecided()) {
            next = next.withUndecided(each);
        }
        save(next.withUndecided(vote.active().toText().withVersion(version)));
    }

    /** Returns whether a membership in the leader's log or snapshot predates its server lines, and may name former hosts. */
    public boolean isSuperseded(Membership inHistory) {
        return inHistory.version() < supersededBelow;
    }

    /** Records the membership in NEWLEADER, and proposes it if it is newer. */
    public void namedByLeader(Membership named) {
        leaderMembership = named;
        if (named.version() > newest().version()) {
            proposeWithEpoch(named);
        }
    }

    /**
     * Saves the membership under which this server starts to serve. Its leader has decided all earlier edits. An edited dynamic file
     * keeps its version, and stays provisional under a leader with other voters.
     */
    public void served() {
        MembershipText served = active.toText().withVersion(reconfigEnabled() ? active.version() : 0);
        if (leaderMembership != null
                && !served.isUnversioned()
                && leaderMembership.version() == served.version()
                && !served.hasSameQuorumAs(leaderMembership.toText())) {
            served = leaderMembership.toText();
        }
        save(KnownMemberships.of(served));
    }

    /**
     * Adopts the membership in a vote if it is newer, since this server may have missed a change. Votes carry only active
     * memberships, so this includes one that is still undecided here.
     *
     * @return whether the active membership has changed
     */
    public boolean adoptFromVote(long serverId, Membership theirs) {
        if (theirs.version() <= active.version()) {
            return false;
        }
        MembershipText committed = known.committed();
        Membership next = theirs;
        if (committed != null
                && theirs.version() < committed.version()
                && !MembershipDifferences.between(active.toText(), theirs.toText())
                        .isEmpty()) {
            // The sender has missed a change, which it must not undo. It accepts only a membership with a version.
            if (!isVoter(serverId)) {
                return false;
            }
            next = committed.servers().containsKey(serverId) ? Membership.of(committed) : theirs;
        }
        adopt(next);
        resumeLoggedReconfiguration();
        return true;
    }

    /** Makes a reconfiguration pending again, after the lines that would have superseded it were dropped. */
    private void resumeLoggedReconfiguration() {
        History history = storage.log().history();
        for (MembershipText each : known.undecided()) {
            long zxid = each.version();
            if (zxid > Math.max(newest().version(), history.afterZxid())
                    && Zxid.counter(zxid) != 0
                    && history.floor(zxid) == zxid) {
                proposed(Membership.of(each));
            }
        }
    }

    /** Drops the pending reconfiguration if truncating the log to this zxid removed it. */
    public void truncated(long zxid) {
        if (proposed != null && proposed.version() > zxid) {
            proposed(null);
        }
    }

    /** Activates a membership. */
    public void adopt(Membership next) {
        adoptWith(storage.committedZxid(), next);
    }

    /** Activates a membership and then commits its transaction, so that a listener to the commit sees the new membership. */
    public void adoptWith(long zxid, Membership next) {
        boolean changed = next != active && !next.equals(active);
        active = next;
        activeQuorum = next.quorum();
        proposed(newest() == active ? null : proposed);
        storage.commit(zxid);
        if (changed) {
            save(
                    reconfigEnabled()
                            ? withCommitted(known, next.toText())
                            : KnownMemberships.of(next.toText().withVersion(0)));
            effects.membershipChanged(next);
        }
    }

    /** Notifies the listener that a membership or the set of synchronized servers has changed. */
    public void statusChanged() {
        listener.run();
    }

    /** Returns the required quorum: the {@link #jointQuorum}, and those of the memberships that edited lines replace. */
    public Quorum quorum() {
        return requiredQuorum;
    }

    /** Returns whether this server and one other satisfy {@link #quorum}. */
    public boolean formsQuorumWith(long serverId) {
        return quorum().holds(id -> id == self() || id == serverId);
    }

    /** Returns the quorum of the active membership and, during a reconfiguration, also of the proposed one. */
    public Quorum jointQuorum() {
        return newestQuorum == activeQuorum ? activeQuorum : new Quorum.Both(activeQuorum, newestQuorum);
    }

    /** Returns the quorum of the active membership, which suffices for proposals before a pending reconfiguration. */
    public Quorum activeQuorum() {
        return activeQuorum;
    }

    /** Returns the additional quorum that a pending reconfiguration requires. */
    public Quorum newestQuorum() {
        return newestQuorum;
    }

    /** Returns the voters of the active and the proposed membership. */
    public SortedSet<Long> voters() {
        SortedSet<Long> voters = new TreeSet<>(active.voters());
        voters.addAll(newest().voters());
        return voters;
    }

    public boolean isVoter(long serverId) {
        if (serverId == self() && selfIsShadow()) {
            return false;
        }
        return active.isVoter(serverId) || newest().isVoter(serverId);
    }
}
