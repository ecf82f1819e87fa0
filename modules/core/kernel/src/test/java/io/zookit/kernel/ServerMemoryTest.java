package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import io.zookit.spi.MemoryBudget;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerMemoryTest {
    private static final long MEGABYTE = 1 << 20;

    private static long heapFor(long configured) {
        return ServerMemory.budget(Config.of(Map.of("dataDir", "data", "limits.heapBytes", Long.toString(configured))))
                .heapBytes();
    }

    @Test
    void theConfiguredHeapAppliesUpToThatOfTheJvm() {
        assertEquals(100 * MEGABYTE, heapFor(100 * MEGABYTE));
        assertEquals(Runtime.getRuntime().maxMemory(), heapFor(0));
        assertEquals(Runtime.getRuntime().maxMemory(), heapFor(Long.MAX_VALUE));
    }

    @Test
    void everyHeapHoldsMoreDataThanASmallerOneAndAtLeastFortyPercent() {
        long previous = 0;
        for (long heap = 32 * MEGABYTE; heap <= 32_768 * MEGABYTE; heap += MEGABYTE) {
            MemoryBudget budget = MemoryBudget.of(heap);
            assertTrue(budget.dataBytes() > Math.max(previous, heap * 2 / 5), "heap " + heap);
            assertTrue(budget.poolBytes() + budget.requestReserveBytes() < heap / 8 * 7, "heap " + heap);
            previous = budget.dataBytes();
        }
    }

    @Test
    void theRequestReserveStopsGrowing() {
        assertEquals(
                MemoryBudget.of(8L << 30).requestReserveBytes(),
                MemoryBudget.of(32L << 30).requestReserveBytes());
    }
}
