package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredTxn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The sequence of committed transactions. The first server to apply a transaction adds it to the sequence. This class
 * checks that all servers apply the same transactions in the same order (invariant I3), and reach the same state after
 * each transaction (invariant I13).
 */
public final class CommittedHistory {
    private final List<StoredTxn> txns = new ArrayList<>();
    private final List<Long> digests = new ArrayList<>();
    private final Map<Long, Integer> indexes = new HashMap<>();

    private boolean comparesDigests = true;

    CommittedHistory() {}

    /** Turns off I13, for a run that makes servers diverge. */
    public void ignoreDigests() {
        comparesDigests = false;
    }

    /** Returns a view of all transactions, oldest first. */
    public List<StoredTxn> txns() {
        return txns;
    }

    /** The zxid of the newest transaction, 0 for none. */
    public long lastZxid() {
        return txns.isEmpty() ? 0 : txns.get(txns.size() - 1).zxid();
    }

    /** The digest of the state after a transaction, 0 where none is known. */
    public long digestAt(long zxid) {
        Integer index = indexes.get(zxid);
        return index == null ? 0 : digests.get(index);
    }

    /** Returns whether a transaction is committed. */
    public boolean contains(long zxid) {
        return indexes.containsKey(zxid);
    }

    /**
     * Records that a server has applied a transaction.
     *
     * @param previousZxid the last zxid that the server had applied before
     * @return whether the transaction is new to the history
     */
    boolean add(ServerView server, long previousZxid, StoredTxn txn, long digest) {
        Integer index = indexes.get(txn.zxid());
        if (index == null) {
            if (previousZxid != lastZxid()) {
                throw new Violation(
                        "I3",
                        who(server, txn) + " after " + hex(previousZxid) + ", while others went on to "
                                + hex(lastZxid()));
            }
            indexes.put(txn.zxid(), txns.size());
            txns.add(txn);
            digests.add(digest);

            return true;
        }
        long expectedPrevious = before(index);
        if (previousZxid != expectedPrevious) {
            throw new Violation(
                    "I3", who(server, txn) + " after " + hex(previousZxid) + ", others after " + hex(expectedPrevious));
        }
        if (!Arrays.equals(txns.get(index).record(), txn.record())) {
            throw new Violation("I3", who(server, txn) + " with other content than others did");
        }
        if (comparesDigests && digests.get(index) != digest) {
            throw new Violation("I13", who(server, txn) + " and has another state than others had then");
        }
        return false;
    }

    private long before(int index) {
        return index == 0 ? 0 : txns.get(index - 1).zxid();
    }

    /**
     * Returns whether {@code next} directly follows {@code previous} in the committed history. Also returns true if
     * {@code next} is not known to be committed.
     */
    boolean follows(long next, long previous) {
        Integer index = indexes.get(next);
        return index == null || before(index) == previous;
    }

    /** Checks that a snapshot has a committed zxid and holds the state at that zxid. */
    void checkLoaded(ServerView server, long zxid, long digest) {
        Integer index = indexes.get(zxid);
        if (index == null && zxid != 0) {
            throw server.breaks("I10", "has a snapshot of " + hex(zxid) + ", which never counted");
        }
        if (comparesDigests && index != null && digests.get(index) != digest) {
            throw server.breaks(
                    "I13", "has a snapshot of " + hex(zxid) + " with another state than the others had then");
        }
    }

    private static String who(ServerView server, StoredTxn txn) {
        return "server " + server.id() + " applied " + hex(txn.zxid());
    }

    static String hex(long zxid) {
        return Zxid.text(zxid);
    }
}
