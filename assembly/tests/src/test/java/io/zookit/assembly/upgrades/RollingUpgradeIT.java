package io.zookit.assembly.upgrades;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.assembly.faults.Fault;
import io.zookit.assembly.faults.FaultRun;
import io.zookit.assembly.faults.FaultSchedule;
import io.zookit.assembly.faults.FaultSchedule.MemberPlan;
import io.zookit.assembly.faults.FaultSchedule.Software;
import io.zookit.assembly.faults.FaultStep;
import io.zookit.assembly.faults.FaultSuite;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Release;
import io.zookit.assembly.fixture.ToolRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Upgrades an ensemble from an earlier release and downgrades it again, under the load and the checks of the fault suite. */
class RollingUpgradeIT {
    private static final int LEDGER_CLIENTS = 2;

    @Test
    @Tag("premerge")
    void noWriteOrSessionIsLostInAnUpgradeAndADowngrade(TestInfo test) throws Exception {
        upgradeAndDowngrade(test, Release.previous());
    }

    @Test
    void noWriteOrSessionIsLostWithTheOldestSupportedRelease(TestInfo test) throws Exception {
        upgradeAndDowngrade(test, Release.oldestSupported());
    }

    private static void upgradeAndDowngrade(TestInfo test, Release release) throws Exception {
        Distribution earlier = release.distribution();
        MemberPlan mapdb = MemberPlan.voter(Software.BUILD);
        MemberPlan files = new MemberPlan(Software.BUILD, false, 1, "files");
        FaultSuite.runScenario(test, FaultSchedule.of(List.of(mapdb, files, mapdb)), run -> {
            Ensemble ensemble = run.ensemble();
            ensemble.members().forEach(member -> member.runs(earlier));
            run.start();
            run.addLedger(ensemble.connectString(), LEDGER_CLIENTS);
            assertEquals(3, membersOn(release, ensemble));

            replaceAll(run, earlier, Distribution.built());
            assertEquals(0, membersOn(release, ensemble));

            stopVerifyingMembers(ensemble);
            replaceAll(run, Distribution.built(), earlier);
            assertEquals(3, membersOn(release, ensemble));
        });
    }

    /** This is the manual's first step of a downgrade. */
    private static void stopVerifyingMembers(Ensemble ensemble) throws Exception {
        for (Member member : ensemble.members()) {
            Files.writeString(member.configuration(), "quorum.verifyMembers=false\n", StandardOpenOption.APPEND);
            member.runTool("reload", "--config", member.configuration().toString())
                    .expect(0, "applied");
        }
    }

    /**
     * Replaces a follower first, so that it synchronizes with a leader of the other version. Then kills that leader, so
     * that members of different versions must form a quorum.
     */
    private static void replaceAll(FaultRun run, Distribution source, Distribution target) throws Exception {
        List<Member> remaining = new ArrayList<>(run.ensemble().members());
        Member first = run.ensemble().awaitFollower();
        remaining.remove(first);
        replace(run, first, target);
        run.ensemble().awaitServes(first.id());
        StatusVersions.assertAre(status(run.ensemble()), source, target);
        run.execute(FaultStep.untilProgress(new Fault(Fault.Kind.KILL, Fault.Target.LEADER)));
        for (Member member : remaining) {
            replace(run, member, target);
        }
    }

    private static ToolRun status(Ensemble ensemble) throws Exception {
        return ToolRun.tool(Path.of("."), Map.of(), "status", "--timeout", "20", "--server", ensemble.connectString());
    }

    private static void replace(FaultRun run, Member member, Distribution target) throws Exception {
        run.execute(FaultStep.untilProgress(), () -> {
            member.end();
            member.runs(target);
            member.startAgain();
        });
    }

    private static long membersOn(Release release, Ensemble ensemble) {
        String version = "commit " + release.commit();
        return ensemble.members().stream()
                .filter(member -> member.process().text().contains(version))
                .count();
    }
}
