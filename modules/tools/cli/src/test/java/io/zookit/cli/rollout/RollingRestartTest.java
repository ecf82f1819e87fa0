package io.zookit.cli.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.common.ToolException;
import io.zookit.memberstatus.MemberState;
import io.zookit.wire.Endpoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollingRestartTest {
    private static final long TIMEOUT_MILLIS = 5_000;

    private SimulatedMembers members = SimulatedMembers.voters(3);

    private boolean roll(Long... ids) {
        return new RollingRestart(members, TIMEOUT_MILLIS).run(List.of(ids));
    }

    private void command(LongConsumer effect) {
        members.command = id -> {
            effect.accept(id);
            return 0;
        };
    }

    private void assertActions(String expected) {
        assertEquals(expected, String.join(", ", members.actions), members.printed::toString);
        members.actions.clear();
    }

    private void assertPrinted(String text) {
        assertTrue(String.join("\n", members.printed).contains(text), members.printed::toString);
    }

    private Long[] advisedIds() {
        return Arrays.stream(members.printed
                        .getLast()
                        .split("with these ids: ", -1)[1]
                        .split(" "))
                .map(Long::valueOf)
                .toArray(Long[]::new);
    }

    private void assertRefused(String reason, Long... ids) {
        String message = assertThrows(ToolException.class, () -> roll(ids)).getMessage();
        assertTrue(message.contains(reason), message);
        assertActions("");
    }

    @Test
    void observersAreFirstAndTheLeaderIsLast() {
        members = new SimulatedMembers("", "zk1:1:2", "zk2:1:2", "zk3:1:2", "zk4:1:2:observer");
        assertTrue(roll());
        assertActions("drain 4, restart zk4, drain 2, restart zk2, drain 3, restart zk3, drain 1, restart zk1");
        assertPrinted("[2/4] Restarting server 2 on zk2.");
        assertPrinted("Restarted 4 of 4 members.");
    }

    @Test
    void aMemberThatBecomesTheLeaderIsLast() {
        command(id -> {
            members.start(id);
            members.leader = id == 2 ? 3 : members.leader;
        });
        assertTrue(roll());
        assertActions("drain 2, restart zk2, drain 1, restart zk1, drain 3, restart zk3");
    }

    @Test
    void aCommandMayReturnBeforeTheMemberStopsEvenWithoutInstanceIds() {
        members.reportsInstances = false;
        List<Long> times = new ArrayList<>();
        command(id -> {
            times.add(members.nowMillis());
            members.after(1_000, () -> members.server(id).state = MemberState.DOWN);
            members.after(2_000, () -> members.start(id));
        });
        assertTrue(roll());
        assertEquals(List.of(0L, 2_000L, 4_000L), times);
    }

    @Test
    void theNextStepWaitsUntilTheMemberHasCaughtUp() {
        command(id -> {
            members.start(id);
            members.server(id).zxid--;
            members.after(id == 2 ? 1_000 : 2 * TIMEOUT_MILLIS, () -> members.server(id).zxid++);
        });
        assertFalse(roll());
        assertActions("drain 2, restart zk2, drain 3, restart zk3");
        assertPrinted("until the restarted member has caught up");
    }

    @Test
    void aCommandThatRestartsNothingIsAFailure() {
        members.reportsInstances = false;
        command(id -> {});
        assertFalse(roll());
        assertActions("drain 2, restart zk2, undo 2");
        assertPrinted("Server 2 has not restarted");
    }

    @Test
    void anUndoneDrainIsNoRestart() {
        command(id -> members.server(id).draining = false);
        assertFalse(roll());
        assertActions("drain 2, restart zk2");
    }

    @Test
    void aFailedCommandUndoesTheDrainAndNamesTheRemainingMembers() {
        members.command = id -> {
            if (id == 2) {
                members.start(id);
            }
            return id == 2 ? 0 : 255;
        };
        assertFalse(roll());
        assertActions("drain 2, restart zk2, drain 3, restart zk3, undo 3");
        assertPrinted("exit code 255");
        assertPrinted("with these ids: 1 3");

        command(members::start);
        assertTrue(roll(1L, 3L));
        assertActions("drain 3, restart zk3, drain 1, restart zk1");
    }

    @Test
    void anInterruptionUndoesTheDrain() {
        command(_ -> members.after(1_000, () -> members.interruptions++));
        assertFalse(roll());
        assertActions("drain 2, restart zk2, undo 2");
        assertPrinted("interrupted");
        assertEquals(List.of(1L, 2L, 3L), List.of(advisedIds()));
    }

    @Test
    void anInterruptionWaitsForAStoppedMemberUnlessItIsRepeated() {
        for (int presses : List.of(1, 2)) {
            members = SimulatedMembers.voters(3);
            command(id -> {
                members.stop(id);
                members.interruptions = presses;
                members.after(1_000, () -> members.start(id));
            });
            assertFalse(roll());
            assertActions("drain 2, restart zk2");
            assertEquals(presses == 1 ? List.of(1L, 3L) : List.of(1L, 2L, 3L), List.of(advisedIds()));
        }
    }

    @Test
    void aSplitBrainStopsTheRolloutAtOnceAndForGood() {
        members.edit("2 4 5");
        command(id -> {
            members.start(id);
            members.sides = List.of(List.of(new Endpoint("zk2", 1)), List.of(new Endpoint("zk1", 1)));
        });
        assertFalse(roll());
        assertEquals(0, members.nowMillis());
        assertTrue(members.printed.contains("Stopped: Summary."), members.printed::toString);
        assertFalse(members.printed.toString().contains("To continue"));
    }

    @Test
    void withoutASuperuserTheMembersAreRestartedUndrained() {
        members.isSuperuser = false;
        assertTrue(roll());
        assertActions("restart zk2, restart zk3, restart zk1");
        assertEquals(
                1,
                members.printed.stream()
                        .filter(line -> line.startsWith("Cannot drain"))
                        .count());

        command(_ -> {});
        assertFalse(roll());
        assertActions("restart zk2");
    }

    @Test
    void anUndrainedMemberWithoutInstanceIdMustHaveBeenDown() {
        members.isSuperuser = false;
        members.reportsInstances = false;
        command(id -> {
            members.server(id).state = MemberState.UNREACHABLE;
            members.after(1_000, () -> members.server(id).state = MemberState.SERVING);
        });
        assertFalse(roll());
        assertActions("restart zk2");

        command(id -> {
            members.stop(id);
            members.start(id);
        });
        assertTrue(roll());
        assertActions("restart zk2, restart zk3, restart zk1");
    }

    @Test
    void anUndrainedLeaderIsNotRestartedIfADivergedMemberCouldWin() {
        members = SimulatedMembers.voters(5);
        members.server(5).diverged = true;
        members.isSuperuser = false;
        assertFalse(roll(1L));
        assertActions("");
        assertPrinted("elect one with diverged data");

        members.isSuperuser = true;
        assertTrue(roll(1L));
        assertActions("drain 1, restart zk1");
    }

    @ParameterizedTest
    @CsvSource({
        "3, 1 2 3 4 5, 2 3 1",
        "3, 1 2 3 4:observer, 2 3 1",
        "3, 1 2 4, 2 1",
        "5, 1 2 3, 2 3 1",
        "5, 1 2 3 4:observer 5:observer, 2 3 4 5 1"
    })
    void editedEntriesAreApplied(int voters, String entries, String order) {
        members = SimulatedMembers.voters(voters);
        members.isSuperuser = false;
        members.edit(entries);
        assertTrue(roll(), members.printed::toString);
        assertActions(order.replaceAll("(\\d)", "restart zk$1,").replaceFirst(",$", ""));
    }

    @Test
    void observersBecomeVoters() {
        members = new SimulatedMembers("", "zk1:1:2", "zk2:1:2", "zk3:1:2", "zk4:1:2:observer", "zk5:1:2:observer");
        members.isSuperuser = false;
        members.edit("1 2 3 4 5");
        assertTrue(roll(), members.printed::toString);
        assertActions("restart zk4, restart zk5, restart zk2, restart zk3, restart zk1");
    }

    @Test
    void theLeadershipIsNotMovedDuringAnEdit() {
        members = SimulatedMembers.voters(5);
        members.edit("1 2 3");
        assertTrue(roll());
        assertActions("drain 2, restart zk2, drain 3, restart zk3, restart zk1");
        assertPrinted("no longer list servers 4, 5");
    }

    @Test
    void aMemberThatHasMovedIsRestartedOnItsNewHost() {
        members.isSuperuser = false;
        members.edit("1 2 3@moved");
        members.start(3);
        assertTrue(roll(), members.printed::toString);
        assertActions("restart moved, restart zk2, restart zk1");
    }

    @ParameterizedTest
    @CsvSource({
        "5, 1 2, remove a majority",
        "3, 2 4 5, remove a majority",
        "3, 1 2 3 4 5 6 7, no majority without new voters",
        "3, 1 2, no quorum while the leader restarts"
    })
    void anEditThatCannotRollStopsAfterOneRestartAndCanBeUndone(int voters, String entries, String reason) {
        members = SimulatedMembers.voters(voters);
        members.edit(entries);
        assertFalse(roll());
        assertActions("drain 2, restart zk2");
        assertPrinted(reason);
        assertPrinted(
                "Restart server 2 with its previous entries, so that it misses no write. Once it serves, stop all");
        assertFalse(members.printed.toString().contains("To continue"));
        assertFalse(roll(3L));
        assertActions("");

        members.server(2).configured = members.server(1).entries;
        assertTrue(roll(2L));
    }

    @Test
    void aNewVoterMustFollowTheLeaderBeforeASecondRestart() {
        members.edit("1 2 3 4 5");
        members.server(5).state = MemberState.LEADERLESS;
        assertFalse(roll());
        assertActions("drain 2, restart zk2");
        assertPrinted("do not follow the leader, or cannot be queried: server 5.");
        assertFalse(roll(advisedIds()));
        assertActions("");

        members.start(5);
        assertTrue(roll(advisedIds()));
        assertActions("drain 3, restart zk3, restart zk1");
    }

    @Test
    void aNewVoterThatTheFirstRestartAdmitsMayCatchUp() {
        members.edit("1 2 3 4 5");
        members.server(5).state = MemberState.LEADERLESS;
        members.server(1).report = "outsider.5=unlisted";
        command(id -> {
            assertEquals(id == 2, members.server(5).state == MemberState.LEADERLESS);
            members.start(id);
            members.after(5_000, () -> members.start(5));
        });
        assertTrue(roll());
        assertActions("drain 2, restart zk2, drain 3, restart zk3, restart zk1");
    }

    @Test
    void aTimeoutNamesTheRefusalOfARolledBackMember() {
        command(id -> {
            members.start(id);
            members.server(id).state = MemberState.LEADERLESS;
            members.server(1).report = "outsider." + id + "=unsupported";
        });
        assertFalse(roll());
        assertActions("drain 2, restart zk2");
        assertPrinted("set quorum.verifyMembers=false on the members");
    }

    @Test
    void aMemberThatCannotJoinWithoutTheNewVotersMustReturnFirst() {
        members.edit("1 2 3 4 5");
        members.stop(4);
        members.stop(5);
        command(id -> {
            members.start(id);
            members.server(id).state = MemberState.LEADERLESS;
        });
        assertFalse(roll());
        assertActions("drain 2, restart zk2");
        assertPrinted("restart server 2 with its previous entries");
        assertEquals(List.of(1L, 2L, 3L), List.of(advisedIds()));
    }

    @Test
    void aRemovedLeaderMustBeReplacedFirst() {
        members = SimulatedMembers.voters(5);
        members.edit("2 3 4");
        assertFalse(roll());
        assertActions("drain 2, restart zk2");
        assertPrinted("move-leader 3 as the superuser. Otherwise stop servers 1, 5, and");

        members.leader = 3;
        members.server(2).state = MemberState.SERVING;
        assertTrue(roll(advisedIds()));
        assertActions("drain 4, restart zk4, restart zk3");
    }

    @Test
    void aMemberWhoseEntriesWereNotEditedStopsTheRollout() {
        members.edit("1 2 3 4 5");
        members.server(3).configured = members.server(1).entries;
        assertFalse(roll());
        assertActions("drain 2, restart zk2, drain 3, restart zk3");
        assertPrinted("entries of server 3 differ from those of server 2");

        members.edit("1 2 3 4 5");
        assertTrue(roll(advisedIds()));
    }

    @Test
    void theLeaderIsNotRestartedWhileBothEntriesWouldHaveAQuorum() {
        members = SimulatedMembers.voters(5);
        members.edit("1 2 3");
        assertFalse(roll(1L, 2L));
        assertActions("drain 2, restart zk2");
        assertPrinted("two leaders");
        assertTrue(roll(advisedIds()));
        assertActions("drain 3, restart zk3, restart zk1");
    }

    @Test
    void aFailureDuringAnEditDoesNotAdviseRestartingRemovedMembers() {
        members = SimulatedMembers.voters(5);
        members.edit("1 2 3");
        members.command = id -> {
            members.start(id);
            return id == 2 ? 0 : 1;
        };
        assertFalse(roll());
        assertEquals(List.of(1L, 3L), List.of(advisedIds()));
    }

    @Test
    void entriesThatDoNotApplyAreReported() {
        command(id -> {
            members.start(id);
            members.server(id).report = "alarms=lines_not_applied";
        });
        assertTrue(roll());
        assertPrinted("Warning: the members do not all use");
    }

    @Test
    void aFailureOrAnotherDrainDuringTheDrainPreventsTheRestart() {
        for (Runnable event : List.<Runnable>of(
                () -> members.server(3).state = MemberState.DOWN, () -> members.server(3).draining = true)) {
            members = SimulatedMembers.voters(3);
            members.drain = id -> {
                members.server(id).draining = true;
                event.run();
            };
            assertFalse(roll());
            assertActions("drain 2, undo 2");
        }
    }

    @Test
    void aDrainThatIsNotReportedYetIsNoRestart() {
        members.reportsInstances = false;
        members.drain = id -> members.after(500, () -> members.server(id).draining = true);
        command(_ -> {});
        assertFalse(roll());
        assertActions("drain 2, restart zk2, undo 2");
    }

    @Test
    void aSecondRunDoesNotSpreadAChangeThatHasBrokenAMember() {
        command(id -> {
            members.start(id);
            members.server(id).report = "alarms=plugin_not_ready";
        });
        assertFalse(roll(3L));
        assertFalse(roll());
        assertActions("drain 3, restart zk3, drain 3, restart zk3");
    }

    @Test
    void aMemberThatIsDownPrecedesOneThatOnlyHasAProblem() {
        members.server(2).report = "alarms=plugin_not_ready";
        members.server(3).state = MemberState.DOWN;
        assertFalse(roll());
        assertActions("restart zk3, drain 2, restart zk2");
    }

    @Test
    void theLeaderIsLastEvenIfAllMembersAreImpaired() {
        members.servers.values().forEach(server -> server.report = "alarms=plugin_not_ready");
        command(id -> {
            members.start(id);
            members.server(id).report = "";
        });
        assertTrue(roll());
        assertActions("drain 2, restart zk2, drain 3, restart zk3, drain 1, restart zk1");
    }

    @Test
    void theOperatorsOwnDrainIsKept() {
        members.server(3).draining = true;
        members.command = id -> 1;
        assertFalse(roll());
        assertActions("restart zk3");
    }

    @Test
    void aSecondRunStopsNoOtherMemberUntilTheFailedOneServes() {
        members = SimulatedMembers.voters(5);
        command(id -> members.server(id).state = MemberState.DOWN);
        assertFalse(roll(4L, 5L));
        assertActions("drain 4, restart zk4");
        assertFalse(roll());
        assertActions("restart zk4");

        command(members::start);
        assertTrue(roll(1L, 2L), "five voters can spare one more");
        assertActions("drain 2, restart zk2, drain 1, restart zk1");
    }

    @Test
    void aStepThatWouldLoseTheQuorumIsRefused() {
        members.server(3).state = MemberState.DOWN;
        assertRefused("would not form a quorum", 1L, 2L);
        members = SimulatedMembers.voters(2);
        assertRefused("would not form a quorum");
        members =
                new SimulatedMembers("group.1=1:2:3\nweight.1=2\nweight.2=1\nweight.3=1\n", "a:1:2", "b:1:2", "c:1:2");
        assertRefused("Cannot restart server 1");
    }

    @Test
    void aStandaloneServerIsRefused() {
        members = SimulatedMembers.voters(1);
        members.server(1).report = "role=standalone";
        assertRefused("standalone");
    }

    @Test
    void aFailureOfAnotherMemberStopsTheRollout() {
        command(id -> {
            members.start(id);
            members.server(3).state = MemberState.UNREACHABLE;
        });
        assertFalse(roll());
        assertActions("drain 2, restart zk2");
        assertPrinted("the fault tolerance is back");
    }

    @Test
    void aMemberWhoseRestartCannotBeVerifiedIsRefused() {
        for (MemberState state : List.of(MemberState.STARTING, MemberState.UNREACHABLE, MemberState.UNKNOWN)) {
            members.server(3).state = state;
            assertRefused("specify the ids of the others");
        }
        assertRefused("Server 9 is not a member", 9L);
        members.server(3).state = MemberState.LEADERLESS;
        assertTrue(roll(3L));
        assertActions("restart zk3");
    }

    @Test
    void differingSettingsDoNotStopTheRolloutButANewProblemDoes() {
        command(id -> {
            members.start(id);
            members.server(id).report = id == 3 ? "alarms=settings_differ,plugin_not_ready" : "alarms=settings_differ";
        });
        assertFalse(roll());
        assertActions("drain 2, restart zk2, drain 3, restart zk3");
        assertTrue(roll(1L), "the operator can omit the member");
    }

    @Test
    void aHostThatIsNoHostNameReachesNoCommand() {
        for (String host : List.of("-oOption", "a$(b)", "a`b`", "a&b")) {
            members = new SimulatedMembers("", "zk1:1:2", "zk2:1:2", host + ":1:2");
            assertRefused("no valid host");
        }
        members = new SimulatedMembers("", "zk-1.example_a.org:1:2", "[::1]:1:2", "0.0.0.0:1:2");
        assertTrue(roll());
        assertActions("drain 2, restart ::1, drain 3, restart gateway, drain 1, restart zk-1.example_a.org");
    }
}
