package io.zookit.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.ManualClock;
import io.zookit.fixtures.SilentConnection;
import io.zookit.monitoring.fourletter.FourLetterCommand;
import io.zookit.monitoring.fourletter.RuntimeFacts;
import io.zookit.monitoring.fourletter.ServerFacts;
import io.zookit.spi.transport.Connection;
import java.lang.reflect.Proxy;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client that reads the long response to a four-letter command slowly, or not at all. */
class FourLetterCommandRunnerTest {
    private static final int PIECES = 20;
    private static final int MINUTE_MILLIS = 60_000;

    private final ManualClock clock = new ManualClock(0);
    private final ServerFacts facts = (ServerFacts) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ServerFacts.class}, (proxy, method, arguments) -> false);
    private final FourLetterCommandRunner commandRunner = new FourLetterCommandRunner(
            facts, RuntimeInfo.UNKNOWN, consumer -> consumer.accept(null), () -> {}, clock, Thread::new);
    private final SilentConnection reader = new SilentConnection();
    private final CommandClient connection = new CommandClient() {
        @Override
        public Connection transport() {
            return reader;
        }

        @Override
        public boolean isClosed() {
            return reader.isClosed();
        }
    };

    @AfterEach
    void stop() {
        commandRunner.close();
    }

    /** Every part of the response exceeds the limit on unread output. */
    private void sendCommand() {
        commandRunner.submit(connection, new FourLetterCommand() {
            @Override
            public String name() {
                return "long";
            }

            @Override
            public boolean needsLeader() {
                return false;
            }

            @Override
            public Stream<String> respond(ServerFacts facts, RuntimeFacts runtime) {
                return IntStream.range(0, PIECES).mapToObj(i -> "x".repeat(300 << 10));
            }
        });
    }

    @Test
    void responseContinuesWhileTheReaderMakesProgress() {
        sendCommand();
        while (!reader.isClosed()) {
            assertTrue(commandRunner.isResponding(connection));
            clock.forward(MINUTE_MILLIS - 1);
            reader.take(100 << 10);
            commandRunner.continueResponses();
        }
        assertEquals(PIECES * (300L << 10), reader.sentBytes());
        assertEquals(0, reader.pendingBytes(), "the connection is closed when all has left");
        assertFalse(commandRunner.isResponding(connection));
    }

    /** The process may have reached its container's thread limit. */
    @Test
    void withoutAThreadTheConnectionIsClosed() {
        FourLetterCommandRunner limited = new FourLetterCommandRunner(
                facts, RuntimeInfo.UNKNOWN, consumer -> consumer.accept(null), () -> {}, clock, work -> {
                    throw new OutOfMemoryError("unable to create native thread (simulated)");
                });
        limited.submit(connection, new FourLetterCommand() {
            @Override
            public String name() {
                return "mntr";
            }

            @Override
            public boolean needsRuntimeFacts() {
                return true;
            }

            @Override
            public Stream<String> respond(ServerFacts facts, RuntimeFacts runtime) {
                return Stream.of();
            }
        });
        limited.close();
        assertTrue(reader.isClosed());
    }

    @Test
    void stalledReaderIsDisconnected() {
        sendCommand();
        clock.forward(MINUTE_MILLIS);
        commandRunner.continueResponses();
        assertFalse(reader.isClosed());
        clock.forward(1);
        commandRunner.continueResponses();
        assertTrue(reader.isClosed());
        assertTrue(reader.pendingBytes() > 0, "so the transport resets it");
    }
}
