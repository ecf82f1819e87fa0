package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.config.Config;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class UpgradeStepsTest {
    private static final String MARKER = "<!-- Generated from upgrade-steps.txt by UpgradeStepsTest. -->\n\n";

    private final UpgradeSteps steps = UpgradeSteps.load();

    private String report(int oldBuild, String lines, Map<String, String> properties) {
        StringWriter text = new StringWriter();
        Config config = Config.parse("zoo.cfg", "dataDir=data\nclientPort=2181\n" + lines, properties);
        steps.print(oldBuild, config, true, new PrintWriter(text));
        return text.toString();
    }

    @Test
    void onlyTheStepsOfNewerBuildsAreReported() {
        for (int old = 1; old <= steps.currentBuild(); old++) {
            String report = report(old, "", Map.of());
            for (int build = 2; build <= steps.currentBuild(); build++) {
                assertEquals(build > old, report.contains("UPGRADE " + BuildNumber.nameOf(build) + ","), report);
            }
        }
    }

    @Test
    void aReleaseIsNamedByItsVersion() {
        String report = report(3, "", Map.of());
        assertTrue(report.contains("UPGRADE build 4, ") && report.contains("UPGRADE 1.3.0, "), report);
    }

    @Test
    void aStepNeedsABuildThatHadItsSubject() {
        assertFalse(report(4, "", Map.of()).contains("A shadow"));
        assertTrue(report(5, "", Map.of()).contains("A shadow"));
    }

    @Test
    void blockingStepsComeFirstAndInformationalOnesOnRequest() {
        StringWriter text = new StringWriter();
        steps.print(1, Config.parse("zoo.cfg", "dataDir=data", Map.of()), false, new PrintWriter(text));
        String brief = text.toString();
        assertTrue(brief.startsWith("Blocking steps") && brief.contains("Add --verbose"), brief);
        for (UpgradeSteps.Step step : steps.steps()) {
            assertFalse(step.kind() == UpgradeSteps.Kind.INFO && brief.contains(step.change()), step::toString);
        }
        assertTrue(report(1, "", Map.of()).startsWith(brief.substring(0, brief.indexOf("Add --verbose"))));
    }

    @Test
    void theBlockingStepsOnThePageAreGenerated() throws IOException {
        String section = steps.steps().stream()
                .filter(step -> step.kind() == UpgradeSteps.Kind.BLOCKING && step.last() == steps.currentBuild() - 1)
                .map(step -> "- " + step.change() + ".\n  " + step.action() + ".\n")
                .collect(Collectors.joining())
                .replaceAll("[*<]", "\\\\$0");
        String page = Files.readString(Path.of("../../../docs/reference/upgrade-steps.md"));
        int start = page.indexOf(MARKER) + MARKER.length();
        String generated = page.substring(0, start) + section + page.substring(page.indexOf("\n## ", start));
        Files.writeString(Path.of("target/upgrade-steps.md"), generated);
        assertTrue(
                page.equals(generated),
                "The page is out of date. Run: cp modules/tools/cli/target/upgrade-steps.md docs/reference");
    }

    @ParameterizedTest
    @CsvSource({
        "skipACL=true, skipACL",
        "jvm.pause.monitor=true, jvm.pause.monitor",
        "consensus.zab.tcpKeepAlive=true, consensus.zab.tcpKeepAlive",
        "initLimit=5 syncLimit=2 server.1=a:1:2 server.2=b:1:2 server.3=c:1:2, ensembles"
    })
    void aConditionalStepNeedsItsSetting(String lines, String subject) {
        assertFalse(report(1, "", Map.of()).contains(", " + subject + ": "));
        assertTrue(report(1, lines.replace(' ', '\n'), Map.of()).contains(", " + subject + ": "));
    }

    @Test
    void aSystemPropertyIsASettingToo() {
        assertTrue(report(3, "", Map.of("zookeeper.skipACL", "yes")).contains("build 4, skipACL: "));
    }

    @Test
    void everyStepNamesAnAudienceOrDocumentedKeys() throws IOException {
        String reference = Files.readString(Path.of("../../../docs/configuration.md"));
        for (UpgradeSteps.Step step : steps.steps()) {
            assertTrue(step.first() <= step.last() && step.last() < steps.currentBuild(), step::toString);
            for (String key : step.keys()) {
                // The reference omits the deprecated prefix of management plugins.
                String start = key.replace("metrics.", "management.").replace("*", "");
                assertTrue(reference.contains("`" + start), key);
            }
        }
    }

    @Test
    void theServerRecordsTheNewestBuild() throws IOException {
        Path file = Path.of("../../core/server/src/main/resources/io/zookit/server/revision.properties");
        assertTrue(Files.readAllLines(file).contains("build=" + steps.currentBuild()));
    }

    @Test
    void buildsWithoutANumberAreRecognizedByTheirJars(@TempDir Path home) throws IOException {
        Path lib = Files.createDirectory(home.resolve("lib"));
        int build = 0;
        for (String module : List.of("server", "client", "status")) {
            new ZipOutputStream(Files.newOutputStream(lib.resolve("zookit-" + module + "-1.0.0-SNAPSHOT.jar"))).close();
            assertEquals(++build, new BuildNumber().convert(home.toString()));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "2, 2",
        "550ac27, 1",
        "8E8A143, 2",
        "9e86e2ca, 3",
        "7470459, 4",
        "1.0.0, 5",
        "1.1.0, 6",
        "1.2.0, 7",
        "1.3.0, 8"
    })
    void aBuildIsNamedByNumberCommitOrVersion(String argument, int build) throws IOException {
        assertEquals(build, new BuildNumber().convert(argument));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "9999", "1.0.0-SNAPSHOT", "1234567", "src"})
    void anUnknownBuildIsRejected(String argument) {
        assertThrows(TypeConversionException.class, () -> new BuildNumber().convert(argument));
    }
}
