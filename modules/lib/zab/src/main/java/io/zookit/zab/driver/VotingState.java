package io.zookit.zab.driver;

/**
 * What a server's data allows it to do in an election. A stalled storage or an isolation is a separate, temporary condition.
 *
 * <pre>
 * state         votes                       leads                  follows
 * COMPLETE      yes                         yes                    yes
 * EMPTY         until it meets data         among empty servers    yes
 * PARTIAL       for a server with data      no                     yes
 * LOST          only to help                no                     yes
 * CONFLICTING   no                          no                     no
 * DAMAGED       no                          no                     after setting the data aside
 * </pre>
 *
 * If several states fit, the last one applies.
 */
public enum VotingState {
    /** The server has everything that it has acknowledged, or an operator has confirmed that. */
    COMPLETE,
    /** The server has no data, and has met no server with data. */
    EMPTY,
    /** The server has lost nothing, but has received only part of a leader's data. */
    PARTIAL,
    /** The server may lack transactions that it has acknowledged. */
    LOST,
    /** A quorum has continued without this server's history. */
    CONFLICTING,
    /** The server's data is corrupt or has diverged. */
    DAMAGED;

    /** Returns whether the server adopts better votes, without waiting for every voter. */
    public boolean votes() {
        return mayLead() || this == PARTIAL;
    }

    public boolean mayLead() {
        return this == COMPLETE || this == EMPTY;
    }

    public boolean mayFollow() {
        return this != CONFLICTING && this != DAMAGED;
    }
}
