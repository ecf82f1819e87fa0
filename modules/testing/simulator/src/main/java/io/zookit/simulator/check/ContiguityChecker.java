package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.QuorumMessage;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks invariant I4: no sequence of transactions has a gap. This covers logs, the transactions that a leader sends to
 * a learner, and the log recovered at startup when older files precede a leader's snapshot.
 */
final class ContiguityChecker implements Checker {
    private final CommittedHistory history;
    private final Map<LinkEnd, Long> sent = new HashMap<>();

    ContiguityChecker(CommittedHistory history) {
        this.history = history;
    }

    @Override
    public void started(ServerView server) {
        long previous = 0;
        for (StoredTxn txn : server.storage().txns()) {
            // Servers without data may reuse a zxid.
            if (previous != 0 && !server.isMajorityLost() && !history.follows(txn.zxid(), previous)) {
                throw server.breaks(
                        "I4",
                        "starts with a history that goes from " + Zxid.text(previous) + " to " + Zxid.text(txn.zxid()));
            }
            previous = txn.zxid();
        }
    }

    @Override
    public void appended(ServerView server, long previousZxid, long zxid) {
        check(server, "logs", previousZxid, zxid);
    }

    @Override
    public void sends(ServerView server, long link, QuorumMessage message) {
        if (message instanceof QuorumMessage.Proposal proposal) {
            Long before = sent.put(LinkEnd.of(server, link), proposal.zxid());
            if (before != null) {
                check(server, "sends", before, proposal.zxid());
            }
        } else if (message instanceof QuorumMessage.Trunc || message instanceof QuorumMessage.Snap) {
            sent.remove(LinkEnd.of(server, link));
        }
    }

    private static void check(ServerView server, String does, long previous, long next) {
        if (!Zxid.follows(next, previous)) {
            throw server.breaks("I4", does + " " + Zxid.text(next) + " after " + Zxid.text(previous));
        }
    }
}
