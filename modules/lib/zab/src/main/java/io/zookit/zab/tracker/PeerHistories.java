package io.zookit.zab.tracker;

import io.zookit.wire.Branches;
import io.zookit.wire.EpochIds;
import io.zookit.wire.PeerState;
import io.zookit.zab.membership.VotedMembership;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.HistoryOrigin;
import io.zookit.zab.storage.LocalStorage;
import io.zookit.zab.vote.ReceivedVote;
import io.zookit.zab.vote.VoteFlag;
import io.zookit.zab.vote.VoteText;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What the other voters have reported about their transaction histories. Kept across role changes. */
public final class PeerHistories {
    /** The report of a voter that has committed data. Of a former voter, only the origin is kept. */
    private record Report(long origin, @Nullable FirstWrite firstWrite, long epoch) {}

    private static final Report NONE = new Report(HistoryOrigin.UNKNOWN, null, 0);

    private final LocalStorage storage;
    private final MembershipTracker members;
    private final Map<Long, Report> reports = new TreeMap<>();

    /** The voters whose last notification had no origin, like every notification of Apache ZooKeeper. */
    private final Set<Long> withoutOrigin = new TreeSet<>();

    /** The current epoch of the history for which each voter last voted. */
    private final Map<Long, Long> votedEpochs = new TreeMap<>();

    /** The last notification of each server for which {@link #keepsVote} holds. */
    private final Map<Long, ReceivedVote> lastVotes = new TreeMap<>();

    /** The membership version that each voter reported while it had no data. Its later votes omit that version. */
    private final Map<Long, Long> versionsWithoutData = new TreeMap<>();

    public PeerHistories(LocalStorage storage, MembershipTracker members) {
        this.storage = storage;
        this.members = members;
    }

    /** Records whether a voter's notification reports committed data and, if so, the origin of that data. */
    public void update(long serverId, ReceivedVote vote) {
        if (vote.state() == PeerState.LOOKING && members.isVoter(serverId)) {
            // A damaged server reports its accepted epoch, without a zxid.
            votedEpochs.put(serverId, vote.hasTransactions() ? vote.peerEpoch() : 0);
        }
        if (keepsVote(serverId, vote)) {
            lastVotes.put(serverId, vote);
        } else {
            lastVotes.remove(serverId);
        }
        VoteText text = vote.text();
        VotedMembership theirs = text.membership();
        if (!members.isVoter(serverId) || text.firstWrite() != null) {
            versionsWithoutData.remove(serverId);
        } else if (vote.showsNoData() && theirs != null) {
            versionsWithoutData.put(serverId, theirs.active().version());
        }
        Report earlier = reports.remove(serverId);
        withoutOrigin.remove(serverId);
        if (text.firstWrite() == null) {
            if (members.isVoter(serverId)) {
                withoutOrigin.add(serverId);
            }
        } else if (members.isVoter(serverId)) {
            reports.put(serverId, new Report(text.origin(), text.firstWrite(), vote.peerEpoch()));
        } else if (earlier != null) {
            reports.put(serverId, new Report(earlier.origin(), null, 0));
        }
    }

    /** Returns whether a notification is from a voter, or from an observer whose standalone runs only a voter can compare. */
    public boolean keepsVote(long serverId, ReceivedVote vote) {
        return members.isVoter(serverId)
                || (members.active().isObserver(serverId)
                        && !vote.text().branches().all().isEmpty());
    }

    /** Returns whether every quorum includes a voter that has no data, and has this membership version. */
    public boolean everyQuorumHasEmptyVoterAt(long version) {
        return !members.activeQuorum().holds(id -> versionsWithoutData.getOrDefault(id, -1L) != version);
    }

    /** Returns whether a voter's last notification has supported this server in an election round or a later one. */
    public boolean hasElected(long serverId, long round) {
        ReceivedVote vote = lastVotes.get(serverId);
        return vote != null && vote.leader() == members.self() && vote.round() >= round;
    }

    /** Returns the memberships in a voter's last notification, or {@code null}. */
    public @Nullable VotedMembership membershipOf(long serverId) {
        ReceivedVote vote = lastVotes.get(serverId);
        return vote == null ? null : vote.text().membership();
    }

    /** Returns a voter's last notification, or {@code null}. Its comments describe that voter, whichever candidate it names. */
    public @Nullable ReceivedVote lastVoteOf(long serverId) {
        return lastVotes.get(serverId);
    }

    /** Returns the epoch ids in a voter's last notification. */
    public EpochIds epochIdsOf(long serverId) {
        ReceivedVote vote = lastVotes.get(serverId);
        return vote == null ? EpochIds.NONE : vote.text().epochIds();
    }

    /** Returns the branches in a voter's last notification. */
    public Branches branchesOf(long serverId) {
        ReceivedVote vote = lastVotes.get(serverId);
        return vote == null ? Branches.NONE : vote.text().branches();
    }

    /**
     * Returns whether a learner's log ends in the middle of this server's standalone runs, and nothing shows that it is a copy. It then
     * has the ensemble's transactions under those zxids. Apache ZooKeeper, releases before 2.0.0 and a member with a purged log cannot
     * detect that themselves. A log that ends with the runs may be a copy of their files.
     */
    public boolean endsInsideUnsharedRun(Learner learner) {
        Branches ours = storage.fork().branches();
        long zxid = learner.lastZxid();
        ReceivedVote vote = lastVotes.get(learner.serverId());
        return ours.at(zxid).isPresent()
                && ours.at(zxid + 1).isPresent()
                && !ours.agreeAt(zxid, branchesOf(learner.serverId()))
                && (vote == null || !vote.has(VoteFlag.HAS_RUN));
    }

    /** Returns whether the sender of a notification may have client writes. Apache ZooKeeper reports only a zxid. */
    public boolean mayHaveWrites(long serverId, ReceivedVote vote) {
        return hasCommitted(serverId) ? !hasNoWrites(serverId) : vote.hasTransactions() || vote.mayBeDamaged();
    }

    /** Returns whether a voter has reported that its history contains a committed transaction. */
    public boolean hasCommitted(long serverId) {
        return reports.containsKey(serverId);
    }

    /** Returns whether a voter has reported a history without client writes, which it is likely to discard. */
    public boolean hasNoWrites(long serverId) {
        FirstWrite reported = firstWriteOf(serverId);
        return reported != null && !reported.exists();
    }

    /** Returns the first write that a voter has reported, or {@code null} if it has reported no committed history. */
    public @Nullable FirstWrite firstWriteOf(long serverId) {
        return reports.getOrDefault(serverId, NONE).firstWrite();
    }

    public long originOf(long serverId) {
        return reports.getOrDefault(serverId, NONE).origin();
    }

    /**
     * Returns whether a voter has committed data with a different origin than this server's. Neither server may ever
     * synchronize from the other: equal zxids could denote different transactions, and the histories would mix.
     */
    public boolean hasForeignHistory(long serverId) {
        long ours = storage.floor().origin();
        Report theirs = reports.getOrDefault(serverId, NONE);
        if (ours == HistoryOrigin.UNKNOWN) {
            return storage.floor().zxid() != 0
                    && HistoryOrigin.predates(storage.log().lastZxid(), theirs.origin(), theirs.epoch());
        }
        return theirs.origin() != HistoryOrigin.UNKNOWN && ours != theirs.origin();
    }

    /**
     * Returns whether a voter's history has reached a later epoch.
     * While a quorum still works in this server's epoch, such a history cannot be its continuation.
     * The result is also true until the voter's first vote has arrived, which its FOLLOWERINFO can overtake.
     */
    public boolean mayHaveLaterEpoch(long serverId) {
        return votedEpochs.getOrDefault(serverId, Long.MAX_VALUE)
                > storage.epochs().current();
    }

    /** Returns whether the last notification of a voter had no origin, which means that it runs Apache ZooKeeper. */
    boolean runsApache(long serverId) {
        return withoutOrigin.contains(serverId);
    }
}
