package io.zookit.zab;

import static io.zookit.zab.NodeHistory.acceptedFollower;
import static io.zookit.zab.NodeHistory.servingFollower;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When a learner discards a history that contains only sessions. */
class EmptyHistoryRuleTest {
    private static final String SESSIONS = "committed 1/2 origin 5 write - empty AMONG_EMPTY";
    private static final String DISCARD = "discard the history";

    @Test
    void aRunningEnsembleYieldsToAnUnrelatedLeaderOnlyIfThatHasWrites() {
        NodeHistory serving = servingFollower(SESSIONS);
        String vote = "vote 1 LEADING 1 1/9 round 1 epoch 1 origin 6 write ";
        serving.assertIgnores(vote + "-");
        serving.assertEffect(vote + "1/5", DISCARD);
    }

    @Test
    void aVoteThatArrivesDuringATruncationTakesEffectAtTheSynchronization() {
        afterAVoteDuringATruncation("origin 0").assertEffect("from -2 DIFF 1/9", DISCARD);
        afterAVoteDuringATruncation("origin 5").assertIgnores("from -2 DIFF 1/9");
    }

    @Test
    void ofTwoStandaloneHistoriesWithoutWritesExactlyOneIsDiscarded() {
        for (String emptyVote : List.of("AMONG_EMPTY", "ALWAYS", "NEVER")) {
            NodeHistory tried = triedStandalone("write - empty " + emptyVote);
            tried.assertEffect("vote 1 LOOKING 1 0/2 round 1 epoch 0 origin 6 write -", DISCARD);
            tried.assertIgnores("vote 1 LOOKING 1 0/2 round 1 epoch 0 origin 4 write -");
            tried.assertEffect("vote 1 LOOKING 1 1/2 round 1 epoch 1 origin 4 write -", DISCARD);
        }
        triedStandalone("write 0/2").assertIgnores("vote 1 LOOKING 1 0/2 round 1 epoch 0 origin 6 write -");
    }

    @Test
    void aReplacementThatWasTriedStandaloneDoesNotElectAMemberThatMayLag() {
        for (String emptyVote : List.of("AMONG_EMPTY", "NEVER")) {
            triedStandalone("write - empty " + emptyVote)
                    .then("vote 1 LOOKING 1 1/9 round 2 epoch 1 origin 4 write 1/5 committed", "truncated 0/0")
                    .assertEffect("reloaded", "vote to 1: LOOKING - -");
        }
    }

    private static NodeHistory triedStandalone(String options) {
        return new NodeHistory("server 2 of 1 2 3 log 0/2 committed - origin 5 " + options).then("start", "up 1");
    }

    private static NodeHistory afterAVoteDuringATruncation(String origin) {
        return acceptedFollower(SESSIONS)
                .then("from -1 TRUNC 1/2", "cut -1")
                .then("vote 3 LOOKING 3 1/9 round 2 epoch 2 " + origin + " write 1/5 committed")
                .then("truncated 1/2", "reloaded", "time 60", "leader -2", "from -2 LEADERINFO 3", "saved 3 1");
    }
}
