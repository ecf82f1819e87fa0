package io.zookit.assembly.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.faults.DamageReports;
import io.zookit.assembly.faults.FileFault;
import io.zookit.assembly.faults.MemberFiles;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.HttpPage;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each supported release opens the directories of a healthy and of a repaired member. */
class RepairedDataIT {
    @TempDir
    Path directory;

    private final int metricsPort = Ports.free();

    /** Two voters need each other for a quorum, so both must also be able to vote. */
    @ParameterizedTest
    @MethodSource("io.zookit.assembly.fixture.Release#supported")
    void directoriesSurviveADowngradeAndAnUpgrade(Release release) throws Exception {
        Distribution earlier = release.distribution();
        try (Ensemble ensemble = Ensemble.ofOurs(directory, 2)) {
            Member repaired = ensemble.member(1);
            Member healthy = ensemble.member(2);
            ensemble.start(
                    1,
                    "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
                    "metricsProvider.httpHost=127.0.0.1",
                    "metricsProvider.httpPort=" + metricsPort);
            ensemble.start(2, "plugin.storage=files");
            ensemble.awaitAll();
            Map<String, String> tree = ensemble.filled("/before", 20).assertConsistent("Before the damage");

            stop(ensemble);
            new FileFault(FileFault.Part.NEWEST_LOG, FileFault.Change.FLIP_IN_MIDDLE, 0)
                    .apply(new MemberFiles(repaired.data(), "mapdb"), Map.of());
            repaired.startAgain();
            awaitReadiness(repaired, 503, "damaged");
            assertEquals(1, dataUntrusted());
            assertFalse(repaired.serves());
            assertEquals(List.of(), repaired.setAside());

            healthy.startAgain();
            assertEquals(tree, ensemble.assertConsistent("After the repair"));
            awaitReadiness(repaired, 200, "");
            assertEquals(0, dataUntrusted());
            DamageReports reports = new DamageReports();
            assertTrue(reports.explain(repaired) > 0, repaired::text);

            writeAndRestart(ensemble, "/repaired", earlier, release == Release.oldestSupported());
            for (Member member : ensemble.members()) {
                member.process().awaitLine("commit " + release.commit());
            }
            writeAndRestart(ensemble, "/downgraded", Distribution.built(), false);
            ensemble.members().forEach(reports::assertNoneUnexplained);
            assertEquals(1, repaired.setAside().size());
        }
    }

    private static void writeAndRestart(Ensemble ensemble, String root, Distribution target, boolean needsEarlierLayout)
            throws Exception {
        Map<String, String> tree = ensemble.filled(root, 20).assertConsistent("With " + root);
        stop(ensemble);
        for (Member member : ensemble.members()) {
            member.runs(target);
            if (needsEarlierLayout && Files.exists(member.data().resolve("version-2/value.layout"))) {
                moveToTheEarlierLayout(member);
            }
            member.startAgain();
        }
        assertEquals(tree, ensemble.assertConsistent("On " + target));
        for (Member member : ensemble.members()) {
            assertFalse(member.process().text().contains("Receiving snapshot"), member::text);
        }
    }

    /** Release 1.4.0 refuses a new directory of {@code mapdb} until the step of the manual has been run. */
    private static void moveToTheEarlierLayout(Member member) throws Exception {
        List<Path> before = Distribution.list(member.data().resolve("version-2"));
        member.startAgain();
        assertEquals(3, member.process().exitCode(), member::text);
        assertEquals(before, Distribution.list(member.data().resolve("version-2")));
        String step = "cd version-2 && find . -maxdepth 1 -name snapshot.0000000000000000 -size 1 -delete && "
                + "mkdir mapdb-1 && find . -maxdepth 1 -type f -exec mv {} mapdb-1 ';'";
        ToolRun.of(member.data(), Map.of(), List.of("sh", "-ec", step)).expect(0);
    }

    private static void stop(Ensemble ensemble) throws InterruptedException {
        for (Member member : ensemble.members()) {
            member.end();
        }
    }

    private void awaitReadiness(Member member, int status, String reason) throws Exception {
        Waiting.until(
                () -> {
                    HttpPage page = HttpPage.get(metricsPort, "/readyz");
                    return page.status() == status && page.body().contains(reason);
                },
                () -> "/readyz returns " + status + ": " + HttpPage.get(metricsPort, "/readyz") + member.text());
    }

    private double dataUntrusted() {
        String page = HttpPage.get(metricsPort, "/metrics").body();
        return page.lines()
                .filter(line -> line.startsWith("data_untrusted "))
                .mapToDouble(line -> Double.parseDouble(line.split(" ")[1]))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No data_untrusted in:\n" + page));
    }
}
