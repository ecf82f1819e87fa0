package io.zookit.monitoring.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class NamespaceCountersTest {
    private final NamespaceCounters namespaces = new NamespaceCounters("bytes");

    private Map<String, SummarySnapshot> values() {
        Measurements measurements = new Measurements();
        namespaces.writeTo(measurements);
        return measurements.values("bytes");
    }

    private long sum(String name) {
        return values().getOrDefault(name, new Summary().values()).sum();
    }

    @Test
    void bytesAreCountedByTopLevelZnode() {
        namespaces.add("/app", 1);
        namespaces.add("/app/lock", 2);
        namespaces.add("/application/lock", 4);
        namespaces.add("/", 8);
        assertEquals(3, sum("app"));
        assertEquals(4, sum("application"));
        assertEquals(2, values().size());
    }

    /** Clients choose the names, and each may be as long as a request. */
    @Test
    void aLongNameIsTruncated() {
        String longest = "x".repeat(1 << 20);
        namespaces.add("/" + longest, 1);
        namespaces.add("/" + longest + "/lock", 2);
        namespaces.add("/short", 4);
        namespaces.add("/" + longest, 8);
        Map<String, SummarySnapshot> all = values();
        assertEquals(2, all.size());
        assertTrue(all.keySet().stream().allMatch(name -> name.length() <= 303), "a name is kept whole");
        assertEquals(11, sum("x".repeat(300) + "..."));
        assertEquals(4, sum("short"));
    }

    @Test
    void keysAreBoundedAndNoValueIsLost() {
        NamespaceCounters reads = new NamespaceCounters("read_per_namespace");
        for (int i = 0; i < 1000; i++) {
            reads.add("/n" + i, 1);
        }
        Measurements measurements = new Measurements();
        reads.writeTo(measurements);
        Map<String, SummarySnapshot> values = measurements.values("read_per_namespace");
        assertEquals(KeyedSummaries.KEYS_MAX + 1, values.size());
        assertEquals(
                1000 - KeyedSummaries.KEYS_MAX,
                values.get(KeyedSummaries.OTHERS).count());
    }
}
