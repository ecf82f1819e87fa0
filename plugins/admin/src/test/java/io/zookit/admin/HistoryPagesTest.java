package io.zookit.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.spi.metrics.CallerAccess;
import io.zookit.spi.metrics.CallerAccess.Privilege;
import io.zookit.spi.metrics.Clearance;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.HistoryAccess;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.PageRequest;
import io.zookit.spi.metrics.StateAccess;
import io.zookit.spi.metrics.StoredSnapshot;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.storage.SnapshotSink;
import io.zookit.spi.transport.PeerFacts;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class HistoryPagesTest {
    private int accesses;

    /** A server without the module history. */
    private final class Server implements WatchedServer, StateAccess {
        @Override
        public Optional<HistoryAccess> history() {
            accesses++;
            return Optional.empty();
        }

        @Override
        public Clearance clearance(PeerFacts client, String scheme, byte[] credentials) {
            throw new UnsupportedOperationException();
        }

        /** The scheme names the only privilege that a local caller has. */
        @Override
        public Optional<CallerAccess> authenticate(PeerFacts client, String scheme, byte[] credentials) {
            boolean isLocal = client.remoteAddress().getAddress().isLoopbackAddress();
            return scheme.equals("unknown")
                    ? Optional.empty()
                    : Optional.of(new FixedCaller(isLocal ? Set.of(Privilege.valueOf(scheme)) : Set.of(), this));
        }

        @Override
        public Optional<StateAccess> state() {
            return Optional.of(this);
        }

        @Override
        public StoredSnapshot takeSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public long restore(Consumer<SnapshotSink> content) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<Metric> metrics() {
            return List.of();
        }

        @Override
        public Health life() {
            return new Health(true, "running");
        }

        @Override
        public Health readiness() {
            return life();
        }

        @Override
        public List<Command> commands() {
            return List.of();
        }

        @Override
        public CommandAnswer run(String command, Map<String, String> parameters) {
            return CommandAnswer.failed("unknown");
        }
    }

    private int status(boolean enabled, String scheme) {
        return status(new HistoryPages(enabled, false), Map.of("authorization", scheme));
    }

    private int status(HistoryPages pages, Map<String, String> headers) {
        pages.serve(new Server());
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        return pages.answer(new PageRequest(
                        "GET",
                        "/history/range",
                        Map.of(),
                        headers,
                        new PeerFacts(address, address, List.of()),
                        false,
                        InputStream.nullInputStream()))
                .status();
    }

    @Test
    void behindAProxyTheForwardedAddressIsChecked() {
        Map<String, String> remote = Map.of("authorization", "HISTORY", "x-forwarded-for", "192.0.2.7");
        assertEquals(403, status(new HistoryPages(true, true), remote));
        assertEquals(
                401,
                status(new HistoryPages(true, true), Map.of("authorization", "HISTORY", "x-forwarded-for", "unknown")));
        assertEquals(0, accesses);
        status(new HistoryPages(true, false), remote);
        assertEquals(1, accesses);
    }

    @Test
    void theHistoryIsReachedOnlyByTheSuperuser() {
        assertEquals(401, status(true, "unknown"));
        assertEquals(403, status(true, "SNAPSHOT"));
        assertEquals(503, status(false, "HISTORY"));
        assertEquals(0, accesses);
        assertEquals(503, status(true, "HISTORY"));
        assertEquals(1, accesses);
    }
}
