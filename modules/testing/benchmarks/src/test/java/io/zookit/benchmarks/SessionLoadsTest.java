package io.zookit.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.benchmarks.ScriptedServer.Script;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionLoadsTest {
    private static final int ERROR_OFFSET = 16;
    private static final int WATCHERS = 7;

    @Test
    void aStormEndsEachSessionItBegan() throws Exception {
        ScriptedServer server = new ScriptedServer(Script.HONEST);
        LoadResult result;
        try (server) {
            result = SessionStorm.run(new Target(server), Duration.ofMillis(20), Duration.ofMillis(100));
        }
        assertTrue(result.operations() > 0);
        assertTrue(result.p50Micros() > 0);
        assertTrue(server.sessionsClosed() >= result.operations() + SessionStorm.CONNECTIONS);
        assertEquals(server.sessionsOpened(), server.sessionsClosed());
    }

    @Test
    void aSessionWhoseEndFailsEndsTheStorm() throws Exception {
        try (ScriptedServer server = new ScriptedServer((number, reply) -> withError(reply))) {
            ProtocolException failure = assertThrows(
                    ProtocolException.class,
                    () -> SessionStorm.run(new Target(server), Duration.ZERO, Duration.ofMillis(100)));
            assertTrue(failure.getMessage().contains("error -4"), failure::getMessage);
        }
    }

    @Test
    void eachWatcherReceivesEachChange() throws Exception {
        ScriptedServer server = new ScriptedServer(Script.HONEST);
        LoadResult result;
        try (server) {
            result = WatchFanOut.run(new Target(server), WATCHERS, Duration.ofMillis(20), Duration.ofMillis(100));
        }
        assertTrue(result.operations() > 0);
        assertEquals(0, result.operations() % WATCHERS);
        assertTrue(server.sets() > result.operations() / WATCHERS, "changes of the warm-up come before");
        assertTrue(result.p50Micros() > 0);
        assertEquals(WATCHERS + 1, server.sessionsClosed());
    }

    @Test
    void aWatcherThatCannotReadEndsTheRun() throws Exception {
        Script script = (number, reply) -> number == 5 ? withError(reply) : reply;
        try (ScriptedServer server = new ScriptedServer(script)) {
            assertThrows(
                    ProtocolException.class,
                    () -> WatchFanOut.run(new Target(server), WATCHERS, Duration.ZERO, Duration.ofMinutes(1)));
        }
    }

    @Test
    void serialNewSessionsAreAllClosed() throws Exception {
        ScriptedServer server = new ScriptedServer(Script.HONEST);
        LoadResult result;
        try (server) {
            result = serial(server).newSessions(server.address());
        }
        assertEquals(1, result.operations());
        assertEquals(2, server.sessionsOpened(), "one belongs to the lead-in");
        assertEquals(2, server.sessionsClosed());
    }

    @Test
    void aResumedSessionAlternatesBetweenTheServersAndIsClosedOnce() throws Exception {
        ScriptedServer first = new ScriptedServer(Script.HONEST);
        ScriptedServer second = new ScriptedServer(Script.HONEST);
        try (first;
                second) {
            serial(first).resumedSession(List.of(first.address(), second.address()));
        }
        assertEquals(List.of(2, 2), List.of(first.sessionsOpened(), second.sessionsOpened()));
        assertEquals(1, first.sessionsClosed() + second.sessionsClosed());
    }

    @Test
    void aFailedReadAfterASyncEndsTheRun() throws Exception {
        try (ScriptedServer server = new ScriptedServer((number, reply) -> number == 4 ? withError(reply) : reply)) {
            assertThrows(RequestRefusedException.class, () -> serial(server).syncAndRead(server.address()));
        }
    }

    /** Returns a load with one operation in the lead-in, and one in the window. */
    private static SerialLoad serial(ScriptedServer server) {
        return new SerialLoad(new Target(server), Duration.ZERO, Duration.ZERO);
    }

    private static byte[] withError(byte[] reply) {
        return ByteBuffer.wrap(reply).putInt(ERROR_OFFSET, -4).array();
    }

    /** The server of the test, within this process. */
    private record Target(ScriptedServer server) implements LoadTarget {
        @Override
        public String name() {
            return "scripted";
        }

        @Override
        public List<InetSocketAddress> addresses() {
            return List.of(server.address());
        }

        @Override
        public List<Long> processes() {
            return List.of(ProcessHandle.current().pid());
        }

        @Override
        public LoadResult under(Load load) throws IOException {
            return load.run();
        }

        @Override
        public void close() {
            throw new UnsupportedOperationException("the test closes it");
        }
    }
}
