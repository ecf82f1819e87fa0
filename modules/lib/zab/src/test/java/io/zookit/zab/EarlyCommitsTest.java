package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.LearnerInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a leader acknowledges its log to a follower, and what both conclude from that. */
class EarlyCommitsTest {
    private static final int RELEASE_1 = LearnerInfo.PROTOCOL_VERSION | LearnerInfo.SUPERVISION;
    private static final int CURRENT = RELEASE_1 | LearnerInfo.LEADER_ACKS;
    private static final String ACK = "to 5: ACK 2/1";

    private static String introduction(int link, int server, int accepted, int version) {
        return "from %d FOLLOWERINFO accepted %d server %d protocol %x".formatted(link, accepted, server, version);
    }

    /** Returns server 3, which serves epoch 2 with server 1 on link 5. */
    private static NodeHistory leader(String options, int version) {
        return NodeHistory.electedLeader("heartbeat 0 " + options)
                .then(introduction(5, 1, 1, version), "saved 2 1", "from 5 ACKEPOCH 1/20 current 1")
                .then("saved 2 2", "from 5 ACK 2/0");
    }

    private static NodeHistory withServer2(NodeHistory leader) {
        return leader.then("learner 6", introduction(6, 2, 1, CURRENT), "from 6 ACKEPOCH 1/20 current 1");
    }

    /** Returns a leader that has acknowledged 2/1 to server 1, which then reconnects as Apache ZooKeeper on link 7. */
    private static NodeHistory rejoined(NodeHistory leader) {
        return leader.then("propose 2/1", "propose 2/2", "appended 2/1", "cut 5", "learner 7")
                .then(introduction(7, 1, 2, LearnerInfo.PROTOCOL_VERSION));
    }

    private static NodeHistory follower(String options) {
        return NodeHistory.dialingFollower("heartbeat 0 " + options)
                .then("leader -1", "from -1 LEADERINFO 2 supervised", "saved 2 1", "from -1 DIFF 1/3")
                .then("from -1 NEWLEADER 2", "saved 2 2", "from -1 UPTODATE")
                .then("from -1 PROPOSAL 2/1", "from -1 PROPOSAL 2/2");
    }

    @Test
    void theLeaderAcknowledgesWhatIsDurableAndStillSendsTheCommit() {
        NodeHistory leader = leader("", CURRENT).then("propose 2/1", "propose 2/2");
        assertEquals(List.of(ACK), leader.effectsOf("appended 2/1"));
        leader.then("appended 2/1").assertEffect("from 5 ACK 2/1", "to 5: COMMIT 2/1");
        assertEquals(
                List.of("to 5: COMMIT 2/1", "commit 2/1"),
                leader.then("from 5 ACK 2/1").effectsOf("appended 2/1"));
    }

    @Test
    void noOtherLearnerGetsAnAcknowledgement() {
        for (int version : List.of(LearnerInfo.PROTOCOL_VERSION, RELEASE_1)) {
            leader("", version).then("propose 2/1").assertIgnores("appended 2/1");
        }
        NodeHistory synchronizing = withServer2(leader("", CURRENT));
        assertEquals(List.of(ACK), synchronizing.then("propose 2/1").effectsOf("appended 2/1"));
        NodeHistory nonVoter = leader("", CURRENT)
                .then("learner 6", introduction(6, 9, 1, CURRENT), "from 6 ACKEPOCH 1/20 current 1", "from 6 ACK 2/0");
        assertEquals(List.of(ACK), nonVoter.then("propose 2/1").effectsOf("appended 2/1"));
    }

    @Test
    void nothingIsAcknowledgedDuringAReconfigurationOrAtTheEndOfTheEpoch() {
        leader("reconfig on", CURRENT)
                .then("propose 2/1", "reconfigure 2/2 1 2 3")
                .assertIgnores("appended 2/1", "appended 2/2");
        leader("counter 1", CURRENT).then("propose 2/1").assertIgnores("appended 2/1");
    }

    @Test
    void aLearnerThatMayBeAheadCausesAnElectionIfNoOtherVoterCanCommit() {
        NodeHistory leader = rejoined(leader("", CURRENT));
        leader.assertEffect("from 7 ACKEPOCH 2/1 current -1", "role LOOKING");
        leader.assertEffect("from 7 ACKEPOCH 1/20 current -1", "to 7: DIFF");
        rejoined(leader("", RELEASE_1)).assertEffect("from 7 ACKEPOCH 2/1 current -1", "to 7: TRUNC 1/20");
    }

    @Test
    void aLearnerThatMayBeAheadWaitsBrieflyForTheCommitOfAnotherVoter() {
        NodeHistory leader = rejoined(withServer2(leader("", CURRENT)).then("from 6 ACK 2/0"));
        leader.assertIgnores("from 7 ACKEPOCH 2/2 current -1");
        NodeHistory waiting = leader.then("from 7 ACKEPOCH 2/2 current -1");
        waiting.assertEffect("from 6 ACK 2/1", "to 7: TRUNC 2/1");
        waiting.assertEffect("time 100", "role LOOKING");
        waiting.then("cut 6").assertEffect("time 10", "role LOOKING");
        assertTrue(waiting.then("cut 7").effectsOf("time 100").stream().noneMatch(each -> each.startsWith("role")));

        NodeHistory advanced = waiting.then("appended 2/2");
        assertTrue(advanced.effectsOf("from 6 ACK 2/1").stream().noneMatch(each -> each.startsWith("to 7")));
        advanced.assertEffect("from 6 ACK 2/2", "to 7: DIFF 2/2");
    }

    @Test
    void aFollowerCommitsWhatIsDurableOnBothServers() {
        NodeHistory follower = follower("");
        follower.assertIgnores("from -1 ACK 2/2");
        assertEquals(
                List.of("commit 2/1", "to -1: ACK 2/1"),
                follower.then("from -1 ACK 2/2").effectsOf("appended 2/1"));
        NodeHistory durable = follower.then("appended 2/2");
        assertEquals(List.of("commit 2/1"), durable.effectsOf("from -1 ACK 2/1"));
        durable.then("from -1 ACK 2/1").assertIgnores("from -1 COMMIT 2/1");
    }

    @Test
    void aFollowerRefusesAnAcknowledgementThatItCannotExpect() {
        follower("").assertEffect("from -1 ACK 2/3", "close -1");
        follower("").assertEffect("from -1 ACK 1/3", "close -1");
        follower("masters on").assertEffect("from -1 ACK 2/1", "close -1");
        NodeHistory.acceptedFollower("heartbeat 0")
                .then("from -1 DIFF 1/3", "from -1 PROPOSAL 2/1")
                .assertEffect("from -1 ACK 2/1", "close -1");
    }
}
