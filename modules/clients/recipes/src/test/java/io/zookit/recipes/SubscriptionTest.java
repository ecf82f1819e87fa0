package io.zookit.recipes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.WatchEvent;
import io.zookit.client.WatchType;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Subscriptions survive faults of their listeners and of the server. */
class SubscriptionTest {
    private final BlockingQueue<ClientException> failures = new LinkedBlockingQueue<>();
    private LocalServer server;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
        client = Client.connect(ClientOptions.of(server.connectString()));
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    @Test
    void theFirstValueIsDeliveredBeforeTheStartReturns() {
        List<Integer> values = new CopyOnWriteArrayList<>();
        Subscription.start(
                        client, "/value", watcher -> CompletableFuture.completedFuture(1), values::add, failures::add)
                .close();
        assertEquals(List.of(1), values);
    }

    @Test
    void aSlowReadIsNotOvertakenByTheNext() throws Exception {
        // Without a connection, the subscription would cover both changes with one later read.
        Client.await(client.sync("/"));
        CompletableFuture<Integer> slow = new CompletableFuture<>();
        Iterator<CompletableFuture<Integer>> reads = List.of(
                        CompletableFuture.completedFuture(1), slow, CompletableFuture.completedFuture(3))
                .iterator();
        CompletableFuture<Consumer<WatchEvent>> watch = new CompletableFuture<>();
        BlockingQueue<Integer> values = new LinkedBlockingQueue<>();
        Subscription<Integer> subscription = Subscription.start(
                client,
                "/value",
                watcher -> {
                    watch.complete(watcher);
                    return reads.next();
                },
                values::add,
                failures::add);
        WatchEvent change = new WatchEvent(WatchEvent.Type.DATA_CHANGED, "/value", 1);
        client.direct().later(() -> watch.join().accept(change));
        client.direct().later(() -> watch.join().accept(change));
        CompletableFuture<Boolean> isOvertaken = new CompletableFuture<>();
        client.direct().later(() -> isOvertaken.complete(!reads.hasNext()));
        client.direct().later(() -> slow.complete(2));
        assertFalse(isOvertaken.get());
        assertEquals(1, values.take());
        // The value 2 is skipped if the listener's first call has not ended yet.
        int next = values.take();
        assertEquals(3, next == 2 ? values.take() : next);
        subscription.close();
    }

    @Test
    void throwingListenerReceivesTheNextChange() throws Exception {
        client.blocking().create("/configuration", new byte[0], CreateMode.PERSISTENT);
        BlockingQueue<Integer> versions = new LinkedBlockingQueue<>();
        try (Configuration configuration = Configuration.follow(
                client,
                "/configuration",
                data -> {
                    versions.add(data.stat().version());
                    throw new IllegalStateException("the program of the listener has a mistake");
                },
                failures::add)) {
            assertEquals(0, versions.take());
            client.blocking().set("/configuration", new byte[1], Client.ANY_VERSION);
            assertEquals(1, versions.take());
            assertEquals(1, configuration.current().stat().version());
        }
        assertEquals(0, failures.size());
    }

    /** No watch reports the expiry, so the program would continue with stale data. */
    @Test
    void sessionExpiryIsReportedOnce() throws Exception {
        Client closingClient = Client.connect(ClientOptions.of(server.connectString()));
        client.blocking().create("/configuration", new byte[0], CreateMode.PERSISTENT);
        Configuration.follow(closingClient, "/configuration", data -> {}, failures::add);
        closingClient.close();
        assertEquals(ErrorCode.SESSION_EXPIRED, failures.take().code());
        assertEquals(0, failures.size());
    }

    @Test
    void aGroupAndABalancerReportTheEndOfTheSession() throws Exception {
        Client closingClient = Client.connect(ClientOptions.of(server.connectString()));
        BlockingQueue<Object> updates = new LinkedBlockingQueue<>();
        Group.follow(closingClient, "/group", updates::add, failure -> updates.add(failure.code()));
        Balancer.over(closingClient, "/group", new Random(1), failures::add);
        assertEquals(Map.of(), updates.take());
        closingClient.close();
        assertEquals(ErrorCode.SESSION_EXPIRED, updates.take());
        assertEquals(ErrorCode.SESSION_EXPIRED, failures.take().code());
    }

    @Test
    void closedSubscriptionRemovesItsWatch() {
        client.blocking().create("/configuration", new byte[0], CreateMode.PERSISTENT);
        Configuration.follow(client, "/configuration", data -> {}, failures::add)
                .close();
        ClientException noWatcher = assertThrows(
                ClientException.class, () -> Client.await(client.checkWatches("/configuration", WatchType.ANY)));
        assertEquals(ErrorCode.NO_WATCHER, noWatcher.code());
    }

    /** The server deletes a group's znode some time after the last member has left. */
    @Test
    void aGroupSubscriptionSurvivesAnEmptyGroup() throws Exception {
        BlockingQueue<Map<String, String>> updates = new LinkedBlockingQueue<>();
        try (Group group = Group.follow(client, "/group", updates::add, failures::add)) {
            assertEquals(Map.of(), updates.take());
            Group.Member first = Group.join(client, "/group", "first", "one").orElseThrow();
            assertEquals(Map.of("first", "one"), updates.take());
            first.close();
            assertEquals(Map.of(), updates.take());
            client.blocking().delete("/group", Client.ANY_VERSION);
            assertEquals(Map.of(), updates.take());
            Group.join(client, "/group", "second", "two").orElseThrow();
            while (!group.members().equals(Map.of("second", "two"))) {
                updates.take();
            }
            assertThrows(
                    UnsupportedOperationException.class, () -> group.members().clear(), "others read it too");
        }
        assertEquals(0, failures.size());
    }

    @Test
    void aGroupReportsAMemberThatJoinedWhileItWasDisconnected() throws Exception {
        BlockingQueue<Map<String, String>> updates = new LinkedBlockingQueue<>();
        Group.Member first = Group.join(client, "/group", "first", "one").orElseThrow();
        try (FaultyLink link = new FaultyLink(server.port());
                Group group = Group.follow(link.client(), "/group", updates::add, failures::add)) {
            assertEquals(Map.of("first", "one"), updates.take());
            link.loseTheAnswerTo(OpCode.SYNC);
            var unused = link.client().sync("/");
            link.awaitLoss();
            Group.join(client, "/group", "second", "two").orElseThrow();
            link.heal();
            assertEquals(Map.of("first", "one", "second", "two"), updates.take());
            first.close();
            assertEquals(Map.of("second", "two"), updates.take());
            assertEquals(Map.of("second", "two"), group.members());
        }
        assertEquals(0, failures.size());
    }

    /** The client does not resend a read that a write has followed. */
    @Test
    void aGroupSetsItsRecursiveWatchAfterAConnectionLoss() throws Exception {
        try (FaultyLink link = new FaultyLink(server.port())) {
            Client subscriber = link.client().direct();
            GroupReader reader = new GroupReader(subscriber, "/group");
            link.loseTheAnswerTo(OpCode.CHECK_WATCHES);
            var members = CompletableFuture.supplyAsync(
                    () -> {
                        var read = reader.read(event -> {});
                        var unused = subscriber.set("/", null, Client.ANY_VERSION);
                        return read;
                    },
                    subscriber::later);
            link.awaitLoss();
            link.heal();
            assertEquals(Map.of(), members.get().get());
            assertRecursiveWatch(subscriber);
        }
    }

    @Test
    void aGroupSetsItsRecursiveWatchAgainAfterAThrottledAttempt() throws Exception {
        BlockingQueue<Object> updates = new LinkedBlockingQueue<>();
        try (FaultyLink link = new FaultyLink(server.port())) {
            Group.follow(link.client(), "/group", updates::add, updates::add);
            assertEquals(Map.of(), updates.take());
            link.refuse(OpCode.ADD_WATCH);
            Client.await(link.client().removeWatches("/group", WatchType.PERSISTENT_RECURSIVE, false));
            assertEquals(Map.of(), updates.take());
            assertRecursiveWatch(link.client());
        }
    }

    private static void assertRecursiveWatch(Client subscriber) {
        assertEquals("/group", Client.await(subscriber.checkWatches("/group", WatchType.PERSISTENT_RECURSIVE)));
    }

    /** Servers withhold the events of a znode that the client may not read. */
    @Test
    void aGroupReportsAnUnreadableMember() throws Exception {
        Group.follow(client, "/group", members -> {}, failures::add);
        Group.join(client, "/group", "readable", "one").orElseThrow();
        List<Acl> unreadable = List.of(new Acl(Permissions.ADMIN, Id.ANYONE));
        client.blocking().create("/group/hidden", null, CreateMode.EPHEMERAL, unreadable, 0);
        ClientException failure = failures.take();
        assertEquals(ErrorCode.NO_AUTH, failure.code());
        assertEquals("/group/hidden", failure.path());
    }

    @Test
    void aGroupDropsAMemberThatBecameUnreadableBeforeItLeft() throws Exception {
        Group.Member member = Group.join(client, "/group", "first", "one").orElseThrow();
        BlockingQueue<Object> updates = new LinkedBlockingQueue<>();
        Group.follow(client, "/group", updates::add, updates::add);
        assertEquals(Map.of("first", "one"), updates.take());
        client.blocking()
                .setAccessList("/group/first", List.of(new Acl(Permissions.ADMIN, Id.ANYONE)), Client.ANY_VERSION);
        member.close();
        assertEquals(Map.of(), updates.take());
    }

    @Test
    void aBalancerUsesEachMemberInTurn() throws Exception {
        Group.join(client, "/group", "first", "one").orElseThrow();
        Group.join(client, "/group", "second", "two").orElseThrow();
        try (Balancer balancer = Balancer.over(client, "/group", new Random(1), failures::add)) {
            assertEquals(
                    Set.of("one", "two"),
                    Set.of(balancer.next().orElseThrow(), balancer.next().orElseThrow()));
        }
    }

    @Test
    void theCurrentConfigurationIsTheLastOneDelivered() throws Exception {
        client.blocking().create("/value", new byte[] {1}, CreateMode.PERSISTENT);
        BlockingQueue<Integer> versions = new LinkedBlockingQueue<>();
        try (Configuration configuration = Configuration.follow(
                client, "/value", data -> versions.add(data.stat().version()), failures::add)) {
            assertEquals(0, versions.take());
            Configuration.publish(client, "/value", old -> new byte[] {2});
            assertEquals(1, versions.take());
            assertEquals(2, configuration.current().bytes()[0]);
        }
    }
}
