package io.zookit.cli.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.MembershipLookup;
import io.zookit.memberstatus.PasswordStatus;
import io.zookit.wire.Endpoint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TakeoverTest {
    private static final long TIMEOUT_MILLIS = 5_000;

    private final FakeEnvironment environment = new FakeEnvironment(ServerKind.APACHE, "a", "b", "c");
    private final Takeover takeover = new Takeover(environment.addresses(), environment, TIMEOUT_MILLIS);

    private ServerKind kindOf(Endpoint member) {
        return ServerKind.of(environment.status(member).orElseThrow());
    }

    private String printed() {
        return String.join("\n", environment.printed);
    }

    @Test
    void ctrlCCompletesTheMembersStep() {
        environment.pressesDuringStop = 1;
        assertThrows(Interruption.class, () -> takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of("STOP Apache ZooKeeper b", "START Zookit b"), environment.actions);
    }

    @Test
    void afterCtrlCAFailedStepIsStillRolledBack() {
        environment.pressesDuringStop = 1;
        environment.zookitFailsToStart.add(Endpoint.of("b"));
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(ServerKind.APACHE, kindOf(Endpoint.of("b")));
    }

    @Test
    void aSecondCtrlCRunsNoFurtherCommand() {
        environment.pressesDuringStop = 2;
        assertThrows(Interruption.class, () -> takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of("STOP Apache ZooKeeper b"), environment.actions);
    }

    @Test
    void theLeaderIsMigratedLast() {
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        assertEquals(
                List.of(
                        "STOP Apache ZooKeeper b",
                        "START Zookit b",
                        "STOP Apache ZooKeeper c",
                        "START Zookit c",
                        "STOP Apache ZooKeeper a",
                        "START Zookit a"),
                environment.actions);
        assertTrue(printed().contains("2 of 3 voters keep serving, and the quorum is 2."), printed());
    }

    @Test
    void everyConfigurationIsCheckedAndEveryFailureIsNamed() {
        assertTrue(takeover.checkConfigurations(Environment.Action.CHECK, false));
        assertEquals(List.of("CHECK Zookit b", "CHECK Zookit c", "CHECK Zookit a"), environment.actions);
        environment.zookitFailsToStart.addAll(List.of(Endpoint.of("a"), Endpoint.of("b")));
        assertFalse(takeover.checkConfigurations(Environment.Action.CHECK, false));
        assertTrue(printed().contains("failed for b:2181 (exit code 2), a:2181 (exit code 2)."), printed());
    }

    @Test
    void aCheckThatOmitsTheDataSizeWarnsAndPasses() {
        assertTrue(takeover.checkConfigurations(Environment.Action.CHECK, false));
        assertFalse(printed().contains("Warning"), printed());
        environment.tooLargeToLoad.add(Endpoint.of("c"));
        assertTrue(takeover.checkConfigurations(Environment.Action.CHECK, false));
        assertTrue(printed().contains("Warning: the size of the data was not checked on c:2181."), printed());
    }

    @Test
    void anUncheckedDataSizeStopsTheMigrationUnlessItIsWaived() {
        assertTrue(takeover.checkConfigurations(Environment.Action.CHECK, true));
        assertFalse(takeover.checkConfigurations(Environment.Action.DERIVED_CHECK, true));
        environment.tooLargeToLoad.add(Endpoint.of("c"));
        assertFalse(takeover.checkConfigurations(Environment.Action.CHECK, true));
        assertTrue(printed().endsWith("add --skip-data-size."), printed());
    }

    @Test
    void aDerivedCheckStopsTheMigrationOnlyIfItCouldRun() {
        assertTrue(takeover.checkConfigurations(Environment.Action.DERIVED_CHECK, false));
        assertTrue(printed().contains("the configuration of a:2181 was not checked"), printed());
        environment.zookitFailsToStart.add(Endpoint.of("b"));
        assertFalse(takeover.checkConfigurations(Environment.Action.DERIVED_CHECK, false));
        assertTrue(printed().contains("failed for b:2181 (exit code 2)."), printed());
    }

    @Test
    void followersMustHaveTheLastWriteButNotTheStartOfAnEpoch() {
        environment.leaderZxid = 0x200000001L;
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of(), environment.actions);
        environment.leaderZxid = 0x200000000L;
        assertTrue(takeover.run(ServerKind.ZOOKIT), this::printed);
    }

    @Test
    void aRollbackWithOutdatedServerLinesIsUndoneAtTheFirstMember() {
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        environment.onlyInApacheLines.add(Endpoint.of("removed"));
        assertFalse(takeover.run(ServerKind.APACHE));
        assertTrue(printed().contains("Put these lines into its configuration: server.1="), printed());
        assertTrue(environment.addresses().stream().allMatch(each -> kindOf(each) == ServerKind.ZOOKIT));
    }

    @Test
    void aRollbackNamesTheStepThatKeepsSessionsAndWaitsForItsEnd() {
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        environment.passwords = millis -> PasswordStatus.SECRET;
        assertTrue(takeover.plan(ServerKind.APACHE));
        assertTrue(printed().contains("session.secretUse=accept"), printed());

        environment.actions.clear();
        environment.passwords = millis -> PasswordStatus.REVERTING;
        assertFalse(takeover.run(ServerKind.APACHE));
        assertEquals(List.of(), environment.actions);
        long end = environment.nowMillis() + TIMEOUT_MILLIS / 2;
        environment.passwords = millis -> millis < end ? PasswordStatus.REVERTING : PasswordStatus.PUBLIC;
        assertTrue(takeover.run(ServerKind.APACHE), this::printed);
    }

    @Test
    void theLastMemberIsNotRolledBackAfterTheSwitchToSecretPasswords() {
        environment.standalone.add(Endpoint.of("a"));
        environment.passwords = millis ->
                environment.actions.contains("START Zookit a") ? PasswordStatus.SECRET : PasswordStatus.PUBLIC;
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals("START Zookit a", environment.actions.get(environment.actions.size() - 1));
        assertTrue(printed().contains("a:2181 is not rolled back"), printed());
    }

    @Test
    void aRollbackStopsNoMemberWhileZooKeeperWouldBeRefused() {
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        environment.actions.clear();
        environment.verifiesMembers = () -> true;
        assertFalse(takeover.plan(ServerKind.APACHE));
        assertTrue(printed().contains("set quorum.verifyMembers=false on all members"), printed());
        assertFalse(takeover.run(ServerKind.APACHE));
        assertEquals(List.of(), environment.actions);

        environment.verifiesMembers = () -> false;
        assertTrue(takeover.run(ServerKind.APACHE), this::printed);
    }

    @Test
    void aFailedStepDoesNotStartZooKeeperWhereItWouldBeRefused() {
        environment.standalone.add(Endpoint.of("a"));
        environment.verifiesMembers = () -> environment.actions.contains("START Zookit a");
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals("START Zookit a", environment.actions.getLast());
        assertTrue(printed().contains("a:2181 needs manual recovery: the ensemble refuses Apache"), printed());
    }

    @Test
    void observersAreMigratedFirst() {
        FakeEnvironment four = new FakeEnvironment(ServerKind.APACHE, "a", "b", "c", "d").observer("d");
        assertTrue(new Takeover(four.addresses(), four, TIMEOUT_MILLIS).run(ServerKind.ZOOKIT));
        assertEquals("STOP Apache ZooKeeper d", four.actions.get(0));
    }

    @Test
    void nothingIsStoppedWhileAMemberIsMissing() {
        List<Endpoint> addresses = environment.addresses();
        environment.run(Environment.Action.STOP, ServerKind.APACHE, addresses.get(2));
        environment.actions.clear();
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of(), environment.actions);
        assertTrue(printed().contains("c:2181 is not serving"), printed());
    }

    /** Stopping the member with half of the weight loses the quorum, although two of three members remain. */
    @Test
    void aMemberThatTheQuorumNeedsIsNotStopped() {
        environment.groups = "group.1=1:2:3\nweight.1=2\nweight.2=1\nweight.3=1\n";
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(printed().contains("without a:2181 the others have no quorum"), printed());
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertFalse(environment.actions.contains("STOP Apache ZooKeeper a"), environment.actions::toString);
    }

    @Test
    void membersAreCountedByTheirGroups() {
        FakeEnvironment six = new FakeEnvironment(ServerKind.APACHE, "a", "b", "c", "d", "e", "f");
        six.groups = "group.1=1:2\ngroup.2=3:4\ngroup.3=5:6\n";
        Takeover grouped = new Takeover(six.addresses(), six, TIMEOUT_MILLIS);
        assertTrue(grouped.plan(ServerKind.ZOOKIT));
        assertTrue(grouped.run(ServerKind.ZOOKIT));
        assertTrue(
                six.printed.contains(
                        "Stopping b:2181. 5 of 6 voters keep serving, and have a quorum, according to the groups"
                                + " and weights in /zookeeper/config."),
                six.printed::toString);
        six.groups = "group.1=1:2\ngroup.2=3:4:5:6\n";
        assertFalse(grouped.plan(ServerKind.APACHE), "a group of two needs both");
    }

    /** An earlier run was interrupted after it had stopped this member. */
    @Test
    void aMemberThatIsDownIsStartedOnRequest() {
        Endpoint down = Endpoint.of("c");
        environment.run(Environment.Action.STOP, ServerKind.APACHE, down);
        environment.actions.clear();
        assertFalse(takeover.startMissing());
        assertEquals(List.of(), environment.actions, "nothing happens without an answer");
        environment.answering("zookit");
        assertTrue(takeover.startMissing());
        assertEquals(ServerKind.ZOOKIT, kindOf(down));
        assertTrue(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(takeover.run(ServerKind.ZOOKIT));
    }

    /** Starting another server there would stop this one. */
    @Test
    void memberThatMayNotRespondIsNotReportedAsDown() {
        environment.refusesStatus.add(Endpoint.of("c"));
        environment.answering("zookit");
        assertFalse(takeover.startMissing());
        assertEquals(List.of(), environment.actions);
    }

    @Test
    void unlistedMemberIsReported() {
        environment.unlistedMembers.add(Endpoint.of("d"));
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(printed().contains("Add the client address of server.4=d:2888:3888:participant."), printed());
        assertFalse(new Takeover(environment.addresses().subList(0, 2), environment, TIMEOUT_MILLIS)
                .plan(ServerKind.ZOOKIT));
        assertTrue(printed().contains("server.3=c:2888:3888:participant and of server.4=d"), printed());
    }

    @Test
    void unidentifiedMemberMayBeTheMissingOne() {
        environment.hidesMembership.add(Endpoint.of("b"));
        assertTrue(takeover.plan(ServerKind.ZOOKIT), this::printed);
        environment.unlistedMembers.add(Endpoint.of("d"));
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(printed().contains("server.2=b:2888:3888:participant and of server.4=d"), printed());
    }

    @Test
    void twoNamesOfOneMemberAreNotTwoMembers() {
        MemberIdentity one = MemberIdentity.of(
                        new MembershipLookup.Identity(1, "server.1=a:1:2\nserver.2=b:1:2\n", null))
                .orElseThrow();
        Map<Endpoint, Optional<MemberIdentity>> memberships = new LinkedHashMap<>();
        memberships.put(Endpoint.of("a"), Optional.of(one));
        memberships.put(Endpoint.of("a.example.org"), Optional.of(one));
        assertEquals(
                Optional.of("a:2181 and a.example.org:2181 are the same member, server.1: list it only once"),
                MemberIdentity.flaw(memberships));
    }

    @Test
    void neitherOfTwoVotersIsStopped() {
        FakeEnvironment two = new FakeEnvironment(ServerKind.APACHE, "a", "b");
        assertFalse(new Takeover(two.addresses(), two, TIMEOUT_MILLIS).run(ServerKind.ZOOKIT));
        assertEquals(List.of(), two.actions);
    }

    @Test
    void aMemberThatDoesNotStartIsRolledBack() {
        environment.zookitFailsToStart.add(Endpoint.of("c"));
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals("START Apache ZooKeeper c", environment.actions.get(environment.actions.size() - 1));
        assertEquals(ServerKind.ZOOKIT, kindOf(Endpoint.of("b")));
        assertEquals(ServerKind.APACHE, kindOf(Endpoint.of("c")));
    }

    @Test
    void theNewServerStartsEvenIfTheOthersHaveNoLeader() {
        environment.leaderNeedsAllMembers = true;
        assertTrue(takeover.run(ServerKind.ZOOKIT), this::printed);
    }

    @Test
    void aStandaloneServerIsStoppedAtOnce() {
        environment.standalone.add(Endpoint.of("b"));
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertTrue(printed().contains("b:2181 has started as a standalone server"), printed());
        assertEquals(
                List.of("STOP Apache ZooKeeper b", "START Zookit b", "STOP Zookit b", "START Apache ZooKeeper b"),
                environment.actions);
    }

    @Test
    void theStandaloneServerOfAnInterruptedRunIsReplaced() {
        environment.standalone.add(Endpoint.of("b"));
        environment.run(Environment.Action.START, ServerKind.ZOOKIT, Endpoint.of("b"));
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(takeover.startMissing(), printed());
        assertEquals(List.of("START Zookit b", "STOP Zookit b", "START Apache ZooKeeper b"), environment.actions);
    }

    @Test
    void aStandaloneServerThatMayBeUnrelatedIsStoppedOnlyOnRequest() {
        environment.standalone.add(Endpoint.of("b"));
        environment.hidesMembership.addAll(environment.addresses());
        environment.run(Environment.Action.START, ServerKind.ZOOKIT, Endpoint.of("b"));
        assertFalse(takeover.startMissing());
        environment.answering("back");
        assertFalse(new Takeover(List.of(Endpoint.of("b")), environment, TIMEOUT_MILLIS).startMissing());
        assertEquals(List.of("START Zookit b"), environment.actions);
        assertTrue(takeover.startMissing(), printed());
        assertTrue(environment.actions.contains("STOP Zookit b"));
    }

    @Test
    void aMissingMemberThatStartsStandaloneIsStopped() {
        environment.standalone.add(Endpoint.of("b"));
        environment.answering("zookit").run(Environment.Action.STOP, ServerKind.APACHE, Endpoint.of("b"));
        assertFalse(takeover.startMissing());
        assertTrue(printed().contains("its standalone server was stopped"), printed());
        assertEquals(Optional.empty(), environment.status(Endpoint.of("b")));
    }

    @Test
    void rollbackIncludesAllMembers() {
        environment.zookitFailsToStart.add(Endpoint.of("c"));
        environment.answering("again", "back");
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        environment
                .addresses()
                .forEach(address -> assertEquals(ServerKind.APACHE, kindOf(address), address.toString()));
    }

    @Test
    void failedRollbackIsReportedAsAFailure() {
        environment.zookitFailsToStart.add(Endpoint.of("c"));
        environment.apacheFailsToStart.add(Endpoint.of("b"));
        environment.answering("back", "end");
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(ServerKind.ZOOKIT, kindOf(Endpoint.of("b")));
        assertEquals(ServerKind.APACHE, kindOf(Endpoint.of("c")));
    }

    @Test
    void noServerIsStartedBesideOneThatDoesNotStop() {
        environment.failsToStop.add(Endpoint.of("b"));
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of("STOP Apache ZooKeeper b", "START Zookit b", "STOP Zookit b"), environment.actions);
        assertTrue(printed().contains("b:2181 needs manual recovery"), printed());
    }

    @Test
    void takeoverStopsWhenClientsDoNotReconnect() {
        environment.lostClients = 10;
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(2, environment.actions.size());
        assertTrue(printed().contains("Check your clients"), printed());
    }

    @Test
    void completedStepsAreNotRepeated() {
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        environment.actions.clear();
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of(), environment.actions);
    }

    @Test
    void noMemberIsStoppedForAStorageThatZooKeeperCannotRead() {
        environment.addresses().forEach(address -> environment.storages.put(address, "mapdb"));
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        environment.actions.clear();
        assertFalse(takeover.plan(ServerKind.APACHE));
        assertFalse(takeover.run(ServerKind.APACHE));
        assertTrue(printed().contains("b:2181 (mapdb)"), printed());
        assertEquals(List.of(), environment.actions);
    }
}
