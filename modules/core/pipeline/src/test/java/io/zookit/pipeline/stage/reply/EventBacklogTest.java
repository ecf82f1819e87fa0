package io.zookit.pipeline.stage.reply;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.SilentConnection;
import io.zookit.model.ErrorCode;
import io.zookit.monitoring.Statistics;
import io.zookit.monitoring.metrics.MetricRegistry;
import io.zookit.pipeline.Accounts;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.memory.MemoryAccount;
import io.zookit.pipeline.memory.MemoryLimits;
import io.zookit.spi.MemoryBudget;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.JuteReader;
import io.zookit.wire.Xid;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EventBacklogTest {
    private static final int MEGABYTE = 1 << 20;

    private final MemoryAccount memory = Accounts.of(MEGABYTE, 2 * MEGABYTE);
    private final ReplyStage replies =
            new ReplyStage(new Statistics(new MetricRegistry()), memory, (limit, message) -> {}, false);

    private final class Watcher {
        final SilentConnection transport = new SilentConnection();
        final ClientConnection connection = new ClientConnection(1, transport, replies, List.of(), 0);
        final List<String> expected = new ArrayList<>();

        void event(String path) {
            connection.event(WatchEventType.NODE_DELETED, path, 1);
            expected.add(path);
        }

        void respond(int xid) {
            replies.reply(connection, xid, 1, ErrorCode.OK);
            expected.add("response " + xid);
        }

        void read() {
            transport.take(Long.MAX_VALUE);
            replies.unread().poll(connection);
        }

        List<String> received() {
            return transport.frames().stream()
                    .map(frame -> frame.getInt(0) == Xid.NOTIFICATION
                            ? Objects.requireNonNull(new JuteReader(frame.position(24)).readString())
                            : "response " + frame.getInt(0))
                    .toList();
        }
    }

    private void readAll(List<Watcher> watchers) {
        replies.flush();
        for (int cycles = 0; replies.unread().hasTrackedClients(); cycles++) {
            assertTrue(cycles < 1_000);
            watchers.forEach(Watcher::read);
            replies.flush();
        }
        assertEquals(0, memory.outputBytes());
    }

    @Test
    void eventsTakeMemoryOnceAndStayInOrderWithResponses() {
        List<Watcher> watchers = Stream.generate(Watcher::new).limit(30).toList();
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            String path = "/service/" + i + (i == 5_000 ? "x".repeat(100_000) : "/instance-with-a-long-name");
            for (Watcher watcher : watchers) {
                // Each watcher gets another subset of the events, and some events twice.
                for (int times = random.nextInt(100) == 0 ? 2 : random.nextInt(2); times > 0; times--) {
                    watcher.event(path);
                }
                if (random.nextInt(1_000) == 0) {
                    watcher.respond(i);
                }
            }
        }
        assertTrue(memory.outputBytes() < 3 * MEGABYTE, () -> memory.outputBytes() + " bytes");
        readAll(watchers);
        watchers.forEach(watcher -> assertEquals(watcher.expected, watcher.received()));
    }

    @Test
    void aConnectionClosesAfterItsBacklog() {
        Watcher watcher = new Watcher();
        for (int i = 0; i < 20_000; i++) {
            watcher.event("/" + i);
        }
        watcher.respond(1);
        replies.close(watcher.connection);
        replies.reply(watcher.connection, 2, 1, ErrorCode.OK);
        assertFalse(watcher.transport.isClosed());
        readAll(List.of(watcher));
        assertTrue(watcher.transport.isClosed());
        assertEquals(watcher.expected, watcher.received());
    }

    @Test
    void theWatcherThatIsFurthestBehindIsClosedWhenMemoryIsExhausted() {
        memory.limits(new MemoryLimits(MemoryBudget.of(8 * MEGABYTE), MEGABYTE, 1, MEGABYTE, true));
        Watcher stuck = new Watcher();
        Watcher steady = new Watcher();
        for (int i = 0; i < 10_000; i++) {
            String path = "/" + "x".repeat(1_000) + i;
            stuck.event(path);
            steady.event(path);
            replies.flush();
            steady.read();
            assertTrue(memory.outputHeadroomBytes() >= 0);
        }
        readAll(List.of(steady));
        assertTrue(stuck.transport.isClosed());
        assertEquals(steady.expected, steady.received());
    }
}
