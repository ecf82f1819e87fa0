package io.zookit.zab.storage;

import io.zookit.model.Zxid;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes which zxids a server's log contains, without holding the transactions themselves. The zxids within an epoch
 * are consecutive, so only the last zxid of each epoch is recorded.
 *
 * @param afterZxid the zxid after which all transactions up to {@code lastZxid} can be read from the log. This is the
 *     zxid of a snapshot or of the oldest log record, or 0
 * @param lastZxid the last transaction in the log or the snapshot, or 0 if there is none
 * @param epochEnds the last zxid of each epoch that has transactions in the log, in ascending order; the last element
 *     equals {@code lastZxid}
 */
public record History(long afterZxid, long lastZxid, List<Long> epochEnds) {
    /** The history without any transaction. */
    public static final History EMPTY = new History(0, 0, List.of());

    /** Validates that the epoch ends ascend from {@code afterZxid} to {@code lastZxid}. */
    public History {
        epochEnds = List.copyOf(epochEnds);
        long previous = afterZxid;
        for (long end : epochEnds) {
            if (end < previous) {
                throw new IllegalArgumentException(
                        "the epoch end " + Zxid.text(end) + " stands after " + Zxid.text(previous));
            }
            previous = end;
        }
        if (previous != lastZxid) {
            throw new IllegalArgumentException("a history of " + epochEnds + " after " + Zxid.text(afterZxid)
                    + " ends with " + Zxid.text(previous) + ", not with " + Zxid.text(lastZxid));
        }
    }

    /** Returns a history that consists of the state at a zxid and an empty log. */
    public static History startingAt(long zxid) {
        return new History(zxid, zxid, List.of());
    }

    /**
     * Returns the highest zxid of this history that is at most the given one.
     *
     * @param zxid at least {@link #afterZxid}
     */
    public long floor(long zxid) {
        long floor = afterZxid;
        for (long end : epochEnds) {
            if (Zxid.epoch(end) == Zxid.epoch(zxid) && zxid <= end && Zxid.counter(zxid) > 0) {
                return zxid;
            }
            if (end <= zxid) {
                floor = end;
            }
        }
        return floor;
    }

    /**
     * Returns the end of the second newest epoch, or {@code afterZxid} if the log has fewer than two epochs. A quorum
     * has logged all transactions up to that zxid, because a later epoch started from it.
     */
    long decidedZxid() {
        return epochEnds.size() < 2 ? afterZxid : epochEnds.get(epochEnds.size() - 2);
    }

    /**
     * Returns the oldest known zxid: the first zxid of the oldest epoch in the log, or {@code afterZxid} if that is
     * higher or the log is empty.
     */
    long firstZxid() {
        return epochEnds.isEmpty() ? afterZxid : Math.max(afterZxid, Zxid.of(Zxid.epoch(epochEnds.get(0)), 1));
    }

    /** Returns this history extended by a transaction that {@link Zxid#follows} the last one. */
    public History with(long zxid) {
        List<Long> ends = new ArrayList<>(epochEnds);
        if (!ends.isEmpty() && Zxid.epoch(ends.get(ends.size() - 1)) == Zxid.epoch(zxid)) {
            ends.remove(ends.size() - 1);
        }
        ends.add(zxid);
        return new History(afterZxid, zxid, ends);
    }

    /**
     * Returns this history without the transactions after a zxid.
     *
     * @param zxid a zxid of this history
     */
    public History upTo(long zxid) {
        if (zxid <= afterZxid) {
            return startingAt(zxid);
        }
        List<Long> ends = new ArrayList<>();
        for (long end : epochEnds) {
            if (end < zxid) {
                ends.add(end);
            }
        }
        ends.add(zxid);
        return new History(afterZxid, zxid, ends);
    }

    /**
     * Returns this history after its log has been purged up to a zxid.
     *
     * @param zxid a zxid of this history
     */
    public History after(long zxid) {
        List<Long> ends = new ArrayList<>();
        for (long end : epochEnds) {
            if (end > zxid) {
                ends.add(end);
            }
        }
        return new History(zxid, lastZxid, ends);
    }

    /**
     * Returns the zxid that is followed by about the given number of transactions, counted as in {@link #countAfter},
     * or 0 if the history is shorter.
     */
    public long before(long transactions) {
        long left = transactions;
        for (int i = epochEnds.size() - 1; i >= 0; i--) {
            long end = epochEnds.get(i);
            if (Zxid.counter(end) > left) {
                return Math.max(afterZxid, end - left);
            }
            left -= Zxid.counter(end);
        }
        return 0;
    }

    /** Estimates the number of transactions after a zxid. Each later epoch is counted from counter 1. */
    public long countAfter(long zxid) {
        long count = 0;
        for (long end : epochEnds) {
            if (end > zxid) {
                long from = Zxid.epoch(end) == Zxid.epoch(zxid) ? Zxid.counter(zxid) : 0;
                count += Zxid.counter(end) - from;
            }
        }
        return count;
    }
}
