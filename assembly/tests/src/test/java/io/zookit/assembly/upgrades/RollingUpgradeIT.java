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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Upgrades an ensemble from the previous release and downgrades it again, under the load and the checks of the fault suite. */
@Tag("premerge")
class RollingUpgradeIT {
    private static final int LEDGER_CLIENTS = 2;

    @Test
    void noWriteOrSessionIsLostInAnUpgradeAndADowngrade(TestInfo test) throws Exception {
        Distribution previous = Release.previous().distribution();
        MemberPlan mapdb = MemberPlan.voter(Software.BUILD);
        MemberPlan files = new MemberPlan(Software.BUILD, false, 1, "files");
        FaultSuite.runScenario(test, FaultSchedule.of(List.of(mapdb, files, mapdb)), run -> {
            Ensemble ensemble = run.ensemble();
            ensemble.members().forEach(member -> member.runs(previous));
            run.start();
            run.addLedger(ensemble.connectString(), LEDGER_CLIENTS);
            assertEquals(3, membersOnPreviousRelease(ensemble));

            replaceAll(run, Distribution.built());
            assertEquals(0, membersOnPreviousRelease(ensemble));

            replaceAll(run, previous);
            assertEquals(3, membersOnPreviousRelease(ensemble));
        });
    }

    /**
     * Replaces a follower first, so that it synchronizes with a leader of the other version. Then kills that leader, so
     * that members of different versions must form a quorum.
     */
    private static void replaceAll(FaultRun run, Distribution target) throws Exception {
        List<Member> remaining = new ArrayList<>(run.ensemble().members());
        Member first = run.ensemble().awaitFollower();
        remaining.remove(first);
        replace(run, first, target);
        assertStatusShowsTwoBuilds(run.ensemble(), first);
        run.execute(FaultStep.untilProgress(new Fault(Fault.Kind.KILL, Fault.Target.LEADER)));
        for (Member member : remaining) {
            replace(run, member, target);
        }
    }

    private static void assertStatusShowsTwoBuilds(Ensemble ensemble, Member replaced) throws Exception {
        ensemble.awaitServes(replaced.id());
        String status = ToolRun.tool(
                        Path.of("."), Map.of(), "status", "--timeout", "20", "--server", ensemble.connectString())
                .text();
        long versions = Pattern.compile("\\S+-zookit-\\S+")
                .matcher(status)
                .results()
                .map(found -> found.group())
                .distinct()
                .count();
        assertEquals(2, versions, status);
    }

    private static void replace(FaultRun run, Member member, Distribution target) throws Exception {
        run.execute(FaultStep.untilProgress(), () -> {
            member.end();
            member.runs(target);
            member.startAgain();
        });
    }

    private static long membersOnPreviousRelease(Ensemble ensemble) {
        String version = "commit " + Release.previous().commit();
        return ensemble.members().stream()
                .filter(member -> member.process().text().contains(version))
                .count();
    }
}
