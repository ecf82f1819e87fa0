package io.zookit.zab.tracker;

import io.zookit.wire.Quorum;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.LocalStorage;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tracks the active membership, a pending reconfiguration, and the quorums that they require. */
public final class MembershipTracker {
    private final ZabSettings settings;
    private final ZabEffects effects;
    private final LocalStorage storage;
    private final Runnable listener;
    private Membership active;
    private @Nullable Membership proposed;

    // Cached, because acknowledgements are checked against them.
    private Quorum activeQuorum;
    private Quorum newestQuorum;

    /** @param listener see {@link #statusChanged} */
    public MembershipTracker(
            ZabSettings settings, ZabEffects effects, LocalStorage storage, Membership active, Runnable listener) {
        this.settings = settings;
        this.effects = effects;
        this.storage = storage;
        this.listener = listener;
        this.active = active;
        this.activeQuorum = active.quorum();
        this.newestQuorum = activeQuorum;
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
            effects.membershipChanged(next);
        }
    }

    /** Notifies the listener that a membership or the set of synchronized servers has changed. */
    public void statusChanged() {
        listener.run();
    }

    /**
     * Returns the required quorum: of the active membership and, during a reconfiguration, also of the proposed one.
     */
    public Quorum quorum() {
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
