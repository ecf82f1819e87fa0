package io.zookit.zab;

import static io.zookit.zab.NodeHistory.electedLeader;
import static io.zookit.zab.NodeHistory.servingFollower;
import static io.zookit.zab.NodeHistory.servingLeader;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Rare cases of a leader's discovery and synchronization phases. */
class LeaderStartTest {
    /** Server 2, which is elected while a proposal of its former leader is not durable yet. */
    private final NodeHistory withPendingAppend = servingFollower("")
            .then("from -1 PROPOSAL 2/1", "cut -1", "down 3", "up 1", "vote 1 LOOKING 2 2/1 round 2 epoch 2")
            .then("learner 5", "from 5 FOLLOWERINFO accepted 2 server 1");

    @Test
    void offersTheEpochOnceAndOnlyToLearnersThatHaveIntroducedThemselves() {
        assertEquals(
                List.of("to 5: LEADERINFO 3"),
                withPendingAppend.then("learner 6").effectsOf("saved 3 2"));
        withPendingAppend.then("saved 3 2").assertIgnores("appended 2/1");
    }

    @Test
    void servesOnlyOnceItsOwnHistoryIsDurable() {
        NodeHistory synchronizing = withPendingAppend.then("saved 3 2", "from 5 ACKEPOCH 2/1 current 2", "saved 3 3");
        synchronizing.assertIgnores("from 5 ACK 3/0");
        assertEquals(
                List.of("commit 2/1", "role LEADING epoch 3 leader 2", "to 5: UPTODATE"),
                synchronizing.then("from 5 ACK 3/0").effectsOf("appended 2/1"));
    }

    @Test
    void dropsAnObserverWithANewerHistoryAndContinues() {
        NodeHistory discovering = electedLeader("")
                .then("from 5 FOLLOWERINFO accepted 1 server 1", "saved 2 1")
                .then("learner 6", "from 6 OBSERVERINFO accepted 1 server 4");
        String newer = "from 6 ACKEPOCH 1/21 current 1";
        assertEquals(
                List.of("close 6: has a newer history than this leader: epoch 1, 0x100000015"),
                discovering.effectsOf(newer));
        discovering.then(newer).assertEffect("from 5 ACKEPOCH 1/20 current 1", "to 5: NEWLEADER 2");
    }

    /** A version with counter 0 comes from a configuration file, so no log can show that it was never committed. */
    @Test
    void ignoresTheNewerHistoryOfAProposedVoterOnlyIfTheProposalIsATransaction() {
        String last = "from 6 ACKEPOCH 3/3 current 4";
        withProposedVoterAhead("4/1").assertEffect(last, "to 5: TRUNC 4/5");
        withProposedVoterAhead("4/0").assertEffect(last, "close 5: has a newer history");
    }

    /** A member that has been restored from an older backup keeps its configuration file. */
    @Test
    void keepsAnActiveMembershipThatIsNewerThanItsLog() {
        electedLeader("version 1/25 reconfig on")
                .then("from 5 FOLLOWERINFO accepted 1 server 1", "saved 2 1")
                .assertEffect("from 5 ACKEPOCH 1/20 current 1", "to 5: NEWLEADER 2 members [1, 2, 3, 4] version 1/25");
    }

    /** The quorum does not need an observer, so it can wait for a snapshot of all that it shares with the leader. */
    @Test
    void aDivergedApacheObserverGetsARecentSnapshotEvenBeforeTheQuorum() {
        NodeHistory synchronizing = new NodeHistory("server 3 of 1 2 3 +4 log 1/20,2/3 accepted 2 current 2")
                .then("start", "up 1", "vote 1 LOOKING 3 2/3 round 1 epoch 2", "learner 5")
                .then("from 5 FOLLOWERINFO accepted 2 server 1", "saved 3 2", "from 5 ACKEPOCH 2/3 current 2")
                .then("learner 6", "from 6 OBSERVERINFO accepted 1 server 4");
        assertEquals(List.of("to 6: SNAP of at least 1/22"), synchronizing.effectsOf("from 6 ACKEPOCH 1/22 current 1"));
    }

    @Test
    void theSnapshotForAFormerStandaloneServerIncludesItsTransactions() {
        NodeHistory introduced =
                servingLeader("after 1/10").then("learner 6", "from 6 FOLLOWERINFO accepted 0 server 2");
        assertEquals(List.of("to 6: SNAP of at least 0/5"), introduced.effectsOf("from 6 ACKEPOCH 0/5 current 0"));
        assertEquals(List.of("to 6: SNAP of at least 0/0"), introduced.effectsOf("from 6 ACKEPOCH 0/0 current 0"));
    }

    @Test
    void namesTheLimitsWhenAnObserverHasWaitedTooLongForItsTurn() {
        NodeHistory waiting = servingLeader("");
        for (int id = 10; id <= 20; id++) {
            waiting = waiting.then(
                    "learner " + id,
                    "from " + id + " OBSERVERINFO accepted 0 server " + id,
                    "from " + id + " ACKEPOCH 0/0 current 0");
        }
        waiting.then("time 900", "bytes 5", "time 900", "bytes 5", "time 190")
                .assertEffect("time 10", "close 20: waited initLimit for other learners to synchronize; see leader.");
    }

    private static NodeHistory withProposedVoterAhead(String version) {
        return new NodeHistory("server 1 of 1 3 log 3/3,4/5 accepted 4 current 4 version 3/3 reconfig on")
                .then("recovered " + version + " 1 2", "start")
                .then("vote 2 LOOKING 1 4/5 round 1 epoch 4", "vote 3 LOOKING 1 4/5 round 1 epoch 4")
                .then("learner 5", "from 5 FOLLOWERINFO accepted 4 server 2")
                .then("learner 6", "from 6 FOLLOWERINFO accepted 4 server 3")
                .then("saved 5 4", "from 5 ACKEPOCH 4/6 current 4");
    }

    @Test
    void aLeaderServesOnlyOnceItsOverruledSyncMarkIsRemoved() {
        NodeHistory acknowledged = NodeHistory.servingLeader("unsynced YES");
        acknowledged.assertEffect("look", "LEADING SYNCHRONIZATION");
        acknowledged.assertEffect("unmarked", "role LEADING");
    }

    @Test
    void outdatedVotesDoNotMakeAServerWithPartialDataLead() {
        new NodeHistory("server 3 of 1 2 3 log 1/2 accepted 2 current 1 empty AMONG_EMPTY unsynced PART")
                .then("start", "vote 1 LOOKING 3 1/9 round 1 epoch 1")
                .assertEffect("look", "LOOKING");
    }

    @Test
    void aDynamicFileDoesNotMakeOlderDataLookNewer() {
        electedLeader("reconfig on version 6/200")
                .assertEffect("from 5 FOLLOWERINFO accepted 1 server 1", "save epochs 2 1");
    }

    @Test
    void aReconfigurationNeedsAZxidAboveTheVersionOfTheMembership() {
        String removal = "reconfigure 2/1 1 3";
        NodeHistory behind = NodeHistory.servingLeader("reconfig on version 6/200");
        behind.assertEffect(removal, "save epochs 6 2");
        behind.assertEffect(removal, "role LOOKING");
        behind.assertEffect(removal, "refused");
        NodeHistory.servingLeader("reconfig on version 2/1").assertEffect(removal, "role LOOKING");
        NodeHistory.servingLeader("reconfig on version 2/0").assertEffect(removal, "append 2/1");
        NodeHistory.servingLeader("reconfig on version 2000000000/1").assertEffect(removal, "append 2/1");
    }
}
