package io.zookit.simulator.check;

import io.zookit.model.Zxid;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.QuorumMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks invariant I7: a server acknowledges NEWLEADER only when the epoch's initial history is durable. Checks
 * invariant I8: the new epoch number is also durable before that acknowledgment, and is never saved before the initial
 * history.
 *
 * <p>The <em>initial history</em> of an epoch consists of the transactions that its leader holds when the epoch starts.
 * A <em>wipe</em> erases all data of a server.
 */
final class SynchronizationChecker implements Checker {
    /** For each epoch, the last transaction of its initial history. The record is empty if that history is empty. */
    private final Map<Long, StoredTxn> beginnings = new HashMap<>();

    /** The server that started each epoch. Removed once that server leads. */
    private final Map<Long, Long> beginners = new HashMap<>();

    /** The last epoch that each server offered to its followers. Removed when it follows another server. */
    private final Map<Long, Long> offered = new HashMap<>();

    private boolean wasWiped;
    private final Set<Long> discarded = new HashSet<>();

    /** The servers whose discard has not been reported yet. A save that precedes it is reported after the log is gone. */
    private final Set<Long> discarding = new HashSet<>();

    /** The epoch that each server saved last. */
    private final Map<Long, Long> entered = new HashMap<>();

    /**
     * Returns whether the server is empty after a majority has lost its data. Such a server is exempt from the checks,
     * because other empty servers may have given it an epoch number that was already used.
     */
    private boolean hasForgotten(ServerView server) {
        return server.isMajorityLost() && server.storage().lastZxid() == 0;
    }

    @Override
    public void sends(ServerView server, long link, QuorumMessage message) {
        if (hasForgotten(server)) {
            return;
        }
        if (message instanceof QuorumMessage.LeaderInfo leaderInfo) {
            offered.put(server.id(), leaderInfo.epoch());
        } else if (message instanceof QuorumMessage.FollowerInfo) {
            offered.remove(server.id());
        } else if (message instanceof QuorumMessage.NewLeader newLeader) {
            begins(server, newLeader.epoch());
        } else if (message instanceof QuorumMessage.Ack ack && ack.zxid() != 0 && Zxid.counter(ack.zxid()) == 0) {
            answers(server, Zxid.epoch(ack.zxid()));
        }
    }

    /**
     * Records the initial history of an epoch. After a wipe, another server may start the same epoch again if the epoch
     * never had a leader. The reason is that a wiped server has lost its accepted epoch, and helps to elect a server
     * with data if the other servers are not a quorum.
     */
    private void begins(ServerView server, long epoch) {
        Long beginner = beginners.get(epoch);
        if (!beginnings.containsKey(epoch) || (wasWiped && beginner != null && beginner != server.id())) {
            beginners.put(epoch, server.id());
            beginnings.put(epoch, last(server.storage()));
        }
    }

    @Override
    public void wiped(ServerView server) {
        wasWiped = true;
    }

    @Override
    public void givesUpAfter(ServerView server, long zxid) {
        if (zxid == 0) {
            discarded.add(server.id());
            discarding.add(server.id());
        }
    }

    @Override
    public void started(ServerView server) {
        discarding.remove(server.id());
    }

    @Override
    public void truncated(ServerView server, long zxid) {
        discarding.remove(server.id());
    }

    @Override
    public void leads(ServerView server, long epoch) {
        begins(server, epoch);
        beginners.remove(epoch);
    }

    private static StoredTxn last(StoredDataView storage) {
        List<StoredTxn> txns = storage.txns();
        long zxid = storage.lastZxid();
        StoredTxn newest = txns.isEmpty() ? null : txns.get(txns.size() - 1);
        return newest != null && newest.zxid() == zxid ? newest : new StoredTxn(zxid, new byte[0]);
    }

    private void answers(ServerView server, long epoch) {
        long durable = server.durableEpochs().current();
        if (durable < epoch) {
            throw server.breaks(
                    "I8",
                    "answers the leader of epoch " + epoch + ", and a loss of power would leave it in epoch "
                            + durable);
        }
        check("I7", "answers the leader of epoch " + epoch, server, epoch);
    }

    @Override
    public void epochsSaved(ServerView server, long current) {
        // Check only when the current epoch changes. The epochs are also saved when the server accepts a later epoch,
        // and by then a later leader may have truncated the current epoch's history.
        Long before = entered.put(server.id(), current);
        boolean isNew = before == null || before != current;
        // Before the save is reported, the server may have discarded a history without writes, which keeps the epochs.
        boolean hasDiscarded = isNew
                && (server.storage().isUnsynced() || discarding.contains(server.id()))
                && server.storage().lastZxid() == 0
                && discarded.contains(server.id());
        if (isNew
                && !hasDiscarded
                && !hasForgotten(server)
                && server.durableEpochs().current() == current) {
            // The leader of an epoch saves the epoch before sending NEWLEADER.
            Long own = offered.get(server.id());
            if (own != null && own == current) {
                begins(server, current);
                Long beginner = beginners.get(current);
                if (wasWiped && (beginner == null || beginner != server.id())) {
                    // After a wipe, this server has reused an epoch that already had a leader. It will not become the
                    // leader of that epoch, so skip the check.
                    return;
                }
            }
            check("I8", "has epoch " + current, server, current);
        }
    }

    private void check(String rule, String what, ServerView server, long epoch) {
        StoredTxn last = beginnings.get(epoch);
        if (last == null || last.zxid() == 0) {
            return;
        }
        boolean there = server.storage().isDurable(last.zxid())
                && (last.record().length == 0 || server.storage().holds(last));
        if (!there) {
            throw server.breaks(
                    rule, what + " without " + Zxid.text(last.zxid()) + ", the last transaction the epoch began with");
        }
    }
}
