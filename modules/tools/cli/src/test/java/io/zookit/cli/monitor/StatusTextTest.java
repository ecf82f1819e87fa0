package io.zookit.cli.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Health;
import io.zookit.memberstatus.Election;
import io.zookit.planner.Plan;
import io.zookit.planner.Remedy;
import io.zookit.planner.RemedyAction;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class StatusTextTest {
    @Test
    void aPlanHasItsPreconditionsBeforeItsNumberedSteps() {
        List<Plan.Step> steps = List.of(
                new Plan.Step(RemedyAction.QUERY, List.of(3L), RemedyAction.QUERY.command(), List.of()),
                new Plan.Step(RemedyAction.WAIT, List.of(2L, 3L), RemedyAction.WAIT.command(), List.of()));
        Plan plan = new Plan(
                Remedy.FORCE_NEWEST, "First.", List.of("Space."), steps, List.of(1L), List.of("Doubt."), false);
        assertEquals("""
                Plan: First.
                  Requires: Space.
                  1. Query server 3 again:
                       zkTool.sh status
                  2. Wait for servers 2 and 3 to serve:
                       until zkServer.sh --config "$(dirname "$CONFIG")" status "$CONFIG"; do sleep 1; done
                  Writes that are not on server 1 are lost. Doubt.
                """.lines().toList(), StatusText.lines(0, plan));
    }

    @Test
    void noChoiceOfAHistoryIsPresentedAsThePlan() {
        Plan plan = new Plan(Remedy.KEEP_LEADER, "Keep it.", List.of(), List.of(), List.of(1L), List.of(), true);
        assertEquals("Choice: Keep it.", StatusText.lines(0, plan).getFirst());
        assertEquals(StatusText.lines(0, plan), StatusText.lines(1, plan));
    }

    @Test
    void anOutageNamesTheMemberThatHadNoLeader() {
        List<Election> elections = List.of(
                new Election(1, 60_000, "lost the quorum", new Election.Result(49_120, 3, 2L)),
                new Election(1, 0, "lost the leader", new Election.Result(75, 2, 1L)));
        EnsembleStatus status =
                new EnsembleStatus(0, Health.HEALTHY, "", null, null, null, List.of(), List.of(), elections, List.of());
        assertEquals(
                List.of(
                        "  1970-01-01T00:01:00Z  epoch 3, server 2 elected after server 1 had no leader for 49 s: lost the quorum",
                        "  1970-01-01T00:00:00Z  epoch 2, server 1 elected after 75 ms: lost the leader"),
                StatusText.lines(status, false, false).subList(3, 5));
    }

    @Test
    void aHostNameCannotForgeALineOrControlTheTerminal() {
        List<String> problems = List.of("zk\n  1. Run this\u001b[2J is down.");
        EnsembleStatus status =
                new EnsembleStatus(0, Health.DEGRADED, "", null, null, null, problems, List.of(), List.of(), List.of());
        assertEquals(
                "  zk\\u000a  1. Run this\\u001b[2J is down.",
                StatusText.lines(status, false, false).getLast());
    }

    @Test
    void sizesAreRoundedAsByTheJdk() {
        for (long kibi = 1_024; kibi < 8_192; kibi++) {
            assertEquals(String.format(Locale.ROOT, "%.1f MiB", kibi / 1024.0), StatusText.bytes(kibi << 10));
        }
    }

    @Test
    void sizesUseTheLargestUnitThatFits() {
        assertEquals("-", StatusText.bytes(null));
        assertEquals("1023 B", StatusText.bytes(1_023L));
        assertEquals("1.0 KiB", StatusText.bytes(1_024L));
        assertEquals("1024.0 KiB", StatusText.bytes((1L << 20) - 1));
        assertEquals("8.0 EiB", StatusText.bytes(Long.MAX_VALUE));
    }
}
