package io.zookit.zab.vote;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.zab.membership.Membership;

/** An {@link ElectionNotification} whose text is decoded, and whose special values have names. */
public record ReceivedVote(
        PeerState state, long leader, long zxid, long round, long peerEpoch, int version, VoteText text) {
    public static ReceivedVote decode(ElectionNotification vote) {
        return new ReceivedVote(
                vote.state(),
                vote.leader(),
                vote.zxid(),
                vote.round(),
                vote.peerEpoch(),
                vote.version(),
                VoteText.decode(vote.config()));
    }

    public ReceivedVote withoutMembership() {
        return new ReceivedVote(state, leader, zxid, round, peerEpoch, version, text.with(null, ""));
    }

    public boolean has(VoteFlag flag) {
        return text.flags().contains(flag);
    }

    /** Returns whether the sender supports no candidate. The zxid and the epoch then describe the sender itself. */
    public boolean abstains() {
        return leader == Membership.NO_SERVER;
    }

    /** Returns whether the sender lacks all or part of its data, or observes. */
    public boolean reportsNoHistory() {
        return zxid == Long.MIN_VALUE;
    }

    /** Returns whether the sender may have data that it cannot trust. The epoch is then its accepted one. */
    public boolean mayBeDamaged() {
        return abstains() && zxid == 0;
    }

    /** Returns whether the candidate is an Apache ZooKeeper server that has found no database, and must not be counted. */
    public boolean isUninitialized() {
        return zxid == -1;
    }

    /** Returns whether the sender is looking for a leader, and reports neither a commit nor a history with a transaction. */
    public boolean showsNoData() {
        return state == PeerState.LOOKING && text.firstWrite() == null && !hasTransactions();
    }

    /** Returns whether the reported history has a transaction. */
    public boolean hasTransactions() {
        return zxid > 0;
    }
}
