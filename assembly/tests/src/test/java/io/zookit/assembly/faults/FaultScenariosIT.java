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
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** Scenarios of the fault suite for ensembles of only Zookit members. Every scenario ends with all the checks of {@link FaultRun}. */
@Timeout(3600)
class FaultScenariosIT {
    private static final int KILLS = Integer.getInteger("zookit.ensembleKills", 20);
    private static final int PARTITIONS = Integer.getInteger("zookit.partitions", 5);
    private static final int LEDGER_CLIENTS = 3;

    private final long seed = Long.getLong("zookit.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final FaultSchedule three = FaultSchedule.of(BUILD, BUILD, BUILD).withSeed(seed);

    @Test
    void noWriteIsLostWhenMembersAreKilledOrPaused(TestInfo test) throws Exception {
        List<FaultStep> steps = new ArrayList<>();
        for (int killed = 0; killed < KILLS; ) {
            Target target = random.nextInt(10) == 0 ? Target.ALL : mostlyLeader();
            Kind kind = target != Target.ALL && random.nextInt(3) == 0 ? Kind.PAUSE : Kind.KILL;
            steps.add(FaultStep.untilProgress(new Fault(kind, target, random.nextInt(2))));
            killed += kind == Kind.PAUSE ? 0 : target == Target.ALL ? 3 : 1;
        }
        runWithLedger(test, three.with(steps));
    }

    @Test
    void threeOfFiveAreEnough(TestInfo test) throws Exception {
        FaultStep step =
                FaultStep.untilProgress(new Fault(Kind.KILL, Target.LEADER), new Fault(Kind.KILL, Target.FOLLOWER));
        runWithLedger(test, FaultSchedule.of(BUILD, BUILD, BUILD, BUILD, BUILD).with(List.of(step)));
    }

    @Test
    void noWriteIsLostUnderNetworkPartitions(TestInfo test) throws Exception {
        List<Kind> kinds =
                List.of(Kind.CUT, Kind.SILENCE_OUTBOUND, Kind.SILENCE, Kind.SILENCE_INBOUND, Kind.CUT_FROM_LEADER);
        List<FaultStep> steps = new ArrayList<>();
        for (int round = 0; round < PARTITIONS; round++) {
            Kind kind = kinds.get(round % kinds.size());
            Target target = kind == Kind.CUT_FROM_LEADER ? Target.FOLLOWER : mostlyLeader();
            steps.add(FaultStep.untilProgress(new Fault(kind, target, random.nextInt(2))));
        }
        runWithLedger(test, three.with(Option.LINKS).with(steps));
    }

    @Test
    void leaderWhoseMessagesAreDroppedIsReplaced(TestInfo test) throws Exception {
        FaultSuite.runScenario(test, three.with(Option.LINKS, Option.LONG_HEARTBEAT_TIMEOUT), run -> {
            run.start();
            Ensemble ensemble = run.ensemble();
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

    private Target mostlyLeader() {
        return random.nextInt(4) == 0 ? Target.FOLLOWER : Target.LEADER;
    }

    private static void runWithLedger(TestInfo test, FaultSchedule schedule) throws Exception {
        FaultSuite.runScenario(test, schedule, run -> {
            run.start();
            run.addLedger(run.ensemble().connectString(), LEDGER_CLIENTS);
            run.executeSchedule();
        });
    }
}
