package io.zookit.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.AddressSelector.Endpoint;
import io.zookit.client.ServerList.Server;
import io.zookit.client.security.FakeKerberos;
import io.zookit.model.ErrorCode;
import io.zookit.wire.ConnectRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectingTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final BlockingQueue<SessionState> states = new LinkedBlockingQueue<>();

    private ClientOptions options(String servers) {
        return ClientOptions.of(servers).withSessionTimeout(TIMEOUT).withStateListener(states::add);
    }

    private void await(SessionState wanted) throws InterruptedException {
        SessionState state = states.poll(60, TimeUnit.SECONDS);
        while (state != wanted) {
            assertNotNull(state, "in vain waited for " + wanted);
            state = states.poll(60, TimeUnit.SECONDS);
        }
    }

    /** A thread may be waiting for the second listener, as in the recipes. */
    @Test
    void throwingListenerDoesNotBlockOtherListeners() throws Exception {
        HandshakeOnlyServer server = HandshakeOnlyServer.start();
        try (Client client = Client.connect(ClientOptions.of(server.name()).withStateListener(state -> {
            throw new AssertionError("as a listener of a program does at " + state);
        }))) {
            client.addStateListener(states::add);
            server.close();
        }
        await(SessionState.CLOSED);
    }

    /** Two addresses have the same port. The second one is used once the name resolves to it. */
    @Test
    void hostNameIsResolvedForEachConnection() throws Exception {
        InetAddress here = InetAddress.getByAddress("zk.invalid", new byte[] {127, 0, 0, 1});
        InetAddress there = InetAddress.getByAddress("zk.invalid", new byte[] {127, 0, 0, 2});
        AtomicReference<InetAddress> current = new AtomicReference<>(here);
        try (HandshakeOnlyServer first = HandshakeOnlyServer.start(here, 0);
                HandshakeOnlyServer second = HandshakeOnlyServer.start(there, first.port());
                Client client = ClientConnector.connect(
                        options("zk.invalid:" + first.port()), false, host -> new InetAddress[] {current.get()})) {
            await(SessionState.CONNECTED);
            assertEquals(0, second.greeted.size());
            current.set(there);
            first.stop();
            await(SessionState.CONNECTED);
            assertEquals(client.sessionId(), second.greeted.take().sessionId(), "it is the same session");
        }
    }

    @Test
    void unresponsiveServerIsSkipped() throws Exception {
        try (HandshakeOnlyServer silent = HandshakeOnlyServer.startSilent();
                HandshakeOnlyServer other = HandshakeOnlyServer.start();
                Client client = Client.connect(
                        options(silent.name() + "," + other.name()).withSessionTimeout(Duration.ofSeconds(4)))) {
            await(SessionState.CONNECTED);
            assertEquals(other.port(), client.sessionId());
        }
    }

    /** Connects, sees a zxid, and is then disconnected by a server that refuses some connect requests. */
    private Client disconnectedBy(HandshakeOnlyServer server, Predicate<ConnectRequest> refuses)
            throws InterruptedException {
        Client client = Client.connect(options(server.name()).withSessionTimeout(Duration.ofSeconds(2)));
        await(SessionState.CONNECTED);
        server.greeted.take();
        server.refuses = refuses;
        client.blocking().delete("/a", -1);
        await(SessionState.CONNECTING);
        return client;
    }

    @Test
    @Tag("slow")
    void aServerWithAnOlderZxidIsNeverUsedButReportsTheExpiry() throws Exception {
        try (HandshakeOnlyServer server = HandshakeOnlyServer.start();
                Client client = disconnectedBy(server, request -> request.lastZxidSeen() > 0)) {
            assertEquals(client.sessionId(), server.greeted.take().sessionId());
            server.hasExpiredSessions = true;
            assertEquals(SessionState.EXPIRED, states.poll(60, TimeUnit.SECONDS));
        }
    }

    @Test
    @Tag("slow")
    void theSessionIsKeptWhileAServerLacksAQuorum() throws Exception {
        try (HandshakeOnlyServer server = HandshakeOnlyServer.start();
                Client client = disconnectedBy(server, request -> true)) {
            for (int checks = 0; checks < 3; ) {
                checks += server.refused.take().lastZxidSeen() == 0 ? 1 : 0;
            }
            server.refuses = request -> false;
            assertEquals(SessionState.CONNECTED, states.poll(60, TimeUnit.SECONDS));
            assertEquals(server.port(), client.sessionId());
        }
    }

    @Test
    void aServerWithAQuorumIsPreferredToOneWithout() throws Exception {
        try (HandshakeOnlyServer lonely = HandshakeOnlyServer.startReadOnly()) {
            AtomicReference<HandshakeOnlyServer> other = new AtomicReference<>();
            int port;
            try (HandshakeOnlyServer reserved = HandshakeOnlyServer.start()) {
                port = reserved.port();
            }
            try (Client client =
                    Client.connect(options(lonely.name() + ",127.0.0.1:" + port).withReadOnly(true))) {
                await(SessionState.CONNECTED_READ_ONLY);
                other.set(HandshakeOnlyServer.start(InetAddress.getLoopbackAddress(), port));
                await(SessionState.CONNECTED);
                assertEquals(port, client.sessionId(), "a session of its own: no other server knows the first one");
            }
            other.get().close();
        }
    }

    @Test
    void unreachableServersAreReportedWithTheCause() {
        try (Client client = ClientConnector.connect(
                ClientOptions.of("nowhere.invalid:2181").withSessionTimeout(Duration.ofMillis(100)), false, host -> {
                    throw new UnknownHostException(host);
                })) {
            ClientException failure =
                    assertThrows(ClientException.class, () -> client.blocking().delete("/a", -1));
            assertEquals(ErrorCode.CONNECTION_LOSS, failure.code());
            assertFalse(failure.mayHaveHappened());
            assertTrue(failure.getMessage().contains("nowhere.invalid"), failure.getMessage());
            ClientException unproven =
                    assertThrows(ClientException.class, () -> client.blocking().authenticate("digest", new byte[0]));
            assertTrue(unproven.getMessage().contains("nowhere.invalid"), unproven.getMessage());
        }
    }

    @Test
    void aLongLivedClientWaitsUntilItsServerResolves() throws Exception {
        AtomicInteger lookups = new AtomicInteger();
        try (HandshakeOnlyServer server = HandshakeOnlyServer.start();
                Client client = ClientConnector.connect(options("zk.invalid:" + server.port()), true, host -> {
                    if (lookups.incrementAndGet() == 1) {
                        throw new UnknownHostException(host);
                    }
                    return new InetAddress[] {InetAddress.getLoopbackAddress()};
                })) {
            await(SessionState.CONNECTED);
            assertEquals(server.port(), client.sessionId());
        }
    }

    /** A connect request would renew the session of a client that cannot work. */
    @Test
    void withoutATicketOnlyALongLivedClientContinuesAndItSendsNoConnectRequest(@TempDir Path directory)
            throws Exception {
        Map<String, String> properties = Map.of(
                "java.security.auth.login.config",
                FakeKerberos.select(directory, FakeKerberos.Result.PRINCIPAL),
                "zookeeper.server.principal",
                "zookeeper/localhost");
        BlockingQueue<String> troubles = new LinkedBlockingQueue<>();
        try (HandshakeOnlyServer server = HandshakeOnlyServer.start()) {
            ClientOptions options =
                    options(server.name()).withProperties(properties).withTroubleListener(troubles::add);
            try (Client client = Client.connectLongLived(options)) {
                String trouble = troubles.take();
                assertTrue(trouble.contains("Kerberos"), trouble);
                assertEquals(SessionState.CONNECTING, client.state());
                assertEquals(List.of(), List.copyOf(server.greeted));
            }
            try (Client client = Client.connect(options)) {
                ClientException failure = assertThrows(
                        ClientException.class, () -> client.blocking().get("/a"));
                assertEquals(ErrorCode.AUTH_FAILED, failure.code());
                assertTrue(failure.getMessage().contains("Kerberos"), failure.getMessage());
            }
        }
    }

    @Test
    void anAddressOfAnotherFamilyIsUnreachable() throws Exception {
        Endpoint place = new Endpoint(new Server("::1", 1), InetAddress.getByName("::1"));
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.INET)) {
            assertThrows(IOException.class, () -> place.connect(channel), "the client goes on with the next address");
        }
    }

    @Test
    void anOutOfRangeSessionTimeoutIsRejected() {
        for (Duration timeout : List.of(Duration.ZERO, Duration.ofMillis(-5), Duration.ofDays(30))) {
            ClientOptions options = options("127.0.0.1:1").withSessionTimeout(timeout);
            assertThrows(IllegalArgumentException.class, () -> Client.connect(options), timeout::toString);
        }
    }

    @Test
    void closedClientFailsRequestsImmediately() {
        Client client = Client.connect(options("127.0.0.1:1"));
        client.close();
        ClientException failure =
                assertThrows(ClientException.class, () -> client.blocking().get("/a"));
        assertEquals(ErrorCode.SESSION_EXPIRED, failure.code());
    }

    @Test
    void waitingForAFutureOnTheCallbackThreadIsRejected() throws Exception {
        try (HandshakeOnlyServer server = HandshakeOnlyServer.startReadOnly();
                Client client = Client.connect(options(server.name()).withReadOnly(true))) {
            CompletableFuture<Object> outcome = new CompletableFuture<>();
            client.later(() -> {
                try {
                    outcome.complete(Client.await(client.get("/a", null)));
                } catch (IllegalStateException thrown) {
                    outcome.complete(thrown.getMessage());
                }
            });
            assertTrue(outcome.get(60, TimeUnit.SECONDS).toString().contains("on the callback thread"));
        }
    }
}
