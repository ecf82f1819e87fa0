package io.zookit.monitoring;

import io.zookit.spi.ServerClock;
import java.util.ArrayDeque;
import java.util.stream.Stream;

/**
 * Tracks how long the log thread has been busy with its current operation, which is the first sign of a stalled disk. Also retains the recent slow writes.
 * Only the log thread updates it; any thread may read it.
 */
public final class LogStallTimer {
    /** The minimum delay that is reported as a stall. Shorter delays only indicate a slow disk. */
    static final long NOTICED_MILLIS = 1000;

    private static final long IDLE = Long.MAX_VALUE;

    /** A shorter operation is not retained. */
    private static final long RETAINED_MILLIS_MIN = 5;

    private static final int RETAINED_MAX = 256;

    private record Interval(long startMillis, long endMillis, long firstZxid) {}

    /** Guarded by this. */
    private final ArrayDeque<Interval> recent = new ArrayDeque<>();

    private volatile long sinceMillis = IDLE;
    private volatile long writingZxid = IDLE;

    /** Creates a tracker in the idle state. */
    public LogStallTimer() {}

    public void begins(ServerClock clock) {
        sinceMillis = clock.monotonicMillis();
    }

    /** Begins an operation that writes the transactions from a zxid on. */
    public void beginsWrite(long firstZxid, ServerClock clock) {
        writingZxid = firstZxid;
        begins(clock);
    }

    public void ends() {
        sinceMillis = IDLE;
    }

    public void endsWrite(long nowMillis) {
        if (nowMillis - sinceMillis >= RETAINED_MILLIS_MIN) {
            retain(new Interval(sinceMillis, nowMillis, writingZxid));
        }
        ends();
    }

    private synchronized void retain(Interval write) {
        if (recent.size() == RETAINED_MAX) {
            recent.remove();
        }
        recent.add(write);
        ends();
    }

    /** Returns how much of a period the log spent in the writes of the transactions up to a zxid. */
    public synchronized long writingMillis(long fromMillis, long toMillis, long zxid) {
        // The other members may have committed the transaction while this one is still writing it.
        Stream<Interval> current = Stream.of(new Interval(Math.min(sinceMillis, toMillis), toMillis, writingZxid));
        return Stream.concat(recent.stream(), current)
                .filter(write -> write.firstZxid() <= zxid)
                .mapToLong(write ->
                        Math.max(0, Math.min(write.endMillis(), toMillis) - Math.max(write.startMillis(), fromMillis)))
                .sum();
    }

    /** Returns the duration of the slowest retained write that ended after a time, or that of the current operation if it is longer. */
    public synchronized long slowestMillis(long afterMillis, long nowMillis) {
        long since = sinceMillis;
        return recent.stream()
                .filter(write -> write.endMillis() > afterMillis)
                .mapToLong(write -> write.endMillis() - write.startMillis())
                .reduce(since == IDLE ? 0 : Math.max(0, nowMillis - since), Math::max);
    }

    /** Returns how long the log has been stalled, in milliseconds, or 0 if it is making progress. */
    public long millis(ServerClock clock) {
        long since = sinceMillis;
        long millis = since == IDLE ? 0 : clock.monotonicMillis() - since;
        return millis >= NOTICED_MILLIS ? millis : 0;
    }
}
