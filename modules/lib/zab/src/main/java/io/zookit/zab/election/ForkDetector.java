package io.zookit.zab.election;

import io.zookit.model.Zxid;
import io.zookit.wire.Branches;
import io.zookit.wire.EpochIds;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.LocalLog;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.tracker.PeerHistories;
import io.zookit.zab.vote.ReceivedVote;
import io.zookit.zab.vote.VoteFlag;
import java.util.Optional;

/**
 * Compares this server's history with the {@link EpochIds} and {@link Branches} in a voter's own notification. A <em>rival</em>
 * transaction is one that has the same zxid as a different one here, as after a restore or a standalone run. Every result rests on
 * positive proof: a voter that reports nothing, such as Apache ZooKeeper, meets no objection.
 */
public final class ForkDetector {
    private final LocalStorage storage;
    private final LocalLog log;
    private final PeerHistories peers;

    ForkDetector(LocalStorage storage, PeerHistories peers) {
        this.storage = storage;
        this.log = storage.log();
        this.peers = peers;
    }

    /** Returns why this server would lose committed transactions under a voter's leadership, if there is a reason. */
    public Optional<String> objection(long serverId) {
        ReceivedVote vote = peers.lastVoteOf(serverId);
        if (vote == null) {
            return Optional.empty();
        }
        // The snapshot of a standalone run without writes raises the floor, but that run need not be kept.
        long lastKept = storage.fork().branches().beforeRunsWithoutWrites(log.lastZxid());
        long floor = Math.min(storage.floor().zxid(), lastKept);
        if (log.epochIds().isSkippedBy(vote.text().epochIds(), floor)) {
            return Optional.of(
                    "server " + serverId + " has continued without the committed transaction " + Zxid.text(floor));
        }
        // The floor is saved late. Where a quorum has repeated an epoch, or none has adopted a run, the whole log may
        // be committed.
        long repeated = log.epochIds().firstRivalZxid(vote.text().epochIds());
        if (repeated <= (log.firstWriteZxid() == FirstWrite.NO_ZXID ? floor : log.lastZxid())) {
            return Optional.of("server " + serverId + " has other transactions in epoch " + Zxid.epoch(repeated));
        }
        long run = firstRivalRunZxid(serverId);
        if (run <= (vote.peerEpoch() > Zxid.epoch(run) ? floor : lastKept)) {
            return Optional.of(
                    "server " + serverId + " has run standalone, and lacks the transaction " + Zxid.text(run));
        }
        return Optional.empty();
    }

    /** Returns the first zxid at which a voter is proven to have a rival transaction, or {@link EpochIds#NO_ZXID}. */
    public long firstRivalZxid(long serverId) {
        return Math.min(log.epochIds().firstRivalZxid(peers.epochIdsOf(serverId)), firstRivalRunZxid(serverId));
    }

    /** Considers only the last epoch of the log, because the ids cover the earlier ones. */
    private long firstRivalRunZxid(long serverId) {
        Branches theirs = peers.branchesOf(serverId);
        for (Branches.Branch run : theirs.all()) {
            if (Zxid.epoch(run.firstZxid()) == Zxid.epoch(log.lastZxid()) && isRival(run, theirs)) {
                return run.firstZxid();
            }
        }
        return EpochIds.NO_ZXID;
    }

    /** Starts the reads that the comparison with a notification needs. Returns whether they have completed. */
    public boolean prepareComparison(ReceivedVote vote) {
        Branches theirs = vote.text().branches();
        return log.prepareComparison(theirs.all().stream()
                .filter(run -> !storage.fork().branches().agreeAt(run.firstZxid(), theirs))
                .toList());
    }

    /** Returns what this server's log proves about a voter's standalone runs. Only this side can prove that. */
    Optional<VoteFlag> compareRuns(long serverId) {
        Branches theirs = peers.branchesOf(serverId);
        Optional<Branches.Branch> lastWithWrites =
                theirs.all().stream().filter(Branches.Branch::hasWrites).reduce((earlier, later) -> later);
        if (lastWithWrites.filter(run -> isRival(run, theirs)).isPresent()) {
            return Optional.of(VoteFlag.LACKS_RUN);
        }
        return theirs.at(log.lastZxid()).filter(log::confirms).map(run -> VoteFlag.HAS_RUN);
    }

    /** A missing branch proves nothing, because a copy of the log files has the transactions without it. */
    private boolean isRival(Branches.Branch run, Branches theirs) {
        return !storage.fork().branches().agreeAt(run.firstZxid(), theirs) && log.contradicts(run);
    }
}
