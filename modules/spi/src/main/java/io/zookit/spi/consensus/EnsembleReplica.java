package io.zookit.spi.consensus;

import io.zookit.spi.storage.Storage;
import java.util.List;

/**
 * What the consensus of several servers may ask of the server around it, beyond a {@link Replica}. The consensus calls it on one thread
 * at a time, in an order that matters, and nothing here may wait for the consensus. {@link #log} may wait for room in the log, and
 * {@link #roleChanged} until the role has ended here and no snapshot is being written; nothing else waits.
 *
 * <p>In every role {@link #log} is called by the consensus itself, not from within {@link Consensus#propose}. A transaction of another
 * server is seen by this server for the first time there, and the replica keeps it until it is committed.
 *
 * <p>{@link #roleChanged}: LOOKING means that nothing more is proposed or asked for, and that no snapshot is being written any more when the
 * method returns, nor begun until another role comes: the storage's snapshots and log may be replaced meanwhile. Another role means that
 * the state is that of the last {@link #committed}, and that {@link #log} was given all that earlier leaders have decided: serve. A write that
 * is not there is asked for again.
 */
public interface EnsembleReplica extends Replica {
    /** The open storage. The consensus reads it, keeps its epochs in it, and changes log and snapshots as {@link #afterLog} says. */
    Storage storage();

    /**
     * Whether {@link #log} and {@link #afterLog} would take something without a wait. A consensus that asks can go on with everything else while
     * the disk hangs.
     */
    default boolean hasLogRoom() {
        return true;
    }

    /**
     * Runs work on the log thread: after everything given to {@link #log} before is durable and {@link Consensus#logged} has said so,
     * and before anything given later is appended. The work may change the log.
     *
     * @param work catches its own failures
     */
    void afterLog(Runnable work);

    /**
     * Throws the state away and builds it anew from the newest snapshot and the log; nothing is in flight.
     * {@link EnsembleConsensus#stateReloaded} follows. A state that cannot be built stops the server.
     */
    void reload();

    /**
     * A learner needs a snapshot and there is none that is new enough: takes one, of committed transactions only.
     * {@link EnsembleConsensus#snapshotTaken} follows; nothing does when the role changes first.
     *
     * @param atLeastZxid the state may not be older
     */
    void takeSnapshot(long atLeastZxid);

    /**
     * While leading: a learner's client wants something. To be handled in the order of arrival, each one that is no sync with exactly
     * one transaction of the same session and cxid, rejected ones included; a sync with {@link EnsembleConsensus#syncFor}.
     *
     * @param learner names the learner's link
     */
    void requested(long learner, ForwardedRequest request);

    /** The oldest open sync, of {@link EnsembleConsensus#sync} or forwarded, is done: what came before it has been committed here. */
    void synced();

    /** While leading: a learner's clients showed themselves. */
    void touched(long learner, List<TouchedSession> sessions);

    /** While leading: a learner asks whether a session may go on there. {@link EnsembleConsensus#revalidated} is the answer. */
    void revalidate(long learner, long sessionId, int timeoutMillis);

    /** The leader's answer to {@link EnsembleConsensus#revalidate}. */
    void revalidated(long sessionId, boolean valid);

    /**
     * Enables session fencing for the next role; called directly before {@link #roleChanged}. The consensus guarantees that the leader's replica
     * receives this call too, and that it implements {@link EnsembleConsensus#renewLeases} and the two methods that confirm leases.
     *
     * <p>With fencing, the replicas log every session move as a transaction and respond to a client only while its session holds a lease. Without
     * it, they use {@link EnsembleConsensus#revalidate} and {@link EnsembleConsensus#touched}, and close client connections at every election.
     *
     * @param previousEpoch no epoch after this one and before the new one has committed a transaction
     */
    default void sessionFencingEnabled(long previousEpoch) {}

    /** While leading: a learner has called {@link EnsembleConsensus#renewLeases}. {@link EnsembleConsensus#confirmLeasesFor} is the response. */
    default void leasesRequested(long learner, List<TouchedSession> sessions) {}

    /**
     * Completes the oldest pending call of {@link EnsembleConsensus#renewLeases} or {@link EnsembleConsensus#confirmLeases}.
     *
     * @param refused the ids of the sessions that were not renewed
     */
    default void leasesRenewed(List<Long> refused) {}

    /**
     * The members this server goes by: once before the first role, and whenever they are others. The data of {@code /zookeeper/config},
     * which every server keeps for itself: {@code mzxid} is the version, the version of the data -1. When the change was a transaction of
     * this history, {@link #log} of it came first, and applying it has the same effect: clients see the members from there.
     *
     * @param text the standard text: {@code server.N} lines, groups, weights and version (the last line, in hexadecimal)
     */
    void membershipChanged(String text);

    /**
     * The members say that this server's clients are to connect elsewhere than before. Clients that are connected stay.
     *
     * @param address where, {@code host:port}; an IPv6 host stands in brackets
     */
    default void clientAddressChanged(String address) {}

    /**
     * The consensus has measured something that the server cannot see, for monitoring.
     *
     * @param metric a name of ZooKeeper's: {@code election_time}; one that the server does not know is left out
     * @param key what it is about, such as the number of a server; empty for a metric without a key
     * @param value not negative; 1 for something that is only counted
     */
    default void measured(String metric, String key, long value) {}

    /**
     * A round of the consensus is over: the calling thread has sent what there was to send, and other threads wait for nothing that it holds. What
     * the calls before have left to the replica can be done on this thread, so that none has to be woken for it.
     *
     * <p>A consensus that calls this does so after each of its rounds. For one that never does, the replica wakes a thread of its own.
     */
    default void roundEnded() {}

    /** The consensus has ended for good and takes part in nothing any more: the server should stop. */
    void stopped(String reason);
}
