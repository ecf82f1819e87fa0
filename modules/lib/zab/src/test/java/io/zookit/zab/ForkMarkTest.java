package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.zookit.wire.Branches;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a member records, keeps and clears the evidence of a fork. */
class ForkMarkTest {
    private static NodeHistory started(String fork) {
        return new NodeHistory("server 1 of 1 2 3 log 1/9 accepted 1 current 1 branches a:1/6-1/9 forked " + fork)
                .then("start", "up 3");
    }

    private static NodeHistory accepted(String... votes) {
        return started("STANDALONE").then(votes).then("leader -1", "from -1 LEADERINFO 3", "saved 3 1");
    }

    @Test
    void standaloneWritesAreNeitherTruncatedNorReplaced() {
        NodeHistory late = accepted("vote 3 LEADING 3 1/5 round 4 epoch 3", "vote 2 FOLLOWING 3 1/5 round 4 epoch 3");
        NodeHistory needed = accepted("vote 3 LOOKING 3 2/5 round 1 epoch 2");
        for (String event : List.of("from -1 TRUNC 1/5", "from -1 SNAP 2/5")) {
            late.assertEffect(event, "save fork CONFLICT");
            needed.assertEffect(event, "keeps its history");
            assertFalse(needed.effectsOf(event).contains("save fork CONFLICT"), "that leader has no quorum of its own");
        }
    }

    @Test
    void aLeaderWithWritesStaysUntilItKnowsTheHistoryOfAVoterWithALaterEpoch() {
        NodeHistory leader = NodeHistory.servingLeader("").then("learner 6");
        String introduction = "from 6 FOLLOWERINFO accepted 7 server 2";
        leader.assertEffect(introduction, "to 6: LEADERINFO 2");
        leader.then("vote 2 LOOKING 2 1/20 round 9 epoch 1").assertEffect(introduction, "role LOOKING");
    }

    @Test
    void standaloneWritesAreNotMixedWithOthersOfTheirEpoch() {
        NodeHistory diff = accepted("vote 3 LEADING 3 2/5 round 4 epoch 3", "vote 2 FOLLOWING 3 2/5 round 4 epoch 3")
                .then("from -1 DIFF 2/5");
        diff.assertEffect("from -1 PROPOSAL 1/10", "save fork CONFLICT");
        diff.then("from -1 PROPOSAL 2/1").assertEffect("from -1 PROPOSAL 2/2", "append 2/2");
        inSameEpoch(started("STANDALONE"), -1).assertEffect("from -1 DIFF 1/9", "save fork CONFLICT");
    }

    @Test
    void theLeaderOfTheSameEpochHasTimeToApplyItsCommits() {
        NodeHistory first = inSameEpoch(
                new NodeHistory("server 1 of 1 2 3 log 1/9 committed 1/9 accepted 1 current 1").then("start"), -1);
        assertFalse(first.effectsOf("from -1 TRUNC 1/8").contains("save fork CONFLICT"));
        inSameEpoch(first.then("from -1 TRUNC 1/8", "time 1000"), -2)
                .assertEffect("from -2 TRUNC 1/8", "save fork CONFLICT");
    }

    private static NodeHistory inSameEpoch(NodeHistory looking, int link) {
        return looking.then(
                "vote 3 LEADING 3 1/0 round 9 epoch 1",
                "vote 2 FOLLOWING 3 1/0 round 9 epoch 1",
                "leader " + link,
                "from " + link + " LEADERINFO 1");
    }

    @Test
    void aLeaderThatContinuesTheHistoryClearsTheMarker() {
        accepted("vote 3 LOOKING 3 1/9 round 1 epoch 1")
                .then("from -1 DIFF 1/9", "from -1 NEWLEADER 3", "saved 3 3")
                .assertEffect("from -1 UPTODATE", "save fork NONE");
    }

    @Test
    void aConflictEndsWhenTheOthersAreEmptyButNotWhenTheyAreStalledOrDamaged() {
        NodeHistory waiting = started("CONFLICT").then("vote 2 LOOKING - - round 1 epoch -");
        waiting.assertIgnores(
                "vote 3 LOOKING - 1/5 round 1 epoch 1",
                "vote 3 LOOKING - 0/0 round 1 epoch 1",
                "vote 3 LOOKING 3 2/5 round 1 epoch 2");
        waiting.assertEffect("vote 3 LOOKING - - round 1 epoch -", "vote to 3: LOOKING 1 1/9");
    }

    @Test
    void aCopyCatchesUpWithALeaderOfItsBranch() {
        NodeHistory copy = accepted("vote 3 LOOKING 3 1/12 round 1 epoch 1 branches a:1/6-1/10,b:1/11-1/12");
        copy.assertEffect("from -1 DIFF 1/12", "save branches a:100000006-10000000a b:");
        copy.then("from -1 DIFF 1/12").assertEffect("from -1 PROPOSAL 1/10", "append 1/10");
        copy.assertEffect("from -1 SNAP 1/12", "install snapshot");
        copy.then("from -1 DIFF 1/12", "cut -1").assertEffect("time 500", "save branches a:100000006-100000009");
    }

    @Test
    void aLeaderOfAnotherBranchOrOfAnOlderCopyIsRefused() {
        for (String branches : List.of("c:1/6-1/12", "a:1/6-1/8,b:1/9-1/12")) {
            NodeHistory rival =
                    accepted("vote 3 LOOKING 3 1/12 round 1 epoch 1 branches " + branches, "read 1/6", "read 1/9");
            rival.assertEffect("from -1 DIFF 1/12", "keeps its history");
            rival.assertEffect("from -1 SNAP 1/12", "keeps its history");
        }
    }

    @Test
    void aCopiedConflictEndsAmongOlderAndNewerCopies() {
        NodeHistory waiting = started("CONFLICT").then("vote 2 LOOKING - 1/7 round 1 epoch 1 branches a:1/6-1/7");
        waiting.then("vote 3 LOOKING - 1/12 round 1 epoch 1 branches a:1/6-1/8,b:1/9-1/12")
                .assertIgnores("read 1/9");
        waiting.assertEffect("vote 3 LOOKING - 1/12 round 1 epoch 1 branches a:1/6-1/12", "save fork STANDALONE");
    }

    @Test
    void aRivalThatEndsWithTheSameZxidIsNoCopy() {
        String vote = "vote 3 LOOKING 3 1/9 round 1 epoch 1";
        accepted(vote + " branches a:1/6-1/7,b:1/8-1/9", "read 1/8")
                .assertEffect("from -1 DIFF 1/9", "keeps its history");
        accepted(vote + " branches a:1/6-1/9").assertIgnores("from -1 DIFF 1/9");
        accepted(vote).assertIgnores("from -1 DIFF 1/9");

        NodeHistory waiting = started("CONFLICT").then("vote 2 LOOKING - 1/9 round 1 epoch 1 branches a:1/6-1/9");
        waiting.then("vote 3 LOOKING - 1/9 round 1 epoch 1 branches b:1/6-1/9").assertIgnores("read 1/6");
    }

    @Test
    void aVoteWithAnUnknownRunWaitsForTheStorage() {
        NodeHistory member = new NodeHistory("server 1 of 1 2 3 log 1/7 accepted 1 current 1").then("start", "up 3");
        String vote = "vote 3 LOOKING 3 1/9 round 1 epoch 1 branches %x:1/6-1/9"
                .formatted(Branches.idOf(StandardCharsets.UTF_8.encode("standalone")));
        assertEquals(List.of("read 1/6"), member.effectsOf(vote));
        NodeHistory reading = member.then(vote);
        reading.assertIgnores(vote);
        reading.assertEffect("read 1/6 standalone", "vote to 3: LOOKING 3 1/9 round 1 epoch 1 has-run");
        reading.assertEffect("read 1/6 ensemble", "keeps its history");
        reading.assertEffect("read 1/6", "vote to 3: LOOKING 3 1/9");
    }

    @Test
    void aVoterReportsThatItLacksTheRunOfAnObserver() {
        NodeHistory voter = new NodeHistory("server 1 of 1 2 3 +4 log 1/9 accepted 1 current 1").then("start", "up 4");
        String vote = "vote 4 LOOKING - - round 1 epoch - branches %x:1/6-1/9"
                .formatted(Branches.idOf(StandardCharsets.UTF_8.encode("standalone")));
        assertEquals(List.of("read 1/6"), voter.effectsOf(vote));
        voter.then(vote).assertEffect("read 1/6 ensemble", "vote to 4: LOOKING 1 1/9 round 1 epoch 1 lacks-run");
    }

    private static NodeHistory electedAfterARun(String options, String voteEnd) {
        return new NodeHistory("server 3 of 1 2 3 log 1/9 accepted 1 current 1 branches a:1/6-1/9 forked STANDALONE "
                        + options)
                .then("start", "up 1", "vote 1 LOOKING 3 1/9 round 1 epoch 1 " + voteEnd, "learner 5")
                .then("from 5 FOLLOWERINFO accepted 1 server 1", "saved 2 1");
    }

    @Test
    void aCandidateDoesNotReplaceTheTransactionsOfAVoterThatCannotCompareItsRun() {
        NodeHistory candidate = electedAfterARun("empty AMONG_EMPTY", "");
        for (String last : List.of("1/6", "1/8")) {
            candidate.assertEffect("from 5 ACKEPOCH " + last + " current 1", "save fork CONFLICT");
        }
        candidate.assertEffect("from 5 ACKEPOCH 1/5 current 1", "to 5: DIFF");
        candidate.assertEffect("from 5 ACKEPOCH 1/9 current 1", "to 5: DIFF");
    }

    @Test
    void aCandidateContinuesAnOlderCopyOfItsRun() {
        for (NodeHistory candidate : List.of(
                electedAfterARun("empty AMONG_EMPTY", "has-run"),
                electedAfterARun("empty AMONG_EMPTY", "branches a:1/6-1/7"))) {
            candidate.assertEffect("from 5 ACKEPOCH 1/7 current 1", "to 5: DIFF");
        }
    }

    @Test
    void aCandidateRecordsNoConflictBeforeTheVoterHasComparedItsRun() {
        NodeHistory candidate = electedAfterARun("empty AMONG_EMPTY", "")
                .then("up 2", "vote 2 LOOKING 2 1/7 round 1 epoch 1")
                .then("learner 6", "from 6 FOLLOWERINFO accepted 1 server 2");
        String effects = candidate.effectsOf("from 6 ACKEPOCH 1/7 current 1").toString();
        assertFalse(effects.contains("CONFLICT") || effects.contains("DIFF"), effects);
    }

    @Test
    void zooKeeperGetsASnapshotInPlaceOfItsRivalTransactionsBeforeTheLeaderServes() {
        electedAfterARun("empty ALWAYS", "").assertEffect("from 5 ACKEPOCH 1/7 current 1", "to 5: SNAP");
        electedAfterARun("empty AMONG_EMPTY", "")
                .then("from 5 ACKEPOCH 1/5 current 1", "log-sent 5", "saved 2 2")
                .then("up 2", "vote 2 LOOKING 3 1/9 round 1 epoch 1")
                .then("learner 6", "from 6 FOLLOWERINFO accepted 1 server 2")
                .assertEffect("from 6 ACKEPOCH 1/6 current 1", "to 6: SNAP");
    }

    @Test
    void anUncommittedTransactionUnderAnAdoptedRunIsReplacedByASnapshot() {
        electedAfterARun("empty AMONG_EMPTY", "")
                .then("from 5 ACKEPOCH 1/5 current 1", "log-sent 5", "saved 2 2", "from 5 ACK 2/0")
                .then("learner 6", "from 6 FOLLOWERINFO accepted 1 server 2")
                .assertEffect("from 6 ACKEPOCH 1/6 current 1", "to 6: SNAP of at least 1/7");
    }
}
