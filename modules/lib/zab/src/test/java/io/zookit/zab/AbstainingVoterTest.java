package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When a voter that has lost its data, or cannot trust it, helps the others to elect a leader. */
class AbstainingVoterTest {
    private static final String LOST = " empty AMONG_EMPTY unsynced YES";
    private static final String ABSTAINS = " LOOKING - - round 1 epoch -";
    private static final String NEEDS = " needs-abstainers";

    private final NodeHistory oneOfThree = new NodeHistory("server 1 of 1 2 3" + LOST).then("start", "up 3");
    private final NodeHistory oneOfFive = new NodeHistory("server 1 of 1 2 3 4 5" + LOST)
            .then("start", "up 3", "vote 4" + ABSTAINS, "vote 5" + ABSTAINS);

    @Test
    void helpsNoCandidateThatHasNeitherDataNorAnEpoch() {
        NodeHistory last = oneOfThree.then("vote 2" + ABSTAINS);
        last.assertIgnores("vote 3 LOOKING 3 0/0 round 1 epoch 0");
        last.assertEffect("vote 3 LOOKING 3 0/0 round 1 epoch 1", "vote to 3: LOOKING 3 0/0 round 1 epoch 1");
    }

    @Test
    void helpsTheNewestHistoryAndPrefersDataToALaterEpoch() {
        String vote = "vote 3 LOOKING 3 1/7 round 1 epoch 1";
        oneOfFive.then("vote 2 LOOKING 2 1/9 round 1 epoch 1").assertEffect(vote, "vote to 3: LOOKING 2 1/9");
        oneOfFive.then("vote 2 LOOKING 2 1/5 round 1 epoch 1").assertEffect(vote, "vote to 3: LOOKING 3 1/7");
        oneOfFive.then("vote 2 LOOKING 2 0/0 round 1 epoch 6").assertEffect(vote, "vote to 3: LOOKING 3 1/7");
    }

    @Test
    void helpsNoCandidateThatHasLostItsDataSinceTheVoteWasCast() {
        for (String candidate : List.of("1", "4")) {
            oneOfFive
                    .then("vote 2 LOOKING " + candidate + " 1/9 round 1 epoch 1")
                    .assertEffect("vote 3 LOOKING 3 1/7 round 1 epoch 1", "vote to 3: LOOKING 3 1/7");
        }
    }

    @Test
    void helpsNoCandidateWithAShorterHistoryThanItsOwnPart() {
        NodeHistory last = new NodeHistory("server 1 of 1 2 3 log 1/5 accepted 1 current 1" + LOST)
                .then("start", "up 3", "vote 2" + ABSTAINS);
        assertEquals(List.of("abstains because of 3"), last.effectsOf("vote 3 LOOKING 3 1/4 round 1 epoch 1"));
        last.assertEffect("vote 3 LOOKING 3 1/5 round 1 epoch 1", "vote to 3: LOOKING 3 1/5");
    }

    @Test
    void doesNotHelpWhileItsStorageIsStalled() {
        String vote = "vote 3 LOOKING 3 1/9 round 1 epoch 1";
        NodeHistory savingEpochs = new NodeHistory("server 1 of 1 2 3 log 1/5" + LOST)
                .then("start", "time 2100", "up 3", "vote 2" + ABSTAINS, vote);
        savingEpochs.assertIgnores(vote);
        savingEpochs.then("saved 1 1").assertEffect(vote, "vote to 3: LOOKING 3 1/9");
    }

    @Test
    void helpsAQuorumWithDataOnlyIfTheCandidateRequestsIt() {
        String vote = "vote 3 LOOKING 3 1/9 round 1 epoch 1";
        NodeHistory last = oneOfThree.then("vote 2 LOOKING 3 1/9 round 1 epoch 1");
        last.assertIgnores(vote);
        last.assertEffect(vote + NEEDS, "vote to 3: LOOKING 3 1/9");
        oneOfThree.then("vote 2 LOOKING 3 1/9 round 1 epoch 1" + NEEDS).assertIgnores(vote);
    }

    @Test
    void setsDamagedDataAsideIfTheCandidateRequestsItsVote() {
        String vote = "vote 3 LOOKING 3 1/9 round 1 epoch 1";
        NodeHistory last = new NodeHistory("server 1 of 1 2 3 empty AMONG_EMPTY unsynced DAMAGED")
                .then("start", "up 3", "allow-repair", "vote 2 LOOKING 3 1/9 round 1 epoch 1");
        last.assertIgnores(vote);
        assertEquals(List.of("set the data aside", "connect election 2"), last.effectsOf(vote + NEEDS));
    }

    @Test
    void aCandidateRequestsTheVotesOnlyIfTheAbstainersAreNoQuorum() {
        NodeHistory candidate = candidate("1 2 3", "1 2 3 4 5")
                .then("vote 4 LOOKING 1 1/6 round 1 epoch 1", "vote 5 LOOKING 1 1/6 round 1 epoch 1")
                .then("vote 2" + ABSTAINS);
        assertFalse(requestsAbstainers(candidate.then("vote 3" + ABSTAINS)), "2 and 3 may have committed more");
        assertTrue(requestsAbstainers(
                candidate("1 2 3", "1 2").then("vote 3 LOOKING 1 1/6 round 1 epoch 1", "vote 2" + ABSTAINS)));
    }

    @Test
    void anObserverThatLacksItsPromotionCountsNeitherAsAnAbstainerNorAsAVoter() {
        NodeHistory candidate = candidate("1 2 3 +4", "1 2 4").then("vote 4" + ABSTAINS);
        assertFalse(
                requestsAbstainers(
                        candidate.then("vote 2 LOOKING 2 1/4 round 1 epoch 1", "vote 3 LOOKING 3 1/4 round 1 epoch 1")),
                "no voter abstains");

        NodeHistory lacksTwo = candidate.then("vote 2" + ABSTAINS, "vote 3 LOOKING 1 1/6 round 1 epoch 1");
        assertTrue(requestsAbstainers(lacksTwo), "2 and 4 cannot have committed more");
        assertTrue(requestsAbstainers(lacksTwo.then("vote 4 LOOKING 1 1/6 round 1 epoch 1")), "4 still observes");
        assertFalse(requestsAbstainers(lacksTwo.then("vote 4 LOOKING 4 1/5 round 1 epoch 1")), "4 is a voter now");
    }

    /** Returns server 1, which has the newest history, with a pending reconfiguration. */
    private static NodeHistory candidate(String active, String proposed) {
        return new NodeHistory("server 1 of " + active + " log 1/6 accepted 1 current 1 version 1/0 reconfig on")
                .then("recovered 1/5 " + proposed, "start");
    }

    private static boolean requestsAbstainers(NodeHistory candidate) {
        String vote = candidate.effectsOf("up 2").get(0);
        assertTrue(vote.startsWith("vote to 2: LOOKING 1 1/6"), vote);
        return vote.endsWith(NEEDS);
    }
}
