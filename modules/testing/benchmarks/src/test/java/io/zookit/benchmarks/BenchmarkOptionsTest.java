package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.benchmarks.BenchmarkOptions.Mode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchmarkOptionsTest {
    private static final JavaProgram JAVA = new JavaProgram(Path.of("/jdk"));

    @Test
    void withoutArgumentsEverythingIsCompared() {
        BenchmarkOptions options = parse();
        assertEquals(Mode.COMPARE, options.mode());
        assertEquals(8, options.scenarios().size());
        assertEquals(List.of("zookit", "apache"), names(options));
        assertEquals(Duration.ofSeconds(4), options.measured());
        assertEquals(Duration.ofSeconds(4), parse("--tls").measured());
    }

    @Test
    void bothServersGetTheSameOptionsOfTheSameJava() {
        BenchmarkOptions options = parse("--java", "-Xmx3g  -XX:+UseSerialGC");
        ServerCommand zookit = options.servers().get(0);
        ServerCommand apache = options.servers().get(1);
        assertEquals("-Xmx3g -XX:+UseSerialGC", zookit.environment().get("SERVER_JVMFLAGS"));
        assertEquals("/jdk", zookit.environment().get("JAVA_HOME"));
        assertEquals(
                List.of("/jdk/bin/java", "-Xmx3g", "-XX:+UseSerialGC", "-cp", "a.jar"),
                apache.words().subList(0, 5));
    }

    @Test
    void onlyZookitIsProfiledUnlessOthersAreNamed() {
        assertEquals(List.of("zookit"), names(parse("--profile")));
        assertEquals(List.of("apache"), names(parse("--profile", "--servers", "apache")));
        assertEquals(List.of("zookit"), names(parse("--ensemble-profile")));
    }

    @Test
    void theTableOfEverythingHasItsOwnLoadsAndShortWindows() {
        BenchmarkOptions options = parse("--all", "--rounds", "1");
        assertEquals(Mode.ALL, options.mode());
        assertEquals(Duration.ofSeconds(1), options.measured());
        assertEquals(1, options.rounds());
    }

    @Test
    void theNullServerSkipsOnlyTheRowsWithAJavaClient() {
        List<String> skipped = parse("--all").rows().stream()
                .filter(row -> !row.runsOn(ServerCommand.NULL))
                .map(SummaryRow::name)
                .toList();
        assertEquals(List.of("curator-lock@3", "curator-cache@3", "shared-session@3", "zookit-session@3"), skipped);
    }

    @Test
    void theDelayTrialComparesSixRowsWithApache() {
        BenchmarkOptions options = parse("--delays", "--delay-directory", "d");
        assertEquals(List.of("zookit", "apache"), names(options));
        assertEquals(6, options.rows().size());
    }

    @Test
    void theFootprintIsMeasuredWithTheDefaultHeap() {
        assertEquals(
                "-Xmx1000m", parse("--footprint").servers().get(0).environment().get("SERVER_JVMFLAGS"));
    }

    @Test
    void countsNeedScenariosThatCreateNoZnodes() {
        assertEquals(1, parse("--counts", "--only", "multi-100").scenarios().size());
        assertThrows(IllegalArgumentException.class, () -> parse("--counts", "--only", "create-100"));
    }

    @Test
    void aFurtherServerTakesPartWhenItIsListed() {
        BenchmarkOptions options = parse("--server", "other=run {config} now", "--servers", "other,apache");
        assertEquals(List.of("run", "{config}", "now"), options.servers().get(0).words());
    }

    @Test
    void theSummaryIncludesTheNullServerAndAcceptsOtherDistributions() {
        assertEquals(List.of("zookit", "apache", "null"), names(parse("--all")));
        BenchmarkOptions options =
                parse("--all", "--distribution", "old=/old", "--servers", "old,null", "--only", "watches,sessions@3");
        assertEquals(List.of("old", "null"), names(options));
        assertEquals("/old/bin/zkServer.sh", options.servers().get(0).words().get(0));
        assertEquals(
                List.of("watches", "sessions@3"),
                options.rows().stream().map(SummaryRow::name).toList());
        assertEquals(5, options.rounds());
    }

    @Test
    void aSettingAppliesToAllServersOrToTheNamedOne() {
        List<ServerCommand> servers =
                parse("--set", "a=1:2", "--set", "zookit:b=c=d").servers();
        assertEquals(Map.of("a", "1:2", "b", "c=d"), servers.get(0).settings());
        assertEquals(Map.of("a", "1:2"), servers.get(1).settings());
    }

    @Test
    void eachMeasureOfALargeTreeMayHaveItsOwnRounds() {
        BenchmarkOptions options = parse("--large", "--only", "restart,crash:1", "--rounds", "5", "--seconds", "0.5");
        assertEquals(Map.of(LargeTreeMeasure.RESTART, 5, LargeTreeMeasure.CRASH, 1), options.measures());
        assertEquals(Duration.ofMillis(500), options.measured());
        assertEquals(
                Map.of(LargeTreeMeasure.FOLLOWER, 3), parse("--large-follower").measures());
    }

    @Test
    void theLatencyTrialComparesBothEnginesWithBothTransports() {
        BenchmarkOptions options = parse("--latency");
        assertEquals(List.of("zookit", "zookit-files", "apache", "apache-netty"), names(options));
        assertEquals(
                List.of(false, false, true, true),
                options.servers().stream().map(ServerCommand::isApache).toList());
        assertEquals(LatencyOptions.parse(1_000, "10%,50%", null, options.servers()), options.latency());
    }

    @Test
    void aVariantIsZookitWithFurtherJvmOptions() {
        List<ServerCommand> servers = parse("--java", "-Xmx3g", "--variant", "b=-Da=1 -Db=2", "--servers", "zookit,b")
                .servers();
        assertEquals("-Xmx3g", servers.get(0).environment().get("SERVER_JVMFLAGS"));
        assertEquals("-Xmx3g -Da=1 -Db=2", servers.get(1).environment().get("SERVER_JVMFLAGS"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--rounds",
                "--rounds 0",
                "--rounds many",
                "--seconds -1",
                "--servers nobody",
                "--server nameless",
                "--only delete-100",
                "--only get",
                "--only get-100,",
                "--all --only children-0",
                "--profile --only restart@3",
                "--load --only get-100",
                "--distribution nameless",
                "--seconds 0.0",
                "--set nobody:a=1",
                "--set a",
                "--large --shape round",
                "--large --only heap:0",
                "--all --only get-in-0",
                "--variant nameless",
                "--latency --rates 0%",
                "--latency --rates 10%,",
                "--latency --clients 0",
                "--latency --servers zookit",
                "--delays",
                "--delays --delay-directory d --only sync-get",
                "--delays --delay-directory d --only failover@3",
                "--unheard-of"
            })
    void unknownArgumentsAreRejected(String words) {
        assertThrows(IllegalArgumentException.class, () -> parse(words.split(" ")));
    }

    @Test
    void withoutTheDistributionOnlyTheScriptCanHelp() {
        IllegalArgumentException refusal = assertThrows(
                IllegalArgumentException.class, () -> BenchmarkOptions.parse(List.of("--servers", "zookit"), JAVA));
        assertTrue(refusal.getMessage().contains("compare.sh"));
    }

    private static List<String> names(BenchmarkOptions options) {
        return options.servers().stream().map(ServerCommand::name).toList();
    }

    private static BenchmarkOptions parse(String... words) {
        List<String> all = new ArrayList<>(List.of("--zookit-home", "/zookit", "--apache-class-path", "a.jar"));
        all.addAll(List.of(words));
        return BenchmarkOptions.parse(all, JAVA);
    }
}
