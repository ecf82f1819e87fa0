package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Servers 2 and 3 have started empty and formed an ensemble. Server 1 has the data, and starts later. */
class EmptyLeaderTest {
    private static NodeHistory leader(String options) {
        return new NodeHistory("server 3 of 1 2 3 empty AMONG_EMPTY " + options)
                .then("start", "up 2", "vote 2 LOOKING 3 0/0 round 1 epoch 0", "learner 5")
                .then("from 5 FOLLOWERINFO accepted 0 server 2", "saved 1 0", "from 5 ACKEPOCH 0/0 current 0")
                .then("saved 1 1", "from 5 ACK 1/0");
    }

    @Test
    void theEpochStaysBelowThatOfAZooKeeperMember() {
        NodeHistory leader = leader("").then("up 1", "learner 6");
        String vote = "vote 1 LOOKING 1 2/6 round 1 epoch 2";
        String introduction = "from 6 FOLLOWERINFO accepted 2 server 1";
        assertEquals(List.of("vote to 1: LEADING 3 0/0 round 1 epoch 1"), leader.effectsOf(vote));
        assertEquals(List.of("to 6: LEADERINFO 1"), leader.effectsOf(introduction));
        assertEquals(List.of("to 6: LEADERINFO 1"), leader.then(vote).effectsOf(introduction));
        leader.assertEffect(vote + " origin 5", "role LOOKING");
    }

    @Test
    void theLeaderFindsASurvivorThatNoLongerListsIt() {
        NodeHistory leader = leader("reconfig on");
        leader.assertEffect("time 1000", "connect election 1");
        String vote = "vote 1 LEADING 1 7/1 round 1 epoch 8 members ";
        leader.assertEffect(vote + "7/1 1", "role LOOKING");
        leader.assertIgnores(vote + "0/0 1", vote + "7/1 1 2 3");
        leader("").assertIgnores(vote + "7/1 1");
    }
}
