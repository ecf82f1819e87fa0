package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.spi.PeerSockets;
import io.zookit.tls.ConnectionFailures;
import io.zookit.wire.ServerLine;
import io.zookit.zab.membership.MembershipStatus;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A member with two addresses, and one permitted attempt to bind each. */
@Timeout(60)
class PortListenersTest {
    private final Set<String> failingOnce = ConcurrentHashMap.newKeySet();
    private final CountDownLatch bound = new CountDownLatch(2);
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final PeerThreads threads = new PeerThreads(role -> Thread::new);
    private final EnsembleSettings settings = EnsembleSettings.of(new ServerSurroundings(
            Path.of("unused"),
            Map.of("members", "server.1=192.0.2.1:1:2|192.0.2.2:1:2", "serverId", "1", "electionPortBindRetry", "1")));
    private final PortListeners listeners = new PortListeners(
            settings,
            new PeerAddresses(settings, () -> new MembershipStatus(settings.membership(), null, new TreeSet<>())),
            new LoopbackSockets(),
            Optional.empty(),
            threads,
            new ConnectionFailures(System::nanoTime));

    /** Binds a free loopback port in place of each address. */
    private final class LoopbackSockets implements PeerSockets {
        @Override
        public ServerSocket listen(InetSocketAddress address) throws IOException {
            if (failingOnce.remove(address.getHostString())) {
                throw new BindException("Cannot assign requested address");
            }
            bound.countDown();
            return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        }

        @Override
        public Socket dial(InetSocketAddress address, int timeoutMillis) {
            throw new AssertionError("a listener does not connect");
        }
    }

    private void listen(String... unavailable) {
        failingOnce.addAll(Set.of(unavailable));
        listeners.listen("election", ServerLine.Address::electionPort, Sockets::close, failure::complete);
    }

    @AfterEach
    void close() {
        listeners.close();
        threads.join();
    }

    @Test
    void oneUnavailableAddressIsNoFailureAndIsBoundLater() throws InterruptedException {
        listen("192.0.2.1");
        bound.await();
        assertFalse(failure.isDone());
    }

    @Test
    void portThatCannotBeBoundOnAnyAddressIsAFailure() {
        listen("192.0.2.1", "192.0.2.2");
        assertTrue(failure.join().contains("cannot be opened"), failure::join);
    }
}
