package io.zookit.zab;

import static io.zookit.zab.NodeHistory.acceptedFollower;
import static io.zookit.zab.NodeHistory.dialingFollower;
import static io.zookit.zab.NodeHistory.servingFollower;
import static io.zookit.zab.NodeHistory.servingLeader;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

/** How a follower handles messages and events that are invalid, late or rare. */
class FollowerInputTest {
    private final NodeHistory accepted = acceptedFollower("");
    private final NodeHistory serving = servingFollower("");

    @Test
    void leavesALeaderThatBreaksTheOrderOfTheHandshake() {
        NodeHistory connected = dialingFollower("").then("leader -1");
        connected.assertEffect("from -1 DIFF 1/3", "close -1: DIFF arrived outside");
        connected.assertEffect("from -1 NEWLEADER 2", "close -1: NEWLEADER of epoch 2 arrived out of order");
        accepted.assertEffect("from -1 LEADERINFO 2", "close -1: LEADERINFO arrived twice");
        accepted.assertEffect("from -1 NEWLEADER 2", "close -1: NEWLEADER of epoch 2 arrived out of order");
        accepted.assertEffect("from -1 COMMIT 1/3", "close -1: the leader commits");
        accepted.then("from -1 DIFF 1/3").assertEffect("from -1 NEWLEADER 3", "close -1: NEWLEADER of epoch 3");
    }

    /** A leader that has lost its saved floor reports no origin, and a voter with another history would wait for it forever. */
    @Test
    void reportsItsOriginToALeaderThatWasElectedWithoutCommittedData() {
        acceptedFollower("committed 1/3 origin 5")
                .then("from -1 DIFF 1/3", "from -1 NEWLEADER 2", "saved 2 2")
                .assertEffect("from -1 UPTODATE", "vote to 3");
    }

    @Test
    void aTruncationEndsWithinTheLog() {
        accepted.assertEffect("from -1 TRUNC 1/4", "close -1: the leader requests a truncation after");
        accepted.assertIgnores("from -1 TRUNC 1/3");
        accepted.assertEffect("from -1 TRUNC 1/2", "truncate after 1/2");
    }

    @Test
    void commitsNothingBehindAGap() {
        for (String message : List.of("INFORM 2/2", "INFORMANDACTIVATE 2/2 leader 3 1 2 3")) {
            serving.assertEffect("from -1 " + message, "close -1: the leader sends 0x200000002 after 0x100000003");
            assertFalse(serving.effectsOf("from -1 " + message).contains("commit 2/2"));
        }
    }

    @Test
    void oldTransactionsAreToleratedAfterASnapshotUntilTheFirstNewOne() {
        NodeHistory installed = accepted.then("from -1 SNAP 1/9", "installed 1/9");
        installed.assertIgnores("from -1 PROPOSAL 1/8");
        installed.then("from -1 PROPOSAL 1/10").assertEffect("from -1 PROPOSAL 1/8", "close -1: the leader sends");
    }

    @Test
    void activatesOnlyTheProposedReconfiguration() {
        servingFollower("reconfig on")
                .then("from -1 RECONFIGURATION 2/1 1 2 3", "from -1 PROPOSAL 2/2")
                .assertEffect("from -1 ACTIVATE 2/2 leader 3", "close -1: the leader activates 0x200000002");
    }

    @Test
    void rejectsExtensionsThatWereNotNegotiatedButIgnoresUnknownMessages() {
        for (String message : List.of("HEARTBEAT", "MEMBERSTATES", "LEADERTRANSFER 1")) {
            serving.assertEffect("from -1 " + message, "close -1: a leader does not send");
        }
        serving.assertIgnores("from -1 UNKNOWN");
    }

    @Test
    void ignoresLinksThatAreNotItsOwnOrNotUp() {
        serving.assertIgnores("leader -1", "leader -7", "from -7 PROPOSAL 2/1", "bytes -7");
        dialingFollower("").assertIgnores("from -1 LEADERINFO 2", "bytes -1");
    }

    @Test
    void reportsOnlyTheSessionsThatWereActiveWhileItServed() {
        accepted.then("touched 7", "from -1 DIFF 1/3", "from -1 NEWLEADER 2", "saved 2 2", "from -1 UPTODATE")
                .then("touched 8")
                .assertEffect("from -1 PING 2/0", "to -1: PONG 2/0 sessions 1");
    }

    @Test
    void keepsMessagesOnlyWhileItsLogIsBeingReplaced() {
        accepted.assertEffect("keeps", "keeps nothing");
        NodeHistory truncating = accepted.then("from -1 TRUNC 1/2");
        truncating.assertEffect("keeps", "keeps what it receives");
        truncating.then("failed").assertEffect("keeps", "keeps nothing");
    }

    @Test
    void discardsAHistoryOfSessionsThatTheLeaderTruncates() {
        String options = "committed 1/3 empty AMONG_EMPTY write ";
        acceptedFollower(options + "-").assertEffect("from -1 TRUNC 1/2", "discard the history");
        acceptedFollower(options + "1/1").assertEffect("from -1 TRUNC 1/2", "keeps its history");
        acceptedFollower(options + "-").assertIgnores("from -1 DIFF 1/3");
    }

    @Test
    void keepsAHistoryOfSessionsWithAnUndecidedReconfiguration() {
        NodeHistory stored = new NodeHistory(
                "server 2 of 1 2 3 log 1/3 write - committed 1/2 origin 5 accepted 1 current 1 empty AMONG_EMPTY");
        String vote = "vote 1 LOOKING 1 1/9 round 1 epoch 1 origin 6 write 1/5 committed";
        stored.then("start").assertEffect(vote, "discard the history");
        stored.then("recovered 1/0 1 2 3", "start").assertEffect(vote, "discard the history");
        stored.then("recovered 1/3 1 2", "start").assertEffect(vote, "keeps its history");
    }

    @Test
    void reportsALeaderWhoseSnapshotIsEmpty() {
        acceptedFollower("committed 1/3").assertEffect("empty-snapshot", "keeps its history: server 3 is the leader");
        servingLeader("").assertIgnores("empty-snapshot");
    }

    @Test
    void aStoppedNodeIgnoresItsStorageAndItsLinks() {
        accepted.then("from -1 TRUNC 1/2", "failed")
                .assertIgnores(
                        "up 1",
                        "down 3",
                        "from -1 PROPOSAL 1/3",
                        "appended 1/3",
                        "saved 2 2",
                        "unmarked",
                        "truncated 1/2",
                        "reloaded",
                        "snapshot-members 2/1 1 2",
                        "installed 1/9",
                        "abandoned",
                        "empty-snapshot",
                        "purged 1/1",
                        "diverged");
    }

    @Test
    void reactsToTheFirstDivergenceOnly() {
        serving.assertEffect("diverged", "role LOOKING");
        serving.then("diverged").assertIgnores("diverged");
    }

    @Test
    void refusesADiffAfterItHasRequestedASnapshot() {
        accepted.then("from -1 SNAP 1/9", "installed 1/9", "cut -1", "time 60")
                .then("vote 3 LOOKING 3 1/8 round 2 epoch 2", "time 60", "leader -2", "from -2 LEADERINFO 2")
                .then("from -2 TRUNC 1/8", "time 400")
                .then("vote 3 LOOKING 3 1/8 round 3 epoch 2", "time 60", "leader -3", "from -3 LEADERINFO 2")
                .assertEffect("from -3 DIFF 1/8", "close -3: the leader sends a DIFF although");
    }

    @Test
    void savesTheCommitOfTheFirstWriteWithoutTheUsualPause() {
        NodeHistory withSessions = servingFollower("committed 1/3 origin 5 write 2/2")
                .then("from -1 PROPOSAL 2/1", "from -1 PROPOSAL 2/2", "from -1 PROPOSAL 2/3", "appended 2/3")
                .then("from -1 COMMIT 2/1");
        assertEquals(
                List.of("commit 2/2", "save committed 2/2 origin 5"), withSessions.effectsOf("from -1 COMMIT 2/2"));
        assertEquals(
                List.of("commit 2/3"), withSessions.then("from -1 COMMIT 2/2").effectsOf("from -1 COMMIT 2/3"));
    }
}
