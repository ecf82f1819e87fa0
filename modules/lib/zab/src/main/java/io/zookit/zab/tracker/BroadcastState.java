package io.zookit.zab.tracker;

/**
 * Exposes the progress of the broadcast phase, namely the epoch and the last committed zxid, to the code that
 * synchronizes learners.
 */
public interface BroadcastState {
    long epoch();

    /** Returns whether a quorum has the leader's initial history. */
    boolean hasBegun();

    /** Returns the last committed zxid. */
    long committedZxid();
}
