package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs each workload of the benchmarks' capacity comparison at a fixed size, on three servers with heaps of 64 MB. */
class CapacityIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "znodes=140000",
                "values=250",
                "ephemerals-one=60000",
                "ephemerals-many=60000",
                "watches-one=120000",
                "watches-many=120000",
                "connections=1000",
                "reconnects=500",
                "request=8000",
                "listing=100000",
                "missed-log=80"
            })
    void carriesTheLoadThroughASnapshotAndALeaderChange(String load) throws InterruptedException {
        assertOutcome(load, 0, load.replace("=", " at ") + ": passed");
    }

    @Test
    void refusesMoreDataThanTheHeapHoldsAndStaysUp() throws InterruptedException {
        assertOutcome("values=1000", 1, "refused (-100) while loading, stayed up");
    }

    private void assertOutcome(String load, int exitCode, String outcome) throws InterruptedException {
        Running comparison = compare(load);
        try {
            assertEquals(exitCode, comparison.exitCode(TIMEOUT), comparison::text);
            assertTrue(comparison.text().contains(outcome), comparison::text);
        } finally {
            // Unlike a kill, this lets the driver stop its servers.
            comparison.terminate();
        }
    }

    private Running compare(String load) {
        Path java = Path.of(System.getProperty("java.home"), "bin/java");
        Path driver = Path.of(System.getProperty("zookit.source"), "modules/testing/benchmarks/target/classes");
        List<String> command = new ArrayList<>(List.of(java.toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-cp", driver.toString(), "io.zookit.benchmarks.Main", "--capacity"));
        command.addAll(List.of("--servers", "zookit", "--heaps", "64", "--only", load));
        command.addAll(List.of("--zookit-home", Distribution.built().directory().toString()));
        command.addAll(List.of("--directory", directory.toString()));
        command.addAll(List.of("--java", "-XX:+UseG1GC -XX:TieredStopAtLevel=1"));

        return Running.start(directory, Map.of(), command);
    }
}
