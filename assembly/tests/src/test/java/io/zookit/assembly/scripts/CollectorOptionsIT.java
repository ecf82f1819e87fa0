package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The collector options that zkServer.sh and zkGateway.sh choose, as the JVM reports them. */
@Tag("premerge")
class CollectorOptionsIT {
    private static final String CHOSEN = "-XX:MaxNewSize=" + (96 << 20) + " ";

    private static final String SMALL_START = "-XX:InitialHeapSize=" + (32 << 20) + " ";
    private static final String SERIAL = "-XX:+UseSerialGC";
    private static final String FAST_COMPILER = "-XX:TieredStopAtLevel=1 ";
    private static final String WORKAROUND = "-XX:-ReduceAllocationMerges ";

    /** Makes the JVM choose G1 and an initial heap of 128 MB on any machine. */
    private static final String MACHINE = "-XX:+AlwaysActAsServerClassMachine -XX:MaxRAM=8g ";

    @TempDir
    Path directory = Path.of("");

    @ParameterizedTest
    @ValueSource(strings = {"", "-Xmx4g", "-Xmx4194304K", "-XX:MaxHeapSize=4294967296", "-XX:+UseG1GC -Xlog:gc=off"})
    void aLargeHeapGetsASmallYoungGeneration(String options) throws Exception {
        String flags = flags(Map.of("SERVER_JVMFLAGS", options));

        assertTrue(flags.contains(CHOSEN) && flags.contains("-XX:+UseG1GC"), flags);
    }

    @Test
    void theLastHeapSizeTakesPrecedence() throws Exception {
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

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx3999m", "-Xmx33m", "-Xmx1g -XX:+UseG1GC"})
    void anyOtherHeapStartsSmall(String options) throws Exception {
        String flags = flags(Map.of("SERVER_JVMFLAGS", MACHINE + options));

        assertTrue(flags.contains(SMALL_START) && !flags.contains(SERIAL) && !flags.contains(FAST_COMPILER), flags);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-Xms64m", "-XX:InitialRAMPercentage=5", "-Xmn64m", "-XX:+UseParallelGC", "-XX:+AlwaysPreTouch"})
    void theUsersHeapOptionsReplaceTheSmallStart(String option) throws Exception {
        String flags = flags(Map.of("SERVER_JVMFLAGS", MACHINE + "-Xmx256m", "JAVA_TOOL_OPTIONS", option));

        assertFalse(flags.contains(SMALL_START), flags);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx24m", "-mx24m"})
    void theSmallStartDoesNotExceedTheMaximumHeap(String option) throws Exception {
        assertFalse(flags(Map.of("SERVER_JVMFLAGS", option)).contains(SMALL_START));
    }

    @ParameterizedTest
    @CsvSource({
        "JDK_JAVA_OPTIONS, @, -XX:",
        "JAVA_TOOL_OPTIONS, -XX:VMOptionsFile=, -XX:",
        "SERVER_JVMFLAGS, -XX:Flags=, ''"
    })
    void anOptionInAFileReplacesTheDefault(String variable, String option, String prefix) throws Exception {
        Path file = Files.writeString(directory.resolve("options"), prefix + "MaxInlineLevel=12\n");
        String flags = flags(Map.of(variable, option + file));

        assertTrue(flags.contains("-XX:MaxInlineLevel=12 ") && flags.contains("-XX:FreqInlineSize=100 "), flags);
    }

    @Test
    void anOptionInAVariableOfJavaReplacesTheDefault() throws Exception {
        assertTrue(flags(Map.of("JAVA_TOOL_OPTIONS", "-XX:MaxInlineLevel=12")).contains("-XX:MaxInlineLevel=12 "));
    }

    @Test
    void aSmallFootprintSelectsTheSerialCollectorUnlessTheHeapIsLargeOrTheUserSelectsOne() throws Exception {
        String flags = flags(Map.of("ZOO_FOOTPRINT", "small", "SERVER_JVMFLAGS", MACHINE + "-Xmx1g"));

        assertTrue(flags.contains(SERIAL) && flags.contains(FAST_COMPILER), flags);
        assertFalse(flags(Map.of("ZOO_FOOTPRINT", "small")).contains(SERIAL));
        assertFalse(flags(Map.of("ZOO_FOOTPRINT", "small", "SERVER_JVMFLAGS", "-Xmx1g -XX:+UseG1GC"))
                .contains(SERIAL));
    }

    @Test
    void anOptionInAVariableOfJavaReplacesTheDefaultOfATool() throws Exception {
        String options = "-XX:TieredStopAtLevel=3 -XX:Tier3CompileThreshold=77";
        String tool = Distribution.built().directory().resolve("bin/zkTool.sh").toString();
        String flags = printedFlags(
                Map.of("JAVA_TOOL_OPTIONS", options, "CLIENT_JVMFLAGS", "-XX:+PrintCommandLineFlags -version"),
                List.of(tool, "status"));

        assertTrue(
                flags.contains("-XX:TieredStopAtLevel=3 ") && flags.contains("-XX:Tier3CompileThreshold=77 "), flags);
    }

    @Test
    void theJvmsThreadsRarelyWakeUnlessTheUserOrALargeHeapNeedsThem() throws Exception {
        String refinement = "-XX:G1ConcRefinementThreads=0 ";
        String flags = flags(Map.of("SERVER_JVMFLAGS", MACHINE + "-Xmx1g"));
        assertTrue(flags.contains(refinement) && flags.contains("-XX:AsyncDeflationInterval=10000 "), flags);
        assertFalse(flags(Map.of()).contains(refinement));

        String own = "-XX:G1ConcRefinementThreads=3 -XX:+UnlockDiagnosticVMOptions -XX:AsyncDeflationInterval=7";
        flags = flags(Map.of("SERVER_JVMFLAGS", MACHINE + "-Xmx1g", "JAVA_TOOL_OPTIONS", own));
        assertTrue(flags.contains("RefinementThreads=3 ") && flags.contains("DeflationInterval=7 "), flags);
    }

    @Test
    void aLaterJavaGetsNoOptionsOfJava25() throws Exception {
        Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/bash\nexec '" + System.getProperty("java.home") + "/bin/java' \"$@\"\n");
        assertTrue(java.toFile().setExecutable(true));
        Files.writeString(directory.resolve("release"), "JAVA_VERSION=\"26\"\n");
        String flags = flags(Map.of("JAVA_HOME", directory.toString(), "SERVER_JVMFLAGS", MACHINE + "-Xmx1g"));

        assertFalse(flags.matches(".*(RefinementThreads=0|DeflationInterval|CleanupInterval).*"), flags);
    }

    @Test
    void theOptimizingCompilerDoesNotReduceAllocationMerges() throws Exception {
        assertTrue(flags(Map.of()).contains(WORKAROUND));
        assertTrue(gatewayFlags("").contains(WORKAROUND));
        assertTrue(clientFlags("", "zkTool.sh", "verify").contains(WORKAROUND));
        assertTrue(clientFlags("-XX:-TieredCompilation", "zkTool.sh", "backup").contains(WORKAROUND));
        assertTrue(clientFlags("-XX:TieredStopAtLevel=4", "zkCli.sh", "--help").contains(WORKAROUND));
    }

    @Test
    void aJavaWithoutThatOptionStartsAndStillRejectsAMistypedOne() throws Exception {
        Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
        Files.writeString(java, """
                #!/bin/bash
                exec '%s/bin/java' "${@/ReduceAllocationMerges/RemovedOption}"
                """.formatted(System.getProperty("java.home")));
        assertTrue(java.toFile().setExecutable(true));
        String home = directory.toString();

        assertFalse(flags(Map.of("JAVA_HOME", home)).contains(WORKAROUND));
        ToolRun.of(directory, Map.of("JAVA_HOME", home, "GATEWAY_JVMFLAGS", "-XX:+Mistyped"), gateway())
                .expect(1, "Unrecognized VM option 'Mistyped'");
    }

    private String clientFlags(String options, String script, String argument) throws InterruptedException {
        return printedFlags(
                Map.of("CLIENT_JVMFLAGS", options + " -XX:+PrintCommandLineFlags -version"),
                List.of(Distribution.built().script().resolveSibling(script).toString(), argument));
    }

    @Test
    void anUnknownFootprintIsRefused() throws Exception {
        try (Running run = Running.start(directory, Map.of("ZOO_FOOTPRINT", "tiny"), gateway())) {
            assertEquals(2, run.exitCode(), run.text());
            assertTrue(run.text().contains("ZOO_FOOTPRINT=tiny is not valid"), run.text());
        }
    }

    @Test
    void aGatewayUsesTheSerialCollectorUpToItsDefaultHeap() throws Exception {
        assertTrue(gatewayFlags("").contains(SERIAL));
        assertFalse(gatewayFlags("-Xmx257m").contains(SERIAL));
        assertFalse(gatewayFlags("-XX:+UseG1GC").contains(SERIAL));
    }

    private String gatewayFlags(String options) throws InterruptedException {
        return printedFlags(
                Map.of("GATEWAY_JVMFLAGS", MACHINE + options + " -XX:+PrintCommandLineFlags -version"), gateway());
    }

    private static List<String> gateway() {
        return List.of(
                Distribution.built().directory().resolve("bin/zkGateway.sh").toString(), "--help");
    }

    /** Starts the JVM with a heap of 4000 MB, but only to print its options. */
    private String flags(Map<String, String> variables) throws InterruptedException {
        Map<String, String> environment = new HashMap<>(variables);
        environment.putIfAbsent("SERVER_JVMFLAGS", "");
        environment.put("ZK_SERVER_HEAP", "4000");
        environment.put("JVMFLAGS", "-XX:+PrintCommandLineFlags -version");
        environment.put("ZOO_LOG_DIR", directory.resolve("logs").toString());
        String configuration = ZooCfg.write(directory, Ports.free()).toString();
        List<String> command = List.of(Distribution.built().script().toString(), "start-foreground", configuration);
        return printedFlags(environment, command);
    }

    private String printedFlags(Map<String, String> environment, List<String> command) throws InterruptedException {
        try (Running run = Running.start(directory, environment, command)) {
            assertEquals(0, run.exitCode(), run.text());
            List<String> printed = run.text()
                    .lines()
                    .filter(line -> line.contains("-XX:MinHeapSize="))
                    .toList();
            assertEquals(1, printed.size(), run.text());
            return printed.get(0);
        }
    }
}
