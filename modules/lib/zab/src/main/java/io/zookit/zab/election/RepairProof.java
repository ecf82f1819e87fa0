package io.zookit.zab.election;

import io.zookit.model.Zxid;
import io.zookit.wire.EpochIds;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.storage.StoredState;
import io.zookit.zab.tracker.MembershipTracker;
import io.zookit.zab.tracker.PeerHistories;
import io.zookit.zab.vote.ReceivedVote;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether a leader continues the history of a server that cannot trust its data. Only then may that data be set aside.
 * A quorum alone proves nothing, because the other servers may have started empty or from an older copy.
 */
public final class RepairProof {
    private final LocalStorage storage;
    private final MembershipTracker members;
    private final PeerHistories peers;

    /** What the untrusted history is known to have committed, or 0. The storage of a waiting server is empty. */
    private long committedZxid;

    private long origin;
    private EpochIds epochIds;

    RepairProof(LocalStorage storage, MembershipTracker members, PeerHistories peers, StoredState stored) {
        this.storage = storage;
        this.members = members;
        this.peers = peers;
        this.committedZxid = Math.max(0, stored.committedZxid());
        this.origin = stored.origin();
        this.epochIds = stored.epochIds();
    }

    /** Records the current history, which is about to be distrusted. */
    public void recordHistory() {
        committedZxid = storage.floor().zxid();
        origin = storage.floor().origin();
        epochIds = storage.log().epochIds();
    }

    /**
     * Returns why a leader or candidate may not continue the history, if there is a reason.
     *
     * @param vote its own notification, with the zxid that it was elected with
     * @param supporters it and the servers that support it. They report the origin if it runs Apache ZooKeeper
     */
    Optional<String> doubt(ReceivedVote vote, List<Long> supporters) {
        if (committedZxid == 0) {
            return Optional.empty();
        }
        String leader = "server " + vote.leader();
        List<Long> origins = (peers.hasCommitted(vote.leader()) ? List.of(vote.leader()) : supporters)
                .stream().filter(peers::hasCommitted).map(peers::originOf).toList();
        // Members that start empty always know their origin. An unknown one is that of data from Apache ZooKeeper.
        if (origins.stream().anyMatch(theirs -> theirs != origin && theirs != HistoryOrigin.UNKNOWN)) {
            return Optional.of(
                    origin == HistoryOrigin.UNKNOWN
                            ? "no record shows that " + leader + " has the same history"
                            : leader + " has another history");
        }
        // A shadow never has the only copy.
        if (origins.isEmpty() && !vote.hasTransactions() && !members.selfIsShadow()) {
            return Optional.of(leader + " was elected without data");
        }
        long repeated = epochIds.firstRivalZxid(vote.text().epochIds());
        if (repeated != EpochIds.NO_ZXID) {
            return Optional.of(leader + " has other transactions in epoch " + Zxid.epoch(repeated));
        }
        return includesCommitted(vote)
                ? Optional.empty()
                : Optional.of(leader + " lacks the committed transaction " + Zxid.text(committedZxid));
    }

    private boolean includesCommitted(ReceivedVote vote) {
        long epoch = Zxid.epoch(committedZxid);
        boolean leadsThatEpoch = vote.peerEpoch() == epoch && vote.zxid() <= Zxid.of(epoch, 0);
        // A zxid with counter 0 marks the start of an epoch, and is in no log.
        boolean hasEnteredThatEpoch = Zxid.counter(committedZxid) == 0 && vote.peerEpoch() >= epoch;
        boolean reaches = vote.zxid() >= committedZxid || leadsThatEpoch || hasEnteredThatEpoch;
        return committedZxid == StoredState.SOME_COMMIT
                || (reaches && !epochIds.isSkippedBy(vote.text().epochIds(), committedZxid));
    }
}
