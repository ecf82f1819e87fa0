package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.LoggedTxn;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks invariant I11b, the primary order properties of ZAB. Integrity: every delivered transaction was proposed, byte
 * for byte, by the leader of its epoch. Local primary order: transactions are delivered in that leader's order, without
 * omissions. Global primary order: they are delivered after all committed transactions of earlier epochs. Primary
 * integrity: a leader has those earlier transactions before its first proposal.
 */
final class PrimaryOrderChecker implements Checker {
    private final Map<Long, byte[]> proposed = new HashMap<>();
    /** The last zxid of the history with which each epoch's leader started. */
    private final TreeMap<Long, Long> beginnings = new TreeMap<>();

    private long delivered;

    @Override
    public void leads(ServerView server, long epoch) {
        beginnings.put(epoch, server.storage().lastZxid());
    }

    @Override
    public void proposes(ServerView server, StoredTxn txn) {
        proposed.put(txn.zxid(), txn.record());
    }

    @Override
    public void applied(ServerView server, StoredTxn txn, LoggedTxn logged, long digest, boolean isNew) {
        if (!isNew) {
            return;
        }
        String who = "server " + server.id() + " delivers " + Zxid.text(txn.zxid());
        if (!Arrays.equals(proposed.get(txn.zxid()), txn.record())) {
            throw new Violation("I11b", who + ", which no leader has proposed like that");
        }
        if (!Zxid.follows(txn.zxid(), delivered)) {
            throw new Violation("I11b", who + " after " + Zxid.text(delivered));
        }
        delivered = txn.zxid();
        beginnings.tailMap(Zxid.epoch(txn.zxid()), false).forEach((epoch, end) -> {
            if (end < txn.zxid()) {
                throw new Violation(
                        "I11b", who + ", and the leader of epoch " + epoch + " has begun after " + Zxid.text(end));
            }
        });
    }
}
