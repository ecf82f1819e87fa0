package io.zookit.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartupHeapTest {
    @ParameterizedTest
    @CsvSource({"8, 32, 20, true", "8, 32, 33, false", "32, 32, 20, false", "8, 400, 20, false"})
    void onlyASmallDefaultHeapIsCollectedAndTheRatiosAreRestored(
            long minMegabytes, long initialMegabytes, long usedMegabytes, boolean collects) {
        Map<String, String> given = Map.of(
                "MinHeapSize",
                Long.toString(minMegabytes << 20),
                "InitialHeapSize",
                Long.toString(initialMegabytes << 20),
                "MinHeapFreeRatio",
                "40",
                "MaxHeapFreeRatio",
                "100");
        Map<String, String> options = new HashMap<>(given);
        List<String> ratios = new ArrayList<>();

        StartupHeap.release(
                options::get, options::put, usedMegabytes << 20, () -> ratios.add(options.get("MaxHeapFreeRatio")));

        assertEquals(collects ? List.of("10") : List.of(), ratios);
        assertEquals(given, options);
    }
}
