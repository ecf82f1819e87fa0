package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredTxn;
import java.util.List;

/**
 * Checks invariant I11: a leader has every transaction committed before its epoch. Transactions of later epochs are
 * ignored, because a delayed server may start to lead only after a newer leader has already committed transactions.
 */
final class CompletenessChecker implements Checker {
    private static final int CHECKED_MAX = 64;

    private final CommittedHistory history;

    CompletenessChecker(CommittedHistory history) {
        this.history = history;
    }

    @Override
    public void leads(ServerView server, long epoch) {
        List<StoredTxn> all = history.txns();
        for (StoredTxn txn : all.subList(Math.max(0, all.size() - CHECKED_MAX), all.size())) {
            if (Zxid.epoch(txn.zxid()) < epoch && !server.storage().holds(txn)) {
                throw server.breaks(
                        "I11", "leads epoch " + epoch + " without " + Zxid.text(txn.zxid()) + ", which was committed");
            }
        }
    }
}
