package io.zookit.spi.consensus;

import java.util.List;
import java.util.function.Consumer;

/**
 * The consensus of several servers: what a {@link Consensus} offers beyond ordering the writes of this server alone. Its replica is an
 * {@link EnsembleReplica}.
 *
 * <p>The order of one transaction, on every server: {@link Replica#log} → {@link #logged} → {@link Replica#committed}. Where this
 * server leads, {@link #propose} comes first; elsewhere a client's write goes away with {@link #forward} and comes back as a
 * transaction with the same session and cxid.
 *
 * <p>Nothing here blocks or fails; what does not fit the role any more is dropped, and {@link Replica#roleChanged} tells why. Any
 * thread, unless a method says otherwise.
 */
public interface EnsembleConsensus extends Consensus {
    /**
     * Begins.
     *
     * @param replica an {@link EnsembleReplica}
     * @throws IllegalStateException when the replica is one of a server that runs alone
     */
    @Override
    void start(Replica replica, long lastZxid);

    /** While following or observing: hands a client's request to the leader, a sync too. Called in the order of the requests. */
    void forward(ForwardedRequest request);

    /** While leading: a client of this server wants to read what every earlier write left. {@link EnsembleReplica#synced} follows. */
    void sync();

    /** While leading: a learner's client wants the same; the learner is told. */
    void syncFor(long learner);

    /** While following or observing: asks whether a session may go on here. {@link EnsembleReplica#revalidated} follows. */
    void revalidate(long sessionId, int timeoutMillis);

    /** While leading: the answer to {@link EnsembleReplica#revalidate}. */
    void revalidated(long learner, long sessionId, boolean valid);

    /** While following or observing: a session showed itself, or was opened; the leader hears of it. */
    void touched(long sessionId, int timeoutMillis);

    /**
     * While following or observing: requests that the leader restart the timeout of these sessions. The leader's replica receives
     * {@link EnsembleReplica#leasesRequested}, and {@link EnsembleReplica#leasesRenewed} follows here.
     *
     * @throws UnsupportedOperationException by default; called only after {@link EnsembleReplica#sessionFencingEnabled}
     */
    default void renewLeases(List<TouchedSession> sessions) {
        throw new UnsupportedOperationException("This consensus does not support session leases");
    }

    /**
     * While leading: the response to {@link EnsembleReplica#leasesRequested}. The consensus delivers it to the learner once a quorum has confirmed,
     * after this call, that this server still leads. It does not wait for the log.
     *
     * @param refused the ids of the sessions that were not renewed
     * @throws UnsupportedOperationException by default; called only after {@link EnsembleReplica#sessionFencingEnabled}
     */
    default void confirmLeasesFor(long learner, List<Long> refused) {
        throw new UnsupportedOperationException("This consensus does not support session leases");
    }

    /**
     * While leading: like {@link #confirmLeasesFor}, for the clients of this server. {@link EnsembleReplica#leasesRenewed} follows here.
     *
     * @throws UnsupportedOperationException by default; called only after {@link EnsembleReplica#sessionFencingEnabled}
     */
    default void confirmLeases(List<Long> refused) {
        throw new UnsupportedOperationException("This consensus does not support session leases");
    }

    /**
     * While leading: what a client's request for other members comes to. What is proposable is written down as a transaction of the type
     * reconfig that sets the data of {@code /zookeeper/config} to the answer's text, its version to -1, and is given to {@link #propose}
     * like any other, before the next question: the consensus knows it by its type. It counts from its commit, and
     * {@link EnsembleReplica#membershipChanged} follows on every server.
     *
     * <p>Everything about a request is checked here but whether this client may: that is asked after it.
     *
     * @param request what is asked for
     * @param zxid of the transaction that will carry it; the version of the ensemble to be
     */
    MembershipAnswer changeMembers(MembershipRequest request, long zxid);

    /**
     * Tells where the ensemble stands, for people and monitoring. Nothing is told any more when the consensus has ended.
     *
     * @param taker called once, soon, by a thread of the consensus; does not block
     */
    void facts(Consumer<EnsembleFacts> taker);

    /**
     * Tells of the observers that follow this server, as {@link #facts} does of the ensemble. None are told of unless a consensus says otherwise.
     *
     * @param reset whether what was counted for each of them begins anew, after it was told
     */
    default void observers(boolean reset, Consumer<List<ObserverFacts>> taker) {
        taker.accept(List.of());
    }

    /** The answer to {@link EnsembleReplica#reload}: the state is the one of the newest snapshot and the log after it. */
    void stateReloaded();

    /** A snapshot has been completed: learners may be waiting for one. */
    void snapshotTaken();

    /**
     * A round of the replica is over, in which it may have called {@link #propose}, {@link #forward}, {@link #sync}, {@link #syncFor},
     * {@link #revalidate}, {@link #revalidated}, {@link #touched} or a method for leases. What that has left to the consensus can be done on this thread, so that none has
     * to be woken for it. The replica may be called meanwhile, {@link Replica#roleChanged} included.
     *
     * <p>A replica that calls this does so after each of its rounds, and makes those calls in no other place. For one that never does, the consensus
     * wakes a thread of its own.
     */
    default void roundEnded() {}
}
