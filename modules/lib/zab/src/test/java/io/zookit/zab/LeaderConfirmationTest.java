package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests when a learner's request proves that the leader still has a quorum, and when a round of pings is needed.
 *
 * <p>Events use the notation of {@link NodeHistory}. Server 9 leads, link n is server n, and {@code 1/0} is a zxid (epoch/counter).
 * {@code sync-for n} and {@code confirm-for n} are a sync and a lease renewal that learner n has forwarded.
 */
class LeaderConfirmationTest {
    private final NodeHistory threeVoters = leader("1 2 9 +4", "", 1, 2);
    private final NodeHistory fiveVoters = leader("1 2 3 4 9", "", 1, 2, 3, 4);

    @Test
    void aFollowerOfThreeVotersConfirmsTheLeaderByItsRequest() {
        assertNeedsNoPing(threeVoters, 1);
        assertNeedsNoPing(threeVoters, 2);
    }

    @Test
    void theRequestsOfTheLeaderNeedAPing() {
        assertEquals(List.of("to 1: PING 1/0", "to 2: PING 1/0"), threeVoters.effectsOf("sync"));
        assertEquals(List.of("to 1: PING 1/0", "to 2: PING 1/0"), threeVoters.effectsOf("confirm"));
    }

    @Test
    void aFollowerOfFourOrFiveVotersNeedsAQuorumOfPings() {
        assertNeedsPings(leader("1 2 3 9", "", 1, 2, 3), 1, 2, 3);
        assertNeedsPings(fiveVoters, 1, 2, 3);
    }

    @Test
    void theAcknowledgementsOfALaterProposalReplaceThePings() {
        assertEquals(
                List.of("to 1: SYNC", "to 1: COMMIT 1/1"),
                fiveVoters
                        .then("sync-for 1", "propose 1/1", "appended 1/1", "from 2 ACK 1/1")
                        .effectsOf("from 3 ACK 1/1")
                        .subList(0, 2));
    }

    @Test
    void theAcknowledgementsOfNewLeaderConfirmNoSync() {
        fiveVoters.then("sync-for 1", "propose 1/1").assertIgnores("appended 1/1");
        join(threeVoters, "OBSERVERINFO", 4).then("sync-for 4", "propose 1/1").assertIgnores("appended 1/1");
    }

    @Test
    void aSyncWaitsForEarlierProposalsAndALeaseDoesNot() {
        NodeHistory proposed = threeVoters.then("propose 1/1", "appended 1/1");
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
        assertNeedsPings(join(threeVoters, "OBSERVERINFO", 4), 4, 1);
    }

    @Test
    void aVoterThatIsStillConnectedAsAnObserverConfirmsNothing() {
        NodeHistory promoted =
                join(threeVoters, "OBSERVERINFO", 4).then("reconfigure 1/1 1 4 9", "appended 1/1", "from 1 ACK 1/1");
        assertNeedsPings(promoted, 4, 1);
    }

    @Test
    void anObserverMasterConfirmsTheRequestsThatItRelays() {
        // The low half is the link of the observer master, and the high half identifies its observer.
        long relayed = 1 | 7L << Integer.SIZE;
        assertEquals(List.of("to 1: SYNC"), threeVoters.effectsOf("sync-for " + relayed));
        assertEquals(List.of("to 1: LEASESRENEWED"), threeVoters.effectsOf("confirm-for " + relayed));
        fiveVoters.assertEffect("sync-for " + relayed, "to 2: PING");
    }

    @Test
    void aFollowerThatIsNoMemberConfirmsNothing() {
        assertNeedsPings(join(threeVoters, "FOLLOWERINFO", 5), 5, 1);
    }

    @Test
    void aFollowerThatIsNotSynchronizedMayNotSendARequest() {
        NodeHistory rejoining = threeVoters
                .then("cut 2", "learner 2", "from 2 FOLLOWERINFO accepted 1 server 2")
                .then("from 2 ACKEPOCH 0/0 current 1");
        rejoining.assertEffect("from 2 REQUEST 9", "close 2: sent Request before it was synchronized");
    }

    @Test
    void theRequestOfALostLinkGetsNoResponseOnTheNextOne() {
        NodeHistory rejoined = threeVoters
                .then("cut 1", "learner 6", "from 6 FOLLOWERINFO accepted 1 server 1")
                .then("from 6 ACKEPOCH 0/0 current 1", "from 6 ACK 1/0");
        assertFalse(rejoined.effectsOf("sync-for 1").contains("to 6: SYNC"));
        rejoined.then("sync-for 1").assertIgnores("from 6 PONG 1/0");
    }

    @Test
    void aPendingReconfigurationRequiresBothQuorums() {
        NodeHistory replacing = join(threeVoters, "FOLLOWERINFO", 5).then("reconfigure 1/1 1 5 9", "appended 1/1");
        assertEquals(List.of("to 1: LEASESRENEWED"), replacing.effectsOf("confirm-for 1"));
        assertWaitsForPings(replacing, "confirm-for 2", "to 2: LEASESRENEWED", 2, 5);
        assertWaitsForPings(replacing, "confirm-for 5", "to 5: LEASESRENEWED", 5, 2);

        NodeHistory replaced = replacing.then("from 1 ACK 1/1");
        assertNeedsNoPing(replaced, 5);
        assertNeedsPings(replaced, 2, 2, 5);
    }

    @Test
    void anEnsembleThatGrowsNeedsPingsFromTheProposalOn() {
        NodeHistory growing = threeVoters.then("reconfigure 1/1 1 2 3 9");
        assertWaitsForPings(growing, "confirm-for 1", "to 1: LEASESRENEWED", 1, 2);
    }

    @Test
    void responsesStayInOrderWhenTheEnsembleShrinks() {
        NodeHistory shrunk = fiveVoters
                .then("reconfigure 1/1 1 2 9", "appended 1/1", "confirm-for 1")
                .then("from 1 ACK 1/1", "from 2 ACK 1/1");
        shrunk.assertIgnores("confirm-for 1");
        assertEquals(
                List.of("to 1: LEASESRENEWED", "to 1: LEASESRENEWED"),
                shrunk.then("confirm-for 1").effectsOf("from 2 PONG 1/1"));
    }

    @Test
    void aConfirmedRequestDoesNotCompleteTheRoundOfAnother() {
        assertEquals(List.of("to 1: SYNC"), threeVoters.then("sync").effectsOf("sync-for 1"));
        NodeHistory twoRounds = threeVoters.then("sync", "sync", "sync-for 1");
        assertEquals(List.of("to 1: PING 1/0", "to 2: PING 1/0", "synced"), twoRounds.effectsOf("from 1 PONG 1/0"));
        assertEquals(List.of("synced"), twoRounds.then("from 1 PONG 1/0").effectsOf("from 1 PONG 1/0"));
    }

    private static void assertNeedsNoPing(NodeHistory leader, int sender) {
        assertEquals(List.of("to " + sender + ": SYNC"), leader.effectsOf("sync-for " + sender));
        assertEquals(List.of("to " + sender + ": LEASESRENEWED"), leader.effectsOf("confirm-for " + sender));
    }

    /** Asserts that the sync and the lease renewal of a sender complete only after all the responders have responded to a ping. */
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
        history = forEachServer(history, followers, "up #");
        history = forEachServer(history, followers, "vote # LOOKING 9 0/0 round 1 epoch 0");
        history = forEachServer(history, followers, "learner #");
        history = forEachServer(history, followers, "from # FOLLOWERINFO accepted 0 server #")
                .then("saved 1 0");
        history = forEachServer(history, followers, "from # ACKEPOCH 0/0 current 0")
                .then("saved 1 1");
        return forEachServer(history, followers, "from # ACK 1/0");
    }

    private static NodeHistory forEachServer(NodeHistory before, int[] servers, String event) {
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
