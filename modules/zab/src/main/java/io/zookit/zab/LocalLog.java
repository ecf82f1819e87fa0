package io.zookit.zab;

import io.zookit.model.Check;
import io.zookit.model.Zxid;
import java.nio.ByteBuffer;

/**
 * This server's history and how much of it is durable. Cutting it and replacing it take the storage a while; nothing is appended
 * meanwhile, and what the storage says about earlier appends is not taken for news.
 */
final class LocalLog {
    /** What the storage is at, beside appending. */
    enum Work {
        NONE,
        TRUNCATING,
        RELOADING,
        INSTALLING
    }

    private final ZabEffects effects;
    private final RecentLog recent;

    /** The history up to some transaction of the newest epoch; {@link #lastZxid} says how much longer it is by now. */
    private History base;

    private long lastZxid;
    private long durableZxid;

    /** {@link HistoryOrigin} of the whole history. */
    private long origin;

    private long firstWriteZxid;
    private Work work = Work.NONE;

    LocalLog(ZabSettings settings, History stored, long origin, long firstWriteZxid, ZabEffects effects) {
        this.firstWriteZxid = firstWriteZxid;
        this.effects = effects;
        this.base = stored;
        this.origin = origin;
        this.lastZxid = stored.lastZxid();
        this.durableZxid = lastZxid;
        this.recent = new RecentLog(settings.historyTransactionsMax(), settings.historyBytesMax(), lastZxid);
    }

    RecentLog recent() {
        return recent;
    }

    /** The newest transaction that was appended. */
    long lastZxid() {
        return lastZxid;
    }

    /** The newest one that is durable. */
    long durableZxid() {
        return durableZxid;
    }

    boolean isDurable() {
        return durableZxid == lastZxid;
    }

    boolean isBusy() {
        return work != Work.NONE;
    }

    Work work() {
        return work;
    }

    History history() {
        return lastZxid == base.lastZxid() ? base : base.with(lastZxid);
    }

    long origin() {
        return origin;
    }

    /** Another member that holds the same history has told its origin, or nothing of this history is kept. */
    void origin(long origin) {
        this.origin = origin;
    }

    /** Returns an upper bound for the zxid of the first client write, or {@link FirstWrite#NO_ZXID}. */
    long firstWriteZxid() {
        return firstWriteZxid;
    }

    void append(long zxid, byte[] record) {
        Check.state(!isBusy(), "nothing is appended while the log is cut or replaced");
        if (!History.follows(zxid, lastZxid)) {
            throw new IllegalStateException(
                    Zxid.text(zxid) + " does not follow " + Zxid.text(lastZxid) + " in the log");
        }
        if (Zxid.epoch(zxid) != Zxid.epoch(lastZxid)) {
            base = history();
        }
        if (lastZxid == 0) {
            origin = HistoryOrigin.of(record);
        }
        if (firstWriteZxid == FirstWrite.NO_ZXID && FirstWrite.isWrite(ByteBuffer.wrap(record))) {
            firstWriteZxid = zxid;
        }
        lastZxid = zxid;
        recent.add(zxid, record);
        effects.append(zxid, record);
    }

    /** The storage reports; whether anything is durable now that was not. */
    boolean appended(long zxid) {
        if (work == Work.INSTALLING) {
            // No news now, but the snapshot may be abandoned, and the storage does not say it again.
            durableZxid = Math.max(durableZxid, zxid);
            return false;
        }
        if (isBusy() || zxid <= durableZxid) {
            return false;
        }
        Check.state(zxid <= lastZxid, "the storage says something is durable that was never appended");
        durableZxid = zxid;
        return true;
    }

    void truncate(long zxid) {
        Check.state(!isBusy(), "the log is cut while it is cut or replaced");
        work = Work.TRUNCATING;
        effects.truncate(zxid);
    }

    /** Removes the whole history, snapshots included. The storage reports it like a truncation to 0. */
    void discard() {
        Check.state(!isBusy(), "the log is discarded while it is cut or replaced");
        work = Work.TRUNCATING;
        origin = HistoryOrigin.UNKNOWN;
        effects.discardHistory();
    }

    void truncated(long zxid) {
        Check.state(work == Work.TRUNCATING, "the storage says it cut the log, which it was not asked to do");
        Check.state(zxid <= lastZxid, "the log is longer after it was cut than before");
        base = history().upTo(zxid);
        lastZxid = zxid;
        durableZxid = zxid;
        recent.truncate(zxid);
        if (firstWriteZxid > zxid || zxid == 0) {
            firstWriteZxid = FirstWrite.NO_ZXID;
        }
        work = Work.RELOADING;
        effects.reload();
    }

    void reloaded() {
        Check.state(work == Work.RELOADING, "the storage says the state was reloaded, which it was not asked to do");
        work = Work.NONE;
    }

    void install(long link, long zxid) {
        Check.state(!isBusy(), "a snapshot is installed while the log is cut or replaced");
        work = Work.INSTALLING;
        effects.installSnapshot(link, zxid);
    }

    void installed(long zxid, boolean hasWrites) {
        Check.state(work == Work.INSTALLING, "the storage says a snapshot was installed, which it was not asked to do");
        base = History.startingAt(zxid);
        firstWriteZxid = hasWrites ? zxid : FirstWrite.NO_ZXID;
        lastZxid = zxid;
        durableZxid = zxid;
        recent.restart(zxid);
        work = Work.NONE;
    }

    void abandoned() {
        Check.state(work == Work.INSTALLING, "the storage says a snapshot was abandoned; none was asked for");
        work = Work.NONE;
    }

    /** The log on disk has forgotten what stands before and at a zxid. */
    void purged(long afterZxid) {
        if (!isBusy() && afterZxid > base.afterZxid() && afterZxid <= lastZxid) {
            base = history().after(afterZxid);
        }
    }
}
