package io.zookit.recipes;

import static io.zookit.localserver.LocalServer.await;
import static io.zookit.recipes.WaitingTest.awaitWatch;
import static io.zookit.recipes.WaitingTest.inBackground;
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
import io.zookit.model.OpCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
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
    void aLockIsLostAndItsWaiterContinues() throws Exception {
        Lock held = Lock.exclusive(client, "/lock");
        FutureTask<Lock> waiter = inBackground(() -> Lock.exclusive(client, "/lock"));
        await("the waiter", () -> zk.children("/lock").size() == 6);
        expire();
        assertFalse(held.isCertain());
        try (Lock next = waiter.get()) {
            held.close();
            assertFalse(held.isCertain());
            assertTrue(next.isCertain() && next.token() > held.token());
            assertEquals(Optional.empty(), Lock.exclusive(other, "/lock", Duration.ZERO));
        }
    }

    private static ClientException failureOf(FutureTask<?> call) {
        return assertInstanceOf(
                ClientException.class,
                assertThrows(ExecutionException.class, call::get).getCause());
    }

    @Test
    void aWaitThroughAViewEndsWithItsSession() throws Exception {
        Lock.exclusive(other, "/lock");
        Client session = client.session();
        FutureTask<Lock> waiter = inBackground(() -> Lock.exclusive(session, "/lock"));
        await("the waiter", () -> zk.children("/lock").size() == 6);
        expire();
        assertEquals(ErrorCode.SESSION_EXPIRED, failureOf(waiter).code());
        assertFails(
                ErrorCode.SESSION_EXPIRED,
                () -> Configuration.publish(
                        client, "/", _ -> session.blocking().get("/").bytes()));
    }

    @Test
    void aWaitingConsumerContinues() throws Exception {
        FutureTask<WorkQueue.Item> consumer = inBackground(() -> new WorkQueue(client, "/queue").take());
        awaitWatch(client, "/queue", consumer);
        expire();
        new WorkQueue(other, "/queue").put(new byte[] {1});
        assertTrue(consumer.get().done());
    }

    /** Runs a call whose session expires after the server has executed a request, and before the response arrives. */
    private <T> FutureTask<T> expireAt(OpCode request, Callable<T> call) throws Exception {
        link.loseTheAnswerTo(request);
        FutureTask<T> task = inBackground(call);
        await("the lost response", link::isCut);
        reconnectWithoutSession();
        return task;
    }

    @Test
    void aWriteWithAnUnknownOutcomeIsRepeatedOnlyIfThatIsHarmless() throws Exception {
        zk.create("/value", new byte[] {0}, CreateMode.PERSISTENT);
        zk.create("/queue", null, CreateMode.PERSISTENT);
        assertTrue(failureOf(
                        expireAt(OpCode.MULTI, Executors.callable(() -> new WorkQueue(client, "/queue").put(null))))
                .mayHaveHappened());
        assertEquals(1, zk.children("/queue").size());
        assertTrue(failureOf(expireAt(
                        OpCode.SET_DATA,
                        () -> Configuration.publish(client, "/value", old -> new byte[] {(byte) (old[0] + 1)})))
                .mayHaveHappened());
        assertArrayEquals(new byte[] {1}, zk.get("/value").bytes());
        assertEquals(
                3,
                expireAt(OpCode.SET_DATA, () -> Numbers.next(client, "/value")).get());
        assertTrue(expireAt(OpCode.MULTI, () -> Lock.exclusive(client, "/value"))
                .get()
                .isCertain());
    }

    @Test
    void aBarrierIsNeverEnteredTwice() throws Exception {
        FutureTask<Barrier> uncertain = expireAt(OpCode.MULTI, () -> Barrier.enter(client, "/first", 2));
        assertEquals(ErrorCode.SESSION_EXPIRED, failureOf(uncertain).code());
        FutureTask<Barrier> entered = inBackground(() -> Barrier.enter(client, "/second", 2));
        awaitWatch(client, "/second", entered);
        expire();
        assertEquals(ErrorCode.SESSION_EXPIRED, failureOf(entered).code());
    }

    /** After an outage of all servers, they keep a session that the client has given up for one more timeout. */
    @Test
    void aMemberIsNotRefusedBecauseOfItsOwnEarlierSession() throws Exception {
        zk.create("/group", null, CreateMode.PERSISTENT);
        link.loseTheAnswerTo(OpCode.CREATE);
        FutureTask<Optional<Group.Member>> joining = inBackground(() -> Group.join(client, "/group", "name", "text"));
        await("the lost response", link::isCut);
        byte[] earlier = link.healWithFalseExpiry();
        assertTrue(joining.get().isPresent());
        assertNotEquals(client.sessionId(), zk.get("/group/name").stat().ephemeralOwner());
        SubtreeCache cache = SubtreeCache.follow(other, "/group", _ -> {}, seen::add);
        SessionKiller.bring(server.port(), earlier);
        await(
                "the new znode",
                () -> cache.get("/group/name")
                        .filter(member -> member.stat().ephemeralOwner() == client.sessionId())
                        .isPresent());
    }

    @Test
    void anOversizedRequestStillFails() {
        assertFails(ErrorCode.CONNECTION_LOSS, () -> new WorkQueue(client, "/queue").put(new byte[1_100_000]));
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
