package io.zookit.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The end of a load that is ten times as large takes at most 15 times as many steps. A step is a method call, a loop iteration or a copied array
 * element, in the server or in {@code java.util}. A Java agent counts them in a separate JVM, so the shipped classes have no counters. The server runs on
 * one thread, with a fixed clock and hash salt, so the counts do not depend on the machine; identity hash codes can change them by about 1%.
 *
 * <p>A quadratic term with a small factor can pass. The transports, the storage on disk and the consensus are not measured.
 */
@Tag("full")
class GrowthTest {
    private static final int FACTOR_MAX = 15;
    private static final int HANG_MINUTES = 10;

    private static final Map<String, Steps> STEPS = new HashMap<>();

    private record Steps(long small, long large) {
        boolean growLinearly() {
            return large <= FACTOR_MAX * small;
        }
    }

    @BeforeAll
    static void measure(@TempDir Path directory) throws IOException, InterruptedException {
        Path agent = directory.resolve("agent.jar");
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        StepAgent.writeJar(agent);
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-javaagent:" + agent,
                        // The optimizing compiler replaces some methods of java.util with code that counts nothing.
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xshare:off",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Measurement.class.getName())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            assertTrue(process.waitFor(HANG_MINUTES, TimeUnit.MINUTES), "no end after " + Files.readString(output));
        } finally {
            process.destroyForcibly();
        }
        System.out.print(Files.readString(output));
        assertEquals(0, process.exitValue(), Files.readString(errors));
        for (String line : Files.readAllLines(output)) {
            String[] words = line.split(" ");
            STEPS.put(words[0], new Steps(Long.parseLong(words[1]), Long.parseLong(words[2])));
        }
    }

    @ParameterizedTest
    @EnumSource
    void theEndOfALoadTakesLinearWork(LoadTermination ending) {
        Steps steps = STEPS.get(ending.name());
        assertTrue(steps.small() > Measurement.SMALL_SIZE, "the work was not counted: " + steps);
        assertTrue(steps.growLinearly(), ending + ": " + steps);
    }

    @Test
    void theCountIncludesTheWorkOfCollections() {
        for (String control : Measurement.CONTROLS.keySet()) {
            assertFalse(STEPS.get(control).growLinearly(), control + ": " + STEPS.get(control));
        }
    }
}
