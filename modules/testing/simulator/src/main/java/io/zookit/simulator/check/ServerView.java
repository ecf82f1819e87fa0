package io.zookit.simulator.check;

import io.zookit.simulator.storage.Epochs;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import java.util.Collection;
import java.util.Set;

/**
 * The state of a simulated server that the invariant checkers can inspect. It includes which data on the disk is
 * durable, which the server itself cannot observe.
 */
public interface ServerView {
    /** Returns the server id. */
    long id();

    /** Returns the number of times that the server has started. */
    int incarnation();

    /**
     * Returns whether more voters have lost their data than the ensemble can tolerate, so that a leader may be empty.
     */
    boolean isMajorityLost();

    /** Returns whether the server considers itself the leader. */
    boolean leads();

    /** Returns whether the server accepts observers while it is a follower. */
    boolean servesObservers();

    /** Returns whether the server may have local sessions, including those of read-only mode. */
    boolean hasLocalSessions();

    /** Returns the stored data or, while the server is down, the data that startup would recover. */
    StoredDataView storage();

    /**
     * Returns whether the server held a transaction durably when its data was erased (wiped), and has not caught up
     * since.
     */
    boolean hasHeld(StoredTxn txn);

    /** Returns the epochs that would survive a power loss now, in the worst case. */
    Epochs durableEpochs();

    /** Returns the newest zxid that might survive a power loss now. */
    long newestZxidAfterCrash();

    /** Returns the newest zxid that the log itself records as durable, which excludes the last written batch. */
    long settledZxid();

    /** Returns the sessions in the server's state. */
    Set<Long> sessions();

    /** Returns the sessions that own ephemeral znodes in the server's state. */
    Collection<Long> owners();

    /**
     * Creates a violation attributed to this server.
     *
     * @param rule the invariant's short name, such as I3
     * @param what the description, which follows the server's name in the message
     */
    default Violation breaks(String rule, String what) {
        return new Violation(rule, "server " + id() + " " + what);
    }
}
