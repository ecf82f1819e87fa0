package io.zookit.pipeline.limits;

import io.zookit.model.Escapes;
import io.zookit.monitoring.LimitViolations;
import io.zookit.monitoring.metrics.HeavyHitters;
import io.zookit.monitoring.metrics.HeavyHitters.Hit;
import io.zookit.operation.Limit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the requests that exceed a path or user rate limit, and logs the top offenders at most once a minute, so that
 * clients cannot flood the log. Not thread-safe; used only by the state thread.
 */
public final class RateReport {
    private static final Logger LOG = LoggerFactory.getLogger(RateReport.class);
    private static final long MINUTE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int KEPT = 64;
    private static final int LINES_MAX = 10;

    private final LimitViolations violations;
    private final Consumer<String> log;
    private HeavyHitters<Above> above = new HeavyHitters<>(KEPT);
    private long requests;
    private long beganNanos;

    /** Creates a report that writes warnings to the server log. */
    public RateReport(LimitViolations violations) {
        this(violations, LOG::warn);
    }

    /**
     * Creates a report with a custom log.
     *
     * @param violations the counters that monitoring reads
     * @param log receives the log lines
     */
    public RateReport(LimitViolations violations, Consumer<String> log) {
        this.violations = violations;
        this.log = log;
    }

    /** The key by which violations are grouped. */
    private record Above(RateRule rule, String name, boolean refused) {}

    /** Logs the summary if a minute has passed since the first unreported violation. */
    void reportIfDue(long nowNanos) {
        if (requests > 0 && nowNanos - beganNanos >= MINUTE_NANOS) {
            report();
        }
    }

    /** Records a request that exceeds a limit. */
    void above(Limit limit, RateRule rule, String name, boolean refused, long nowNanos) {
        if (requests == 0) {
            beganNanos = nowNanos;
        }
        requests++;
        violations.add(refused ? limit : limit.observed());
        above.add(new Above(rule, name, refused), 1);
    }

    private void report() {
        List<Hit<Above>> hits = above.hits();
        for (Hit<Above> hit : hits.subList(0, Math.min(LINES_MAX, hits.size()))) {
            Above what = hit.key();
            log.accept(Escapes.unprintable(what.name()) + ": " + hit.sum() + " requests in a minute exceeded "
                    + what.rule().perSecond()
                    + " per second (key " + what.rule().key() + ") and were "
                    + (what.refused() ? "refused" : "executed, because limits.enforceRates is off"));
        }
        if (hits.size() > LINES_MAX) {
            log.accept("in that minute " + requests
                    + " requests exceeded a limit; the others were for additional paths and users");
        }
        above = new HeavyHitters<>(KEPT);
        requests = 0;
    }
}
