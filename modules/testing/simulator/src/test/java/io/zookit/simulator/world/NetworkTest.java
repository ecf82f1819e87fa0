package io.zookit.simulator.world;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NetworkTest {
    private final EventQueue agenda = new EventQueue();
    private final Network network = new Network(agenda, new RandomStream(7), new Network.Latency(10, 500, 9_000), 3);

    /** Records the received messages, and "end" when the connection closes. */
    private static final class RecordingEndpoint implements Endpoint<String> {
        private final List<String> received = new ArrayList<>();

        @Override
        public void received(String message) {
            received.add(message);
        }

        @Override
        public void closed() {
            received.add("end");
        }
    }

    private void letEverythingHappen() {
        while (agenda.step()) {
            // Run until the queue is empty.
        }
    }

    @Test
    void messagesArriveInOrder() {
        SimulatedConnection<String> connection = network.connect(0, 1);
        RecordingEndpoint recorder = new RecordingEndpoint();
        connection.setAcceptorEndpoint(recorder);
        List<String> sent = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            sent.add("m" + i);
            connection.send(true, "m" + i);
        }
        letEverythingHappen();
        assertEquals(sent, recorder.received);
    }

    @Test
    void dataSentBeforeCloseIsDelivered() {
        SimulatedConnection<String> connection = network.connect(0, 1);
        RecordingEndpoint dialer = new RecordingEndpoint();
        RecordingEndpoint acceptor = new RecordingEndpoint();
        connection.setDialerEndpoint(dialer);
        connection.setAcceptorEndpoint(acceptor);
        connection.send(false, "too late");
        connection.send(true, "last words");
        connection.close(true);
        connection.send(true, "nothing");
        letEverythingHappen();
        assertEquals(List.of("last words", "end"), acceptor.received);
        assertEquals(List.of(), dialer.received);
    }

    @Test
    void aBrokenConnectionDropsAnySuffixAndMayGoUndetected() {
        Set<List<String>> outcomes = new HashSet<>();
        for (int seed = 0; seed < 200; seed++) {
            SimulatedConnection<String> connection = network.connect(0, 1);
            RecordingEndpoint recorder = new RecordingEndpoint();
            connection.setAcceptorEndpoint(recorder);
            connection.send(true, "a");
            connection.send(true, "b");
            connection.cut(new RandomStream(seed));
            letEverythingHappen();
            outcomes.add(recorder.received);
        }
        Set<List<String>> expected = Set.of(
                List.of(),
                List.of("a"),
                List.of("a", "b"),
                List.of("end"),
                List.of("a", "end"),
                List.of("a", "b", "end"));
        assertEquals(expected, outcomes);
    }

    @Test
    void senderOnADeadConnectionIsEventuallyNotified() {
        for (int seed = 0; seed < 50; seed++) {
            SimulatedConnection<String> connection = network.connect(0, 1);
            RecordingEndpoint recorder = new RecordingEndpoint();
            connection.setDialerEndpoint(recorder);
            connection.die(false, true, new RandomStream(seed));
            connection.send(true, "is anybody there");
            letEverythingHappen();
            assertEquals(List.of("end"), recorder.received, "seed " + seed);
        }
    }

    @Test
    void blockedMessagesAreDelayed() {
        network.block(0, 1);
        SimulatedConnection<String> connection = network.connect(0, 1);
        RecordingEndpoint recorder = new RecordingEndpoint();
        connection.setAcceptorEndpoint(recorder);
        connection.send(true, "a");
        letEverythingHappen();
        assertTrue(recorder.received.isEmpty());
        network.heal();
        letEverythingHappen();
        assertEquals(List.of("a"), recorder.received);
    }
}
