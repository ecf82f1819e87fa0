package io.zookit.zab;

import static io.zookit.zab.NodeHistory.electedLeader;
import static io.zookit.zab.NodeHistory.servingLeader;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a leader handles messages and events that are invalid, late or rare. */
class LeaderInputTest {
    /** The protocol version of a learner that supports supervision, but no session fencing. */
    private static final String SUPERVISED = " protocol 20010000";

    private final NodeHistory serving = servingLeader("");
    private final NodeHistory connected = serving.then("learner 6");
    private final NodeHistory introduced = connected.then("from 6 FOLLOWERINFO accepted 1 server 2");

    @Test
    void refusesAnOldProtocolAndAnEpochOutOfRange() {
        connected.assertEffect(
                "from 6 FOLLOWERINFO accepted 1 server 2 protocol ffff", "close 6: uses a protocol older");
        connected.assertEffect("from 6 FOLLOWERINFO accepted -1 server 2", "close 6: has accepted the epoch -1");
        connected.assertEffect("from 6 OBSERVERINFO accepted 2147483647 server 4", "close 6: has accepted the epoch");
        connected.assertEffect("from 6 OBSERVERINFO accepted 2147483646 server 4", "to 6: LEADERINFO 2");
    }

    @Test
    void stepsDownForAVoterThatAcceptedAnEpochWhichNeverStarted() {
        String hello = "from 6 FOLLOWERINFO accepted 9 server 2";
        connected.then("up 2", "vote 2 LOOKING 2 1/20 round 1 epoch 1").assertEffect(hello, "close 5");
        connected.then("up 2", "vote 2 LOOKING 2 2/1 round 1 epoch 2").assertEffect(hello, "close 5");
    }

    @Test
    void keepsServingBesideAVoterWhoseHistoryHasReachedALaterEpoch() {
        String[] late = {"learner 6", "up 2", "vote 2 LOOKING 2 9/4 round 1 epoch 9"};
        String hello = "from 6 FOLLOWERINFO accepted 9 server 2";

        assertEquals(List.of("to 6: LEADERINFO 2"), serving.then(late).effectsOf(hello));
        servingLeader("write - fencing on").then(late).assertEffect(hello, "close 5");
        // Without session fencing, the voter runs ZooKeeper, and would accept any history of a later epoch.
        assertEquals(
                List.of("to 6: LEADERINFO 2"),
                servingLeader("write -").then(late).effectsOf(hello));
        // The voter was emptied, and has kept only its accepted epoch.
        serving.then(late).then("vote 2 LOOKING 2 0/0 round 1 epoch 9").assertEffect(hello, "close 5");
    }

    @Test
    void theConfigurationVersionMattersOnlyWithReconfiguration() {
        String hello = "from 6 FOLLOWERINFO accepted 1 server 2 version 9/1";
        connected.assertEffect(hello, "to 6: LEADERINFO 2");
        servingLeader("reconfig on").then("learner 6").assertEffect(hello, "close 6: has a newer configuration");
    }

    @Test
    void observersWithoutAnIdDoNotReplaceEachOther() {
        assertEquals(
                List.of("to 7: LEADERINFO 2"),
                connected
                        .then("from 6 OBSERVERINFO accepted 1 server -1", "learner 7")
                        .effectsOf("from 7 OBSERVERINFO accepted 1 server -1"));
    }

    @Test
    void anEpochIsNotAcceptedBeforeItIsOffered() {
        electedLeader("")
                .then("from 5 FOLLOWERINFO accepted 1 server 1")
                .assertEffect("from 5 ACKEPOCH 1/20 current 1", "close 5: sent ACKEPOCH before LEADERINFO");
    }

    @Test
    void onlyALiveFollowerAcknowledgesProposals() {
        introduced.then("propose 2/1").assertEffect("from 6 ACK 2/1", "close 6: acknowledged");
        connected
                .then("from 6 OBSERVERINFO accepted 1 server 4", "from 6 ACKEPOCH 1/20 current 1", "from 6 ACK 2/0")
                .then("propose 2/1")
                .assertEffect("from 6 ACK 2/1", "close 6: acknowledged");
    }

    @Test
    void anAcknowledgementCountsOnlyAfterThatOfNewLeader() {
        NodeHistory sent = introduced.then("from 6 ACKEPOCH 1/20 current 1", "propose 2/1", "appended 2/1");
        sent.assertIgnores("from 6 ACK 2/1");
        sent.then("from 6 ACK 2/1").assertEffect("from 6 ACK 2/0", "commit 2/1");
    }

    @Test
    void anOlderAcknowledgementIsIgnored() {
        serving.then("propose 2/1", "propose 2/2", "from 5 ACK 2/2", "from 5 ACK 2/1")
                .assertEffect("appended 2/2", "commit 2/2");
    }

    @Test
    void rejectsExtensionsThatWereNotNegotiatedButIgnoresUnknownMessages() {
        for (String message : List.of("HEARTBEAT", "MEMBERUPDATE", "RELAYCHANNEL 1", "RENEWLEASES", "UPTODATE")) {
            serving.assertEffect("from 5 " + message, "close 5: a learner does not send");
        }
        serving.assertIgnores("from 5 UNKNOWN");
    }

    @Test
    void aRelayChannelIsNotNegative() {
        NodeHistory supervised = withSupervisedFollower();
        supervised.assertIgnores("from 5 RELAYCHANNEL 0");
        supervised.assertEffect("from 5 RELAYCHANNEL -1", "close 5: a learner does not send RelayChannel");
    }

    @Test
    void partOfAMessageExtendsNoTimeoutBeforeTheSynchronization() {
        introduced
                .then("time 900", "bytes 5", "time 900", "bytes 5", "time 900", "bytes 5", "bytes 6", "bytes 99")
                .assertEffect("time 400", "close 6: did not respond in time");
    }

    @Test
    void ignoresTheEndOfATransferThatIsNotRunning() {
        for (String link : List.of("5", "99")) {
            serving.assertIgnores(
                    "snapshot-sent " + link + " 1/10",
                    "log-sent " + link,
                    "log-long " + link + " 1/15",
                    "log-unreadable " + link);
        }
    }

    @Test
    void dropsALearnerIfTheLogAfterItsSnapshotWasPurged() {
        NodeHistory sendingSnapshot = introduced.then("from 6 ACKEPOCH 0/0 current 0", "purged 1/15");
        sendingSnapshot.assertEffect("snapshot-sent 6 1/14", "close 6: needs what follows zxid 0x10000000e");
        sendingSnapshot.assertEffect("snapshot-sent 6 1/15", "to 6: the log after 1/15");
    }

    @Test
    void ignoresAPurgeOutsideItsLog() {
        introduced
                .then("purged 1/10", "purged 1/5", "purged 1/21")
                .assertEffect("from 6 ACKEPOCH 1/12 current 1", "to 6: the log after 1/12");
    }

    /** A missing report of an origin does not show that a voter runs Apache ZooKeeper; only a vote without one does. */
    @Test
    void offersAnOldSnapshotOnlyToAVoterThatIsKnownToReportNoOrigin() {
        NodeHistory elected = new NodeHistory("server 3 of 1 2 3 log 1/20,2/3 accepted 2 current 2")
                .then("start", "up 1", "vote 1 LOOKING 3 2/3 round 1 epoch 2", "learner 5");
        String diverged = "from 5 ACKEPOCH 1/22 current 1";
        elected.then("from 5 FOLLOWERINFO accepted 1 server 1", "saved 3 2").assertEffect(diverged, "to 5: SNAP");
        elected.then("from 5 FOLLOWERINFO accepted 1 server 2", "saved 3 2").assertEffect(diverged, "to 5: TRUNC 1/20");
    }

    @Test
    void servesNothingBeforeItHasAQuorum() {
        NodeHistory elected = electedLeader("");
        elected.assertIgnores("sync", "confirm");
        elected.assertEffect("transfer 1", "transfer NOT_LEADER");
        elected.assertEffect("propose 2/1", "refused");
        serving.assertEffect("propose 1/21", "refused");
    }

    @Test
    void doesNotTransferTheLeadershipOfAnExhaustedEpoch() {
        servingLeader("counter 1").then("propose 2/1").assertEffect("transfer 1", "transfer BUSY");
    }

    @Test
    void keepsAtMost256LearnersWhileItIsBeingElected() {
        NodeHistory looking = new NodeHistory("server 3 of 1 2 3")
                .then("start")
                .then(IntStream.range(1, 256)
                        .mapToObj(link -> "learner " + link)
                        .toArray(String[]::new));
        looking.assertIgnores("learner 256");
        looking.then("learner 256").assertEffect("learner 257", "close 257");
    }

    @Test
    void anEarlyLearnerMaySendOneMessage() {
        new NodeHistory("server 3 of 1 2 3")
                .then("start", "learner 5", "from 5 FOLLOWERINFO accepted 0 server 1")
                .assertEffect("from 5 ACKEPOCH 0/0 current 0", "close 5: sent a second message");
    }

    @Test
    void aTransferIsInterruptedIfTheSuccessorDisconnects() {
        withSupervisedFollower()
                .then("transfer 1", "propose 2/1", "from 5 PONG 2/0", "cut 5")
                .assertEffect("time 10", "role LOOKING");
    }

    @Test
    void aTransferCompletesOnceTheSuccessorHasEverything() {
        withSupervisedFollower()
                .then("learner 6", "transfer 1", "propose 2/1", "from 5 PONG 2/0", "appended 2/1")
                .assertEffect("from 5 ACK 2/1", "transfer STEPPED_DOWN");
    }

    @Test
    void forgetsARecoveredReconfigurationThatItsLogLacks() {
        NodeHistory elected = new NodeHistory("server 3 of 1 2 3 version 1/1 log 1/20 accepted 1 current 1 reconfig on")
                .then("recovered 1/21 1 3", "start", "up 1", "vote 1 LOOKING 3 1/20 round 1 epoch 1", "learner 5")
                .then("from 5 FOLLOWERINFO accepted 1 server 1", "saved 2 1");
        elected.assertEffect("from 5 ACKEPOCH 1/20 current 1", "to 5: NEWLEADER 2 members [1, 2, 3] version 1/1");
    }

    private static NodeHistory withSupervisedFollower() {
        return electedLeader("heartbeat 500")
                .then("from 5 FOLLOWERINFO accepted 1 server 1" + SUPERVISED, "saved 2 1")
                .then("from 5 ACKEPOCH 1/20 current 1", "saved 2 2", "from 5 ACK 2/0");
    }
}
