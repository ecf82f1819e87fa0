package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When the request of a learner confirms the leader, and when a quorum must respond to a ping. Server 9 leads, and link n is server n. */
class LeaderConfirmationTest {
    private final NodeHistory three = leader("1 2 9 +4", "", 1, 2);
    private final NodeHistory five = leader("1 2 3 4 9", "", 1, 2, 3, 4);

    @Test
    void aFollowerOfThreeVotersConfirmsTheLeaderByItsRequest() {
        assertNeedsNoPing(three, 1);
        assertNeedsNoPing(three, 2);
    }

    @Test
    void theRequestsOfTheLeaderNeedAPing() {
        assertEquals(List.of("to 1: PING 1/0", "to 2: PING 1/0"), three.effectsOf("sync"));
        assertEquals(List.of("to 1: PING 1/0", "to 2: PING 1/0"), three.effectsOf("confirm"));
    }

    @Test
    void aFollowerOfFourOrFiveVotersNeedsAQuorumOfPings() {
        assertNeedsPings(leader("1 2 3 9", "", 1, 2, 3), 1, 2, 3);
        assertNeedsPings(five, 1, 2, 3);
    }

    @Test
    void theAcknowledgementsOfALaterProposalReplaceThePings() {
        assertEquals(
                List.of("to 1: SYNC", "to 1: COMMIT 1/1"),
                five.then("sync-for 1", "propose 1/1", "appended 1/1", "from 2 ACK 1/1")
                        .effectsOf("from 3 ACK 1/1")
                        .subList(0, 2));
    }

    @Test
    void theAcknowledgementsOfNewLeaderConfirmNoSync() {
        five.then("sync-for 1", "propose 1/1").assertIgnores("appended 1/1");
        join(three, "OBSERVERINFO", 4).then("sync-for 4", "propose 1/1").assertIgnores("appended 1/1");
    }

    @Test
    void aSyncWaitsForEarlierProposalsAndALeaseDoesNot() {
        NodeHistory proposed = three.then("propose 1/1", "appended 1/1");
        assertEquals(List.of("to 1: LEASESRENEWED"), proposed.effectsOf("confirm-for 1"));
        proposed.assertIgnores("sync-for 1");
        assertEquals(
                List.of("to 1: COMMIT 1/1", "to 2: COMMIT 1/1", "commit 1/1", "to 1: SYNC"),
                proposed.then("sync-for 1").effectsOf("from 2 ACK 1/1"));
    }

    @Test
    void weightsDecide() {
        NodeHistory weighted = leader("1 2 3 4 9", "groups 1:2:3:4:9 weights 1=3,4=0", 1, 2, 3, 4);
        assertNeedsNoPing(weighted, 1);
        assertNeedsPings(weighted, 2, 1);
        assertNeedsPings(weighted, 4, 1);
        assertNeedsPings(leader("1 2 9", "groups 1:2:9 weights 9=0", 1, 2), 1, 1, 2);
    }

    @Test
    void groupsDecide() {
        NodeHistory grouped = leader("1 2 3 4 9", "groups 9,1,2:3:4", 1, 2, 3, 4);
        assertNeedsNoPing(grouped, 1);
        assertNeedsPings(grouped, 2, 2, 3);
        // A majority of the servers is no majority of the groups.
        assertNeedsPings(leader("1 2 9", "groups 1:9,2", 1, 2), 1, 1, 2);
    }

    @Test
    void anObserverConfirmsNothing() {
        assertNeedsPings(join(three, "OBSERVERINFO", 4), 4, 1);
    }

    @Test
    void aVoterThatIsStillConnectedAsAnObserverConfirmsNothing() {
        NodeHistory promoted =
                join(three, "OBSERVERINFO", 4).then("reconfigure 1/1 1 4 9", "appended 1/1", "from 1 ACK 1/1");
        assertNeedsPings(promoted, 4, 1);
    }

    @Test
    void anObserverMasterConfirmsTheRequestsThatItRelays() {
        long relayed = 1 | 7L << Integer.SIZE;
        assertEquals(List.of("to 1: SYNC"), three.effectsOf("sync-for " + relayed));
        assertEquals(List.of("to 1: LEASESRENEWED"), three.effectsOf("confirm-for " + relayed));
        five.assertEffect("sync-for " + relayed, "to 2: PING");
    }

    @Test
    void aFollowerThatIsNoMemberConfirmsNothing() {
        assertNeedsPings(join(three, "FOLLOWERINFO", 5), 5, 1);
    }

    @Test
    void aFollowerThatIsNotSynchronizedMayNotSendARequest() {
        NodeHistory rejoining = three.then("cut 2", "learner 2", "from 2 FOLLOWERINFO accepted 1 server 2")
                .then("from 2 ACKEPOCH 0/0 current 1");
        rejoining.assertEffect("from 2 REQUEST 9", "close 2: sent Request before it was synchronized");
    }

    @Test
    void theRequestOfALostLinkGetsNoResponseOnTheNextOne() {
        NodeHistory rejoined = three.then("cut 1", "learner 6", "from 6 FOLLOWERINFO accepted 1 server 1")
                .then("from 6 ACKEPOCH 0/0 current 1", "from 6 ACK 1/0");
        assertFalse(rejoined.effectsOf("sync-for 1").contains("to 6: SYNC"));
        rejoined.then("sync-for 1").assertIgnores("from 6 PONG 1/0");
    }

    @Test
    void aPendingReconfigurationRequiresBothQuorums() {
        NodeHistory replacing = join(three, "FOLLOWERINFO", 5).then("reconfigure 1/1 1 5 9", "appended 1/1");
        assertEquals(List.of("to 1: LEASESRENEWED"), replacing.effectsOf("confirm-for 1"));
        assertWaitsForPings(replacing, "confirm-for 2", "to 2: LEASESRENEWED", 2, 5);
        assertWaitsForPings(replacing, "confirm-for 5", "to 5: LEASESRENEWED", 5, 2);

        NodeHistory replaced = replacing.then("from 1 ACK 1/1");
        assertNeedsNoPing(replaced, 5);
        assertNeedsPings(replaced, 2, 2, 5);
    }

    @Test
    void anEnsembleThatGrowsNeedsPingsFromTheProposalOn() {
        NodeHistory growing = three.then("reconfigure 1/1 1 2 3 9");
        assertWaitsForPings(growing, "confirm-for 1", "to 1: LEASESRENEWED", 1, 2);
    }

    @Test
    void responsesStayInOrderWhenTheEnsembleShrinks() {
        NodeHistory shrunk = five.then("reconfigure 1/1 1 2 9", "appended 1/1", "confirm-for 1")
                .then("from 1 ACK 1/1", "from 2 ACK 1/1");
        shrunk.assertIgnores("confirm-for 1");
        assertEquals(
                List.of("to 1: LEASESRENEWED", "to 1: LEASESRENEWED"),
                shrunk.then("confirm-for 1").effectsOf("from 2 PONG 1/1"));
    }

    @Test
    void aConfirmedRequestDoesNotCompleteTheRoundOfAnother() {
        assertEquals(List.of("to 1: SYNC"), three.then("sync").effectsOf("sync-for 1"));
        NodeHistory twoRounds = three.then("sync", "sync", "sync-for 1");
        assertEquals(List.of("to 1: PING 1/0", "to 2: PING 1/0", "synced"), twoRounds.effectsOf("from 1 PONG 1/0"));
        assertEquals(List.of("synced"), twoRounds.then("from 1 PONG 1/0").effectsOf("from 1 PONG 1/0"));
    }

    private static void assertNeedsNoPing(NodeHistory leader, int sender) {
        assertEquals(List.of("to " + sender + ": SYNC"), leader.effectsOf("sync-for " + sender));
        assertEquals(List.of("to " + sender + ": LEASESRENEWED"), leader.effectsOf("confirm-for " + sender));
    }

    private static void assertNeedsPings(NodeHistory leader, int sender, int... responders) {
        assertWaitsForPings(leader, "sync-for " + sender, "to " + sender + ": SYNC", responders);
        assertWaitsForPings(leader, "confirm-for " + sender, "to " + sender + ": LEASESRENEWED", responders);
    }

    /** Asserts that the response is sent when the last of some followers has responded to the ping, and no earlier. */
    private static void assertWaitsForPings(NodeHistory leader, String request, String response, int... responders) {
        NodeHistory history = leader;
        String event = request;
        for (int responder : responders) {
            assertFalse(history.effectsOf(event).contains(response), event);
            history = history.then(event);
            event = "from " + responder + " PONG 1/0";
        }
        assertTrue(history.effectsOf(event).contains(response), event);
    }

    /** Returns server 9 as the leader of epoch 1, with synchronized followers. */
    private static NodeHistory leader(String members, String options, int... followers) {
        NodeHistory history = new NodeHistory("server 9 of " + members + " fencing on " + options).then("start");
        history = each(history, followers, "up #");
        history = each(history, followers, "vote # LOOKING 9 0/0 round 1 epoch 0");
        history = each(history, followers, "learner #");
        history = each(history, followers, "from # FOLLOWERINFO accepted 0 server #")
                .then("saved 1 0");
        history = each(history, followers, "from # ACKEPOCH 0/0 current 0").then("saved 1 1");
        return each(history, followers, "from # ACK 1/0");
    }

    private static NodeHistory each(NodeHistory before, int[] servers, String event) {
        NodeHistory history = before;
        for (int server : servers) {
            history = history.then(event.replace("#", Integer.toString(server)));
        }
        return history;
    }

    private static NodeHistory join(NodeHistory leader, String hello, int server) {
        return leader.then("learner " + server, "from " + server + " " + hello + " accepted 0 server " + server)
                .then("from " + server + " ACKEPOCH 0/0 current 0", "from " + server + " ACK 1/0");
    }
}
