package io.zookit.subtree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CounterAdvanceTest {
    private final MemorySession tree = new MemorySession();

    private static SavedZnode saved(String path, int counter) {
        return SavedZnode.persistent(path, null, Acl.OPEN_UNSAFE, counter);
    }

    private CounterAdvance advance(long budget, SavedZnode... znodes) {
        CounterAdvance counters = CounterAdvance.afterRestore(tree, budget);
        List.of(znodes).forEach(counters::add);
        counters.finish();
        return counters;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCounterReachesItsSavedValueAndPassesItsChildren(boolean extensions) {
        tree.extensions = extensions;
        tree.put(
                "",
                "/ahead",
                "/ahead/a",
                "/ahead/b",
                "/queue",
                "/queue/job-0000000700",
                "/saved",
                "/times",
                "/times/1700000000");
        String before = tree.content();

        CounterAdvance counters = advance(
                CounterAdvance.BUDGET,
                saved("/ahead", 1),
                saved("/missing", 9),
                saved("/queue", 650),
                saved("/queue/job-0000000700", 0),
                saved("/saved", 600),
                saved("/times/1700000000", 0));

        assertEquals(
                List.of(2, 701, 600, 1),
                Stream.of("/ahead", "/queue", "/saved", "/times")
                        .map(tree::counter)
                        .toList());
        assertEquals(0, counters.failures());
        assertEquals(before, tree.content());
    }

    @Test
    void theBudgetLimitsOnlyTemporaryChildren() {
        tree.put("", "/queue", "/queue/job-0000000020");
        SavedZnode[] znodes = {saved("/queue", 5_000), saved("/queue/job-0000000020", 0)};

        tree.extensions = false;
        assertTrue(advance(100, znodes).notes("").get(0).contains("/queue (21 instead of 5000)"));
        assertEquals(21, tree.counter("/queue"));

        tree.extensions = true;
        assertEquals(0, advance(0, znodes).failures());
        assertEquals(5_000, tree.counter("/queue"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyTheSingleTransactionAddsAMargin(boolean extensions) {
        tree.extensions = extensions;
        tree.put("", "/leaf", "/queue");
        for (int repetition = 0; repetition < 2; repetition++) {
            CounterAdvance counters = CounterAdvance.afterRestore(tree, CounterAdvance.BUDGET);
            counters.add(saved("/leaf", 0), 100);
            counters.add(saved("/queue", 7), 100);
            counters.finish();

            assertEquals(0, tree.counter("/leaf"));
            assertEquals(extensions ? 107 : 7, tree.counter("/queue"));
            assertEquals(extensions ? 0 : 1, counters.unsupportedMargins().size());
            assertEquals(List.of(), counters.lostMargins());
            assertEquals(0, counters.failures());
        }
    }

    @Test
    void aMarginNeverOverflowsACounter() {
        tree.put("", "/queue");
        CounterAdvance counters = CounterAdvance.afterRestore(tree, 0);
        counters.add(saved("/queue", Integer.MAX_VALUE - 99), 100);
        counters.finish();

        assertEquals(Integer.MAX_VALUE - 99, tree.counter("/queue"));
        assertTrue(counters.lostMargins().get(0).contains("/queue (too high)"));
    }

    @Test
    void deniedCountersAreReported() {
        tree.put("", "/hidden", "/readOnly", "/withoutAdmin");
        tree.setAcl("/hidden", Acl.NOBODY);
        tree.setAcl("/readOnly", Acl.READ_UNSAFE);
        tree.setAcl("/withoutAdmin", MemorySession.allBut(Permissions.ADMIN));

        CounterAdvance counters = advance(100, saved("/hidden", 9), saved("/readOnly", 9), saved("/withoutAdmin", 9));

        assertEquals(2, counters.failures());
        String note = counters.notes("").get(0);
        assertTrue(note.contains("/hidden (unreadable), /readOnly (0 instead of 9: " + ErrorCode.NO_AUTH + ")"), note);
        assertEquals(9, tree.counter("/withoutAdmin"));
    }

    @Test
    void aCopyOfSeveralBatchesCountsUpOnlyPastItsChildren() {
        tree.extensions = false;
        SubtreeWriter writer = new SubtreeWriter(
                tree,
                new WriteOptions(WriteOptions.Mode.CREATE_MISSING, true, 0, false),
                Baseline.whenRead(),
                new Report());
        CounterAdvance counters = CounterAdvance.duringCopy(tree, writer);
        Stream.concat(
                        Stream.of(saved("/queue", 50_000)),
                        IntStream.range(0, 2_500)
                                .mapToObj(i -> saved(String.format(Locale.ROOT, "/queue/job-%010d", 2 * i), 0)))
                .forEach(znode -> {
                    writer.write(znode);
                    counters.add(znode);
                });
        counters.finish();

        assertEquals(2_500, tree.stat("/queue").numChildren());
        assertEquals(4_999, tree.counter("/queue"));
        assertEquals(0, counters.failures());
    }
}
