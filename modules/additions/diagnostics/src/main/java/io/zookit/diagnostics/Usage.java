package io.zookit.diagnostics;

import io.zookit.monitoring.metrics.HeavyHitters;
import io.zookit.monitoring.metrics.HeavyHitters.Hit;
import io.zookit.monitoring.metrics.ShortKey;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the paths, clients and users with the most requests and bytes over the last one to two minutes, in bounded
 * memory. Not thread-safe.
 */
final class Usage {
    /** The dimension by which requests are grouped. */
    enum By {
        PATH,
        SUBTREE,
        SESSION,
        CLIENT,
        USER
    }

    private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int KEYS = 256;
    private static final double NANOS_PER_SECOND = 1e9;

    private Period now;
    private Period before;

    /**
     * Creates an empty tracker.
     *
     * @param nowNanos the start of the first period
     */
    Usage(long nowNanos) {
        now = new Period(nowNanos);
        before = now;
    }

    private static final class Period {
        private final long beganNanos;
        private final Map<By, HeavyHitters<String>> requests = new EnumMap<>(By.class);
        private final Map<By, HeavyHitters<String>> bytes = new EnumMap<>(By.class);

        Period(long beganNanos) {
            this.beganNanos = beganNanos;
            for (By by : By.values()) {
                requests.put(by, new HeavyHitters<>(KEYS));
                bytes.put(by, new HeavyHitters<>(KEYS));
            }
        }

        HeavyHitters<String> requests(By by) {
            return Objects.requireNonNull(requests.get(by));
        }

        HeavyHitters<String> bytes(By by) {
            return Objects.requireNonNull(bytes.get(by));
        }
    }

    /**
     * The load attributed to one path, client or user.
     *
     * @param perSecond a lower bound of the rate
     */
    record Share(String name, double perSecond) {}

    /** Starts a new one-minute period if the current one has ended, and returns whether it did. */
    boolean turns(long nowNanos) {
        if (nowNanos - now.beganNanos < PERIOD_NANOS) {
            return false;
        }
        // After a long idle time, the previous period is too old to keep.
        before = nowNanos - now.beganNanos < 2 * PERIOD_NANOS ? now : new Period(nowNanos);
        now = new Period(nowNanos);
        return true;
    }

    /**
     * Records requests.
     *
     * @param requests the number of requests
     * @param bytes the total size of the requests and their responses
     */
    void add(By by, String name, long requests, long bytes) {
        String key = ShortKey.of(name);
        now.requests(by).add(key, requests);
        now.bytes(by).add(key, bytes);
    }

    /** Returns the length of the window that the sums cover, in seconds. */
    double seconds(long nowNanos) {
        return Math.max(1, (nowNanos - before.beganNanos) / NANOS_PER_SECOND);
    }

    /** Returns the entries with the highest request rates, highest first. */
    List<Share> requests(By by, int count, long nowNanos) {
        return shares(before.requests(by), now.requests(by), count, nowNanos);
    }

    /** Returns the entries with the highest byte rates, highest first. */
    List<Share> bytes(By by, int count, long nowNanos) {
        return shares(before.bytes(by), now.bytes(by), count, nowNanos);
    }

    private List<Share> shares(HeavyHitters<String> earlier, HeavyHitters<String> later, int count, long nowNanos) {
        Map<String, Long> sums = new HashMap<>();
        for (Hit<String> hit : later.hits()) {
            sums.put(hit.key(), hit.sum());
        }
        if (earlier != later) {
            for (Hit<String> hit : earlier.hits()) {
                sums.merge(hit.key(), hit.sum(), Long::sum);
            }
        }
        double seconds = seconds(nowNanos);
        return sums.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(count)
                .map(each -> new Share(each.getKey(), each.getValue() / seconds))
                .toList();
    }
}
