package io.zookit.zab;

import static io.zookit.zab.NodeHistory.electedLeader;
import static io.zookit.zab.NodeHistory.servingLeader;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** When a serving leader steps down in favor of another voter, and whom it notifies. */
class LeaderSuccessionTest {
    /** The transcript notation puts server {@code 03} on another host than server {@code 3}. */
    @Test
    void aLeaderStaysOnlyIfItRemainsAVoterAtTheSameAddress() {
        assertDesignates("1 2 3", 3);
        assertDesignates("1 2 03", 1);
        assertDesignates("1 2 +3", 1);
    }

    @Test
    void anApacheObserverIsNotSentTheSuccessor() {
        NodeHistory transferring = electedLeader("heartbeat 500")
                .then("from 5 FOLLOWERINFO accepted 1 server 1 protocol 20010000", "saved 2 1")
                .then("from 5 ACKEPOCH 1/20 current 1", "saved 2 2", "from 5 ACK 2/0")
                .then("learner 6", "from 6 OBSERVERINFO accepted 1 server 4")
                .then("from 6 ACKEPOCH 1/20 current 1", "from 6 ACK 2/0", "transfer 1");
        assertEquals(
                List.of("to 5: LEADERTRANSFER", "transfer STEPPED_DOWN"),
                transferring.effectsOf("from 5 PONG 2/0").subList(0, 2));
    }

    @Test
    void aFollowerThatIsStillSynchronizingDoesNotReplaceALeaderWithASlowDisk() {
        NodeHistory outrun =
                withBothFollowers("memory 16").then("propose 2/1", "propose 2/2", "from 5 ACK 2/2", "from 6 ACK 2/2");
        outrun.assertEffect("time 100", "role LOOKING");

        NodeHistory rejoining = outrun.then(
                "cut 6", "learner 7", "from 7 FOLLOWERINFO accepted 2 server 2", "from 7 ACKEPOCH 2/2 current -1");
        assertEquals(List.of("to 5: PING 2/2"), rejoining.effectsOf("time 100"));
        rejoining.then("time 100", "from 7 ACK 2/0").assertEffect("time 10", "role LOOKING");
    }

    private static void assertDesignates(String members, int leader) {
        NodeHistory acknowledged = withBothFollowers("").then("reconfigure 2/1 " + members, "from 5 ACK 2/1");
        acknowledged.assertEffect("from 6 ACK 2/1", "to 5: COMMITANDACTIVATE 2/1 leader " + leader);
        acknowledged.then("from 6 ACK 2/1").assertEffect("look", leader == 3 ? "LEADING" : "LOOKING");
    }

    private static NodeHistory withBothFollowers(String options) {
        return servingLeader(options)
                .then("learner 6", "from 6 FOLLOWERINFO accepted 1 server 2")
                .then("from 6 ACKEPOCH 1/20 current 1", "from 6 ACK 2/0");
    }
}
