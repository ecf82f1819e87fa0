package io.zookit.zab;

import io.zookit.model.Zxid;

/**
 * The rule of the commit floor: a server never gives up what it knows to be committed. The newest transaction that it knows to be
 * committed is its floor. Behind the floor a leader may cut its log, since what stands there may never have counted; a leader whose history ends
 * before the floor is left, even if a quorum has elected it: it has lost data, or never had it.
 *
 * <p>By Zab no leader can ask for less, as long as no majority of the voters has lost its data. Then an empty server may lead, and what
 * is left with others must outlast it.
 *
 * <p>The floor survives a restart. It is saved with the first commit, then at most once in {@value #SAVE_PAUSE_MILLIS} ms, since each time
 * costs the log thread a sync. So after a crash it may be a little lower than it was; {@link HistoryOrigin} covers what that leaves open.
 */
final class CommitFloor {
    private static final int SAVE_PAUSE_MILLIS = 2_000;

    /** How often a leader of an epoch before the floor is met before that is said: an old leader may not have heard of its end. */
    private static final int OUTRANKED_MAX = 3;

    /** How long the same thing is not said again. */
    private static final int SAY_AGAIN_MILLIS = 60_000;

    /** How long a voter with another history but no writes has to discard it before the conflict is reported. */
    private static final int DISCARD_PATIENCE_MILLIS = 5_000;

    private final Core core;
    private long zxid;
    private long savedZxid;
    private long savedOrigin;
    private long saveMillis = Long.MIN_VALUE;
    private long sayMillis = Long.MIN_VALUE;
    private long discardDueMillis = Long.MAX_VALUE;
    private int outranked;

    CommitFloor(Core core, StoredState stored) {
        this.core = core;
        this.zxid = stored.floor();
        this.savedZxid = stored.committedZxid();
        this.savedOrigin = stored.origin();
    }

    /** The newest transaction that this server knows to be committed, 0 for none. */
    long zxid() {
        return zxid;
    }

    /** Everything up to a transaction is committed, and durable here. */
    void rise(long committedZxid) {
        zxid = Math.max(zxid, committedZxid);
        saveIfDue();
    }

    /** Forgets the floor of a history that is about to be discarded. The storage saves that first. */
    void reset() {
        zxid = 0;
        savedZxid = 0;
        savedOrigin = HistoryOrigin.UNKNOWN;
        core.effects.saveCommitted(savedZxid, savedOrigin);
    }

    /** The origin that this server stands by: only what is committed has one for good. */
    long origin() {
        return zxid == 0 ? HistoryOrigin.UNKNOWN : core.log.origin();
    }

    /** Without its origin, data that is left of an ensemble could not show the others what they have lost: that is noted at once. */
    private long dueMillis() {
        return savedOrigin == HistoryOrigin.UNKNOWN && origin() != HistoryOrigin.UNKNOWN
                ? core.nowMillis()
                : saveMillis;
    }

    private boolean isSaved() {
        return zxid == savedZxid && origin() == savedOrigin;
    }

    void saveIfDue() {
        if (!isSaved() && core.nowMillis() >= dueMillis()) {
            saveMillis = core.nowMillis() + SAVE_PAUSE_MILLIS;
            savedZxid = zxid;
            savedOrigin = origin();
            core.effects.saveCommitted(savedZxid, savedOrigin);
        }
    }

    long nextDeadlineMillis() {
        return isSaved() ? Long.MAX_VALUE : dueMillis();
    }

    /**
     * Whether a history that ends with a zxid, or is to be cut there, would lack what is committed. Then it says so.
     *
     * @param leader who wants this server to have it
     */
    boolean forbids(long leader, long lastZxid) {
        if (lastZxid >= zxid) {
            return false;
        }
        say(
                leader,
                "server " + leader
                        + " leads with a history that lacks what this server knows to be committed: it ends with "
                        + Zxid.text(lastZxid) + ", and " + Zxid.text(zxid) + " is committed");
        return true;
    }

    /** A leader's epoch is before one that this server has promised. Perhaps it is even before the floor, and stays there. */
    void meetsEpoch(long leader, long epoch) {
        if (Zxid.epoch(zxid) > epoch && ++outranked >= OUTRANKED_MAX) {
            say(
                    leader,
                    "server " + leader + " leads epoch " + epoch
                            + ", and this server has a later transaction that is committed, " + Zxid.text(zxid));
        }
    }

    /** A leader whose zxids are later than the floor has a history without any data. */
    void meetsEmpty(long leader) {
        say(
                leader,
                "server " + leader + " leads with a history without data, and this server has data that is committed");
    }

    /** A leader has everything that this server knows of. */
    void isKept() {
        outranked = 0;
        discardDueMillis = Long.MAX_VALUE;
        sayMillis = Long.MIN_VALUE;
    }

    /** A voter holds another history, with data of its own. */
    void meetsStranger(long serverId) {
        if (core.election.hasNoWrites(serverId)) {
            discardDueMillis = Math.min(discardDueMillis, core.nowMillis() + DISCARD_PATIENCE_MILLIS);
            if (core.nowMillis() < discardDueMillis) {
                return;
            }
        }
        say(
                serverId,
                "server " + serverId
                        + " holds data of another history, which began separately from the one of this server");
    }

    private void say(long serverId, String reason) {
        if (core.nowMillis() >= sayMillis) {
            sayMillis = core.nowMillis() + SAY_AGAIN_MILLIS;
            core.effects.keepsHistory(serverId, reason);
        }
    }
}
