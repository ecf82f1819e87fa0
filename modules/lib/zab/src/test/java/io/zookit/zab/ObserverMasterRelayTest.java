package io.zookit.zab;

import static io.zookit.zab.NodeHistory.dialingFollower;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import io.zookit.wire.QuorumMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The limits of what a follower relays between its observers and a Zookit leader. */
class ObserverMasterRelayTest {
    private static final int NOT_OFFERED = 1003;

    private final NodeHistory ready = dialingFollower("masters on heartbeat 100 link 1000")
            .then("leader -1", "from -1 LEADERINFO 2 supervised", "saved 2 1")
            .then("from -1 DIFF 1/3", "from -1 NEWLEADER 2", "saved 2 2");
    private final NodeHistory serving = ready.then("from -1 SESSIONFENCING 1", "from -1 UPTODATE", "learner 6")
            .then("from 6 OBSERVERINFO accepted 1 server 4", "from 6 ACKEPOCH 1/3 current 1", "from 6 ACK 2/0");

    @Test
    void relaysOnlyTheChannelRequestsThatTheLeaderAccepts() {
        assertEquals(List.of("to -1: RELAYCHANNEL", "to -1: RENEWLEASES"), serving.effectsOf("from 6 RENEWLEASES"));
        assertEquals(
                List.of("close 6: sent an unexpected ChannelRequest"),
                serving.effectsOf(
                        node -> node.received(6, new QuorumMessage.ChannelRequest(NOT_OFFERED, new byte[0]))));
    }

    @Test
    void dropsAnObserverThatConfirmsTooLittle() {
        assertEquals(List.of(), closedAfterCommits(4), "4 transactions and their pings fit the limit of 1000 bytes");
        List<String> closed = closedAfterCommits(5);
        assertEquals(1, closed.size());
        assertTrue(closed.get(0).startsWith("close 6: is too slow"), closed::toString);
    }

    private List<String> closedAfterCommits(int count) {
        List<String> effects = serving.effectsOf(node -> {
            for (int counter = 1; counter <= count; counter++) {
                node.received(-1, new QuorumMessage.Proposal(Zxid.of(2, counter), new byte[150]));
                node.received(-1, new QuorumMessage.Commit(Zxid.of(2, counter)));
            }
        });
        return effects.stream().filter(effect -> effect.startsWith("close")).toList();
    }
}
