package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.LoggedTxn;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks invariant I5: a committed transaction is durable in the logs of a quorum of voters. Stopped servers count
 * toward the quorum. A server that was wiped after logging the transaction also counts, because a wiped server does not
 * vote. A reconfiguration needs quorums of both the old and the new membership.
 */
final class QuorumChecker implements Checker {
    private final List<? extends ServerView> servers;
    private final CommittedMemberships members;

    QuorumChecker(List<? extends ServerView> servers, CommittedMemberships members) {
        this.servers = servers;
        this.members = members;
    }

    @Override
    public void applied(ServerView server, StoredTxn txn, LoggedTxn logged, long digest, boolean isNew) {
        if (isNew) {
            requireQuorum(members.now(), server, txn);
            Membership next = CommittedMemberships.in(txn);
            if (next != null) {
                requireQuorum(next, server, txn);
            }
        }
    }

    private void requireQuorum(Membership of, ServerView server, StoredTxn txn) {
        Set<Long> holders = new TreeSet<>();
        for (ServerView other : servers) {
            StoredDataView storage = other.storage();
            boolean holds = storage.isDurable(txn.zxid()) && storage.holds(txn);
            if (of.isVoter(other.id()) && (holds || other.hasHeld(txn))) {
                holders.add(other.id());
            }
        }
        if (!of.quorum().contains(holders)) {
            throw new Violation(
                    "I5",
                    Zxid.text(txn.zxid()) + " counts with server " + server.id() + ", but only " + holders + " of "
                            + of.voters() + " have it for certain");
        }
    }
}
