package io.zookit.assembly.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code .ci/release} in a small repository, whose steps only read files and record their seeds. */
@Tag("premerge")
@EnabledOnOs(OS.LINUX)
class ReleaseCheckIT {
    private static final String COMMIT =
            "git add . && git -c user.name=test -c user.email=test@example.com -c commit.gpgSign=false commit -q --allow-empty -m change";
    private static final String SUBJECTS = "assembly/tests/src/test/java/io/zookit/assembly/";

    @TempDir
    Path directory = Path.of("");

    private Path checkout = Path.of("");

    @BeforeEach
    void createCheckout() throws Exception {
        assumeTrue(Running.program("git").isPresent(), "git is not installed");
        checkout = directory.resolve("a checkout");
        Distribution.copy(Maven.source().resolve(".ci"), checkout.resolve(".ci"));
        write(".ci/install-tools.sh", "tools=\"$OUT/cache\"\n");
        write(".gitignore", "target\n");
        for (String file :
                List.of("Product.java", "README.md", "docs/runbook.md", "docs/README.md", "templates/README.md")) {
            write(file, "");
        }
        write(SUBJECTS + "first/FirstIT.java", "Page.of(\"docs/runbook.md\"); // See docs/README.md.\n");
        write(SUBJECTS + "second/SecondIT.java", "import io.zookit.assembly.fixture.Page;\n");
        write(SUBJECTS + "fixture/Page.java", "");
        shell("git init -q").expect(0);
        commitSteps("""
                step first 1 "Reads a page" 'echo first $SEED >> "$OUT/runs"; cat docs/runbook.md' $subjects/first
                step second 1 "Needs a file" 'echo second $SEED >> "$OUT/runs"; cat "$OUT/remedy"' $subjects/second README.md
                step third 1 "Reads everything" 'echo third $SEED >> "$OUT/runs"; cat docs/README.md' .
                """);
    }

    @Test
    void aSecondRunRepeatsOnlyTheFailedStepWithItsSeed() throws Exception {
        ToolRun failed = shell(".ci/release");
        assertPrints(failed, 1, "first +passed", "second +FAILED", "third +passed", "cat: .*/remedy");
        assertPrints(failed, 1, "Not passed with these sources: second\\.");
        List<String> runs = takeRuns();
        assertEquals(List.of("build", "first", "second", "third"), names(runs));

        Files.createFile(directory.resolve("remedy"));
        assertPrints(shell(".ci/release"), 0, "first +passed earlier", "Every step has passed");
        assertEquals(List.of("build", runs.get(2)), takeRuns());
    }

    @Test
    void aChangeRepeatsOnlyTheStepsThatReadTheFile() throws Exception {
        Files.createFile(directory.resolve("remedy"));
        shell(".ci/release").expect(0);
        takeRuns();

        assertRepeats("true");
        assertRepeats("echo >> docs/runbook.md", "build", "first", "third");
        assertRepeats("echo >> docs/README.md", "build", "third");
        assertRepeats("echo >> README.md", "build", "second", "third");
        assertRepeats("echo >> " + SUBJECTS + "second/SecondIT.java", "build", "second", "third");
        assertRepeats("sed -i '/^step first/s/cat/wc/' .ci/release-steps.sh", "build", "first", "third");
        for (String shared : List.of("Product.java", "templates/README.md", SUBJECTS + "fixture/Page.java")) {
            assertRepeats("echo >> " + shared, "build", "first", "second", "third");
        }
    }

    private void assertRepeats(String change, String... expected) throws Exception {
        assertPrints(shell(change + " && " + COMMIT + " && .ci/release"), 0, "Every step has passed");
        assertEquals(List.of(expected), names(takeRuns()), change);
    }

    @Test
    void changedSourcesHaveOtherSeeds() throws Exception {
        assertPrints(shell(".ci/release first"), 0, "Not passed with these sources: second third\\.");
        String before = takeRuns().getLast();
        shell("echo >> Product.java && " + COMMIT + " && .ci/release first").expect(0);
        assertNotEquals(before, takeRuns().getLast());
    }

    @Test
    void aStepCannotReadAPageThatItsResultDoesNotDependOn() throws Exception {
        commitSteps("""
                step all 1 "" 'cat docs/README.md' .
                step unnamed 1 "" 'cat docs/README.md' $subjects/first
                step named 1 "" 'cat docs/README.md' $subjects/first docs/README.md
                """);
        assertPrints(shell(".ci/release"), 1, "all +passed", "unnamed +FAILED", " named +passed");
    }

    @Test
    void noStepRunsAfterAListOrAMistake() throws Exception {
        assertPrints(shell(".ci/release --list"), 0, "second +Needs a file");
        assertPrints(shell(".ci/release first fourth"), 2, "no step named fourth");
        assertPrints(shell("touch New.java; .ci/release"), 2, "uncommitted changes");
        commitSteps("step misspelled 1 '' true $subjects/frist");
        assertPrints(shell(".ci/release"), 2, "misspelled selects a file that does not exist");
        commitSteps("build_command() { echo cat pom.xml; }; step first 1 '' 'touch \"$OUT/runs\"' .");
        assertPrints(shell(".ci/release"), 2, "cat: pom.xml", "The build has failed");
        assertFalse(Files.exists(directory.resolve("runs")));
    }

    @Test
    void aStepFailsIfItHangsOrSkipsATest() throws Exception {
        write("TEST-A.xml", """
                <testsuite name="A"><testcase classname="A" name="b"><skipped message="no program"/></testcase></testsuite>
                """);
        commitSteps("""
                step hangs 0.001 "" 'tail -f /dev/null' .
                step skips 1 "" 'install -D -t target/surefire-reports TEST-A.xml' .
                step passes 1 "" true .
                """);
        assertPrints(
                shell(".ci/release"), 1, "hangs +FAILED", "FORBIDDEN SKIP: A#b", "skips +FAILED", "passes +passed");
        shell("ls ../cache/release-checks/skips-*/target/surefire-reports/TEST-A.xml")
                .expect(0);
    }

    @Test
    void speedFailsOnlyIfAThroughputIsMuchLowerOrMissing() throws Exception {
        write(SUBJECTS + "fixture/Release.java", "    BUILD_1(\"abc\");\n");
        Files.createDirectories(directory.resolve("abc/bin"));
        String reads = """
                | get 100 B | op/s | 900,000 | 1,000,000 | 0.900 (0.700 to 1.10) |
                |  | CPU us/op | 1.00 | 2.00 | 0.500 |
                """;
        speed(reads + "| set 100 B | op/s | 110 | 100 | 1.10 |").expect(0, "900,000");
        speed(reads + "| set 100 B | op/s | 70.0 | 100 | 0.700 (0.600 to 0.800) |")
                .expect(1, "Slower than the previous release: set 100 B");
        speed(reads).expect(1, "does not have the throughput of both");
    }

    private ToolRun speed(String table) throws Exception {
        String compare = "modules/testing/benchmarks/compare.sh";
        write(compare, "#!/bin/sh\necho '" + table + "'\n");
        return shell("chmod +x " + compare + " && .ci/speed \"$OUT\"");
    }

    private void commitSteps(String steps) throws Exception {
        write(".ci/release-steps.sh", "build_command() { echo 'echo build >> \"$OUT/runs\"'; }\n" + steps);
        shell(COMMIT).expect(0);
    }

    private void write(String file, String text) throws Exception {
        Files.createDirectories(checkout.resolve(file).getParent());
        Files.writeString(checkout.resolve(file), text);
    }

    /** Returns the name and the seed of each step that has run since the last call. */
    private List<String> takeRuns() throws Exception {
        Path file = directory.resolve("runs");
        List<String> runs = Files.readAllLines(file);
        Files.writeString(file, "");
        return runs;
    }

    private static List<String> names(List<String> runs) {
        return runs.stream().map(run -> run.split(" ")[0]).toList();
    }

    private ToolRun shell(String commands) throws Exception {
        String path = Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH");
        return ToolRun.of(checkout, Map.of("PATH", path, "OUT", directory.toString()), List.of("bash", "-c", commands));
    }

    private static void assertPrints(ToolRun run, int exitCode, String... patterns) {
        assertEquals(exitCode, run.exitCode(), run::text);
        for (String pattern : patterns) {
            assertTrue(Pattern.compile(pattern).matcher(run.text()).find(), () -> pattern + " in\n" + run.text());
        }
    }
}
