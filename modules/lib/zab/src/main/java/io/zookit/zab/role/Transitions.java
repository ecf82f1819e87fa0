package io.zookit.zab.role;

import io.zookit.wire.JoinFailure;
import io.zookit.zab.vote.ReceivedVote;

/** The role changes that a role can request. Each takes effect before the method returns. A reason is a phrase for the log. */
public interface Transitions {
    /** The reason for the election of a leader transfer, without the successor's id. */
    String TRANSFER_REASON = "the leadership is being transferred to server ";

    /** Ends the election, and leads, follows or observes. */
    void elected(long leader);

    /** Starts a learner's synchronization with a leader that has a quorum. */
    void synchronize();

    /** Records that a quorum has accepted the epoch, and that this server has its history. Restores the right to vote. */
    void establish(long epoch);

    /** Reports the role to the replica, which then serves clients. Follows {@link #establish}. */
    void serve(long epoch);

    /** Ends the current role and starts a new election. */
    void startElection(String reason);

    /** Starts a new election because the connection to the leader has failed. */
    void leaderLinkFailed(JoinFailure failure, String reason);

    /** Starts a new election in which the first vote is for the given server. */
    void startElectionFor(long leader, String reason);

    /** Ends the role, discards a history without client writes in favor of another server's, and looks for a leader. */
    void discardHistory(long serverId);

    /** Sets damaged data aside, and looks for a leader as a server that has lost its data. */
    void setDataAside();

    /** Passes the vote that has ended a role to the next role, because the sender would not resend it soon. */
    void redeliver(long serverId, ReceivedVote vote);
}
