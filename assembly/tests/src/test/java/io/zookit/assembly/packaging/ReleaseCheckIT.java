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

/** Runs {@code .ci/release} in a repository whose steps only record their seeds. */
@Tag("premerge")
@EnabledOnOs(OS.LINUX)
class ReleaseCheckIT {
    private static final String COMMIT =
            "git add . && git -c user.name=test -c user.email=test@example.com -c commit.gpgSign=false commit -q --allow-empty -m change";

    @TempDir
    Path directory = Path.of("");

    private Path checkout = Path.of("");

    @BeforeEach
    void createCheckout() throws Exception {
        assumeTrue(Running.program("git").isPresent(), "git is not installed");
        checkout = directory.resolve("a checkout");
        Distribution.copy(Maven.source().resolve(".ci"), checkout.resolve(".ci"));
        Files.writeString(checkout.resolve(".ci/install-tools.sh"), "tools=\"$PWD/../cache\"\n");
        Files.writeString(checkout.resolve(".gitignore"), "target\n");
        shell("git init -q").expect(0);
        commitSteps("""
                step first 1 "$seed" "Passes" sh -c "echo first $seed >> ../runs"
                step second 1 "$seed" "Needs a file" sh -c "echo second $seed >> ../runs; cat ../remedy"
                step third 1 "$seed" "Passes" sh -c "echo third $seed >> ../runs"
                """);
    }

    @Test
    void aSecondRunRepeatsOnlyTheFailedStepWithItsSeed() throws Exception {
        ToolRun failed = shell(".ci/release");
        assertPrints(failed, 1, "first +passed +\\d+", "second +FAILED +\\d+", "third +passed", "cat: \\.\\./remedy");
        assertPrints(failed, 1, "Not passed on this commit: second\\.");

        Files.createFile(directory.resolve("remedy"));
        assertPrints(shell(".ci/release"), 0, "first +passed earlier", "Every step has passed");
        assertEquals(4, runs().size());
        assertEquals(runs().get(1), runs().get(3));
    }

    @Test
    void aNewCommitHasNoResultsAndOtherSeeds() throws Exception {
        assertPrints(shell(".ci/release first"), 0, "Not passed on this commit: second third\\.");
        shell(COMMIT + " && .ci/release first").expect(0);
        assertEquals(2, runs().size());
        assertNotEquals(runs().get(0), runs().get(1));
    }

    @Test
    void aListAnUnknownStepAndUncommittedChangesRunNothing() throws Exception {
        assertPrints(shell(".ci/release --list"), 0, "second +\\d+ +Needs a file");
        assertPrints(shell(".ci/release first fourth"), 2, "no step named fourth");
        assertPrints(shell("touch New.java; .ci/release"), 2, "uncommitted changes");
        assertFalse(Files.exists(directory.resolve("runs")));
    }

    @Test
    void aStepFailsIfItHangsOrSkipsATest() throws Exception {
        Files.writeString(checkout.resolve("TEST-A.xml"), """
                <testsuite name="A"><testcase classname="A" name="b"><skipped message="no program"/></testcase></testsuite>
                """);
        commitSteps("""
                step hangs 0.001 none "" tail -f /dev/null
                step skips 1 none "" install -D -t target/surefire-reports TEST-A.xml
                step passes 1 none "" true
                """);
        assertPrints(
                shell(".ci/release"), 1, "hangs +FAILED", "FORBIDDEN SKIP: A#b", "skips +FAILED", "passes +passed");
        shell("ls ../cache/release-checks/*/skips-reports/target/surefire-reports/TEST-A.xml")
                .expect(0);
    }

    private void commitSteps(String steps) throws Exception {
        Files.writeString(checkout.resolve(".ci/release-steps.sh"), steps);
        shell(COMMIT).expect(0);
    }

    private List<String> runs() throws Exception {
        return Files.readAllLines(directory.resolve("runs"));
    }

    private ToolRun shell(String commands) throws Exception {
        String path = Path.of(System.getProperty("java.home"), "bin") + ":" + System.getenv("PATH");
        return ToolRun.of(checkout, Map.of("PATH", path), List.of("bash", "-c", commands));
    }

    private static void assertPrints(ToolRun run, int exitCode, String... patterns) {
        assertEquals(exitCode, run.exitCode(), run::text);
        for (String pattern : patterns) {
            assertTrue(Pattern.compile(pattern).matcher(run.text()).find(), () -> pattern + " in\n" + run.text());
        }
    }
}
