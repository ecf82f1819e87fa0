package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap that the scripts give to a process. The option {@code -XX:MaxRAM} simulates the limit of a container. */
class HeapSizeIT {
    private static final String PRINT = " -XX:+PrintCommandLineFlags -version";
    private static final String WARNING = "The kernel may kill the process";

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({
        "8g, SERVER_JVMFLAGS, '', 1000",
        "2000m, SERVER_JVMFLAGS, '', 1000",
        "1000m, SERVER_JVMFLAGS, '', 500",
        "250m, SERVER_JVMFLAGS, '', 100",
        "500m, ZK_SERVER_HEAP, 800, 800",
        "8g, ZK_SERVER_HEAP, omit, 2048",
        "500m, SERVER_JVMFLAGS, -Xmx2g, 2048",
        "500m, JAVA_TOOL_OPTIONS, -Xmx400m, 400",
        "4g, SERVER_JVMFLAGS, -XX:MaxRAMPercentage=75, 3072",
        "4g, JAVA_TOOL_OPTIONS, -XX:MaxRAMPercentage=75, 3072",
        "1000m, CLIENT_JVMFLAGS, -Xmx64m, 500"
    })
    void theServerAndCheckConfigGetTheSameHeap(String memory, String variable, String value, long megabytes)
            throws Exception {
        Map<String, String> environment = new HashMap<>(Map.of("SERVER_JVMFLAGS", ""));
        environment.put(variable, value);
        environment.merge("SERVER_JVMFLAGS", " -XX:MaxRAM=" + memory, String::concat);
        environment.put("JVMFLAGS", PRINT);
        environment.put("ZOO_LOG_DIR", directory.toString());
        String file = ZooCfg.write(directory, Ports.free()).toString();

        assertEquals(megabytes, heapMegabytes(run(environment, "zkServer.sh", "start-foreground", file)));
        assertEquals(megabytes, heapMegabytes(run(environment, "zkTool.sh", "check-config", file)));
    }

    @ParameterizedTest
    @CsvSource({"-XX:MaxRAM=8g, 256", "-XX:MaxRAM=250m, 100", "-XX:MaxRAM=1g -XX:MaxRAMPercentage=75, 768"})
    void theGatewayFitsItsOwnDefault(String options, long megabytes) throws Exception {
        assertEquals(megabytes, heapMegabytes(run(Map.of("GATEWAY_JVMFLAGS", options + PRINT), "zkGateway.sh", "-h")));
    }

    @ParameterizedTest
    @CsvSource({"'', 256", "64, 64", "omit, 2048"})
    void theShellHasAHeapOfItsOwn(String value, long megabytes) throws Exception {
        Map<String, String> environment = Map.of("ZK_CLIENT_HEAP", value, "CLIENT_JVMFLAGS", "-XX:MaxRAM=8g" + PRINT);

        assertEquals(megabytes, heapMegabytes(run(environment, "zkCli.sh", "--help")));
    }

    @ParameterizedTest
    @CsvSource({"'', false", "-Xmx280m, false", "-Xmx300m, true", "-XX:MaxRAMPercentage=90, true"})
    void checkConfigWarnsAboutAHeapThatDoesNotFit(String option, boolean warns) throws Exception {
        String file = ZooCfg.write(directory, Ports.free()).toString();

        String text = run(Map.of("SERVER_JVMFLAGS", "-XX:MaxRAM=512m " + option), "zkTool.sh", "check-config", file);

        assertEquals(warns, text.contains(WARNING), text);
    }

    @Test
    void aServerWhoseHeapDoesNotFitWarnsAndStarts() throws Exception {
        Map<String, String> environment = Map.of("SERVER_JVMFLAGS", "-XX:MaxRAM=512m", "ZK_SERVER_HEAP", "1000");
        try (Member server = Member.standalone(Distribution.built(), directory, environment)) {
            String text = server.process().text();
            assertTrue(text.contains("the container or machine has 512 MB. " + WARNING), text);
        }
    }

    @Test
    void anotherScriptThatSourcesTheEnvironmentGetsTheFixedDefault() throws Exception {
        String script = "ZOOBINDIR=\"$0\"; . \"$0/zkEnv.sh\"; echo \"$ZK_SERVER_HEAP $SERVER_JVMFLAGS\"";
        String bin = Distribution.built().script().getParent().toString();
        Map<String, String> environment = Map.of("SERVER_JVMFLAGS", "");

        try (Running run = Running.start(directory, environment, List.of("bash", "-c", script, bin))) {
            assertEquals(0, run.exitCode(), run::text);
            assertEquals("1000 -Xmx1000m", run.text().strip());
        }
    }

    @Test
    void aRolloutDoesNotExportItsHeap() throws Exception {
        Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\necho \"$SERVER_JVMFLAGS\"\n");
        assertTrue(java.toFile().setExecutable(true));
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"25\"\n");
        Map<String, String> environment =
                Map.of("JAVA_HOME", directory.toString(), "ZK_SERVER_HEAP", "256", "SERVER_JVMFLAGS", "-Da=b");

        assertEquals("-Da=b", run(environment, "zkTool.sh", "takeover").strip());
        assertEquals("-Da=b", run(environment, "zkTool.sh", "roll").strip());
    }

    private String run(Map<String, String> environment, String... command) throws InterruptedException {
        command[0] = Distribution.built().script().resolveSibling(command[0]).toString();
        try (Running run = Running.start(directory, environment, List.of(command))) {
            assertEquals(0, run.exitCode(), run::text);
            return run.text();
        }
    }

    private static long heapMegabytes(String flags) {
        Matcher size = Pattern.compile("-XX:MaxHeapSize=(\\d+)").matcher(flags);
        assertTrue(size.find(), flags);
        return Long.parseLong(size.group(1)) >> 20;
    }
}
