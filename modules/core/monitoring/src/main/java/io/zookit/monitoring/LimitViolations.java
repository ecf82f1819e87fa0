package io.zookit.monitoring;

import io.zookit.monitoring.metrics.Measurements;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.spi.ServerClock;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts and logs limit violations. The first violation of a limit is logged immediately and later ones at most once a
 * minute, so that a client cannot flood the log by exceeding limits on purpose. Thread-safe.
 */
public final class LimitViolations implements LimitListener, MetricRegistry.Source {
    private static final Logger LOG = LoggerFactory.getLogger(LimitViolations.class);
    private static final long SILENCE_MILLIS = 60_000;

    private final ServerClock clock;
    private final Map<String, Long> quotaErrors = new ConcurrentHashMap<>();
    private final Map<Limit, Violations> violations;

    public LimitViolations(ServerClock clock) {
        this.clock = clock;
        Map<Limit, Violations> each = new EnumMap<>(Limit.class);
        for (Limit limit : Limit.values()) {
            each.put(limit, new Violations());
        }
        this.violations = Collections.unmodifiableMap(each);
    }

    /** The violation count of one limit, and the time until which its log messages are suppressed. */
    private static final class Violations {
        private final AtomicLong count = new AtomicLong();
        private final AtomicLong silentUntilMillis = new AtomicLong(Long.MIN_VALUE);

        /** Returns whether the caller should log the violation. At most one of several concurrent callers gets true. */
        boolean shouldLog(long nowMillis) {
            long until = silentUntilMillis.get();
            return nowMillis >= until && silentUntilMillis.compareAndSet(until, nowMillis + SILENCE_MILLIS);
        }
    }

    @Override
    public void exceeded(Limit limit, Supplier<String> what) {
        Violations each = of(limit);
        long count = each.count.incrementAndGet();
        if (each.shouldLog(clock.monotonicMillis())) {
            BiConsumer<String, Object[]> log = limit.onlyDelays() ? LOG::info : LOG::warn;
            String key = limit.key().isEmpty() ? "a fixed limit" : "key " + limit.key();
            log.accept(
                    "{} ({}; {} times so far, further occurrences are only counted)",
                    new Object[] {what.get(), key, count});
        }
    }

    @Override
    public void quotaRefused(String path) {
        int end = path.indexOf('/', 1);
        quotaErrors.merge(
                QuotaMetrics.key(quotaErrors, path.substring(1, end < 0 ? path.length() : end)), 1L, Long::sum);
    }

    /** Counts a violation that is logged elsewhere. */
    public void add(Limit limit) {
        of(limit).count.incrementAndGet();
    }

    private Violations of(Limit limit) {
        return Objects.requireNonNull(violations.get(limit), "limit");
    }

    /** Returns the number of violations of a limit since startup. */
    public long count(Limit limit) {
        return of(limit).count.get();
    }

    /** Limits that Apache ZooKeeper also has use its metric names. */
    @Override
    public void writeTo(Measurements measurements) {
        violations.forEach((limit, each) -> measurements.put(limit.counter(), each.count.get()));
        measurements.putByKey("quota_exceeded_error_per_namespace", new TreeMap<>(quotaErrors));
        measurements.put(
                "connection_rejected",
                count(Limit.CONNECTIONS_PER_ADDRESS) + count(Limit.CONNECTIONS) + count(Limit.CONNECTION_RATE));
    }
}
