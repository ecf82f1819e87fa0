package io.zookit.zab.membership;

import io.zookit.wire.KnownMemberships;

/**
 * The memberships in a vote.
 *
 * @param known the memberships whose quorums a provisional sender needs too
 */
public record VotedMembership(Membership active, KnownMemberships known) {

    /** Returns whether the sender would assign a new version as the leader. */
    public boolean isProvisional() {
        return active.isUnversioned() || known.committed() != null;
    }
}
