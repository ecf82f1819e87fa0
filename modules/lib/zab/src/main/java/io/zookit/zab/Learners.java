package io.zookit.zab;

import io.zookit.wire.LearnerInfo;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The set of learners connected to a leader, or of observers connected to an {@link ObserverMaster}, indexed by
 * connection id.
 */
final class Learners {
    private static final String THROTTLED = "waited initLimit for other learners to synchronize; see"
            + " leader.maxConcurrentSnapSyncs and leader.maxConcurrentDiffSyncs";

    private final Core core;
    private final Map<Long, Learner> byLink = new LinkedHashMap<>();
    private long anonymousIds = -1;

    Learners(Core core) {
        this.core = core;
    }

    void add(long link) {
        long deadline = core.nowMillis() + core.settings.initMillis() + core.settings.syncMillis();
        byLink.put(link, new Learner(core.effects, link, deadline));
    }

    /** Returns the learner with a link id or a {@link Learner#source}, or {@code null} if it has disconnected. */
    @Nullable
    Learner get(long link) {
        return byLink.get(Learner.linkOf(link));
    }

    void remove(long link, String reason) {
        Learner learner = byLink.remove(link);
        if (learner != null && learner.step() == Learner.Step.SERVING) {
            core.effects.learnerLeft(learner.serverId(), learner.isObserver(), reason);
        }
        core.statusChanged();
    }

    /** Returns a live view of all learners. Do not drop a learner while iterating over it. */
    Collection<Learner> all() {
        return byLink.values();
    }

    /** Returns a copy of all learners, which may be iterated over while learners are dropped. */
    List<Learner> copy() {
        return List.copyOf(byLink.values());
    }

    int size() {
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
    @Nullable
    Learner ofVoter(long serverId) {
        for (Learner learner : byLink.values()) {
            if (learner.serverId() == serverId && !learner.isObserver()) {
                return learner;
            }
        }
        return null;
    }

    /** Returns whether a server has acknowledged the leader's history as durable. Always true for the leader itself. */
    boolean hasHistory(long serverId) {
        if (serverId == core.serverId()) {
            return true;
        }
        Learner learner = ofVoter(serverId);
        return learner != null && learner.isSynced();
    }

    /**
     * Adds the ids of the synchronized followers, whether or not they are members. A server that a reconfiguration has
     * just made an observer is omitted, because it is about to disconnect and will receive no more proposals.
     */
    void addSynced(Set<Long> servers) {
        for (Learner learner : byLink.values()) {
            boolean leaves = core.membership().isObserver(learner.serverId());
            if (learner.isSynced() && !learner.isObserver() && !leaves) {
                servers.add(learner.serverId());
            }
        }
    }

    /** Returns the server ids of the synchronized observers, by link id. */
    Map<Long, Long> syncedObservers() {
        Map<Long, Long> observers = new TreeMap<>();
        for (Learner learner : byLink.values()) {
            if (learner.isSynced() && learner.isObserver()) {
                observers.put(learner.link(), learner.serverId());
            }
        }
        return observers;
    }

    void drop(Learner learner, String reason) {
        remove(learner.link(), reason);
        core.effects.closeLink(learner.link(), reason);
    }

    void dropAll(String reason) {
        byLink.keySet().forEach(link -> core.effects.closeLink(link, reason));
        byLink.clear();
        core.statusChanged();
    }

    /**
     * Records a learner's first message, and drops the earlier links of the same server. That server has abandoned
     * those links, even if they still appear open. A learner without a server id is assigned a negative id.
     *
     * @param supervises whether this side offers heartbeats, member reports and leader transfer
     */
    void introduce(Learner learner, LearnerInfo info, boolean observer, boolean supervises) {
        long serverId = info.serverId() < 0 ? anonymousIds-- : info.serverId();
        for (Learner other : copy()) {
            if (other.serverId() == serverId) {
                drop(other, "the same server has reconnected");
            }
        }
        learner.introduce(serverId, observer, info.supportsSessionFencing(), supervises && info.supportsSupervision());
    }

    void dropSilent() {
        for (Learner learner : copy()) {
            if (core.nowMillis() >= learner.deadlineMillis()) {
                drop(learner, learner.isThrottled() ? THROTTLED : "did not respond in time");
            }
        }
    }

    long nextDeadlineMillis() {
        long next = Long.MAX_VALUE;
        for (Learner learner : byLink.values()) {
            next = Math.min(next, learner.deadlineMillis());
        }
        return next;
    }

    /**
     * Drops each learner that has been sent too many bytes without confirming their receipt. At a quarter of that limit
     * the learner is pinged, so that its response confirms the receipt of those bytes.
     */
    void dropSlow(long lastProposed) {
        long most = core.settings.linkBytesMax();
        boolean slow = false;
        for (Learner learner : byLink.values()) {
            slow |= learner.isLive() && learner.unconfirmedBytes() > most;
            if (learner.step() == Learner.Step.SERVING
                    && learner.unconfirmedBytes() > most / 4
                    && !learner.hasOpenPing()) {
                learner.ping(lastProposed);
            }
        }
        if (slow) {
            for (Learner learner : copy()) {
                if (learner.isLive() && learner.unconfirmedBytes() > most) {
                    drop(learner, "is too slow: " + learner.unconfirmedBytes() + " bytes are unconfirmed");
                }
            }
        }
    }

    /** Pings all synchronized learners. */
    void ping(long lastProposed) {
        for (Learner learner : byLink.values()) {
            if (learner.isSynced()) {
                learner.ping(lastProposed);
            }
        }
    }
}
