package io.zookit.zab;

import static io.zookit.zab.NodeHistory.acceptedFollower;
import static io.zookit.zab.NodeHistory.servingFollower;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;

/** How a follower that serves observers handles their invalid or late messages. */
class ObserverMasterInputTest {
    private static final String HELLO = "from 6 OBSERVERINFO accepted 1 server 4";
    private static final String ACKEPOCH = "from 6 ACKEPOCH 1/3 current 1";

    private final NodeHistory connected = servingFollower("masters on").then("learner 6");
    private final NodeHistory introduced = connected.then(HELLO);
    private final NodeHistory serving = introduced.then(ACKEPOCH, "from 6 ACK 2/0");

    @Test
    void refusesAnOldProtocol() {
        connected.assertEffect(HELLO + " protocol ffff", "close 6");
        connected.assertEffect(HELLO + " protocol 10000", "to 6: LEADERINFO 2");
    }

    @Test
    void dropsAnObserverThatBreaksTheOrderOfTheHandshake() {
        acceptedFollower("masters on").then("learner 6", HELLO).assertEffect(ACKEPOCH, "close 6: sent AckEpoch before");
        introduced.assertEffect("from 6 ACK 2/0", "close 6: sent Ack before");
        introduced.then(ACKEPOCH).assertEffect(ACKEPOCH, "close 6: sent AckEpoch before");
        introduced.then(ACKEPOCH).assertEffect("from 6 ACK 2/1", "close 6: sent Ack before");
    }

    @Test
    void dropsAnObserverThatSendsWhatItMayNot() {
        for (String message : List.of("PONG 2/0", "RENEWLEASES", "UPTODATE")) {
            serving.assertEffect("from 6 " + message, "close 6: sent an unexpected");
        }
    }

    @Test
    void ignoresUnknownMessagesAndClosedLinks() {
        serving.assertIgnores("from 6 UNKNOWN", "from 99 REQUEST 1", "bytes 99");
    }

    @Test
    void anObserverThatIsAheadWaitsOnlyWithinTheCurrentEpoch() {
        introduced.assertIgnores("from 6 ACKEPOCH 2/1 current 2");
        introduced.assertEffect("from 6 ACKEPOCH 1/4 current 1", "to 6: TRUNC 1/3");
        introduced.assertEffect("from 6 ACKEPOCH 2/0 current 2", "to 6: SNAP");
    }

    @Test
    void partOfAMessageExtendsTheTimeoutOfASynchronizedObserverOnly() {
        String[] leaderIsAlive = {"time 900", "bytes -1"};
        String timeout = "close 6: did not respond in time";
        serving.then(leaderIsAlive).assertEffect("time 200", timeout);
        assertFalse(serving.then(leaderIsAlive)
                .then("bytes 6")
                .effectsOf("time 200")
                .contains(timeout));
        introduced.then(leaderIsAlive).then(leaderIsAlive).then("bytes 6").assertEffect("time 300", timeout);
    }

    @Test
    void returnsRevalidationsOfOneSessionInTheOrderOfTheRequests() {
        NodeHistory asked = serving.then("from 6 REVALIDATE 7", "revalidate 7");
        String response = "from -1 REVALIDATED 7";
        assertEquals(List.of("to 6: REVALIDATED"), asked.effectsOf(response));
        assertEquals(List.of("revalidated 7 true"), asked.then(response).effectsOf(response));
        assertEquals(List.of("revalidated 7 true"), serving.effectsOf(response));
    }

    @Test
    void informsOfARepeatedCommitOnce() {
        NodeHistory proposed = serving.then("from -1 PROPOSAL 2/1");
        proposed.assertEffect("from -1 COMMIT 2/1", "to 6: INFORM 2/1");
        proposed.then("from -1 COMMIT 2/1").assertIgnores("from -1 COMMIT 2/1");
    }
}
