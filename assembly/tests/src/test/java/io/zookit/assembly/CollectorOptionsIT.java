package io.zookit.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The collector options that zkServer.sh chooses, as the JVM reports them. */
class CollectorOptionsIT {
    private static final String CHOSEN = "-XX:MaxNewSize=" + (96 << 20) + " ";

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"", "-Xmx4g", "-Xmx4194304K", "-XX:MaxHeapSize=4294967296", "-XX:+UseG1GC -Xlog:gc=off"})
    void aLargeHeapGetsASmallYoungGeneration(String options) throws Exception {
        String flags = flags(Map.of("SERVER_JVMFLAGS", options));

        assertTrue(flags.contains(CHOSEN) && flags.contains("-XX:+UseG1GC"), flags);
    }

    @Test
    void theLastHeapSizeCounts() throws Exception {
        assertFalse(flags(Map.of("SERVER_JVMFLAGS", "-Xmx8g -Xmx1g")).contains(CHOSEN));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SERVER_JVMFLAGS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void theUsersCollectorIsKept(String variable) throws Exception {
        String flags = flags(Map.of(variable, "-XX:+UseParallelGC"));

        assertTrue(flags.contains("-XX:+UseParallelGC") && !flags.contains(CHOSEN), flags);
    }

    @Test
    void aCollectorInAFileOfOptionsIsKept() throws Exception {
        Path file = Files.writeString(directory.resolve("options"), "-XX:+UseSerialGC\n");

        assertTrue(flags(Map.of("SERVER_JVMFLAGS", "@" + file)).contains("-XX:+UseSerialGC"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:NewSize=134217728", "-XX:MaxGCPauseMillis=70", "-XX:NewRatio=3"})
    void theUsersGenerationSizesAreKept(String option) throws Exception {
        String flags = flags(Map.of("JAVA_TOOL_OPTIONS", option));

        assertTrue(flags.contains(option) && !flags.contains(CHOSEN), flags);
    }

    @Test
    void theUsersInitialHeapAndPageSizeAreKept() throws Exception {
        String flags = flags(Map.of("JAVA_TOOL_OPTIONS", "-Xms64m -XX:-UseTransparentHugePages"));

        assertTrue(flags.contains("-XX:InitialHeapSize=67108864 ") && flags.contains(CHOSEN), flags);
        assertTrue(flags.contains("-XX:-UseTransparentHugePages"), flags);
    }

    /** Starts the JVM with a heap of 4000 MB, but only to print its options. */
    private String flags(Map<String, String> variables) throws InterruptedException {
        Map<String, String> environment = new HashMap<>(variables);
        environment.putIfAbsent("SERVER_JVMFLAGS", "");
        environment.put("ZK_SERVER_HEAP", "4000");
        environment.put("JVMFLAGS", "-XX:+PrintCommandLineFlags -version");
        environment.put("ZOO_LOG_DIR", directory.resolve("logs").toString());
        String configuration =
                Server.writeConfiguration(directory, Server.freePort()).toString();
        List<String> command = List.of(Distribution.built().script().toString(), "start-foreground", configuration);
        try (Running run = Running.start(directory, environment, command)) {
            assertEquals(0, run.exitCode(), run.text());
            List<String> printed = run.text()
                    .lines()
                    .filter(line -> line.contains("-XX:ReservedCodeCacheSize="))
                    .toList();
            assertEquals(1, printed.size(), run.text());
            return printed.get(0);
        }
    }
}
