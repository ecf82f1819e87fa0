package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

/** How a server in an election handles rare votes. */
class ElectionInputTest {
    private static final String SET_ASIDE = "set the data aside";
    private static final String DAMAGED = " empty AMONG_EMPTY unsynced DAMAGED";

    @Test
    void aDamagedOneOfTwoVotersIsRepairedBecauseTheOtherHasEveryCommit() {
        NodeHistory damaged = new NodeHistory("server 1 of 1 2" + DAMAGED).then("start", "up 2");
        String vote = "vote 2 LOOKING 2 1/3 round 1 epoch 1";
        damaged.then("allow-repair").assertEffect(vote, SET_ASIDE);
        assertFalse(damaged.effectsOf(vote).contains(SET_ASIDE), "the repair is not allowed");
    }

    @Test
    void aPendingReconfigurationPreventsThatRepair() {
        List<String> effects = new NodeHistory("server 1 of 1 2 reconfig on" + DAMAGED)
                .then("recovered 1/3 1", "start", "up 2", "allow-repair")
                .effectsOf("vote 2 LOOKING 2 1/3 round 1 epoch 1");
        assertFalse(effects.contains(SET_ASIDE), effects::toString);
    }

    @Test
    void aDamagedServerThatTheOthersTakeForTheirLeaderNeitherLeadsNorRepairs() {
        new NodeHistory("server 1 of 1 2 3 log 1/3 accepted 1 current 1" + DAMAGED)
                .then(
                        "start",
                        "allow-repair",
                        "vote 2 FOLLOWING 1 1/3 round 1 epoch 1",
                        "vote 3 FOLLOWING 1 1/3 round 1 epoch 1")
                .then("learner 5", "from 5 FOLLOWERINFO accepted 1 server 2")
                .assertEffect("look", "LOOKING");
    }

    @Test
    void serversThatReportDifferentEpochsAreNoQuorum() {
        NodeHistory looking =
                new NodeHistory("server 1 of 1 2 3").then("start", "vote 3 LEADING 3 1/3 round 5 epoch 2");
        looking.assertIgnores("vote 2 FOLLOWING 3 1/3 round 5 epoch 1");
        looking.assertEffect("vote 2 FOLLOWING 3 1/3 round 5 epoch 2", "connect leader 3");
    }

    @Test
    void anUnrelatedHistoryOfSessionsIsReportedOnlyIfItIsNotDiscarded() {
        NodeHistory withData =
                new NodeHistory("server 1 of 1 2 3 log 1/9 committed 1/9 origin 5 accepted 1 current 1").then("start");
        String vote = "vote 2 LOOKING 2 1/2 round 1 epoch 1 origin 6 write -";
        withData.assertIgnores(vote);
        withData.then(vote, "time 60000").assertEffect(vote, "keeps its history: server 2 has data from another");
    }
}
