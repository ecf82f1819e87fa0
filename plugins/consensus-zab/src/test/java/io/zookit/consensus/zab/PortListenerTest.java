package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.ports.Ports;
import io.zookit.spi.PeerSockets;
import io.zookit.tls.ConnectionFailures;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Listening for other servers. */
@Timeout(60)
@Tag("slow")
class PortListenerTest {
    private final CompletableFuture<String> failure = new CompletableFuture<>();
    private final AtomicInteger accepted = new AtomicInteger();

    private PortListener listener(InetSocketAddress address, int triesMax) {
        return listener(() -> address, triesMax);
    }

    private PortListener listener(Supplier<InetSocketAddress> address, int triesMax) {
        return listener(PeerSockets.plain(), address, triesMax, socket -> {
            accepted.incrementAndGet();
            Sockets.close(socket);
        });
    }

    private PortListener listener(
            PeerSockets sockets, Supplier<InetSocketAddress> address, int triesMax, Consumer<Socket> consumer) {
        return new PortListener(
                "election",
                Optional.empty(),
                sockets,
                address,
                triesMax,
                consumer,
                failure::complete,
                new ConnectionFailures(System::nanoTime));
    }

    @Test
    void aPortThatStaysInUseFailsAfterTheLastAttempt() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            listener((InetSocketAddress) taken.getLocalSocketAddress(), 2).run();
            assertTrue(failure.join().contains(String.valueOf(taken.getLocalPort())), failure::join);
        }
    }

    @Test
    void aPortThatBecomesFreeIsBound() throws Exception {
        PortListener listener;
        Thread thread;
        InetSocketAddress address;
        try (ServerSocket taken = new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress())) {
            address = (InetSocketAddress) taken.getLocalSocketAddress();
            listener = listener(address, 0);
            thread = new Thread(listener::run);
            thread.start();
        }
        Waiting.until(() -> dials(address) && accepted.get() > 0, () -> "the listener has the port");
        listener.close();
        thread.join();
        assertEquals(false, failure.isDone());
    }

    @Test
    void anUnresolvedNameIsRetriedWithoutCountingAsAnAttempt() throws Exception {
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free());
        AtomicInteger lookups = new AtomicInteger();
        PortListener listener = listener(
                () -> lookups.incrementAndGet() == 1
                        ? InetSocketAddress.createUnresolved("later.example", free.getPort())
                        : free,
                1);
        Thread thread = new Thread(listener::run);
        thread.start();
        Waiting.until(() -> dials(free), () -> "the listener has the port");
        listener.close();
        thread.join();
        assertEquals(false, failure.isDone());
    }

    /** Reaching the system's thread limit causes an OutOfMemoryError. */
    @Test
    void aLinkWithoutAThreadIsClosedAndTheNextOneIsAccepted() throws Exception {
        CompletableFuture<InetSocketAddress> bound = new CompletableFuture<>();
        PeerSockets reportingSockets = new PeerSockets() {
            @Override
            public ServerSocket listen(InetSocketAddress address) throws IOException {
                ServerSocket server = PeerSockets.plain().listen(address);
                bound.complete((InetSocketAddress) server.getLocalSocketAddress());
                return server;
            }

            @Override
            public Socket dial(InetSocketAddress address, int timeoutMillis) throws IOException {
                return PeerSockets.plain().dial(address, timeoutMillis);
            }
        };
        InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        PortListener listener = listener(reportingSockets, () -> any, 1, socket -> {
            if (accepted.incrementAndGet() == 1) {
                throw new OutOfMemoryError("unable to create native thread, as a test wants it");
            }
            Sockets.close(socket);
        });
        Thread thread = new Thread(listener::run);
        thread.start();
        InetSocketAddress address = bound.join();
        try (Socket refused = new Socket(address.getAddress(), address.getPort())) {
            assertEquals(-1, refused.getInputStream().read());
        }
        assertTrue(dials(address));
        Waiting.until(() -> accepted.get() == 2, () -> "the listener takes the next link");
        listener.close();
        thread.join();
    }

    private static boolean dials(InetSocketAddress address) {
        try (Socket socket = new Socket(address.getAddress(), address.getPort())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }
}
