package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CapacitySearchTest {
    private static final List<Integer> SIZES = CapacitySearch.sizesUpTo(1_000);

    @Test
    void findsTheLargestPassingSizeFromAnyStart() throws Exception {
        for (int limit : SIZES) {
            for (int first : SIZES) {
                CapacitySearch.Result result = CapacitySearch.run(
                        SIZES, first, size -> size <= limit ? null : new CapacitySearch.Failure(size, "crashed"));
                assertEquals(limit, result.size());
                assertEquals(
                        limit == 1_000
                                ? null
                                : new CapacitySearch.Failure(SIZES.get(SIZES.indexOf(limit) + 1), "crashed"),
                        result.beyond());
            }
        }
    }

    @Test
    void continuesBelowTheSizeAtWhichAGrowingLoadFailed() throws Exception {
        List<Integer> tested = new ArrayList<>();
        CapacitySearch.run(SIZES, 1_000, size -> {
            tested.add(size);
            return size < 130 ? null : new CapacitySearch.Failure(130, "refused");
        });
        assertEquals(List.of(1_000, 125), tested);
    }

    @Test
    void reportsZeroIfNothingPasses() throws Exception {
        CapacitySearch.Failure failure = new CapacitySearch.Failure(7, "refused");
        assertEquals(new CapacitySearch.Result(0, failure), CapacitySearch.run(List.of(50), 50, size -> failure));
    }

    @Test
    void parsesStartingAndFixedSizes() {
        assertEquals(
                List.of(
                        new CapacityOptions.Row(CapacityDimension.MISSED_LOG, 5, false),
                        new CapacityOptions.Row(CapacityDimension.ZNODES, 7, true)),
                CapacityOptions.parse("missed-log:5,znodes=7", "64", null).rows());
        for (String invalid : List.of("nodes", "znodes=0", "znodes:", "")) {
            assertThrows(IllegalArgumentException.class, () -> CapacityOptions.parse(invalid, "64", null));
        }
    }
}
