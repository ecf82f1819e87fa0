package io.zookit.recipes;

import static io.zookit.localserver.LocalServer.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.ChangeListener;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** What continues after the session of a long-lived client has expired, and what does not. */
@Tag("slow")
class LongLivedClientTest {
    private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
    private LocalServer server;
    private FaultyLink link;
    private Client client;
    private Client other;
    private BlockingClient zk;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = new LocalServer(directory, Map.of("tickTime", "100", "maxSessionTimeout", "30000"));
        other = Client.connect(ClientOptions.of(server.connectString() + "/app"));
        zk = other.blocking();
        zk.createWithParents("/", null, CreateMode.PERSISTENT);
        link = new FaultyLink(
                server.port(),
                false,
                options -> Client.connectLongLived(options.withServers(options.servers() + "/app")));
        client = link.client();
    }

    @AfterEach
    void stop() throws IOException {
        other.close();
        link.close();
        server.close();
    }

    private void expire() throws IOException {
        link.cut();
        reconnectWithoutSession();
    }

    private void reconnectWithoutSession() throws IOException {
        long expired = client.sessionId();
        link.healWithoutSession();
        await("a new session", () -> client.isSessionCertain() && client.sessionId() != expired);
    }

    private static void assertFails(ErrorCode code, Executable request) {
        assertEquals(code, assertThrows(ClientException.class, request).code());
    }

    @Test
    void eachNewSessionHasTheCredentialsAndTheChroot() throws Exception {
        for (String user : List.of("first", "second")) {
            client.blocking().authenticate("digest", (user + ":secret").getBytes(UTF_8));
            client.blocking().create("/" + user, new byte[] {1}, CreateMode.PERSISTENT, Acl.CREATOR_ALL, 0);
            var identities = client.blocking().identities();
            expire();
            assertEquals(identities, client.blocking().identities());
            assertArrayEquals(new byte[] {1}, client.blocking().get("/" + user).bytes());
            assertFails(ErrorCode.NO_AUTH, () -> zk.get("/" + user));
        }
    }

    @Test
    void listenersAndWatchersLearnOfTheExpiry() throws Exception {
        client.blocking().get("/", event -> seen.add(event.type()));
        Client.await(client.sync("/"));
        client.addStateListener(seen::add);
        expire();
        assertEquals(
                List.of(
                        SessionState.CONNECTING,
                        SessionState.EXPIRED,
                        WatchEvent.Type.DATA_WATCH_REMOVED,
                        SessionState.CONNECTING,
                        SessionState.CONNECTED),
                List.of(seen.take(), seen.take(), seen.take(), seen.take(), seen.take()));
    }

    @Test
    void aViewOfOneSessionNeverActsInTheNext() throws Exception {
        client.blocking().sync("/");
        Client session = client.session();
        expire();
        assertEquals(SessionState.EXPIRED, session.state());
        assertFalse(session.isSessionCertain());
        assertNotEquals(session.sessionId(), client.sessionId());
        assertFails(ErrorCode.SESSION_EXPIRED, () -> session.blocking().set("/", null, -1));
        assertFails(ErrorCode.SESSION_EXPIRED, () -> Client.await(session.set("/", null, -1)));
        assertFails(
                ErrorCode.SESSION_EXPIRED, () -> Client.await(session.direct().set("/", null, -1)));
        assertEquals(1, client.blocking().set("/", null, -1).version());
    }

    @Test
    void aLockIsNeverAcquiredAgain() throws Exception {
        Lock held = Lock.exclusive(client, "/lock");
        FutureTask<Lock> waiter = new FutureTask<>(() -> Lock.exclusive(client, "/lock"));
        new Thread(waiter).start();
        await("the waiter", () -> zk.children("/lock").size() == 6);
        expire();
        assertFalse(held.isCertain());
        Throwable failure = assertThrows(ExecutionException.class, waiter::get).getCause();
        assertEquals(
                ErrorCode.SESSION_EXPIRED,
                assertInstanceOf(ClientException.class, failure).code());
        try (Lock next = Lock.exclusive(client, "/lock", Duration.ZERO).orElseThrow()) {
            held.close();
            assertFalse(held.isCertain());
            assertTrue(next.token() > held.token());
            assertEquals(Optional.empty(), Lock.exclusive(other, "/lock", Duration.ZERO));
        }
    }

    @Test
    void aQueueContinuesButItsClaimsAreLost() throws Exception {
        WorkQueue queue = new WorkQueue(client, "/queue");
        queue.put(new byte[] {1});
        WorkQueue.Item lost = queue.take();
        expire();
        WorkQueue.Item again = queue.take();
        assertFalse(lost.done());
        assertTrue(again.done());
    }

    @Test
    void aFormerLeaderIsUncertainUntilItLeadsAgain() throws Exception {
        Election election = Election.join(client, "/election", "first");
        election.awaitLead();
        Election rival = Election.join(other, "/election", "second");
        expire();
        assertFalse(election.awaitLead(Duration.ZERO));
        assertEquals(2, zk.children("/election").size());
        assertFalse(election.isCertain());
        rival.close();
        election.awaitLead();
        assertTrue(election.isCertain() && election.token() > rival.token());
        election.close();
        assertEquals(Optional.empty(), Election.leader(client, "/election"));
    }

    @Test
    void aMemberJoinsAgainOnceItsNameIsFree() throws Exception {
        Group.Member member = Group.join(client, "/group", "name", "own").orElseThrow();
        Group group = Group.follow(client, "/group", members -> {}, seen::add);
        link.cut();
        zk.delete("/group/name", -1);
        Group.Member rival = Group.join(other, "/group", "name", "rival").orElseThrow();
        reconnectWithoutSession();
        await("the rival", () -> group.members().equals(Map.of("name", "rival")));
        rival.close();
        await("the member", () -> group.members().equals(Map.of("name", "own")));
        member.close();
        await("an empty group", () -> group.members().isEmpty());
        assertEquals(List.of(), List.copyOf(seen));
    }

    @Test
    void aConfigurationIsFollowedBeforeItExistsAndAcrossSessions() throws Exception {
        Configuration.followOrDefault(
                client, "/a/value", new byte[] {9}, data -> seen.add((int) data.bytes()[0]), seen::add);
        assertEquals(9, seen.take());
        expire();
        zk.createWithParents("/a/value", new byte[] {1}, CreateMode.PERSISTENT);
        assertEquals(1, seen.take());
        expire();
        link.cut();
        zk.set("/a/value", new byte[] {2}, -1);
        reconnectWithoutSession();
        assertEquals(2, seen.take(), "an unchanged value is not repeated");
        zk.delete("/a/value", -1);
        assertEquals(9, seen.take());
        client.close();
        assertEquals(
                ErrorCode.SESSION_EXPIRED,
                assertInstanceOf(ClientException.class, seen.take()).code());
    }

    @Test
    void aChangeStreamContinues() throws Exception {
        client.changes("/", new ChangeListener() {
            @Override
            public void changed(WatchEvent change) {
                seen.add(change.path());
            }

            @Override
            public void missed(long afterZxid) {}
        });
        assertEquals("/", seen.take());
        link.cut();
        zk.create("/missed", null, CreateMode.PERSISTENT);
        reconnectWithoutSession();
        assertEquals("/missed", seen.take());
    }

    @Test
    void aRefusedLoginEndsTheClient() throws Exception {
        Configuration.followOrDefault(client, "/value", new byte[0], data -> {}, failure -> seen.add(failure.code()));
        SubtreeCache.follow(client, "/tree", update -> {}, failure -> seen.add(failure.code()));
        expire();
        assertFails(ErrorCode.AUTH_FAILED, () -> client.blocking().authenticate("unknown", new byte[1]));
        assertEquals(List.of(ErrorCode.AUTH_FAILED, ErrorCode.AUTH_FAILED), List.of(seen.take(), seen.take()));
        assertEquals(SessionState.AUTH_FAILED, client.state());
    }

    /** The server keeps its data in memory, so it returns with a lower zxid than the client has seen. */
    @Test
    void everythingContinuesAfterALongOutageAndTheLossOfAllData() throws Exception {
        other.close();
        link.close();
        server.set("clientPort", server.port());
        try (Client service = connectWithShortTimeout()) {
            Group.join(service, "/group", "name", "text").orElseThrow();
            Candidacy candidacy = Election.campaign(service, "/election", "name", token -> {}, () -> {});
            service.blocking().create("/old", null, CreateMode.PERSISTENT);
            SubtreeCache cache = SubtreeCache.follow(service, "/", update -> {}, seen::add);
            server.stop();
            await("the expiry", () -> service.sessionId() == 0);
            assertFails(ErrorCode.CONNECTION_LOSS, () -> service.blocking().get("/"));
            assertFalse(candidacy.isLeader() || cache.isLive());
            server.start();
            await("the lead", candidacy::isLeader);
            await(
                    "the new tree",
                    () -> cache.get("/old").isEmpty()
                            && cache.get("/group/name").isPresent());
            assertEquals(List.of(), List.copyOf(seen));
        }
    }

    @Test
    void closingWhileTheSessionExpiresOpensNoOther() throws Exception {
        other.close();
        link.close();
        Client service = connectWithShortTimeout();
        Candidacy candidacy = Election.campaign(service, "/election", "name", token -> {}, () -> {});
        server.stop();
        service.close();
        assertEquals(SessionState.CLOSED, service.state());
        assertFalse(candidacy.isLeader());
        assertFails(ErrorCode.SESSION_EXPIRED, () -> service.blocking().get("/"));
    }

    private Client connectWithShortTimeout() {
        return Client.connectLongLived(
                ClientOptions.of(server.connectString()).withSessionTimeout(Duration.ofSeconds(1)));
    }
}
