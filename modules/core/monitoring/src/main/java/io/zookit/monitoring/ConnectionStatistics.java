package io.zookit.monitoring;

import io.zookit.model.OpCode;
import io.zookit.monitoring.fourletter.ServerFacts.Latency;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Per-connection statistics, as reported by {@code cons}. Not thread-safe; used only by the state thread. */
public final class ConnectionStatistics {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NONE = -1;
    private static final long RATE_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long received;
    private long sent;
    private @Nullable OpCode lastOperation;
    private long lastXid = NONE;
    private long lastZxid = NONE;
    private long lastReplyNanos;
    private long lastLatencyNanos;
    private long latencyNanosMin = Long.MAX_VALUE;
    private long latencyNanosMax;
    private long latencyNanosSum;
    private long answered;

    // The request rate covers the current period and the one before it.
    private long rateStartNanos;
    private long periodStartNanos;
    private int inPeriod;
    private int inEarlierPeriod;

    /** Creates empty statistics. */
    public ConnectionStatistics() {}

    public void countReceived() {
        received++;
    }

    public void countSent() {
        sent++;
    }

    /**
     * Records a response.
     *
     * @param operation the request type; {@code null} for a rejected write, for which {@code cons} prints no operation
     *     name
     * @param xid the request's xid; negative values mark internal requests and leave the last xid unchanged
     * @param nowNanos the current time on the monotonic clock
     */
    public void answered(@Nullable OpCode operation, int xid, long zxid, long nowNanos, long latencyNanos) {
        lastOperation = operation;
        if (xid >= 0) {
            lastXid = xid;
        }
        lastZxid = zxid;
        lastReplyNanos = nowNanos;
        lastLatencyNanos = latencyNanos;
        latencyNanosMin = Math.min(latencyNanosMin, latencyNanos);
        latencyNanosMax = Math.max(latencyNanosMax, latencyNanos);
        latencyNanosSum += latencyNanos;
        answered++;
        if (inPeriod == 0 || nowNanos - periodStartNanos >= RATE_PERIOD_NANOS) {
            rateStartNanos = inPeriod == 0 ? nowNanos : periodStartNanos;
            periodStartNanos = nowNanos;
            inEarlierPeriod = inPeriod;
            inPeriod = 0;
        }
        inPeriod++;
    }

    /** Returns the rate of the requests, including pings, over about the last 10 to 20 seconds. */
    public double requestsPerSecond(long nowNanos) {
        return ((double) inPeriod + inEarlierPeriod) / Math.max(1, (nowNanos - rateStartNanos) / 1e9);
    }

    /** Resets the statistics, for {@code crst}. */
    public void reset() {
        received = 0;
        sent = 0;
        lastOperation = null;
        lastXid = NONE;
        lastZxid = NONE;
        lastReplyNanos = 0;
        lastLatencyNanos = 0;
        latencyNanosMin = Long.MAX_VALUE;
        latencyNanosMax = 0;
        latencyNanosSum = 0;
        answered = 0;
    }

    public long received() {
        return received;
    }

    public long sent() {
        return sent;
    }

    /** Returns the short name of the last completed operation. */
    public String lastOperation() {
        return lastOperation == null ? OperationNames.NONE : OperationNames.of(lastOperation);
    }

    public long lastXid() {
        return lastXid;
    }

    public long lastZxid() {
        return lastZxid;
    }

    public long lastReplyMillis() {
        return lastReplyNanos / NANOS_PER_MILLI;
    }

    public long lastLatencyMillis() {
        return lastLatencyNanos / NANOS_PER_MILLI;
    }

    public Latency latency() {
        return answered == 0
                ? new Latency(0, 0, 0)
                : new Latency(
                        latencyNanosMin / NANOS_PER_MILLI,
                        (double) latencyNanosSum / answered / NANOS_PER_MILLI,
                        latencyNanosMax / NANOS_PER_MILLI);
    }
}
