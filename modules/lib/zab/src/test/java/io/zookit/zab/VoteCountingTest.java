package io.zookit.zab;

import static io.zookit.zab.NodeHistory.acceptedFollower;
import static io.zookit.zab.NodeHistory.servingFollower;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Zxid;
import io.zookit.wire.Branches;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.EpochIds;
import io.zookit.wire.Fork;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.PeerState;
import io.zookit.wire.Unsynced;
import io.zookit.zab.driver.ZabSettings;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.storage.EmptyVote;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.History;
import io.zookit.zab.storage.StoredState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which votes a server casts and counts when an election takes a rare course. */
class VoteCountingTest {
    private final NodeHistory looking =
            new NodeHistory("server 1 of 1 2 3 log 1/3 accepted 1 current 1").then("start", "up 2");

    @Test
    void ignoresTheVoteOfAServerThatShutsDown() {
        assertEquals(List.of(), looking.effectsOf(node -> node.voteReceived(2, ofLaterRound(-1))));
        assertEquals(
                List.of("vote to 2: LOOKING 1 1/3 round 5 epoch 1"),
                looking.effectsOf(node -> node.voteReceived(2, ofLaterRound(0))));
    }

    private static ElectionNotification ofLaterRound(long zxid) {
        return new ElectionNotification(PeerState.LOOKING, 2, zxid, 5, 0, new byte[0]);
    }

    @Test
    void countsAVoteWithoutAMembership() {
        new NodeHistory("server 1 of 1 2 3 reconfig on")
                .then("start", "up 2")
                .assertEffect("vote 2 LOOKING 2 1/3 round 1 epoch 1 format 1", "connect leader 2");
    }

    @Test
    void comparesTheEpochsOfSettledServersOnlyIfBothOrNeitherHaveAnOldFormat() {
        String leads = "vote 3 LEADING 3 1/3 round 5 epoch 2";
        String follows = "vote 2 FOLLOWING 3 1/3 round 5 epoch 1";
        String old = " format 0";
        looking.then(leads + old).assertEffect(follows, "connect leader 3");
        looking.then(leads).assertEffect(follows + old, "connect leader 3");
        looking.then(leads + old).assertIgnores(follows + old);
        looking.then(leads + old).assertEffect("vote 2 FOLLOWING 3 1/3 round 5 epoch 2" + old, "connect leader 3");
    }

    @Test
    void aLeaderThatResumesItsEarlierElectionReportsItsWholeHistory() {
        new NodeHistory("server 3 of 1 2 3 log 1/20 accepted 1 current 1")
                .then(
                        "start",
                        "vote 1 FOLLOWING 3 0/0 round 1 epoch 1",
                        "vote 2 FOLLOWING 3 0/0 round 1 epoch 1",
                        "learner 5")
                .then(
                        "from 5 FOLLOWERINFO accepted 1 server 1",
                        "saved 2 1",
                        "from 5 ACKEPOCH 1/20 current 1",
                        "saved 2 2",
                        "from 5 ACK 2/0")
                .assertEffect("up 2", "vote to 2: LEADING 3 1/20");
    }

    @Test
    void votesForTheDesignatedLeaderOnlyIfThatIsAVoter() {
        NodeHistory proposed = servingFollower("reconfig on").then("from -1 RECONFIGURATION 2/1 1 2 3 +4");
        proposed.assertEffect("from -1 ACTIVATE 2/1 leader 1", "vote to 3: LOOKING 1 2/1 round 2");
        proposed.assertEffect("from -1 ACTIVATE 2/1 leader 4", "vote to 3: LOOKING 2 2/1 round 2");
    }

    @Test
    void doesNotVoteForTheDesignatedLeaderAfterItsDataHasDiverged() {
        NodeHistory pausing = acceptedFollower("version 1/0 reconfig on")
                .then("from -1 DIFF 1/3", "from -1 RECONFIGURATION 1/4 1 2 3", "from -1 ACTIVATE 1/4 leader 1");
        pausing.assertEffect("time 100", "vote to 3: LOOKING 1 1/4 round 2");
        pausing.then("diverged").assertEffect("time 100", "vote to 3: LOOKING - 0/0 round 2");
    }

    @Test
    void givesUpASilentDesignatedLeaderUnlessItIsThatLeader() {
        NodeHistory proposed = servingFollower("reconfig on").then("from -1 RECONFIGURATION 2/1 1 2 3", "appended 2/1");
        proposed.then("from -1 ACTIVATE 2/1 leader 1", "time 590")
                .assertEffect("time 10", "vote to 3: LOOKING 2 2/1 round 3");
        proposed.then("from -1 ACTIVATE 2/1 leader 2", "time 590")
                .assertEffect("time 10", "vote to 3: LOOKING 2 2/1 round 2");
    }

    @Test
    void leadsOnceIfAQuorumHasVotedForItWhileItsStorageWasStalled() {
        String vote = "vote 3 LOOKING 2 2/1 round 2 epoch 2";
        NodeHistory stalled = servingFollower("").then("from -1 PROPOSAL 2/1", "time 1100", vote, "learner 5");
        stalled.assertIgnores(vote);

        NodeHistory recovered = stalled.then("appended 2/1");
        assertEquals(List.of("vote to 3: LOOKING 2 2/1 round 2 epoch 2"), recovered.effectsOf(vote));
        recovered.then(vote).assertEffect("from 5 FOLLOWERINFO accepted 2 server 3", "save epochs 3 2");
    }

    @Test
    void aVoterWhoseWeightIsAQuorumLeadsWhenALaterRoundResetsItsVote() {
        Membership weighted = Membership.parse("""
                server.1=a:1:2
                server.2=b:1:2
                server.3=c:1:2
                group.1=1:2:3
                weight.1=3""");
        long last = Zxid.of(1, 3);
        StoredState stored = new StoredState(
                1,
                1,
                new History(0, last, List.of(last)),
                EmptyVote.ALWAYS,
                Unsynced.NO,
                last,
                5,
                FirstWrite.UNKNOWN_ZXID,
                Fork.NONE,
                Branches.NONE,
                EpochIds.NONE,
                last,
                KnownMemberships.NONE,
                null);
        NoOpEffects effects = new NoOpEffects();
        ZabNode node = new ZabNode(ZabSettings.of(1, 200, 10, 5), weighted, stored, 1, effects, effects);
        node.electionLinkUp(3);
        node.start(0);
        node.voteReceived(3, new ElectionNotification(PeerState.LOOKING, 2, last + 1, 1, 1, new byte[0]));
        node.electionLinkDown(3);
        assertEquals(PeerState.LOOKING, node.state(), "server 2 has not reported its origin");

        node.voteReceived(3, ElectionNotification.inquiry(2));
        assertEquals(PeerState.LEADING, node.state());
    }

    @Test
    void givesUpANewCandidateThatNeedsAnObserverWithoutItsPromotion() {
        NodeHistory forFive = new NodeHistory(
                        "server 1 of 1 2 3 +4 log 1/5 accepted 1 current 1 version 1/0 reconfig on")
                .then("recovered 1/5 1 3 4 5", "start", "up 3")
                .then("vote 3 LOOKING 3 1/4 round 1 epoch 1", "vote 5 LOOKING 5 1/6 round 1 epoch 1");
        forFive.assertEffect("time 200", "vote to 3: LOOKING 5 1/6");
        forFive.then("vote 4 LOOKING - - round 1 epoch -").assertEffect("time 200", "vote to 3: LOOKING 1 1/5");
    }
}
