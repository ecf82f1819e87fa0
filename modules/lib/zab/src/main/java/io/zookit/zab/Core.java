package io.zookit.zab;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import io.zookit.wire.Quorum;
import io.zookit.wire.QuorumMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds the state of the Zab state machine that is shared by all its roles (looking, leading, following and observing),
 * and performs the transitions between the roles.
 */
final class Core {
    /** The maximum number of learner connections that may wait for the result of an election. */
    private static final int EARLY_LEARNERS_MAX = 256;

    final ZabSettings settings;
    final ZabEffects effects;
    final LocalLog log;
    final Epochs epochs;
    final StorageStallDetector storage;
    final SyncMark syncMark;
    final CommitFloor floor;
    final Election election;
    final EmptyHistoryRule emptyHistory;
    final MemberDirectory directory;
    final SnapshotOffers snapshotOffers = new SnapshotOffers();

    private final Random random;

    /**
     * Links of learners that connected before this server became the leader, each with its first message if one has
     * arrived.
     */
    private final Map<Long, @Nullable QuorumMessage> earlyLearners = new LinkedHashMap<>();

    private Membership membership;
    private @Nullable Membership proposedMembership;
    private @Nullable MembershipStatus standing;

    /**
     * The quorums of the active and the newest membership. Cached because acknowledgements are checked against them.
     */
    private Quorum committedQuorum;

    private Quorum newestQuorum;
    private ActiveRole role;
    private long nowMillis;
    private long committedZxid;
    private long lastLeaderLink;
    private long observerMasterAttempts;

    /** The number of consecutive failed attempts to lead or follow. */
    private int failures;

    private long earliestElectionMillis = Long.MIN_VALUE;

    /** The leader designated by a reconfiguration or a leader transfer. Cleared by the next vote. */
    private long designated = Membership.NO_SERVER;

    /** Until when this server is no candidate, unless it receives a vote earlier. */
    private long isolatedUntilMillis = Long.MIN_VALUE;

    private boolean served;
    private boolean wantsSnapshot;

    /** Whether this server lacks all or part of the data, and so must abstain once it finds a server with data. */
    private boolean yields;

    /**
     * Whether this server casts no vote, either because it has found a server with data or because it was not allowed
     * to vote at startup.
     */
    private boolean abstains;

    /**
     * Whether this server is allowed to vote despite {@code abstains} when the servers with data are too few to form a
     * quorum and every voter has responded.
     */
    private final boolean mayHelp;

    /** The candidate that this server votes for under {@code mayHelp}, or {@link Membership#NO_SERVER}. */
    private long helped = Membership.NO_SERVER;

    private boolean dataLossReported;

    private boolean stopped;

    Core(ZabSettings settings, Membership membership, StoredState stored, long seed, ZabEffects effects) {
        this.settings = settings;
        this.effects = effects;
        this.membership = membership;
        this.committedQuorum = membership.quorum();
        this.newestQuorum = committedQuorum;
        this.random = new Random(seed);
        this.log = new LocalLog(settings, stored.history(), stored.origin(), stored.firstWriteZxid(), effects);
        this.epochs = new Epochs(stored, effects);
        this.storage = new StorageStallDetector(settings, log, epochs);
        this.syncMark = new SyncMark(stored, effects);
        this.floor = new CommitFloor(this, stored);
        this.election = new Election(this, membership);
        this.yields = stored.yields();
        this.abstains = !stored.votes();
        this.mayHelp = stored.emptyVote() == EmptyVote.AMONG_EMPTY;
        this.emptyHistory = new EmptyHistoryRule(this, mayHelp);
        this.directory = new MemberDirectory(this);
        this.role = new Looking(this);
    }

    ActiveRole role() {
        return role;
    }

    long nowMillis() {
        return nowMillis;
    }

    void nowMillis(long nowMillis) {
        this.nowMillis = Math.max(this.nowMillis, nowMillis);
        storage.tick(this.nowMillis);
    }

    long serverId() {
        return settings.serverId();
    }

    /**
     * Returns whether the storage is stalled. A server with stalled storage can neither lead nor help to elect a
     * leader.
     */
    boolean storageIsStalled() {
        return storage.hangs(nowMillis);
    }

    boolean isStopped() {
        return stopped;
    }

    // ---- membership

    Membership membership() {
        return membership;
    }

    /** Returns the proposed but uncommitted membership, or {@code null}. */
    @Nullable
    Membership proposedMembership() {
        return proposedMembership;
    }

    void proposedMembership(@Nullable Membership next) {
        proposedMembership = next;
        statusChanged();
        Membership newest = newestMembership();
        newestQuorum = newest == membership ? committedQuorum : newest.quorum();
    }

    /** Drops the pending reconfiguration if truncating the log to this zxid removed it. */
    void forgetProposedAfter(long zxid) {
        if (proposedMembership != null && proposedMembership.version() > zxid) {
            proposedMembership(null);
        }
    }

    /**
     * Drops the pending reconfiguration because the leader's history has replaced the local history that contained the
     * reconfiguration.
     */
    void forgetProposed() {
        proposedMembership(null);
    }

    /** Returns the proposed membership if it is newer than the active one, otherwise the active one. */
    Membership newestMembership() {
        Membership proposed = proposedMembership;
        return proposed != null && proposed.version() > membership.version() ? proposed : membership;
    }

    /** Activates a membership. */
    void adopt(Membership next) {
        adoptWith(committedZxid, next);
    }

    /**
     * Activates a membership and commits its reconfiguration transaction. The membership is set first, so a listener
     * that is notified of the commit already sees the new membership.
     */
    void adoptWith(long zxid, Membership next) {
        boolean changed = next != membership && !next.equals(membership);
        membership = next;
        committedQuorum = next.quorum();
        boolean done = proposedMembership == null || proposedMembership.version() <= next.version();
        proposedMembership(done ? null : proposedMembership);
        commit(zxid);
        if (changed) {
            effects.membershipChanged(next);
        }
    }

    // ---- ensemble status

    MembershipStatus standing() {
        MembershipStatus known = standing;
        if (known == null) {
            Membership newest = newestMembership();
            known = new MembershipStatus(membership, newest == membership ? null : newest, role.synced());
            standing = known;
        }
        return known;
    }

    /** Invalidates the cached status after the membership or the set of synchronized servers has changed. */
    void statusChanged() {
        standing = null;
        role.membersChanged();
    }

    /**
     * Returns the required quorum: of the active membership and, during a reconfiguration, also of the proposed one.
     */
    Quorum quorum() {
        return newestQuorum == committedQuorum ? committedQuorum : new Quorum.Both(committedQuorum, newestQuorum);
    }

    /** Returns the quorum of the active membership, which suffices for proposals before a pending reconfiguration. */
    Quorum committedQuorum() {
        return committedQuorum;
    }

    /** Returns the additional quorum that a pending reconfiguration requires. */
    Quorum newestQuorum() {
        return newestQuorum;
    }

    /** Returns the voters of the active and the proposed membership. */
    SortedSet<Long> voters() {
        SortedSet<Long> voters = new TreeSet<>(membership.voters());
        voters.addAll(newestMembership().voters());
        return voters;
    }

    boolean isVoter(long serverId) {
        return membership.isVoter(serverId) || newestMembership().isVoter(serverId);
    }

    // ---- commit

    long committedZxid() {
        return committedZxid;
    }

    /**
     * Raises the commit watermark. The transactions are durable on a quorum, which need not include this server, so a
     * slow local disk does not delay this server's clients.
     */
    void commit(long zxid) {
        if (zxid > committedZxid) {
            committedZxid = zxid;
            effects.commit(zxid);
        }
        floor.rise(committedZxid);
        log.recent().trim(Math.min(committedZxid, log.durableZxid()));
    }

    void applied(long zxid) {
        Check.state(log.isBusy() || zxid <= log.lastZxid(), "the state holds a transaction that is not in the log");
    }

    // ---- roles

    /** Ends the current role and starts the next one. */
    void become(ActiveRole next) {
        role.leave();
        role = next;
        statusChanged();
        if (!(next instanceof Leading)) {
            refuseEarlyLearners(next);
        }
        next.enter();
    }

    private void refuseEarlyLearners(ActiveRole next) {
        if (!(next instanceof Looking)) {
            earlyLearners.keySet().forEach(link -> effects.closeLink(link, "this server does not lead"));
            earlyLearners.clear();
        }
    }

    /**
     * Ends the current role and starts a new election.
     *
     * @param reason a phrase for the log
     */
    void startElection(String reason) {
        effects.electionStarted(reason);
        failures = served ? 0 : failures + 1;
        endService();
        become(new Looking(this));
    }

    /**
     * Ends the role, discards a history without client writes ({@link EmptyHistoryRule}), and looks for a leader once the storage is empty.
     *
     * @param serverId the server whose history takes precedence
     */
    void discardHistory(long serverId) {
        failures = 0;
        endService();
        effects.discardsHistoryFor(serverId);
        effects.electionStarted("this server has discarded its history");
        committedZxid = 0;
        wantsSnapshot = false;
        floor.reset();
        log.discard();
        election.vote(new Vote(Membership.NO_SERVER, Long.MIN_VALUE, Long.MIN_VALUE));
        become(new Looking(this));
    }

    /**
     * Starts an election after this leader has stopped receiving from its quorum. Its own messages may still arrive. The
     * other servers would then elect it again and wait for it in vain, so it is no candidate for one tick, or until a
     * vote shows that it can receive.
     */
    void startElectionAfterSilence(String reason) {
        isolatedUntilMillis = nowMillis + settings.tickTimeMillis();
        startElection(reason);
    }

    /** Records that a vote has arrived. */
    void voteArrived() {
        isolatedUntilMillis = Long.MIN_VALUE;
    }

    /** Returns whether this server could not lead now, because its storage is stalled or it may be unable to receive. */
    boolean cannotLead() {
        return storageIsStalled() || nowMillis < isolatedUntilMillis;
    }

    /** Starts a new election in which the first vote is for the given server. */
    void startElectionFor(long leader, String reason) {
        designated = leader;
        startElection(reason);
    }

    /** Returns and clears the designated leader; {@link Membership#NO_SERVER} if there is none. */
    long takeDesignated() {
        long named = designated;
        designated = Membership.NO_SERVER;
        return named;
    }

    private void endService() {
        if (served) {
            served = false;
            effects.roleChanged(PeerState.LOOKING, epochs.current(), Membership.NO_SERVER);
        }
    }

    /** Starts serving in the current role. At this point the server has the history of a quorum. */
    void serve(long epoch) {
        served = true;
        yields = false;
        abstains = false;
        syncMark.remove();
        floor.isKept();
        election.established(epoch);
        effects.roleChanged(role.state(), epoch, role.leader());
    }

    /** Returns a random delay below a bound. A bound of zero consumes no randomness. */
    int randomMillis(int boundMillis) {
        return boundMillis == 0 ? 0 : random.nextInt(boundMillis);
    }

    /** Postpones this server's first vote in the next election. */
    void delayElection(int delayMillis) {
        earliestElectionMillis = nowMillis + delayMillis;
    }

    long earliestElectionMillis() {
        return earliestElectionMillis;
    }

    /** Returns the delay before the next attempt: zero at first, then an exponential backoff with jitter. */
    int retryPauseMillis() {
        if (failures == 0) {
            return 0;
        }
        int doublings = Math.min(failures - 1, 16);
        long longest = Math.min((long) settings.retryMillisMin() << doublings, settings.retryMillisMax());
        return (int) (longest / 2 + random.nextInt((int) Math.max(longest / 2, 1)));
    }

    /**
     * Returns the server to which this observer connects. Observers are spread over the followers by their ids, and
     * each new attempt uses the next follower. After twice as many consecutive failures as there are followers, an
     * observer connects to the leader, so that it can serve even if no follower has {@code observerMasterPort}
     * configured.
     */
    long chooseObserverMaster(long leader) {
        List<Long> followers =
                membership.voters().stream().filter(id -> id != leader).toList();
        if (!settings.observerMasters()
                || followers.isEmpty()
                || failures % (2 * followers.size() + 1) == 2 * followers.size()) {
            return leader;
        }
        return followers.get(Math.floorMod(serverId() + observerMasterAttempts++, followers.size()));
    }

    long nextLeaderLink() {
        return --lastLeaderLink;
    }

    /**
     * Returns whether this server must request a snapshot, because the leader wants to truncate transactions that the
     * local snapshot contains.
     */
    boolean wantsSnapshot() {
        return wantsSnapshot;
    }

    void wantsSnapshot(boolean wants) {
        wantsSnapshot = wants;
    }

    /**
     * Returns whether this server abstains from elections because it lacks all or part of the data and may have lost
     * transactions. Such a server is treated as down until it has synchronized with a leader.
     */
    boolean abstains() {
        return abstains;
    }

    /** Returns whether this server has lost data or has only part of it, and therefore cannot be a candidate. */
    boolean isIncomplete() {
        return abstains || syncMark.isPart();
    }

    /** Saves a {@link SyncMark} if this server lacks data when it starts to follow a leader. */
    void markMissingData(long leader) {
        if (abstains) {
            syncMark.make(Unsynced.YES);
        } else if (log.lastZxid() == 0 && election.hasCommitted(leader)) {
            syncMark.make(Unsynced.PART);
        }
    }

    /** Notifies the operator, once, if an election does not finish because this server has only part of the data. */
    void reportMissingData() {
        if (syncMark.isPart() && !isVoter(election.vote().leader()) && !dataLossReported) {
            dataLossReported = true;
            effects.awaitsRest();
        }
    }

    /**
     * Returns whether a server whose history ends at the given zxid is acceptable as the leader. That history must not
     * end below this server's {@link CommitFloor}, and must not be empty if this server has part of the data.
     */
    boolean mayLeadWith(long lastZxid) {
        return lastZxid >= floor.zxid() && (lastZxid > 0 || !syncMark.isPart());
    }

    /**
     * Handles a vote from a server that has data, and returns whether this server starts to abstain because of that
     * vote. The operator is notified only if the sender is looking for a leader. Otherwise the ensemble is already
     * running, and this server will receive the data shortly.
     */
    boolean yieldsTo(long serverId, ElectionNotification vote) {
        boolean looking = vote.state() == PeerState.LOOKING;
        yields |= provesDataLoss(serverId, vote);
        boolean first = yields && !abstains;
        if (yields && looking && !dataLossReported) {
            dataLossReported = true;
            effects.abstains(serverId);
        }
        abstains |= yields;
        return first;
    }

    /**
     * Returns whether this server, although it has lost its data, may help to elect a server that has data. See
     * {@link Looking#helpIfAllResponded}.
     */
    boolean mayHelp() {
        return abstains && mayHelp;
    }

    /** Records the candidate that this server supports although it abstains; {@link Membership#NO_SERVER} clears it. */
    void help(long serverId) {
        helped = serverId;
    }

    /** Returns whether this server's ACKEPOCH may count toward the given leader's quorum. */
    boolean isWitnessFor(long leader) {
        return !abstains || helped == leader;
    }

    /**
     * Returns whether this leader must step down because its log is empty while a server that is looking for a leader
     * has data and could lead. This happens when empty servers elected a leader before that server started; the new
     * election then chooses the server with data. That data cannot be from this leader's own epoch, because this leader
     * would then have the data too.
     */
    boolean mustStepDownFor(long serverId, ElectionNotification vote) {
        boolean hasData = vote.leader() == serverId && Zxid.counter(vote.zxid()) > 0;
        if (log.lastZxid() != 0 || vote.state() != PeerState.LOOKING || !hasData) {
            return false;
        }
        Vote own = new Vote(serverId(), 0, epochs.current());
        return new Vote(serverId, vote.zxid(), vote.peerEpoch()).beats(own, membership, newestMembership())
                || provesDataLoss(serverId, vote);
    }

    /**
     * Returns whether a vote proves that this server has lost its data. That is the case if this server's log is empty,
     * while the sender is looking for a leader and has committed transactions that are all older than this server's
     * current epoch. The initial history of that epoch should have contained those transactions. The servers that
     * formed the epoch must therefore have lost the transactions, and the epoch is invalid.
     */
    boolean provesDataLoss(long serverId, ElectionNotification vote) {
        return mayHelp
                && log.lastZxid() == 0
                && vote.state() == PeerState.LOOKING
                && vote.leader() == serverId
                && vote.zxid() > 0
                && election.hasCommitted(serverId)
                && Zxid.epoch(vote.zxid()) < epochs.current();
    }

    // ---- learners that connect during an election

    void learnerLinkUp(long link) {
        if (role instanceof Looking && earlyLearners.size() < EARLY_LEARNERS_MAX) {
            earlyLearners.put(link, null);
        } else if (!role.learnerLinkUp(link)) {
            effects.closeLink(link, "this server does not lead");
        }
    }

    /**
     * Buffers the first message of an early learner (one that connected during the election), and closes the link if a
     * second message arrives before this server has responded. Returns whether the link belongs to an early learner.
     */
    boolean keepForLater(long link, QuorumMessage message) {
        if (!earlyLearners.containsKey(link)) {
            return false;
        }
        if (earlyLearners.put(link, message) != null) {
            earlyLearners.remove(link);
            effects.closeLink(link, "sent a second message before LEADERINFO");
        }
        return true;
    }

    void forgetEarlyLearner(long link) {
        earlyLearners.remove(link);
    }

    /** Passes the early learners and their buffered messages to the new leader role. */
    void admitEarlyLearners(Leading leading) {
        Map<Long, @Nullable QuorumMessage> waiting = new LinkedHashMap<>(earlyLearners);
        earlyLearners.clear();
        for (Map.Entry<Long, @Nullable QuorumMessage> learner : waiting.entrySet()) {
            leading.learnerLinkUp(learner.getKey());
            QuorumMessage message = learner.getValue();
            if (message != null) {
                leading.received(learner.getKey(), message);
            }
        }
    }

    // ---- stopping

    void stop(String reason) {
        if (!stopped) {
            endService();
            role.leave();
            stopped = true;
            effects.stopped(reason);
        }
    }

    /** Returns the epoch of the last logged transaction, a lower bound for this server's current epoch. */
    long epochOfLog() {
        return Zxid.epoch(log.lastZxid());
    }
}
