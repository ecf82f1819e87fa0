package io.zookit.zab;

import static io.zookit.zab.NodeHistory.servingFollower;

import org.junit.jupiter.api.Test;

/** Which votes get a response although they are not counted. */
class VoteResponseTest {
    private static final String WITH_DATA = " log 1/3 committed 1/3 origin 5 accepted 1 current 1";

    @Test
    void onlyAVoterRespondsToAnUnrelatedHistoryAndOnlyIfItsOwnerIsLooking() {
        String looks = "vote 1 LOOKING 1 1/9 round 1 epoch 1 origin 6";
        NodeHistory follower = servingFollower(WITH_DATA);
        follower.assertEffect(looks, "vote to 1: FOLLOWING 3");
        follower.assertIgnores("vote 1 LEADING 1 1/9 round 1 epoch 1 origin 6");

        NodeHistory observer = new NodeHistory("server 4 of 1 2 3 +4" + WITH_DATA)
                .then("start", "vote 3 LEADING 3 1/3 round 1 epoch 2", "vote 2 FOLLOWING 3 1/3 round 1 epoch 2");
        observer.assertEffect("look", "OBSERVING");
        observer.assertIgnores(looks);
    }

    @Test
    void aNonVoterSendsItsMembershipOnlyToAVoterThatReportsAnOlderOne() {
        NodeHistory removed = new NodeHistory("server 4 of 2 5 version 1/2 reconfig on" + WITH_DATA).then("start");
        String vote = "vote 2 LOOKING - 1/1 round 1 epoch 1";
        removed.assertEffect(vote + " members 1/0 4", "vote to 2: LOOKING - 1/3 round 1 epoch 1 members [2, 5]");
        removed.assertIgnores(vote + " members 1/2 2 5", vote + " format 1");
    }

    @Test
    void remembersTheNotificationsOf256NonVoters() {
        NodeHistory responder = new NodeHistory("server 1 of 1 2 3").then("start");
        for (int id = 100; id < 100 + 256; id++) {
            responder = responder.then(inquiry(id));
        }
        responder.assertIgnores(inquiry(100));

        NodeHistory overflowed = responder.then(inquiry(99));
        overflowed.assertEffect(inquiry(100), "vote to 100: LOOKING 1");
        overflowed.assertIgnores(inquiry(101));
    }

    private static String inquiry(int serverId) {
        return "vote " + serverId + " LOOKING - - round 1 epoch - format 1";
    }
}
