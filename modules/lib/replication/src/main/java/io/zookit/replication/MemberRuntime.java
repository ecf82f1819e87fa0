package io.zookit.replication;

import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The event loop, the connections and the configuration files of an {@link EnsembleMember}. In the plugin, {@code
 * SocketRuntime} implements them with threads and sockets. The simulator derives them from a seed.
 */
public interface MemberRuntime {
    MemberLinks links();

    MemberLinks.Votes votes();

    /** Starts the event loop and accepts connections, once the member has loaded its state. No event runs before that. */
    void start();

    /** Queues an event. Events run one at a time, in the order of their submission. Thread-safe. */
    void submit(Runnable event);

    /** Like {@link #submit}, for the state thread. The event may wait for the next {@link #requestsEnded}. */
    void submitRequest(Runnable event);

    /** Called on the state thread after each of its cycles. */
    void requestsEnded();

    /**
     * Like {@link #submit}, for the log thread.
     *
     * @param mayRunHere evaluated on the event loop; whether the log thread may run the event itself
     */
    void submitFromLog(Runnable event, BooleanSupplier mayRunHere);

    /** Called on the event loop when a new membership becomes active. */
    void membershipChanged(Membership before, Membership next);

    /**
     * Called when a membership that is not in the configuration has been stored with the data, so that the configuration can be updated.
     * Runs on the log thread, or before that thread starts.
     */
    void membershipStored(Membership members);

    /** See {@link io.zookit.spi.consensus.Consensus#joinProblems}. */
    List<String> joinProblems();

    /** Returns whether the connections admit only servers with a certificate or a SASL login. */
    boolean authenticatesPeers();

    /** Returns an unpredictable word. */
    String newNonce();

    /** Stops the event loop and closes the connections. Idempotent. */
    void close();
}
