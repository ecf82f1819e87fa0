package io.zookit.cli.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.status.Election;
import io.zookit.status.EnsembleStatus;
import io.zookit.status.EnsembleStatus.Health;
import io.zookit.status.Plan;
import io.zookit.wire.Remedy;
import io.zookit.wire.RemedyAction;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class StatusTextTest {
    @Test
    void thePlanHasNumberedStepsAndPrecedesItsAlternatives() {
        Plan.Step lines = new Plan.Step(RemedyAction.STOP_DUPLICATE, List.of(3L), List.of(), List.of("zk9:2181"));
        Plan.Step start = new Plan.Step(RemedyAction.START, List.of(2L, 3L), RemedyAction.START.command(), List.of());
        List<Plan> plans = List.of(
                new Plan(Remedy.START_VOTERS, "First.", List.of(lines, start), List.of()),
                new Plan(Remedy.FORCE_NEWEST, "Second.", List.of(start), List.of(1L)));
        EnsembleStatus status = new EnsembleStatus(
                0, Health.UNAVAILABLE, false, "No leader.", null, null, null, List.of(), List.of(), List.of(), plans);
        assertEquals(
                """
                UNAVAILABLE: No leader.

                Plan: First.
                  1. Stop the copy of server 3 at this address, and do not start it with that id again:
                       zk9:2181
                  2. Start servers 2 and 3: zkServer.sh start "$CONFIG"
                  No write is lost.

                Alternative 1: Second.
                  1. Start servers 2 and 3: zkServer.sh start "$CONFIG"
                  Writes that are not on server 1 are lost.
                """.lines().toList(),
                StatusText.lines(status, false, false).stream().skip(2).toList());
    }

    @Test
    void anOutageNamesTheMemberThatHadNoLeader() {
        List<Election> elections = List.of(
                new Election(1, 60_000, "lost the quorum", new Election.Result(49_120, 3, 2L)),
                new Election(1, 0, "lost the leader", new Election.Result(75, 2, 1L)));
        EnsembleStatus status = new EnsembleStatus(
                0, Health.HEALTHY, false, "", null, null, null, List.of(), List.of(), elections, List.of());
        assertEquals(
                List.of(
                        "  1970-01-01T00:01:00Z  epoch 3, server 2 elected after server 1 had no leader for 49 s: lost the quorum",
                        "  1970-01-01T00:00:00Z  epoch 2, server 1 elected after 75 ms: lost the leader"),
                StatusText.lines(status, false, false).subList(3, 5));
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
