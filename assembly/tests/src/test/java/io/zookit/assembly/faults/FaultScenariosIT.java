package io.zookit.assembly.faults;

import static io.zookit.assembly.faults.FaultSchedule.Software.BUILD;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.zookit.assembly.faults.Fault.Kind;
import io.zookit.assembly.faults.Fault.Target;
import io.zookit.assembly.faults.FaultSchedule.Option;
import io.zookit.assembly.fixture.Ensemble;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Timing;
import io.zookit.assembly.fixture.Waiting;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios of the fault suite for ensembles of only Zookit members. Every scenario ends with all the checks of {@link FaultRun}. */
@Timeout(3600)
class FaultScenariosIT {
    private static final int LEDGER_CLIENTS = 3;

    private final FaultSchedule three =
            FaultSchedule.of(BUILD, BUILD, BUILD).withSeed(Long.getLong("zookit.seed", System.nanoTime()));

    @Test
    void threeOfFiveAreEnoughAndNoWriteIsLost(TestInfo test) throws Exception {
        FaultStep step =
                FaultStep.untilProgress(new Fault(Kind.KILL, Target.LEADER), new Fault(Kind.KILL, Target.FOLLOWER));
        FaultSuite.runScenario(test, FaultSchedule.of(BUILD, BUILD, BUILD, BUILD, BUILD), run -> {
            run.start();
            run.addLedger(run.ensemble().connectString(), LEDGER_CLIENTS);
            run.execute(step);
            run.execute(FaultStep.untilProgress(new Fault(Kind.PAUSE, Target.LEADER)));
            run.execute(FaultStep.untilProgress(new Fault(Kind.KILL, Target.ALL)));
        });
    }

    @ParameterizedTest
    @CsvSource({"CUT, LEADER", "SILENCE_OUTBOUND, LEADER", "SILENCE_INBOUND, LEADER", "CUT_FROM_LEADER, FOLLOWER"})
    void noWriteIsLostUnderANetworkPartition(Kind kind, Target target, TestInfo test) throws Exception {
        FaultStep step = FaultStep.untilProgress(new Fault(kind, target));
        FaultSuite.runScenario(test, three.with(Option.LINKS).with(List.of(step)), run -> {
            run.start();
            run.addLedger(run.ensemble().connectString(), LEDGER_CLIENTS);
            run.executeSchedule();
        });
    }

    @Test
    void leaderWhoseMessagesAreDroppedIsReplaced(TestInfo test) throws Exception {
        FaultSuite.runScenario(test, three.with(Option.LINKS, Option.LONG_HEARTBEAT_TIMEOUT), run -> {
            run.start();
            Ensemble ensemble = run.ensemble();
            run.addLedger(ensemble.connectString(), LEDGER_CLIENTS);
            Member leader = ensemble.awaitLeader();
            run.execute(FaultStep.untilProgress(new Fault(Kind.SILENCE, Target.LEADER)), () -> {
                Waiting.until(() -> !leader.serves(), () -> "the old leader stops serving");
                assertNotEquals(leader.id(), ensemble.awaitLeader().id());
            });
        });
    }

    @Test
    void clientsStayConnectedWhileAllDisksAreSlowOrStalled(TestInfo test) throws Exception {
        int millis = Timing.CHECK.longFaultMillis();
        List<FaultStep> steps = List.of(
                new FaultStep(List.of(new Fault(Kind.SLOW_DISK, Target.ALL)), millis, true),
                new FaultStep(List.of(new Fault(Kind.STALLED_DISK, Target.ALL)), millis, true));
        FaultSuite.runScenario(test, three.with(Option.LONG_HEARTBEAT_TIMEOUT).with(steps), run -> {
            run.start();
            run.executeSchedule();
        });
    }

    @Test
    void damagedAndDivergedMembersRepairThemselves(TestInfo test) throws Exception {
        List<FaultStep> steps = List.of(
                FaultStep.untilProgress(new Fault(Kind.DIVERGENCE, Target.LEADER)),
                FaultStep.untilProgress(new Fault(Kind.DAMAGE_WHILE_DOWN, Target.FOLLOWER)),
                FaultStep.untilProgress(new Fault(Kind.DAMAGE_WHILE_RUNNING, Target.LEADER)));
        FaultSuite.runScenario(
                test, three.with(Option.LINKS, Option.LONG_HEARTBEAT_TIMEOUT).with(steps), run -> {
                    run.start();
                    run.executeSchedule();
                    // A regular snapshot can make a damaged log unnecessary, so only divergence is certain to cause a
                    // repair.
                    assertLinesMatch(
                            List.of(".* diverged.*: repaired", ".* killed, .*", ".* running, .*"),
                            run.dataFaultOutcomes());
                });
    }
}
