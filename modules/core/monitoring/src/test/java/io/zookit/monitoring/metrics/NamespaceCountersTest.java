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
}
