package io.zookit.zab.election;

import io.zookit.zab.membership.Membership;
import io.zookit.zab.vote.ReceivedVote;
import org.jspecify.annotations.Nullable;

/**
 * A vote in a leader election: the proposed leader, with its last zxid and current epoch.
 *
 * @param leader the candidate's id, or {@link Membership#NO_SERVER} if the sender has no candidate
 * @param zxid the candidate's last zxid
 * @param peerEpoch the candidate's current epoch
 */
public record Vote(long leader, long zxid, long peerEpoch) {
    /** The vote of a server that has no candidate and reports no history. */
    public static final Vote NONE = new Vote(Membership.NO_SERVER, Long.MIN_VALUE, Long.MIN_VALUE);

    static Vote of(ReceivedVote received) {
        return new Vote(received.leader(), received.zxid(), received.peerEpoch());
    }

    /**
     * Returns whether this vote beats another: by epoch, then by zxid, then by server id. With equal histories, a voter
     * of the active membership beats one that is only in the proposed membership, which some servers may not have yet.
     *
     * @param membership the active membership
     * @param next the proposed membership, or the active one if no reconfiguration is pending
     */
    public boolean beats(Vote other, Membership membership, Membership next) {
        boolean known = membership.weight(leader) > 0;
        if (!known && next.weight(leader) == 0) {
            return false;
        }
        if (peerEpoch != other.peerEpoch) {
            return peerEpoch > other.peerEpoch;
        }
        if (zxid != other.zxid) {
            return zxid > other.zxid;
        }
        boolean otherIsKnown = membership.weight(other.leader) > 0;
        return known == otherIsKnown ? leader > other.leader : known;
    }

    // Written by hand because the first call of a record's generated equals adds 20 ms or more to startup.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Vote that && leader == that.leader && zxid == that.zxid && peerEpoch == that.peerEpoch;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * (31 * leader + zxid) + peerEpoch);
    }
}
