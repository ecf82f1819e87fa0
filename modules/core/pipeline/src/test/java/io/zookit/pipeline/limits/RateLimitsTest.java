package io.zookit.pipeline.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.ManualClock;
import io.zookit.model.Id;
import io.zookit.monitoring.LimitViolations;
import io.zookit.operation.AccessControl;
import io.zookit.operation.Limit;
import io.zookit.operation.RequestBody;
import io.zookit.operation.UserNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RateLimitsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final List<Id> UNKNOWN = List.of(new Id("ip", "10.0.0.1"));

    private final LimitViolations violations = new LimitViolations(new ManualClock(0));
    private final List<String> log = new ArrayList<>();

    private RateLimits limits(boolean enforced, RateRule path, RateRule... users) {
        return new RateLimits(
                new RateRules(List.of(path), List.of(users), enforced),
                new UserNames(new AccessControl(Map.of(), Map.of(), true)),
                new RateReport(violations, log::add));
    }

    private static RequestBody of(@Nullable String path, RequestBody... parts) {
        return new RequestBody() {
            @Override
            public @Nullable String path() {
                return path;
            }

            @Override
            public List<RequestBody> requests() {
                return List.of(parts);
            }
        };
    }

    private static int carriedOut(RateLimits limits, RequestBody request, List<Id> who, int times, long nanos) {
        int count = 0;
        for (int i = 0; i < times; i++) {
            count += limits.refuses(request, who, nanos) ? 0 : 1;
        }
        return count;
    }

    @Test
    void aPathAndAllBelowItShareARate() {
        RateLimits limits = limits(true, new RateRule("limits.path.1", 10, "/app"));
        assertEquals(6, carriedOut(limits, of("/app"), UNKNOWN, 6, 0));
        assertEquals(4, carriedOut(limits, of("/app/x/y"), UNKNOWN, 9, 0));
        assertEquals(9, carriedOut(limits, of("/apple"), UNKNOWN, 9, 0));
        assertTrue(limits.refuses(of(null, of("/b"), of("/app/x")), UNKNOWN, 0));
        assertFalse(limits.refuses(of(null), UNKNOWN, 0), "a ping names no znode");
        assertFalse(limits.refuses(null, UNKNOWN, 0), "a request that cannot be read has an error of its own");
        assertEquals(1, carriedOut(limits, of("/app"), UNKNOWN, 5, SECOND / 10));
        assertEquals(10, carriedOut(limits, of("/app"), UNKNOWN, 50, 100 * SECOND));
        assertEquals(50, carriedOut(limits, of("/app"), List.of(new Id("super", "")), 50, 100 * SECOND));
    }

    @Test
    void eachUserHasItsOwnRateOrThatOfItsLine() {
        RateLimits limits = limits(
                true,
                new RateRule("limits.path.1", 1_000, "/"),
                new RateRule("limits.user.1", 5, "digest:bob"),
                new RateRule("limits.user.2", 3, "*"),
                new RateRule("limits.user.3", 4, "ip:10.0.0.9"));
        RequestBody request = of("/a");
        assertEquals(5, carriedOut(limits, request, List.of(new Id("digest", "bob")), 9, 0));
        assertEquals(3, carriedOut(limits, request, List.of(new Id("digest", "ann")), 9, 0));
        assertEquals(3, carriedOut(limits, request, List.of(new Id("digest", "eve")), 9, 0));
        assertEquals(3, carriedOut(limits, request, UNKNOWN, 9, 0));
        assertEquals(
                4,
                carriedOut(limits, request, List.of(new Id("ip", "10.0.0.9"), new Id("digest", "joe")), 3, 0)
                        + carriedOut(
                                limits, request, List.of(new Id("ip", "10.0.0.9"), new Id("digest", "jim")), 3, 0));
        assertEquals(24, violations.count(Limit.USER_RATE));
    }

    @Test
    void unenforcedLimitOnlyLogs() {
        RateLimits limits = limits(false, new RateRule("limits.path.1", 10, "/app"));
        assertEquals(25, carriedOut(limits, of("/app"), UNKNOWN, 25, 0));
        assertEquals(15, violations.count(Limit.PATH_RATE_OBSERVED));
        assertEquals(0, violations.count(Limit.PATH_RATE));
        limits.refuses(of(null), UNKNOWN, 59 * SECOND);
        assertEquals(List.of(), log);
        limits.refuses(of(null), UNKNOWN, 60 * SECOND);
        limits.refuses(of(null), UNKNOWN, 130 * SECOND);
        assertEquals(
                List.of(
                        "/app: 15 requests in a minute exceeded 10 per second (key limits.path.1) and were executed, because"
                                + " limits.enforceRates is off"),
                log);
    }

    @Test
    void theLogStaysShortAndEachNameOnItsLine() {
        RateLimits limits =
                limits(true, new RateRule("limits.path.1", 1, "/app"), new RateRule("limits.user.1", 1, "*"));
        for (int user = 0; user < 2 * RateLimits.USERS_MAX; user++) {
            carriedOut(limits, of("/a"), List.of(new Id("digest", "a\n" + user)), user == 7 ? 9 : 2, 0);
        }
        limits.refuses(of(null), UNKNOWN, 60 * SECOND);
        assertTrue(log.size() <= 11, log::toString);
        assertTrue(log.stream().allMatch(line -> line.indexOf('\n') < 0), log::toString);
    }
}
