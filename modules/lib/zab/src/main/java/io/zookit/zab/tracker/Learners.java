package io.zookit.zab.tracker;

import io.zookit.wire.LearnerInfo;
import io.zookit.wire.QuorumMessage;
import io.zookit.zab.driver.LearnerCounts;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import io.zookit.zab.driver.ZabSettings;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The set of learners connected to a leader, or of observers connected to an {@code ObserverMaster}, indexed by
 * connection id.
 */
public final class Learners {
    static final String RECONNECTED = "the same server has reconnected";

    /** The number of pings sent while the byte limit of a link is transferred. */
    private static final int PINGS_PER_LIMIT = 8;

    private static final String THROTTLED = "waited initLimit for other learners to synchronize; see"
            + " leader.maxConcurrentSnapSyncs and leader.maxConcurrentDiffSyncs";

    private final ZabSettings settings;
    private final NodeClock clock;
    private final ZabEffects effects;
    private final MembershipTracker members;
    private final Map<Long, Learner> byLink = new LinkedHashMap<>();
    private long nextAnonymousId = -1;

    /**
     * The heap reserved for the largest <em>allowance</em>, the lag beyond the limit that is tolerated for a paused
     * learner. One reservation suffices, because the queues of all learners share their transactions.
     */
    private long reservedBytes;

    public Learners(ZabSettings settings, NodeClock clock, ZabEffects effects, MembershipTracker members) {
        this.settings = settings;
        this.clock = clock;
        this.effects = effects;
        this.members = members;
    }

    public void add(long link) {
        long deadline = clock.nowMillis() + clock.initMillis() + clock.syncMillis();
        byLink.put(link, new Learner(effects, link, deadline));
    }

    /** Returns the learner with a link id or a {@link Learner#source}, or {@code null} if it has disconnected. */
    public @Nullable Learner get(long link) {
        return byLink.get(Learner.linkOf(link));
    }

    public void remove(long link, String reason) {
        Learner learner = byLink.remove(link);
        if (learner != null && learner.step() == Learner.Step.SERVING) {
            effects.learnerLeft(learner.serverId(), learner.isObserver(), reason);
        }
        releaseUnusedBacklog();
        members.statusChanged();
    }

    /** Returns a live view of all learners. Do not drop a learner while iterating over it. */
    public Collection<Learner> all() {
        return byLink.values();
    }

    /** Returns a copy of all learners, which may be iterated over while learners are dropped. */
    public List<Learner> copy() {
        return List.copyOf(byLink.values());
    }

    public int size() {
        return byLink.size();
    }

    /**
     * Returns the number of learners that are being synchronized with a snapshot (if the argument is true) or with
     * transactions only (if it is false).
     */
    long synchronizing(boolean snapshot) {
        return byLink.values().stream()
                .filter(learner -> learner.isSynchronizing(snapshot))
                .count();
    }

    /** Returns the follower with this server id, or {@code null} if it is not connected as a follower. */
    public @Nullable Learner ofVoter(long serverId) {
        for (Learner learner : byLink.values()) {
            if (learner.serverId() == serverId && !learner.isObserver()) {
                return learner;
            }
        }
        return null;
    }

    /** Returns whether a server has acknowledged the leader's history as durable. Always true for the leader itself. */
    public boolean hasHistory(long serverId) {
        if (serverId == members.self()) {
            return true;
        }
        Learner learner = ofVoter(serverId);
        return learner != null && learner.isSynced();
    }

    /**
     * Returns this server and its synchronized followers, even non-members. A server that a reconfiguration has
     * just made an observer is omitted, because it is about to disconnect and will receive no more proposals.
     */
    public SortedSet<Long> synced() {
        SortedSet<Long> servers = new TreeSet<>(Set.of(members.self()));
        for (Learner learner : byLink.values()) {
            boolean isDemoted = members.active().isObserver(learner.serverId());
            if (learner.isSynced() && !learner.isObserver() && !isDemoted) {
                servers.add(learner.serverId());
            }
        }
        return servers;
    }

    public LearnerCounts counts(int pendingSyncs) {
        List<Learner> followers = all().stream()
                .filter(each -> each.isSynced() && !each.isObserver())
                .toList();
        int voters = (int) followers.stream()
                .filter(each -> members.isVoter(each.serverId()))
                .count();
        return new LearnerCounts(
                size(), voters, followers.size() - voters, syncedObservers().size(), pendingSyncs);
    }

    /** Returns the server ids of the synchronized observers, by link id. */
    public Map<Long, Long> syncedObservers() {
        Map<Long, Long> observers = new TreeMap<>();
        for (Learner learner : byLink.values()) {
            if (learner.isSynced() && learner.isObserver()) {
                observers.put(learner.link(), learner.serverId());
            }
        }
        return observers;
    }

    /** Sends a message to a learner, unless it has disconnected. */
    public void send(long link, QuorumMessage message) {
        Learner learner = get(link);
        if (learner != null) {
            learner.send(message);
        }
    }

    /** Restarts the time limit for a learner's next message. */
    public void restartTimeout(Learner learner) {
        learner.deadlineMillis(clock.nowMillis() + (learner.isSynced() ? clock.syncMillis() : clock.initMillis()));
    }

    public void drop(Learner learner, String reason) {
        remove(learner.link(), reason);
        effects.closeLink(learner.link(), reason);
    }

    public void dropAll(String reason) {
        byLink.keySet().forEach(link -> effects.closeLink(link, reason));
        byLink.clear();
        releaseUnusedBacklog();
        members.statusChanged();
    }

    /**
     * Records a learner's first message, and drops the earlier links of the same server, which
     * {@link LinkReplacement} has not kept. A learner without a server id is assigned a negative id.
     */
    public void introduce(Learner learner, long acceptedEpoch, LearnerInfo info, boolean observer) {
        long serverId = info.serverId() < 0 ? nextAnonymousId-- : info.serverId();
        for (Learner other : copy()) {
            if (other.serverId() == serverId) {
                drop(other, RECONNECTED);
            }
        }
        learner.introduce(serverId, acceptedEpoch, observer, info, settings.supervises() && info.supportsSupervision());
    }

    public void dropSilent() {
        for (Learner learner : copy()) {
            if (clock.nowMillis() >= learner.deadlineMillis()) {
                drop(learner, learner.isThrottled() ? THROTTLED : "did not respond in time");
            }
        }
    }

    public long nextDeadlineMillis() {
        long next = Long.MAX_VALUE;
        for (Learner learner : byLink.values()) {
            next = Math.min(next, learner.deadlineMillis());
        }
        return next;
    }

    /** Pings each learner that has been sent many bytes since its last ping. The response confirms their receipt. */
    public void requestConfirmations(long lastProposed) {
        for (Learner learner : byLink.values()) {
            if (learner.step() == Learner.Step.SERVING && learner.bytesSincePing() > pingIntervalBytes()) {
                learner.ping(lastProposed);
            }
        }
    }

    private long pingIntervalBytes() {
        return settings.limits().linkBytesMax() / PINGS_PER_LIMIT;
    }

    /** Returns whether a learner has reached the limit for the committed transactions that it has not received. */
    public boolean lags(Learner learner, long committedZxid) {
        long max = lagBytesMax() + learner.allowanceBytes();
        return learner.isLive() && learner.unconfirmedBytes() > max && learner.lagBytes(committedZxid) > max;
    }

    /** Returns whether a learner has been sent a transaction that alone exceeds the limit for its lag. */
    public boolean hasOversizedTransaction(Learner learner) {
        return learner.largestTxnBytes() > settings.limits().linkBytesMax();
    }

    private long lagBytesMax() {
        // The lag omits the largest interval between two pings, and the bytes after the last ping.
        return settings.limits().linkBytesMax() - 2 * pingIntervalBytes();
    }

    /** Raises the limit of a lagging learner to its current lag. Returns false if there is no memory for that. */
    public boolean tolerateLag(Learner learner, long committedZxid) {
        long bytes = learner.lagBytes(committedZxid) - lagBytesMax();
        long heapBytes = learner.heapBytes(bytes);
        if (heapBytes > reservedBytes) {
            if (!effects.reserveBacklog(heapBytes)) {
                return false;
            }
            reservedBytes = heapBytes;
        }
        learner.allowanceBytes(bytes);
        return true;
    }

    /** Renews the memory for the allowances. If it is no longer available, returns the learner with the largest one. */
    public Optional<Learner> renewBacklog() {
        releaseUnusedBacklog();
        return reservedBytes == 0 || effects.reserveBacklog(reservedBytes)
                ? Optional.empty()
                : all().stream().max(Comparator.comparingLong(Learner::allowanceBytes));
    }

    private void releaseUnusedBacklog() {
        if (reservedBytes > 0) {
            long needed = all().stream()
                    .mapToLong(each -> each.heapBytes(each.allowanceBytes()))
                    .max()
                    .orElse(0);
            if (needed < reservedBytes) {
                // A decrease always succeeds.
                effects.reserveBacklog(needed);
                reservedBytes = needed;
            }
        }
    }

    public void dropAsTooSlow(Learner learner) {
        drop(learner, "is too slow: " + learner.unconfirmedBytes() + " bytes are unconfirmed");
    }

    /** Pings all synchronized learners. */
    public void ping(long lastProposed) {
        for (Learner learner : byLink.values()) {
            if (learner.isSynced()) {
                learner.ping(lastProposed);
            }
        }
    }
}
