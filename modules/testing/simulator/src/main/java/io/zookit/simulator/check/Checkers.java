package io.zookit.simulator.check;

import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import io.zookit.zab.membership.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Dispatches simulation events to all server checkers, which throw a {@link Violation} if an invariant is broken. */
public final class Checkers {
    private final CommittedHistory history = new CommittedHistory();
    private final ReferenceTree reference;
    private final ChangesChecker changes;
    private final ExpiryChecker expiry = new ExpiryChecker();
    private final LeaseChecker leases;
    private final CommittedMemberships members;
    private final List<Checker> all;
    private boolean suspended;

    /**
     * Creates the checkers for an ensemble.
     *
     * @param servers all servers, including stopped ones; the list may be filled later
     * @param first the initial membership
     * @param serversMax the final number of servers
     * @param unreadBytesMax the most bytes that a server's clients may leave unread
     * @param localSessions whether local sessions are enabled
     * @param nowMicros the true time
     */
    public Checkers(
            List<? extends ServerView> servers,
            Membership first,
            int serversMax,
            long unreadBytesMax,
            boolean localSessions,
            LongSupplier nowMicros) {
        reference = new ReferenceTree(localSessions);
        changes = new ChangesChecker(reference);
        leases = new LeaseChecker(nowMicros);
        members = new CommittedMemberships(first);
        all = new ArrayList<>(List.of(
                new LeadershipChecker(),
                new AcceptedEpochChecker(),
                new ContiguityChecker(history),
                new QuorumChecker(servers, members),
                new RemovedLeaderChecker(members),
                new SynchronizationChecker(),
                new TruncationChecker(),
                new CommitFloorChecker(),
                new CompletenessChecker(history),
                new EphemeralChecker(),
                new AclChecker(),
                new CorruptionChecker(),
                new MessageChecker(),
                new ApacheOrderChecker(),
                new PrimaryOrderChecker(),
                new LeaderStabilityChecker(),
                new ResourceChecker(serversMax),
                new UnreadResponsesChecker(unreadBytesMax),
                changes,
                leases,
                expiry));
    }

    /** Adds the checker of an optional scenario. Must be called before the first event. */
    public void add(Checker checker) {
        all.add(checker);
    }

    /** Passes an event to all checkers. */
    public void dispatch(Consumer<Checker> fact) {
        if (suspended) {
            return;
        }
        for (Checker checker : all) {
            fact.accept(checker);
        }
    }

    /**
     * Turns all rules off, because the rules assume a single transaction history and a second history is about to
     * start. {@link #reference} keeps its state.
     */
    public void suspend() {
        suspended = true;
    }

    /** Returns the checker of session leases. */
    public LeaseChecker leases() {
        return leases;
    }

    /** Returns the committed history. */
    public CommittedHistory history() {
        return history;
    }

    /** Returns the checker of the change stream. */
    public ChangesChecker changes() {
        return changes;
    }

    /** Returns the memberships defined by the committed history. */
    public CommittedMemberships members() {
        return members;
    }

    /** Returns the tree defined by the committed history. */
    public ReferenceTree reference() {
        return reference;
    }

    /**
     * Reports a new leader. After a majority has lost its data, empty servers may elect each other; such leaders are
     * not checked.
     */
    public void leads(ServerView server, long epoch, long trueMicros) {
        if (server.isMajorityLost() && server.storage().lastZxid() == 0) {
            return;
        }
        expiry.now(trueMicros);
        dispatch(checker -> checker.leads(server, epoch));
    }

    /**
     * Reports that a server has applied a transaction.
     *
     * @param previousZxid the last zxid that it had applied before
     * @param digest the digest of its resulting state
     */
    public void applied(ServerView server, long previousZxid, StoredTxn txn, long digest) {
        if (suspended) {
            return;
        }
        LoggedTxn logged = TxnCodec.read(JuteReader.of(txn.record()));
        boolean isNew = history.add(server, previousZxid, txn, digest);
        if (isNew) {
            reference.apply(logged);
        }
        dispatch(checker -> checker.applied(server, txn, logged, digest, isNew));
        if (isNew) {
            members.committed(txn);
        }
    }

    /**
     * Reports that a server has loaded a snapshot.
     *
     * @param zxid the zxid of the snapshot
     * @param digest the digest of the state
     */
    public void loaded(ServerView server, long zxid, long digest) {
        if (suspended) {
            return;
        }
        history.checkLoaded(server, zxid, digest);
        dispatch(checker -> checker.loaded(server, zxid));
    }
}
