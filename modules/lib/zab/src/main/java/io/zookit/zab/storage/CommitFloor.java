package io.zookit.zab.storage;

import io.zookit.model.Zxid;
import io.zookit.zab.driver.NodeClock;
import io.zookit.zab.driver.ZabEffects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a server never discards a transaction that it knows to be committed. The <em>commit floor</em> is the
 * highest zxid known to be committed. A leader may truncate this server's log only above that zxid. If a leader's log
 * ends below it, the leader lacks committed data, and this server refuses to follow that leader even though a quorum
 * elected it.
 *
 * <p>Zab guarantees that no leader's history ends below the floor unless a majority of the voters has lost its data. In
 * that case an empty server may become the leader, and the floor prevents it from erasing the data on the remaining
 * servers.
 *
 * <p>The floor survives a restart. It is saved at the first commit and then at most once every
 * {@value #SAVE_INTERVAL_MILLIS} ms, because each save costs two fsyncs. The saved floor never exceeds the durable
 * log. After a crash the floor may therefore be slightly lower than before. In that case {@link HistoryOrigin} still lets the server reject a leader
 * with an unrelated history.
 */
public final class CommitFloor {
    private static final int SAVE_INTERVAL_MILLIS = 2_000;

    /**
     * The number of times that this server tolerates a leader with an epoch below that of the commit floor before it
     * reports a conflict. Such a leader may simply not have detected yet that it was replaced.
     */
    private static final int STALE_LEADERS_MAX = 3;

    /** The minimum interval between reports of a conflict. */
    private static final int REPORT_INTERVAL_MILLIS = 60_000;

    /**
     * How long to wait before reporting a conflict with a voter whose history has no client writes. That voter is
     * expected to discard its history in the meantime.
     */
    private static final int DISCARD_GRACE_MILLIS = 5_000;

    private final NodeClock clock;
    private final ZabEffects effects;
    private final LocalLog log;
    private final ForkMark fork;
    private final StorageEffects disk;
    private long zxid;
    private long savedZxid;
    private long savedOrigin;
    private long nextSaveMillis = Long.MIN_VALUE;
    private long nextReportMillis = Long.MIN_VALUE;
    private long discardDueMillis = Long.MAX_VALUE;
    private int staleLeaderCount;
    private @Nullable String conflict;
    private long conflictMillis;

    CommitFloor(
            NodeClock clock, ZabEffects effects, LocalLog log, ForkMark fork, StorageEffects disk, StoredState stored) {
        this.clock = clock;
        this.effects = effects;
        this.log = log;
        this.fork = fork;
        this.disk = disk;
        this.zxid = stored.floor();
        this.savedZxid = stored.committedZxid();
        this.savedOrigin = stored.origin();
    }

    /** Returns the highest zxid that this server knows to be committed, or 0. */
    public long zxid() {
        return zxid;
    }

    /** Raises the floor to a zxid that is committed and in the log. */
    void rise(long committedZxid) {
        zxid = Math.max(zxid, committedZxid);
        saveIfDue();
    }

    /** Clears the floor of a history that is about to be removed. The caller clears the saved floor. */
    void reset() {
        zxid = 0;
        savedZxid = 0;
        savedOrigin = HistoryOrigin.UNKNOWN;
    }

    /**
     * Returns the {@link HistoryOrigin} that this server reports. It is unknown until the first transaction is
     * committed.
     */
    public long origin() {
        return zxid == 0 ? HistoryOrigin.UNKNOWN : log.origin();
    }

    /**
     * Returns when the next save is due. A newly known origin is saved immediately: if this server becomes the only one
     * with the ensemble's data, it needs the origin to prove to the other servers that they have lost their data.
     */
    private long dueMillis() {
        boolean firstOrigin = savedOrigin == HistoryOrigin.UNKNOWN && durableOrigin() != HistoryOrigin.UNKNOWN;
        // Save a newly committed first client write immediately too. A history with a client write takes precedence
        // over one with only session transactions (EmptyHistoryRule), but only once the write is known to be committed.
        boolean firstWrite = savedZxid < log.firstWriteZxid() && log.firstWriteZxid() <= durableZxid();
        return firstOrigin || firstWrite ? clock.nowMillis() : nextSaveMillis;
    }

    private boolean isSaved() {
        return durableZxid() == savedZxid && durableOrigin() == savedOrigin;
    }

    /** Returns the part of the floor that may be saved. */
    private long durableZxid() {
        return Math.max(savedZxid, Math.min(zxid, log.durableZxid()));
    }

    private long durableOrigin() {
        return durableZxid() == 0 ? HistoryOrigin.UNKNOWN : log.origin();
    }

    public void saveIfDue() {
        if (!isSaved() && clock.nowMillis() >= dueMillis()) {
            nextSaveMillis = clock.nowMillis() + SAVE_INTERVAL_MILLIS;
            savedZxid = durableZxid();
            savedOrigin = durableOrigin();
            disk.saveCommitted(savedZxid, savedOrigin);
        }
    }

    public long nextDeadlineMillis() {
        return isSaved() ? Long.MAX_VALUE : dueMillis();
    }

    /**
     * Returns whether a history that ends at a zxid would lack committed transactions, and reports the conflict if so.
     *
     * @param leader the leader that wants this server to adopt that history
     */
    public boolean forbids(long leader, long lastZxid) {
        if (lastZxid >= zxid) {
            return false;
        }
        fork.leaderRefused();
        reportConflict(
                leader,
                "server " + leader
                        + " is the leader but lacks committed transactions: its log ends at "
                        + Zxid.text(lastZxid) + ", and " + Zxid.text(zxid) + " is committed");
        return true;
    }

    /**
     * Handles a leader whose epoch is below this server's accepted epoch. Reports a conflict if this happens repeatedly
     * with an epoch that is also below the epoch of the commit floor.
     */
    public void onStaleLeader(long leader, long epoch) {
        if (Zxid.epoch(zxid) > epoch && ++staleLeaderCount >= STALE_LEADERS_MAX) {
            reportConflict(
                    leader,
                    "server " + leader + " leads epoch " + epoch
                            + ", and this server has a later transaction that is committed, " + Zxid.text(zxid));
        }
    }

    /** Reports a conflict with a leader whose zxids are above the floor but whose history contains no client writes. */
    public void onEmptyLeader(long leader) {
        reportConflict(
                leader, "server " + leader + " is the leader but has no data, while this server has committed data");
    }

    /**
     * Returns whether a leader's changes to an epoch would discard or mix with writes that the {@link ForkMark} protects, and reports
     * the conflict if so.
     */
    public boolean forbidsChanging(long leader, long epoch) {
        if (!fork.protects(epoch)) {
            return false;
        }
        fork.leaderRefused();
        reportConflict(
                leader,
                "server " + leader
                        + " is the leader but lacks writes that this server has accepted outside its ensemble, for example as a standalone server");
        return true;
    }

    /** Reports that this server refuses an elected leader whose history is proven to have forked. */
    public void onForkedLeader(long leader, String reason) {
        fork.leaderRefused();
        reportConflict(leader, reason);
    }

    /** Reports the conflict that the {@link ForkMark} has recorded. */
    public void reportFork(long serverId) {
        reportConflict(
                serverId,
                "a quorum has continued without this server's history, which ends at " + Zxid.text(log.lastZxid())
                        + ", so this server does not vote");
    }

    /** Resets conflict reporting after a leader turned out to have everything that is committed here. */
    public void resetConflicts() {
        conflict = null;
        staleLeaderCount = 0;
        discardDueMillis = Long.MAX_VALUE;
        nextReportMillis = Long.MIN_VALUE;
    }

    /** Reports a conflict with a voter whose committed history has a different origin. */
    public void onForeignHistory(long serverId, boolean withoutWrites) {
        if (withoutWrites) {
            discardDueMillis = Math.min(discardDueMillis, clock.nowMillis() + DISCARD_GRACE_MILLIS);
            if (clock.nowMillis() < discardDueMillis) {
                return;
            }
        }
        reportConflict(
                serverId,
                "server " + serverId
                        + " has data from another history of transactions, unrelated to this server's data");
    }

    /** Returns the last conflict, unless it was detected before a time. */
    public Optional<String> conflictSince(long millis) {
        return conflictMillis >= millis ? Optional.ofNullable(conflict) : Optional.empty();
    }

    /** Reports a conflict with a server, at most once in each interval. */
    public void reportConflict(long serverId, String reason) {
        conflict = reason;
        conflictMillis = clock.nowMillis();
        if (clock.nowMillis() >= nextReportMillis) {
            nextReportMillis = clock.nowMillis() + REPORT_INTERVAL_MILLIS;
            effects.keepsHistory(serverId, reason);
        }
    }
}
