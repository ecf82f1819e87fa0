package io.zookit.planner;

import static io.zookit.wire.WaitReason.CANNOT_JOIN;
import static io.zookit.wire.WaitReason.CONFLICT_WITHOUT_LEADER;
import static io.zookit.wire.WaitReason.CONFLICT_WITH_LEADER;
import static io.zookit.wire.WaitReason.ELECTING;
import static io.zookit.wire.WaitReason.MISSING_DATA;
import static io.zookit.wire.WaitReason.NO_PREVIOUS_QUORUM;
import static io.zookit.wire.WaitReason.NO_QUORUM;
import static io.zookit.wire.WaitReason.REPAIR_NEEDS_LEADER;
import static io.zookit.wire.WaitReason.REPAIR_NOT_AUTOMATIC;
import static io.zookit.wire.WaitReason.REPAIR_WOULD_LOSE_DATA;
import static io.zookit.wire.WaitReason.SHADOW_WITHOUT_LEADER;
import static io.zookit.wire.WaitReason.STORAGE_STALLED;
import static io.zookit.wire.WaitReason.VOTERS_ABSTAIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.EnsembleStatus;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.memberstatus.MemberStatus.Digest;
import io.zookit.memberstatus.MemberStatus.Integrity;
import io.zookit.memberstatus.MemberStatus.Role;
import io.zookit.memberstatus.ProbeException.Kind;
import io.zookit.wire.Fork;
import io.zookit.wire.WaitReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the recovery plans. An expected plan lists its steps, each as an action and the ids of its servers, one digit for each.
 * The check of the disks is omitted. For example, {@code "stop 23, start 2; keeps 2"} stops servers 2 and 3, starts server 2, and keeps the writes of server 2.
 */
class PlannerTest {
    private static final String THREE = lines("1", "2", "3");
    private static final String WITH_OBSERVER = lines("1", "2", "3", "4:observer");

    private final List<MembResponse> reports = new ArrayList<>();
    private final FakeNetwork network = new FakeNetwork();
    private String lines = THREE;
    private boolean reconfigEnabled;
    private boolean withheld;
    private boolean autocreate = true;

    private static String lines(String... servers) {
        return Stream.of(servers)
                .map(server -> server.replaceFirst("(\\d)", "server.$1=zk$1:2888:3888"))
                .collect(Collectors.joining("\n"));
    }

    private MembResponse member(long id) {
        MembResponse report = new MembResponse()
                .set("id", id)
                .set("instance", "instance " + reports.size())
                .set("alarms", "")
                .set("zxid", 0x100000010L)
                .set("znodes", 15)
                .set("integrity", Integrity.OK)
                .set("reconfig_enabled", reconfigEnabled)
                .set("autocreate", autocreate)
                .config(withheld ? "" : lines);
        reports.add(report);
        return report;
    }

    private MembResponse waiting(long id, WaitReason reason) {
        return member(id)
                .set("state", MemberState.LEADERLESS)
                .set("wait_reason", reason)
                .set("wait_diagnosis", reason.with("").diagnosis())
                .memberIds("member_ids", lines);
    }

    /** Adds an ensemble whose first server leads. */
    private void serving(long epoch, long znodes, long... ids) {
        for (long id : ids) {
            member(id)
                    .set("state", MemberState.SERVING)
                    .set("role", id == ids[0] ? Role.LEADER : id == 4 ? Role.OBSERVER : Role.FOLLOWER)
                    .set("leader", ids[0])
                    .set("epoch", epoch)
                    .set("znodes", 5 + znodes)
                    .set("digest", Digest.OK);
        }
    }

    private void absent(MemberState state, long... ids) {
        Kind failure = state == MemberState.DOWN
                ? Kind.REFUSED
                : state == MemberState.UNKNOWN ? Kind.REJECTED : Kind.NO_CONNECTION;
        for (long id : ids) {
            network.failures.put("zk" + id, failure);
        }
    }

    private EnsembleStatus status() {
        network.reports.keySet().removeIf(host -> host.startsWith("zk"));
        reports.stream().map(MembResponse::build).forEach(report -> network.reports.put("zk" + report.id(), report));
        return network.collect(Plan.concat(network.reports.keySet(), network.failures.keySet()));
    }

    private List<Plan> plans() {
        return Planner.plans(status());
    }

    /** Asserts the steps of each plan, and after "keeps" the servers whose writes remain. */
    private void assertPlans(String... expected) {
        assertEquals(
                List.of(expected),
                plans().stream()
                        .map(plan -> plan.steps().stream()
                                        .filter(step -> step.action() != RemedyAction.CHECK_DISK)
                                        .map(step -> step.action().code() + " " + ids(step.servers()))
                                        .collect(Collectors.joining(", "))
                                + (plan.kept().isEmpty() ? "" : "; keeps " + ids(plan.kept())))
                        .toList());
    }

    private static String ids(List<Long> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining());
    }

    private Plan.Step step(int plan, RemedyAction action) {
        return plans().get(plan).steps().stream()
                .filter(step -> step.action() == action)
                .findFirst()
                .orElseThrow();
    }

    private List<String> linesOf(int plan, long id) {
        return plans().get(plan).steps().stream()
                .filter(step -> step.action() == RemedyAction.SET_LINES
                        && step.servers().contains(id))
                .findFirst()
                .orElseThrow()
                .lines();
    }

    private String cause(long id) {
        return MemberStatus.text(
                status().member(id).orElseThrow().report().checks().waitCause());
    }

    @ParameterizedTest
    @CsvSource({"DOWN, start it again", "UNREACHABLE, Check its host and the network"})
    void anAbsentMemberHasANextStepWhileTheOthersServe(MemberState state, String step) {
        serving(1, 0, 1, 2);
        absent(state, 3, 9);
        List<String> problems = status().problems();
        assertTrue(problems.get(0).contains(step), problems::toString);
        assertEquals("zk9:2181 is " + state.text() + " (failed).", problems.get(1), "it is not a member");
    }

    @Test
    void thereIsNoPlanUnlessAServerWaits() {
        serving(1, 0, 1, 2);
        absent(MemberState.DOWN, 3);
        assertPlans();
    }

    @ParameterizedTest
    @EnumSource
    void eachReasonHasAPlanWithAndWithoutALeader(WaitReason reason) {
        waiting(1, reason);
        absent(MemberState.DOWN, 2, 3);
        assertFalse(plans().isEmpty());
        network.failures.clear();
        serving(1, 10, 2, 3);
        assertFalse(plans().isEmpty());
        assertTrue(plans().stream().noneMatch(plan -> plan.remedy() == Remedy.FORCE_NEWEST));
    }

    @Test
    void aLostQuorumIsForcedLastAndOnTheLongestLog() {
        lines = lines("1", "2", "3", "4", "5");
        MembResponse first = waiting(1, NO_QUORUM).set("logged_zxid", 0x100000010L);
        waiting(2, NO_QUORUM).set("logged_zxid", 0x100000011L);
        absent(MemberState.UNREACHABLE, 3, 4, 5);
        assertPlans(
                "start 345",
                "align_settings 12345, stop 12345, start 12345",
                "keep_stopped 345, stop 12, force_quorum 2, start 2, move_data 1, stop 2, set_lines 12, create_initialize 1,"
                        + " start 2, start 1; keeps 2");
        assertEquals("No write is lost.", plans().get(0).loss());
        assertEquals(
                "If no majority with intact data can start, continue with server 2 (zxid 0x100000011, 10 znodes).",
                plans().get(2).summary());
        assertEquals("Writes that are not on server 2 are lost.", plans().get(2).loss());
        first.set("fork", Fork.STANDALONE);
        assertTrue(plans().get(0).loss().startsWith("No data is discarded. It is not known whether"));
        assertEquals(
                List.of(List.of(1L), List.of(2L)),
                plans().stream().filter(Plan::choice).map(Plan::kept).toList());
    }

    @Test
    void aPlanSaysThatItCannotCompareTheLogsOfAnEarlierRelease() {
        lines = lines("1", "2", "3", "4", "5");
        Stream.of(1, 2).forEach(id -> waiting(id, NO_QUORUM));
        assertTrue(plans().get(2).loss().contains("It is not known whether server 2 logged later writes."));
    }

    @Test
    void aPlanChecksTheDisksAndTheCredentialsBeforeItEmptiesAMember() {
        reconfigEnabled = true;
        waiting(2, CONFLICT_WITH_LEADER).set("alarms", "disk_low");
        lines = lines("1");
        serving(1_000, 10, 1);
        Plan plan = plans().get(0);
        assertEquals(
                "check_credentials check_disk stop resync set_lines start add_member",
                plan.steps().stream().map(step -> step.action().code()).collect(Collectors.joining(" ")));
        assertTrue(plan.preconditions().get(0).contains("superuser"), plan::toString);
        assertTrue(plan.preconditions().get(1).endsWith("Free disk space on server 2."), plan::toString);
        assertEquals(
                "Add server 2 to the ensemble: zkTool.sh member add --server zk1:2181 server.2=zk2:2888:3888:participant",
                step(0, RemedyAction.ADD_MEMBER).text());
        assertEquals(
                "zkServer.sh --config \"$(dirname \"$CONFIG\")\" start \"$CONFIG\"",
                step(0, RemedyAction.START).shell());
    }

    @Test
    void noQuorumIsForcedWhileAVoterMayBeRunning() {
        waiting(1, NO_QUORUM);
        absent(MemberState.UNKNOWN, 2, 3);
        assertPlans("query 23");
        // The address of a former member must not count in place of the running voter.
        absent(MemberState.DOWN, 3, 9);
        assertPlans("query 23");
    }

    @Test
    void membersThatWithholdTheirLinesStillGetAPlanWithIds() {
        withheld = true;
        lines = WITH_OBSERVER;
        waiting(1, NO_QUORUM);
        waiting(4, NO_QUORUM);
        assertPlans("query 23");
        absent(MemberState.DOWN, 2, 3);
        assertEquals(List.of(2L, 3L), step(0, RemedyAction.START).servers());
        assertEquals(
                List.of(
                        "server.1=HOST:QUORUM_PORT:ELECTION_PORT:participant",
                        "server.4=HOST:QUORUM_PORT:ELECTION_PORT:observer",
                        "standaloneEnabled=false"),
                step(2, RemedyAction.SET_LINES).lines());
        // The placeholders must stop the plan before it moves data.
        assertEquals(
                step(2, RemedyAction.SET_LINES).lines(),
                step(2, RemedyAction.CHECK_LINES).lines());
        assertTrue(plans().get(2).preconditions().toString().contains("add memb to 4lw.commands.whitelist"));
    }

    @Test
    void aLineWithOnlyTheWildcardAddressKeepsItsClientPort() {
        waiting(2, NO_QUORUM);
        lines = "server.1=0.0.0.0:2888:3888;2181";
        reports.get(0).config(lines);
        serving(1_000, 10, 1);
        assertEquals(
                "server.1=HOST:QUORUM_PORT:ELECTION_PORT:participant;0.0.0.0:2181",
                linesOf(0, 2).get(0));
        assertTrue(plans().get(0).preconditions().toString().contains("No member reports these addresses"));
    }

    @Test
    void aRunningMajorityThatCannotConnectGetsAFullStop() {
        reconfigEnabled = true;
        Stream.of(1, 2, 3).forEach(id -> waiting(id, id == 1 ? CANNOT_JOIN : NO_QUORUM));
        assertPlans("align_settings 123, stop 123, start 123");
    }

    @Test
    void aMemberThatHasJustStartedIsAwaited() {
        waiting(1, NO_QUORUM);
        waiting(2, ELECTING);
        absent(MemberState.DOWN, 3);
        assertPlans("wait 2");
    }

    @Test
    void anObserverKeepsItsDataByAForcedQuorumAndThenGetsItsRoleBack() {
        reconfigEnabled = true;
        lines = WITH_OBSERVER;
        serving(1, 1, 3, 1, 2);
        waiting(4, CONFLICT_WITH_LEADER);
        assertPlans(
                "stop 4, resync 4, start 4; keeps 3",
                "stop 1234, force_quorum 4, start 4, move_data 123, stop 4, set_lines 1234, replace_membership 4, create_initialize 12, start 4, start 12,"
                        + " wait 12, start 3, wait 1234, stop 1234, set_lines 1234, replace_membership 1234, start 1234; keeps 4");
        assertTrue(plans().get(1).preconditions().stream().noneMatch(need -> need.contains("superuser")));
        assertEquals(
                "Move the data to data.until-TIME on server 4: zkTool.sh --config \"$(dirname \"$CONFIG\")\" resync \"$CONFIG\" --server zk1:2181,zk2:2181,zk3:2181",
                step(0, RemedyAction.RESYNC).text());
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 10, 1_000})
    void conflictingHistoriesAreEqualChoicesWhateverTheirSize(int znodes) {
        serving(2, 5, 2, 3);
        waiting(1, CONFLICT_WITH_LEADER).set("znodes", znodes).set("fork", Fork.CONFLICT);
        assertPlans("stop 1, resync 1, start 1; keeps 2", "stop 23, move_data 23, start 23; keeps 1");
        for (Plan plan : plans()) {
            assertEquals(true, plan.fields().get("choice"));
            assertTrue(plan.loss().endsWith("the order of the choices is no recommendation."), plan::loss);
            assertEquals(plan.kept().contains(1L), plan.summary().contains("volume snapshot"), plan::summary);
        }
    }

    @Test
    void resyncIsNotOfferedWithoutDigests() {
        serving(1, 10, 2, 3);
        reports.get(1).set("digest", Digest.MISMATCH);
        waiting(1, CONFLICT_WITH_LEADER);
        assertEquals(List.of(1L), step(0, RemedyAction.MOVE_DATA).servers());
    }

    @Test
    void anEmptiedMemberGetsTheLinesOfAReconfiguration() {
        reconfigEnabled = true;
        lines = THREE + "\nversion=100000005";
        serving(1, 10, 2, 3);
        waiting(1, CONFLICT_WITH_LEADER);
        String keepMember = "stop 23, move_data 23, set_lines 23, start 23; keeps 1";
        assertPlans("stop 1, resync 1, start 1; keeps 2", keepMember);
        reports.get(1).set("digest", Digest.MISMATCH);
        assertPlans("stop 1, move_data 1, set_lines 1, start 1; keeps 2", keepMember);
    }

    @ParameterizedTest
    @CsvSource({"0, ''", "100000005, 'set_lines 23, '"})
    void membersThatWithholdTheLinesOfAReconfigurationDoNotStartWithTheOldOnes(String version, String step) {
        reconfigEnabled = true;
        withheld = true;
        Stream.of(1, 2, 3)
                .forEach(id -> waiting(id, CONFLICT_WITHOUT_LEADER)
                        .set("member_ids", "1,2,3,version=" + version)
                        .set("zxid", id == 1 ? 5 : 0));
        assertPlans(step.replace("set", "check") + "stop 23, move_data 23, " + step + "start 23; keeps 1");
    }

    @Test
    void aMemberThatRunsStandaloneIsListedOnce() {
        serving(1, 10, 1, 2);
        network.reports.put(
                "zk3",
                new MembResponse()
                        .set("state", "serving")
                        .set("role", "standalone")
                        .set("former_id", 3)
                        .set("fork", Fork.NONE)
                        .build());
        reports.stream().map(MembResponse::build).forEach(report -> network.reports.put("zk" + report.id(), report));
        for (List<String> given : List.of(List.of("zk1"), List.of("zk1", "zk2", "zk3"))) {
            EnsembleStatus status = network.collect(given);
            assertEquals(List.of("Server 3 runs standalone, without its server.N entries."), status.problems());
            assertEquals(0, status.faultTolerance());
            assertEquals(Remedy.RECONNECT_MEMBER, Planner.plans(status).get(0).remedy());
        }
    }

    @Test
    void aMemberThatRunsStandaloneNeedsLinesThatTheLeaderWithholds() {
        withheld = true;
        lines = lines("1", "2", "3", "5", "6");
        serving(1, 10, 1, 2, 3);
        waiting(5, CONFLICT_WITH_LEADER);
        network.reports.put(
                "alone",
                new MembResponse()
                        .set("state", MemberState.SERVING)
                        .set("role", Role.STANDALONE)
                        .set("former_id", 6)
                        .set("fork", Fork.STANDALONE)
                        .build());
        assertEquals(List.of(6L), step(0, RemedyAction.ALIGN_SETTINGS).servers());
    }

    @Test
    void aStandaloneCopyDoesNotReplaceAMemberBehindNat() {
        serving(1, 10, 1, 2, 3);
        reports.get(2).config("server.3=private:2888:3888");
        network.reports.put(
                "copy",
                new MembResponse()
                        .set("state", MemberState.SERVING)
                        .set("role", Role.STANDALONE)
                        .set("former_id", 3)
                        .set("fork", Fork.NONE)
                        .build());
        assertPlans("stop_duplicate 3");
        assertEquals(List.of("copy:2181"), step(0, RemedyAction.STOP_DUPLICATE).lines());
        assertEquals(
                List.of("copy:2181 is a standalone server, not a member. It has the data of server 3."),
                status().problems());
    }

    @Test
    void emptiedMembersWouldWaitForAVoterThatIsDown() {
        waiting(1, CONFLICT_WITHOUT_LEADER);
        waiting(2, CONFLICT_WITHOUT_LEADER).set("znodes", 20);
        absent(MemberState.DOWN, 3);
        assertEquals(
                List.of("start_voters []", "force_member [1]", "force_member [2]"),
                plans().stream()
                        .map(plan -> plan.remedy().code() + " " + plan.kept())
                        .toList());
        assertEquals(
                List.of(false, true, true), plans().stream().map(Plan::choice).toList());
    }

    @Test
    void theForcedSideOfASplitBrainLearnsTheAddressesBeforeTheOthersStart() {
        lines = THREE.replace("zk2", "0.0.0.0");
        serving(2, 10, 2, 3);
        reports.get(1).config(THREE);
        lines = "server.1=0.0.0.0:2888:3888";
        serving(1_000, 10, 1);
        assertPlans(
                "stop 23, resync 23, stop 1, set_lines 1, set_lines 2, set_lines 3, start 1, start 23; keeps 1",
                "stop 1, resync 1, set_lines 1, start 1; keeps 2");
        assertTrue(plans().stream().allMatch(Plan::choice));
        String shared = THREE.replace("3888", "3888:participant");
        assertEquals(shared.lines().toList(), linesOf(0, 3));
        assertEquals(shared.replace("zk2", "0.0.0.0").lines().toList(), linesOf(0, 2));
        for (int plan = 0; plan < 2; plan++) {
            assertEquals(shared.replace("zk1", "0.0.0.0").lines().toList(), linesOf(plan, 1));
        }
    }

    @Test
    void aFormerMemberThatGetsNoVoteIsAddedAgain() {
        waiting(2, NO_QUORUM);
        lines = lines("1");
        serving(1_000, 10, 1);
        assertEquals(Remedy.KEEP_LEADER, plans().get(0).remedy());
        assertEquals(List.of(1L, 2L), step(0, RemedyAction.SET_LINES).servers());
    }

    @Test
    void theOldDataOfARemovedMemberNeverComesFirst() {
        waiting(3, NO_QUORUM).set("znodes", 1_000);
        lines = lines("1", "2");
        serving(2, 10, 1, 2);
        assertEquals(List.of(1L), plans().get(0).kept());
        assertTrue(plans().stream().noneMatch(Plan::choice));
    }

    @Test
    void aRemovedMemberIsNotAddedAgain() {
        MembResponse removed = waiting(3, NO_QUORUM);
        lines = lines("1", "2");
        serving(2, 10, 1, 2);
        assertEquals(List.of(3L), step(0, RemedyAction.KEEP_STOPPED).servers());
        removed.set("wait_reason", REPAIR_NOT_AUTOMATIC).set("zxid", 0);
        assertPlans("stop 3, keep_stopped 3; keeps 1");
        assertTrue(plans().get(0).summary().contains("The membership lacks server 3."));
    }

    @Test
    void aMemberThatKnowsOfItsRemovalIsNotAddedToASingleVoter() {
        lines = lines("1");
        waiting(2, NO_QUORUM);
        serving(2, 10, 1);
        assertPlans("stop 2, keep_stopped 2; keeps 1");
    }

    @Test
    void aForcedQuorumOmitsARemovedMember() {
        waiting(3, NO_QUORUM).set("zxid", 0x100000001L);
        lines = lines("1", "2", "5");
        waiting(1, NO_QUORUM);
        reports.add(reports.remove(0));
        absent(MemberState.DOWN, 2, 5);
        assertPlans(
                "start 25",
                "align_settings 1235, stop 1235, start 1235",
                "keep_stopped 25, stop 13, force_quorum 1, start 1, keep_stopped 3; keeps 1");
    }

    @Test
    void noWritesAreGivenUpWhileAnApacheMemberReportsNoZxid() {
        reports.add(new MembResponse().set("id", 2).set("state", MemberState.LEADERLESS));
        MembResponse member = waiting(1, MISSING_DATA).set("zxid", 0);
        absent(MemberState.DOWN, 3);
        assertPlans("start 3");
        assertTrue(plans().get(0).summary().contains("the zxid of server 2 is not known"));
        member.set("wait_reason", REPAIR_NEEDS_LEADER)
                .set("integrity", Integrity.DAMAGED)
                .set("readable_zxid", 0x100000001L);
        assertPlans("start 3");
    }

    @Test
    void aRepairStatesItsLossUnlessAQuorumHasTheLeadersDigest() {
        serving(1, 10, 2, 3);
        waiting(1, REPAIR_NOT_AUTOMATIC);
        assertPlans("stop 1, resync 1, start 1");
        reports.get(1).set("digest", Digest.MISMATCH);
        assertPlans("stop 1, move_data 1, start 1; keeps 2");
    }

    @Test
    void noMajorityOfEmptyVotersStartsBeforeTheDataIsServed() {
        autocreate = false;
        serving(1, 10, 2, 3);
        waiting(1, CONFLICT_WITH_LEADER);
        assertPlans(
                "stop 1, resync 1, start 1; keeps 2",
                "stop 123, force_quorum 1, start 1, move_data 23, stop 1, set_lines 123, create_initialize 2, start 1,"
                        + " start 2, wait 2, start 3; keeps 1");

        reports.clear();
        autocreate = true;
        lines = lines("1", "4", "5");
        waiting(1, NO_PREVIOUS_QUORUM);
        Stream.of(4, 5).forEach(id -> waiting(id, MISSING_DATA).set("zxid", 0));
        assertPlans("stop 145, replace_membership 1, create_initialize 4, start 1, start 4, wait 4, start 5; keeps 1");
    }

    @Test
    void anEditBeforeTheFirstWriteCanBeUndone() {
        lines = lines("1");
        waiting(1, NO_PREVIOUS_QUORUM).memberIds("previous_member_ids", THREE).set("zxid", 0);
        assertPlans("check_lines 123, stop 1, restore_lines 123, start 123");
    }

    @Test
    void anEditIsNotAppliedIfNoNewVoterHasData() {
        lines = lines("1:observer", "4", "5", "6");
        waiting(1, NO_PREVIOUS_QUORUM);
        Stream.of(4, 5, 6).forEach(id -> waiting(id, MISSING_DATA).set("zxid", 0));
        assertEquals(List.of(1L), step(0, RemedyAction.FORCE_QUORUM).servers());
    }

    @Test
    void membersThatWithholdTheirLinesReportTheirWeights() {
        withheld = true;
        lines = THREE + "\ngroup.1=1:2:3\nweight.1=0";
        waiting(1, VOTERS_ABSTAIN);
        Stream.of(2, 3).forEach(id -> waiting(id, MISSING_DATA).set("zxid", 0));
        assertEquals(List.of(1L), step(0, RemedyAction.FORCE_QUORUM).servers());
    }

    @Test
    void aDamagedShadowNeverBecomesAMember() {
        lines = lines("1");
        serving(1, 10, 1);
        lines = lines("1", "4:observer");
        MembResponse shadow = waiting(4, REPAIR_NOT_AUTOMATIC).set("shadow", true);
        assertPlans("stop 4, resync 4, start 4");
        assertTrue(step(0, RemedyAction.RESYNC).text().endsWith("--server zk1:2181"));
        shadow.set("wait_reason", REPAIR_WOULD_LOSE_DATA);
        assertPlans("check_access 4", "stop 4, move_data 4, start 4");
    }

    @Test
    void onlyAsManyEmptyVotersAreInitializedAsTheQuorumNeeds() {
        lines = lines("1", "2", "3", "4", "5");
        waiting(1, VOTERS_ABSTAIN);
        Stream.of(2, 3, 4).forEach(id -> waiting(id, MISSING_DATA).set("zxid", 0));
        absent(MemberState.DOWN, 5);
        assertPlans("start 5", "stop 23, create_initialize 23, start 23; keeps 1");
    }

    @Test
    void anObserverWithTheOnlyDataForcesAQuorum() {
        lines = WITH_OBSERVER;
        Stream.of(1, 2, 3).forEach(id -> waiting(id, MISSING_DATA).set("zxid", 0));
        waiting(4, VOTERS_ABSTAIN);
        assertPlans("stop 1234, force_quorum 4, start 4, move_data 123, stop 4, set_lines 1234, create_initialize 12,"
                + " start 4, start 12, wait 12, start 3, wait 1234, stop 1234, set_lines 1234, start 1234; keeps 4");
    }

    @Test
    void aVoterWithWeightZeroKeepsItsDataByAForcedQuorum() {
        lines = THREE + "\ngroup.1=1:2:3\nweight.1=0";
        serving(1, 10, 2, 3);
        waiting(1, CONFLICT_WITH_LEADER);
        assertEquals(List.of(1L), step(1, RemedyAction.FORCE_QUORUM).servers());

        reports.clear();
        waiting(1, VOTERS_ABSTAIN);
        Stream.of(2, 3).forEach(id -> waiting(id, MISSING_DATA).set("zxid", 0));
        assertEquals(List.of(1L), step(0, RemedyAction.FORCE_QUORUM).servers());
    }

    @Test
    void emptiedApacheMembersJoinAForcedQuorum() {
        for (long id = 2; id <= 3; id++) {
            reports.add(new MembResponse()
                    .set("state", MemberState.SERVING)
                    .set("role", id == 2 ? Role.LEADER : Role.FOLLOWER)
                    .set("id", id)
                    .set("znodes", 15)
                    .config(lines));
        }
        waiting(1, CONFLICT_WITH_LEADER);
        assertPlans(
                "stop 1, move_data 1, start 1; keeps 2",
                "stop 123, force_quorum 1, start 1, move_data 23, stop 1, set_lines 123, create_initialize 2, start 1,"
                        + " start 2, wait 2, start 3; keeps 1");
    }

    @Test
    void anIntactQuorumThatCannotConnectGivesUpNoData() {
        String reconnect = "align_settings 123, stop 123, start 123";
        Stream.of(1, 2).forEach(id -> waiting(id, CANNOT_JOIN));
        MembResponse third = waiting(3, MISSING_DATA).set("zxid", 0);
        assertPlans(reconnect);
        third.set("wait_reason", REPAIR_NEEDS_LEADER).set("integrity", Integrity.DAMAGED);
        assertPlans(reconnect);
    }

    @Test
    void aDamagedMemberCountsWithItsReadableData() {
        waiting(1, VOTERS_ABSTAIN);
        for (int id = 2; id <= 3; id++) {
            waiting(id, REPAIR_NEEDS_LEADER)
                    .set("integrity", Integrity.DAMAGED)
                    .set("zxid", 0)
                    .set("readable_zxid", 0x10000000eL + id);
        }
        assertEquals(List.of(3L), step(0, RemedyAction.FORCE_QUORUM).servers());
    }

    @Test
    void startingAVoterIsNotOfferedIfTheEditedLinesLackThePreviousQuorum() {
        lines = lines("1", "4", "5");
        MembResponse old = waiting(1, NO_PREVIOUS_QUORUM).memberIds("previous_member_ids", THREE);
        waiting(4, NO_PREVIOUS_QUORUM).set("zxid", 0);
        absent(MemberState.DOWN, 5);
        assertPlans(
                "check_lines 123, stop 14, restore_lines 123, start 123",
                "stop 14, replace_membership 1, create_initialize 4, start 1, start 4; keeps 1");
        old.memberIds("previous_member_ids", lines("1", "2", "5"));
        assertEquals(Remedy.START_VOTERS, plans().get(0).remedy());
    }

    @Test
    void independentProblemsShareOnePlan() {
        lines = lines("1", "2", "3", "5", "6");
        serving(1, 10, 1, 2, 3);
        waiting(5, STORAGE_STALLED);
        waiting(6, CONFLICT_WITH_LEADER).set("zxid", 0);
        assertPlans("restore_disk 5, stop 6, resync 6, start 6; keeps 1");
    }

    @Test
    void theCauseOfCannotJoinSelectsTheSteps() {
        serving(1, 10, 2, 3);
        MembResponse member = waiting(1, CANNOT_JOIN);
        String everywhere = "align_settings 123, stop 123, start 123";
        assertEquals(null, cause(1));
        member.set("join_failure", "connection_closed");
        assertEquals("connection_closed", cause(1));
        assertPlans("align_settings 1, stop 1, start 1", everywhere);
        member.set("join_failure", "leader_unreachable");
        assertEquals("leader_unreachable", cause(1));
        assertPlans("wait 1", everywhere);
        member.config("server.2=zk2:2999:3888");
        assertEquals("server_lines_differ", cause(1));
        assertPlans("stop 1, set_lines 1, start 1", everywhere);
    }

    @Test
    void aCloneIsListedWithoutAnIdAndIsStopped() {
        serving(1, 10, 1, 2, 3);
        MemberStatus clone = waiting(3, CANNOT_JOIN).build();
        reports.remove(3);
        network.reports.put("clone", clone);
        assertPlans("stop_duplicate 3");
        assertEquals(List.of("clone:2181"), step(0, RemedyAction.STOP_DUPLICATE).lines());
        assertEquals(1, status().faultTolerance());
        assertEquals(
                "duplicate_id",
                status().members().get(3).report().checks().waitCause().name().toLowerCase(Locale.ROOT));
    }

    @Test
    void thePlanForAShadowChangesNoMember() {
        serving(1, 10, 1, 2, 3);
        lines = WITH_OBSERVER;
        waiting(4, SHADOW_WITHOUT_LEADER);
        assertPlans("check_access 4", "stop 4, move_data 4, start 4");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | check_credentials 1, add_member 4
            false | list_server 123, wait 4
            """)
    void anUnlistedServerIsAdmittedWithItsData(boolean reconfigures, String plan) {
        reconfigEnabled = reconfigures;
        serving(1, 10, 1, 2, 3);
        lines = WITH_OBSERVER;
        waiting(4, WaitReason.NOT_ADMITTED).set("znodes", 1_000);
        assertPlans(plan);
    }

    @Test
    void aServerThatHasAdoptedTheMembershipIsAddedWithoutItsAddress() {
        reconfigEnabled = true;
        serving(1, 10, 1, 2, 3);
        waiting(4, WaitReason.NOT_ADMITTED);
        assertEquals(
                "server.4=HOST:QUORUM_PORT:ELECTION_PORT:participant",
                step(0, RemedyAction.ADD_MEMBER).command().getLast());
    }

    @Test
    void aListedServerThatIsNotAdmittedNeedsOpenPorts() {
        serving(1, 10, 1, 2);
        waiting(3, WaitReason.NOT_ADMITTED);
        assertPlans("wait 3");
        assertTrue(plans().getFirst().preconditions().getFirst().contains("ports are open to and from server 3"));
    }

    @Test
    void noQuorumIsForcedWhileAVoterIsNotAdmitted() {
        waiting(1, WaitReason.CANNOT_JOIN);
        waiting(2, WaitReason.NOT_ADMITTED);
        absent(MemberState.DOWN, 3);
        assertPlans("wait 2");
    }

    @Test
    void aShadowAndAnEarlierReleaseNeedTheKey() {
        serving(1, 10, 1, 2, 3);
        lines = WITH_OBSERVER;
        waiting(4, WaitReason.NOT_ADMITTED).set("shadow", true);
        assertPlans("stop_verifying 123, wait 4");

        reports.removeLast();
        reports.getFirst().set("outsider.4", "unsupported");
        waiting(4, WaitReason.CANNOT_JOIN);
        assertPlans("stop_verifying 123, wait 4");
    }

    @Test
    void aStrangerChangesNeitherTheHealthNorAPlan() {
        serving(1, 10, 1, 2, 3);
        reports.getFirst().set("outsider.2", "unsupported").set("outsider.99", "");
        assertEquals(EnsembleStatus.Health.HEALTHY, status().health());
        assertEquals(
                List.of(2L, 99L),
                status().outsiders().stream().map(EnsembleStatus.Outsider::id).toList());
        assertPlans();

        reports.remove(1);
        waiting(2, CONFLICT_WITH_LEADER).set("verifies_members", true);
        assertEquals(Remedy.KEEP_LEADER, plans().getFirst().remedy());
    }

    @Test
    void aServingShadowIsLeftAlone() {
        serving(1, 10, 2, 3, 4);
        waiting(1, CONFLICT_WITH_LEADER);
        assertPlans("stop 1, resync 1, start 1; keeps 2", "stop 23, move_data 23, start 23; keeps 1");
    }

    @Test
    void aCommandQuotesWhatAShellWouldInterpret() {
        assertEquals(
                "Add server 1 to the ensemble: add 'a'\\'';$b'",
                new Plan.Step(RemedyAction.ADD_MEMBER, List.of(1L), List.of("add", "a';$b"), List.of()).text());
    }
}
