package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class CountsTest {
    @Test
    void loadedClassesIncludeThoseFromAnArchive() {
        assertEquals(4_300, CountsTrial.loadedClasses("""
                java.cls.loadedClasses=300
                java.cls.sharedLoadedClasses=4000
                java.cls.sharedUnloadedClasses=7
                java.cls.unloadedClasses=9
                """));
    }

    @Test
    void systemCallsAreAbsentIfPerfDidNotCount() {
        assertEquals(OptionalLong.of(29), SystemCalls.parse("29,,raw_syscalls:sys_enter,1093470,100.00,,\n"));
        assertEquals(OptionalLong.empty(), SystemCalls.parse("<not counted>,,raw_syscalls:sys_enter,0,100.00,,\n"));
        assertEquals(OptionalLong.empty(), SystemCalls.parse("sh: 1: exec: perf: not found\n"));
    }
}
