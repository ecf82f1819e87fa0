package io.zookit.simulator.check;

import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.JuteReader;
import io.zookit.wire.LoggedTxn;
import io.zookit.wire.TxnCodec;
import io.zookit.zab.Membership;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** All rules about servers. The world tells them its facts here, and hears a {@link Violation} when a rule is broken. */
public final class Checkers {
    private final CommittedHistory history = new CommittedHistory();
    private final ReferenceTree reference = new ReferenceTree();
    private final ChangesChecker changes = new ChangesChecker(reference);
    private final ExpiryChecker expiry = new ExpiryChecker();
    private final LeaseChecker leases;
    private final MembersInForce members;
    private final List<Checker> all;
    private boolean suspended;

    /**
     * Rules for an ensemble.
     *
     * @param servers all servers, those that are down included; they may come later
     * @param first the members in the beginning
     * @param serversMax how many there will be
     * @param logIdleMillisMax how long a leader's log may stand still
     * @param unreadBytesMax what the clients of a server may leave unread
     * @param nowMicros the true time
     */
    public Checkers(
            List<? extends ServerView> servers,
            Membership first,
            int serversMax,
            long logIdleMillisMax,
            long unreadBytesMax,
            LongSupplier nowMicros) {
        leases = new LeaseChecker(nowMicros);
        members = new MembersInForce(first);
        all = List.of(
                new LeadershipChecker(),
                new PromiseChecker(),
                new ContiguityChecker(history),
                new QuorumChecker(servers, members),
                new RemovedLeaderChecker(members),
                new SynchronisationChecker(),
                new TruncationChecker(),
                new CommitFloorChecker(),
                new CompletenessChecker(history),
                new EphemeralChecker(),
                new AclChecker(),
                new DamageChecker(),
                new MessageChecker(),
                new PrimaryOrderChecker(),
                new StuckLogChecker(logIdleMillisMax),
                new UnseatedChecker(),
                new ResourceChecker(serversMax),
                new UnreadChecker(unreadBytesMax),
                changes,
                leases,
                expiry);
    }

    /** A fact for all rules. */
    public void tell(Consumer<Checker> fact) {
        if (suspended) {
            return;
        }
        for (Checker checker : all) {
            fact.accept(checker);
        }
    }

    /** Turns all rules off, because they assume one history and a second one is about to start. {@link #reference} keeps its state. */
    public void suspend() {
        suspended = true;
    }

    /** Returns the checker of session leases. */
    public LeaseChecker leases() {
        return leases;
    }

    /** What all servers have applied. */
    public CommittedHistory history() {
        return history;
    }

    /** What a client hears that follows all changes. */
    public ChangesChecker changes() {
        return changes;
    }

    /** The members there are by it. */
    public MembersInForce members() {
        return members;
    }

    /** What that means. */
    public ReferenceTree reference() {
        return reference;
    }

    /** A server begins to lead. Those who have nothing may elect each other once a majority has lost its data: no rule is about them. */
    public void leads(ServerView server, long epoch, long trueMicros) {
        if (server.isMajorityLost() && server.storage().lastZxid() == 0) {
            return;
        }
        expiry.now(trueMicros);
        tell(checker -> checker.leads(server, epoch));
    }

    /**
     * A server has applied a transaction.
     *
     * @param previousZxid what its state held before
     * @param digest of its state now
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
        tell(checker -> checker.applied(server, txn, logged, digest, isNew));
        if (isNew) {
            members.committed(txn);
        }
    }

    /**
     * A server's state is that of a snapshot now.
     *
     * @param zxid of the snapshot
     * @param digest of the state
     */
    public void loaded(ServerView server, long zxid, long digest) {
        if (suspended) {
            return;
        }
        history.checkLoaded(server, zxid, digest);
        tell(checker -> checker.loaded(server, zxid));
    }
}
