package io.zookit.zab.learner;

import io.zookit.model.Zxid;
import io.zookit.wire.MembershipFormatException;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.LocalLog;
import io.zookit.zab.tracker.MembershipTracker;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the membership changes that a learner receives during synchronization, either as reconfiguration transactions
 * or in the NEWLEADER message. Committed changes take effect when UPTODATE arrives. At most one change can still be
 * uncommitted at that point, and it stays pending until the leader commits it.
 */
final class PendingMembership {
    private final LocalLog log;
    private final MembershipTracker members;

    /** The membership in NEWLEADER. */
    private @Nullable Membership ofLeader;

    /** The newest membership that is known to be committed. */
    private @Nullable Membership settled;

    PendingMembership(LocalLog log, MembershipTracker members) {
        this.log = log;
        this.members = members;
    }

    /**
     * Drops a pending membership that is in no log, because an earlier leader only named it in NEWLEADER. If that leader's
     * epoch never started, the version can exceed that of the committed membership. Otherwise the new leader names it again.
     */
    void dropUnlogged() {
        Membership proposed = members.proposed();
        if (proposed != null && !proposed.isLogged()) {
            members.proposed(null);
        }
    }

    /** Records a reconfiguration in the received history. */
    void inHistory(Membership next, long committedZxid) {
        if (!members.isSuperseded(next)) {
            settle(committedZxid);
            members.proposed(next);
        }
    }

    /**
     * Records the membership in NEWLEADER.
     *
     * @throws MembershipFormatException if the text is not a valid membership
     */
    void ofLeader(byte[] config) {
        Membership named = Membership.parse(config);
        ofLeader = named;
        members.namedByLeader(named);
    }

    /**
     * Marks the received memberships up to a zxid as committed. A leader may send a membership that is still
     * uncommitted. A membership whose version (a zxid) has counter 0 comes from a configuration file and needs no
     * commit.
     */
    private void settle(long committedZxid) {
        settle(members.proposed(), committedZxid);
        settle(ofLeader, committedZxid);
    }

    private void settle(@Nullable Membership candidate, long committedZxid) {
        if (candidate != null
                && (candidate.version() <= committedZxid || !candidate.isLogged())
                && (settled == null || candidate.version() > settled.version())) {
            settled = candidate;
        }
    }

    /**
     * Returns the committed membership if it is newer than the active one, otherwise {@code null}. Called when the
     * whole history has arrived and is committed up to the given zxid.
     */
    @Nullable
    Membership decided(long committedZxid) {
        settle(committedZxid);
        return isNewer(settled) ? settled : null;
    }

    /**
     * Returns the membership to activate if the connection to the leader is lost during synchronization, or
     * {@code null} if there is none. A second reconfiguration in the log proves that the first is committed, because
     * none is proposed before its predecessor is committed. Without this rule the server would require a quorum of the
     * membership that preceded both reconfigurations.
     */
    @Nullable
    Membership decidedAnyway() {
        Membership first = settled;
        long second = members.newest().version();
        boolean logged = Zxid.counter(second) != 0 && second <= log.lastZxid();
        return first != null && isNewer(first) && first.version() < second && logged ? first : null;
    }

    private boolean isNewer(@Nullable Membership other) {
        return other != null && other.version() > members.active().version();
    }
}
