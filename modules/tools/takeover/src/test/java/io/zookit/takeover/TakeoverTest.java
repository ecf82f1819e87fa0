package io.zookit.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TakeoverTest {
    private static final long PATIENCE_MILLIS = 5_000;

    private final PaperSite site = new PaperSite(ServerKind.APACHE, "a", "b", "c");
    private final Takeover takeover = new Takeover(site.places(), site, PATIENCE_MILLIS);

    private String said() {
        return String.join("\n", site.said);
    }

    @Test
    void theLeaderIsExchangedLast() {
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        assertEquals(
                List.of(
                        "STOP Apache ZooKeeper b",
                        "START Zookit b",
                        "STOP Apache ZooKeeper c",
                        "START Zookit c",
                        "STOP Apache ZooKeeper a",
                        "START Zookit a"),
                site.done);
        assertTrue(said().contains("2 of 3 voters keep serving, and the quorum is 2."), said());
    }

    @Test
    void everyConfigurationIsCheckedAndEveryFailureIsNamed() {
        assertTrue(takeover.checkConfigurations(Environment.Action.CHECK));
        assertEquals(List.of("CHECK Zookit b", "CHECK Zookit c", "CHECK Zookit a"), site.done);
        site.broken.addAll(List.of(MemberAddress.parse("a"), MemberAddress.parse("b")));
        assertFalse(takeover.checkConfigurations(Environment.Action.CHECK));
        assertTrue(said().contains("failed for b:2181 (exit code 2), a:2181 (exit code 2)."), said());
    }

    @Test
    void aDerivedCheckStopsTheMigrationOnlyIfItCouldRun() {
        assertTrue(takeover.checkConfigurations(Environment.Action.DERIVED_CHECK));
        assertTrue(said().contains("the configuration of a:2181 was not checked"), said());
        site.broken.add(MemberAddress.parse("b"));
        assertFalse(takeover.checkConfigurations(Environment.Action.DERIVED_CHECK));
        assertTrue(said().contains("failed for b:2181 (exit code 2)."), said());
    }

    @Test
    void observersAreExchangedFirst() {
        PaperSite four = new PaperSite(ServerKind.APACHE, "a", "b", "c", "d").observer("d");
        assertTrue(new Takeover(four.places(), four, PATIENCE_MILLIS).run(ServerKind.ZOOKIT));
        assertEquals("STOP Apache ZooKeeper d", four.done.get(0));
    }

    @Test
    void nothingIsStoppedWhileAMemberIsMissing() {
        List<MemberAddress> places = site.places();
        site.run(Environment.Action.STOP, ServerKind.APACHE, places.get(2));
        site.done.clear();
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of(), site.done);
        assertTrue(said().contains("c:2181 is not serving"), said());
    }

    /** Reason: the stop of the member with half of the weight ends the service, though two of three members are left. */
    @Test
    void aMemberWithoutWhichNoOtherCanDecideIsNotStopped() {
        site.groups = "group.1=1:2:3\nweight.1=2\nweight.2=1\nweight.3=1\n";
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(said().contains("without a:2181 the others have no quorum"), said());
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertFalse(site.done.contains("STOP Apache ZooKeeper a"), site.done::toString);
    }

    @Test
    void membersAreCountedByTheirGroups() {
        PaperSite six = new PaperSite(ServerKind.APACHE, "a", "b", "c", "d", "e", "f");
        six.groups = "group.1=1:2\ngroup.2=3:4\ngroup.3=5:6\n";
        Takeover grouped = new Takeover(six.places(), six, PATIENCE_MILLIS);
        assertTrue(grouped.plan(ServerKind.ZOOKIT));
        assertTrue(grouped.run(ServerKind.ZOOKIT));
        assertTrue(
                six.said.contains(
                        "Stopping b:2181. 5 of 6 voters keep serving, and have a quorum, according to the groups"
                                + " and weights in /zookeeper/config."),
                six.said::toString);
        six.groups = "group.1=1:2\ngroup.2=3:4:5:6\n";
        assertFalse(grouped.plan(ServerKind.APACHE), "a group of two needs both");
    }

    /** Reason: the command was ended after it had stopped this member. */
    @Test
    void aMemberThatIsDownIsStartedOnRequest() {
        MemberAddress down = MemberAddress.parse("c");
        site.run(Environment.Action.STOP, ServerKind.APACHE, down);
        site.done.clear();
        assertFalse(takeover.startMissing());
        assertEquals(List.of(), site.done, "nothing happens without an answer");
        site.answering("zookit");
        assertTrue(takeover.startMissing());
        assertEquals(ServerKind.ZOOKIT, site.ask(down).orElseThrow().kind());
        assertTrue(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(takeover.run(ServerKind.ZOOKIT));
    }

    /** Reason: to start another server there, this one would be stopped. */
    @Test
    void aMemberThatMayNotAnswerIsNotTakenForOneThatIsDown() {
        site.refusing.add(MemberAddress.parse("c"));
        site.answering("zookit");
        assertFalse(takeover.startMissing());
        assertEquals(List.of(), site.done);
    }

    @Test
    void unlistedMemberIsReported() {
        site.others.add(MemberAddress.parse("d"));
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(said().contains("Add the client address of server.4=d:2888:3888:participant."), said());
        assertFalse(new Takeover(site.places().subList(0, 2), site, PATIENCE_MILLIS).plan(ServerKind.ZOOKIT));
        assertTrue(said().contains("server.3=c:2888:3888:participant and of server.4=d"), said());
    }

    @Test
    void unidentifiedMemberMayBeTheMissingOne() {
        site.silent.add(MemberAddress.parse("b"));
        assertTrue(takeover.plan(ServerKind.ZOOKIT), this::said);
        site.others.add(MemberAddress.parse("d"));
        assertFalse(takeover.plan(ServerKind.ZOOKIT));
        assertTrue(said().contains("server.2=b:2888:3888:participant and of server.4=d"), said());
    }

    @Test
    void twoNamesOfOneMemberAreNotTwoMembers() {
        Membership one = Membership.of(1L << 56 | 5, "server.1=a:1:2\nserver.2=b:1:2\n");
        Map<MemberAddress, Optional<Membership>> told = new LinkedHashMap<>();
        told.put(MemberAddress.parse("a"), Optional.of(one));
        told.put(MemberAddress.parse("a.example.org"), Optional.of(one));
        assertEquals(
                Optional.of("a:2181 and a.example.org:2181 are the same member, server.1: list it only once"),
                Membership.flaw(told));
    }

    @Test
    void ofTwoVotersNoneIsStopped() {
        PaperSite two = new PaperSite(ServerKind.APACHE, "a", "b");
        assertFalse(new Takeover(two.places(), two, PATIENCE_MILLIS).run(ServerKind.ZOOKIT));
        assertEquals(List.of(), two.done);
    }

    @Test
    void aMemberThatDoesNotStartGetsItsServerBack() {
        site.broken.add(MemberAddress.parse("c"));
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals("START Apache ZooKeeper c", site.done.get(site.done.size() - 1));
        assertEquals(
                ServerKind.ZOOKIT,
                site.ask(MemberAddress.parse("b")).orElseThrow().kind());
        assertEquals(
                ServerKind.APACHE,
                site.ask(MemberAddress.parse("c")).orElseThrow().kind());
    }

    @Test
    void rollbackIncludesAllMembers() {
        site.broken.add(MemberAddress.parse("c"));
        site.answering("again", "back");
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        site.places()
                .forEach(place -> assertEquals(
                        ServerKind.APACHE, site.ask(place).orElseThrow().kind(), place.toString()));
    }

    @Test
    void failedRollbackIsReportedAsAFailure() {
        site.broken.add(MemberAddress.parse("c"));
        site.stranded.add(MemberAddress.parse("b"));
        site.answering("back", "end");
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(
                ServerKind.ZOOKIT,
                site.ask(MemberAddress.parse("b")).orElseThrow().kind());
        assertEquals(
                ServerKind.APACHE,
                site.ask(MemberAddress.parse("c")).orElseThrow().kind());
    }

    @Test
    void noServerIsStartedBesideOneThatDoesNotStop() {
        site.stubborn.add(MemberAddress.parse("b"));
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of("STOP Apache ZooKeeper b", "START Zookit b", "STOP Zookit b"), site.done);
        assertTrue(said().contains("b:2181 needs manual recovery"), said());
    }

    @Test
    void takeoverStopsWhenClientsDoNotReconnect() {
        site.leaving = 10;
        assertFalse(takeover.run(ServerKind.ZOOKIT));
        assertEquals(2, site.done.size());
        assertTrue(said().contains("Check your clients"), said());
    }

    @Test
    void completedStepsAreNotRepeated() {
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        site.done.clear();
        assertTrue(takeover.run(ServerKind.ZOOKIT));
        assertEquals(List.of(), site.done);
    }
}
