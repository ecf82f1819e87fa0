package io.zookit.zab.driver;

/** The protocol phase of a server in Zab. The names are those of ZooKeeper's {@code zabstate}. */
public enum Phase {
    /** No leader has been elected yet. */
    ELECTION,
    /** The leader verifies that it has the newest history and gets its epoch accepted. */
    DISCOVERY,
    /** The learners receive the leader's history. */
    SYNCHRONIZATION,
    /** Transactions are proposed and committed. */
    BROADCAST
}
