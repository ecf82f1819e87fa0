package io.zookit.diagnostics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SlowRequestsTest {
    private final SlowRequests requests = new SlowRequests();

    @Test
    void aBurstKeepsItsSlowestRequestsAndDisplacesNoEarlierOne() {
        offer(1, 100);
        for (int i = 0; i < 1_000; i++) {
            offer(2, 1_000 + i * 7 % 1_000);
        }

        assertEquals(List.of(100L, 1_996L, 1_997L, 1_998L, 1_999L), totals());
    }

    @Test
    void theOldestRequestsAreDropped() {
        for (int i = 0; i < 1_000; i++) {
            offer(i / SlowRequests.PER_SECOND_MAX, i);
        }

        assertEquals(SlowRequests.ENTRIES_MAX, totals().size());
        assertEquals(1_000 - SlowRequests.ENTRIES_MAX, totals().get(0));
    }

    private void offer(long second, long millis) {
        requests.offer(
                TimeUnit.SECONDS.toNanos(second),
                millis,
                () -> new SlowRequests.Entry(
                        0, 1, "user", "host", "set_data", "/", new SlowRequests.Phases(millis, 0, 0, 0)));
    }

    private List<Long> totals() {
        return requests.entries().stream().map(each -> each.phases().total()).toList();
    }
}
