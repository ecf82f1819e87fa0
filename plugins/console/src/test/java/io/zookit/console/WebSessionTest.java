package io.zookit.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A visitor whose server disconnects every client at its first request. */
class WebSessionTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress("127.0.0.1", 1);
    private static final PeerFacts CLIENT = new PeerFacts(ADDRESS, ADDRESS, List.of());

    private final SessionCache kept = new SessionCache(Optional::empty);
    private final Traversals searches = kept.searches();
    private int connections;

    private final class LettingGo implements WatchedServer {
        @Override
        public Connection connect(PeerFacts peer, ByteReceiver answers) {
            connections++;
            return new Connection() {
                @Override
                public PeerFacts peer() {
                    return peer;
                }

                @Override
                public void send(ByteBuffer bytes) {
                    answers.closed();
                }

                @Override
                public long pendingBytes() {
                    return 0;
                }

                @Override
                public void resumeReading() {}

                @Override
                public void close() {}
            };
        }

        @Override
        public List<Metric> metrics() {
            return List.of();
        }

        @Override
        public Health life() {
            return new Health(true, "testing");
        }

        @Override
        public Health readiness() {
            return new Health(true, "testing");
        }

        @Override
        public List<Command> commands() {
            return List.of();
        }

        @Override
        public CommandAnswer run(String command, Map<String, String> parameters) {
            return CommandAnswer.failed("testing");
        }
    }

    private WebSession visitor() {
        return new WebSession(new LettingGo(), CLIENT, null, false, false, kept);
    }

    /** Counts its steps. */
    private static final class Steps implements Traversal {
        private int steps;

        @Override
        public Map<String, Object> next() {
            return Map.of("step", ++steps);
        }

        @Override
        public long heldBytes() {
            return 0;
        }
    }

    private int begin(WebSession visitor) {
        return (int) searches.begin(visitor, new Steps()).get("id");
    }

    @Test
    void aSearchOutlivesTheSessionThatItBeganIn() {
        WebSession visitor = visitor();
        int id = begin(visitor);
        assertThrows(ServerBusyException.class, () -> visitor.znodes().value("/"));
        assertEquals(2, searches.resume(visitor, id).get("step"));
        assertThrows(ServerBusyException.class, () -> visitor.znodes().value("/"));
        assertEquals(2, connections);
    }

    @Test
    void searchEndsOnLogoutOrWhenAnotherStarts() {
        WebSession visitor = visitor();
        int first = begin(visitor);
        int second = begin(visitor);
        assertThrows(RefusedException.class, () -> searches.resume(visitor, first));
        visitor.close();
        assertThrows(RefusedException.class, () -> searches.resume(visitor, second));
        assertThrows(RefusedException.class, () -> begin(visitor));
    }

    @Test
    void theLeastRecentlyUsedSearchIsEvicted() {
        WebSession first = visitor();
        WebSession second = visitor();
        int used = begin(first);
        int idle = begin(second);
        for (int other = 2; other < Traversals.TRAVERSALS_MAX; other++) {
            begin(visitor());
        }
        assertEquals(2, searches.resume(first, used).get("step"));
        begin(visitor());
        assertEquals(3, searches.resume(first, used).get("step"));
        assertThrows(RefusedException.class, () -> searches.resume(second, idle));
    }

    /** Continuing it would produce a file with missing znodes. */
    @Test
    void anExportThatFailsCannotBeContinued() {
        WebSession visitor = visitor();
        assertThrows(
                ServerBusyException.class,
                () -> kept.exports().begin(visitor, new SubtreeExport(visitor.znodes(), "/")));
        assertThrows(RefusedException.class, () -> kept.exports().resume(visitor, 1));
    }
}
