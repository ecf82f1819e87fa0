package io.zookit.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.wire.RequestEncoder;
import io.zookit.wire.Xid;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A load of a given size on a new server. Each method for {@link LoadTermination} builds a load, and returns the task that ends it and checks
 * the result.
 */
final class Load {
    /** A session costs far more than a watch or a znode. */
    private static final int SIZE_PER_SESSION = 4;

    /** The end of a session is cheaper if its transaction lists no paths. With this parent, it lists none at either size. */
    private static final String UNLISTED_PARENT = "/" + "e".repeat(80);

    private static final int EXPIRY_MILLIS = Server.SESSION_MILLIS_MIN + DefaultExpiry.INTERVAL_MILLIS;
    private static final int DELETES_PER_MULTI = 100;
    private static final int ANY_WATCHER = 3;
    private static final int PERSISTENT = 0;
    private static final int RECURSIVE = 1;

    private final Server server = new Server();
    private final Client other = Client.open(server, Server.SESSION_MILLIS_MAX);
    private final int size;

    Load(int size) {
        this.size = size;
    }

    // ---- one session

    Runnable disconnect() {
        Client client = watchingOwner("/ephemeral", size, Server.SESSION_MILLIS_MAX);
        return () -> {
            client.disconnect();
            assertEquals(0, server.watches());
        };
    }

    Runnable close() {
        return close(UNLISTED_PARENT, size);
    }

    /** The transaction lists the ephemeral znodes, because there are at most 10,000. */
    Runnable closeWithListedPaths() {
        return close("/ephemeral", size * 2 / 5);
    }

    private Runnable close(String parent, int count) {
        Client client = watchingOwner(parent, count, Server.SESSION_MILLIS_MAX);
        other.watchData(listing(parent));
        return () -> {
            client.closeSession();
            assertEphemeralsDeleted(count);
        };
    }

    Runnable expiry() {
        watchingOwner(UNLISTED_PARENT, size, Server.SESSION_MILLIS_MIN);
        other.watchData(listing(UNLISTED_PARENT));
        return () -> {
            server.pass(EXPIRY_MILLIS);
            assertEphemeralsDeleted(size);
        };
    }

    Runnable reconnect() {
        Client client = watchingOwner("/ephemeral", size, Server.SESSION_MILLIS_MAX);
        List<String> paths = listing("/ephemeral");
        long seenZxid = server.tree().lastZxid();
        change(paths.subList(0, size / 2));
        return () -> assertMoved(client, client.reconnect().setWatches(Xid.SET_WATCHES, seenZxid, paths));
    }

    Runnable move() {
        Client client = watchingOwner("/ephemeral", size, Server.SESSION_MILLIS_MAX);
        List<String> paths = listing("/ephemeral");
        long cursor = server.tree().lastZxid();
        change(paths.subList(0, size / 2));
        return () -> assertMoved(
                client,
                client.move(cursor).setWatches(Xid.RELAY_WATCHES, 0, paths).setWatches(Xid.RELAY_RESUME, 0, List.of()));
    }

    Runnable removeWatches() {
        Client client = watchingOwner("/ephemeral", size, Server.SESSION_MILLIS_MAX);
        List<String> paths = listing("/ephemeral");
        return () -> {
            client.each(paths, OpCode.REMOVE_WATCHES, path -> RequestEncoder.pathAndInt(path, ANY_WATCHER));
            assertEquals(0, server.watches());
        };
    }

    // ---- many sessions, which end one after another

    Runnable disconnects() {
        List<Client> clients = sessions(Server.SESSION_MILLIS_MAX);
        return () -> {
            clients.forEach(Client::disconnect);
            assertEquals(0, server.watches());
        };
    }

    Runnable closes() {
        List<Client> clients = sessions(Server.SESSION_MILLIS_MAX);
        other.watchData(listing("/members"));
        return () -> {
            clients.forEach(Client::closeSession);
            assertEphemeralsDeleted(clients.size());
        };
    }

    Runnable expiries() {
        List<Client> clients = sessions(Server.SESSION_MILLIS_MIN);
        other.watchData(listing("/members"));
        return () -> {
            server.pass(EXPIRY_MILLIS);
            assertEphemeralsDeleted(clients.size());
        };
    }

    Runnable reconnects() {
        List<Client> clients = sessions(Server.SESSION_MILLIS_MAX);
        return () -> {
            clients.forEach(Client::reconnect);
            assertEquals(0, server.watches());
        };
    }

    Runnable moves() {
        List<Client> clients = sessions(Server.SESSION_MILLIS_MAX);
        long cursor = server.tree().lastZxid();
        return () -> {
            clients.forEach(client -> client.move(cursor)
                    .setWatches(Xid.RELAY_WATCHES, 0, List.of("/members"))
                    .setWatches(Xid.RELAY_RESUME, 0, List.of()));
            assertEquals(clients.size(), server.watches());
        };
    }

    Runnable expiriesOfOtherMembers() {
        sessionsOfOtherMembers();
        other.watchData(listing("/members"));
        return () -> {
            server.pass(EXPIRY_MILLIS);
            assertEphemeralsDeleted(size);
        };
    }

    /** An operator lists the sessions that are left. */
    Runnable dump() {
        sessionsOfOtherMembers();
        return () -> assertTrue(Client.command(server, "dump") > size * "/members".length());
    }

    // ---- znodes

    Runnable deleteInOrderOfCreation() {
        return deletion(children("/plain", size, CreateMode.PERSISTENT));
    }

    /** A listing has the order of the parent's hash table. */
    Runnable deleteInOrderOfListing() {
        children("/plain", size, CreateMode.PERSISTENT);
        other.watchData(listing("/plain"));
        return deletion(listing("/plain"));
    }

    Runnable deleteInMultis() {
        children("/plain", size, CreateMode.PERSISTENT);
        List<String> paths = listing("/plain");
        return () -> {
            for (int from = 0; from < size; from += DELETES_PER_MULTI) {
                RequestEncoder.Multi multi = new RequestEncoder.Multi();
                paths.subList(from, from + DELETES_PER_MULTI)
                        .forEach(path -> multi.add(OpCode.DELETE, RequestEncoder.pathAndInt(path, -1)));
                other.call(OpCode.MULTI, multi.finish());
            }
            assertEquals(0, childCount("/plain"));
        };
    }

    /** Fills one table of children in the order of another. */
    Runnable rename() {
        children("/old", size, CreateMode.PERSISTENT);
        List<String> paths = listing("/old");
        List<String> copies =
                paths.stream().map(path -> path.replace("/old", "/new")).toList();
        return () -> {
            other.create(List.of("/new"), CreateMode.PERSISTENT).create(copies, CreateMode.PERSISTENT);
            deletion(paths).run();
        };
    }

    Runnable deleteAcls() {
        int before = server.tree().aclCount();
        acls();
        List<String> paths = listing("/acl");
        return () -> {
            other.delete(paths);
            assertEquals(before, server.tree().aclCount());
        };
    }

    Runnable deleteQuotas() {
        quotas();
        List<String> paths = new ArrayList<>();
        for (String path : listing("/limited")) {
            String mirror = ZnodePath.QUOTA + path;
            paths.addAll(List.of(path, mirror + "/zookeeper_limits", mirror + "/zookeeper_stats", mirror));
        }
        return () -> {
            other.delete(paths);
            assertEquals(0, childCount(ZnodePath.QUOTA + "/limited"));
        };
    }

    Runnable reapContainersAndTtlZnodes() {
        children("/ttl", size, CreateMode.PERSISTENT_WITH_TTL);
        List<String> used = children("/container", size, CreateMode.CONTAINER).stream()
                .map(path -> path + "/child")
                .toList();
        other.create(used, CreateMode.PERSISTENT).delete(used);
        return () -> {
            server.pass(Server.REAPER_INTERVAL_MILLIS);
            assertEquals(0, childCount("/ttl") + childCount("/container"));
        };
    }

    // ---- leader changes, with all of the above

    Runnable leaderChange() {
        Client client = everything();
        return () -> {
            server.consensus.stepDown();
            server.work();
            lead();
            assertFalse(client.isClosed());
        };
    }

    Runnable leaderChangeAfterLongElection() {
        Client client = everything();
        return () -> {
            server.consensus.stepDown();
            server.pass(2 * Server.ELECTION_HOLD_MILLIS);
            leadWithoutClients(client);
        };
    }

    Runnable leaderChangeWithReloadOfLog() {
        return reload(everything());
    }

    Runnable leaderChangeWithReloadOfSnapshot() {
        Client client = everything();
        server.consensus.takeSnapshot(server.tree().lastZxid());
        server.work();
        assertTrue(server.snapshotZxids().contains(server.tree().lastZxid()));
        return reload(client);
    }

    private Runnable reload(Client client) {
        int znodes = server.tree().nodeCount();
        return () -> {
            server.consensus.stepDown();
            server.consensus.reload();
            server.work();
            assertEquals(znodes, server.tree().nodeCount());
            leadWithoutClients(client);
        };
    }

    private void lead() {
        server.consensus.lead();
        server.work();
    }

    /** The next leader expires the sessions, because their clients do not return. */
    private void leadWithoutClients(Client client) {
        assertTrue(client.isClosed());
        assertEquals(0, server.watches());
        lead();
        server.pass(EXPIRY_MILLIS);
        assertEquals(0, server.tree().ephemeralCount());
    }

    // ---- parts of loads

    private Client everything() {
        acls();
        quotas();
        sessions(Server.SESSION_MILLIS_MIN);
        return watchingOwner(UNLISTED_PARENT, size, Server.SESSION_MILLIS_MIN);
    }

    /** Returns a client with many ephemeral znodes, and with every kind of watch on them. */
    private Client watchingOwner(String parent, int count, int timeoutMillis) {
        other.create(List.of(parent), CreateMode.PERSISTENT);
        List<String> paths = names(parent, count);
        return Client.open(server, timeoutMillis)
                .create(paths, CreateMode.EPHEMERAL)
                .watchData(paths)
                .watchChildren(paths.subList(0, count / 4))
                .each(
                        paths.subList(0, count / 8),
                        OpCode.ADD_WATCH,
                        path -> RequestEncoder.pathAndInt(path, PERSISTENT))
                .each(
                        paths.subList(0, count / 8),
                        OpCode.ADD_WATCH,
                        path -> RequestEncoder.pathAndInt(path, RECURSIVE));
    }

    /** Returns many clients that each have an ephemeral znode, and watch the data of its parent. */
    private List<Client> sessions(int timeoutMillis) {
        other.create(List.of("/members"), CreateMode.PERSISTENT);
        return names("/members", size / SIZE_PER_SESSION).stream()
                .map(path -> Client.open(server, timeoutMillis)
                        .create(List.of(path), CreateMode.EPHEMERAL)
                        .watchData(List.of("/members")))
                .toList();
    }

    /** Creates sessions of two observers, each with an ephemeral znode. The ids of both have the same run of hash codes. */
    private void sessionsOfOtherMembers() {
        other.create(List.of("/members"), CreateMode.PERSISTENT);
        byte[] timeout = ByteBuffer.allocate(Integer.BYTES)
                .putInt(Server.SESSION_MILLIS_MIN)
                .array();
        List<String> paths = names("/members", size);
        for (int i = 0; i < size; i++) {
            long member = 2 + i % 2;
            long id = (member << 56) + (member << 24) + i / 2;
            byte[] create = RequestEncoder.create(paths.get(i), new byte[0], Acl.OPEN_UNSAFE, CreateMode.EPHEMERAL, 0);
            server.consensus.requested(
                    member, new ForwardedRequest(id, 0, OpCode.CREATE_SESSION.code(), timeout, null));
            server.consensus.requested(member, new ForwardedRequest(id, 1, OpCode.CREATE.code(), create, List.of()));
            server.work();
        }
    }

    private void acls() {
        other.create(List.of("/acl"), CreateMode.PERSISTENT);
        other.each(names("/acl", size), OpCode.CREATE, path -> {
            List<Acl> acl = List.of(Acl.of(Permissions.ALL, AnyIdAuthScheme.NAME, path));
            return RequestEncoder.create(path, new byte[0], acl, CreateMode.PERSISTENT, 0);
        });
    }

    /** Creates many znodes that each have a quota. */
    private void quotas() {
        int count = size / 4;
        children("/limited", count, CreateMode.PERSISTENT);
        List<String> mirrors = children(ZnodePath.QUOTA + "/limited", count, CreateMode.PERSISTENT);
        byte[] limits = "count=10,bytes=-1".getBytes(StandardCharsets.UTF_8);
        for (String name : List.of("/zookeeper_limits", "/zookeeper_stats")) {
            other.each(
                    mirrors,
                    OpCode.CREATE,
                    path -> RequestEncoder.create(path + name, limits, Acl.OPEN_UNSAFE, CreateMode.PERSISTENT, 0));
        }
    }

    private List<String> children(String parent, int count, CreateMode mode) {
        List<String> paths = names(parent, count);
        other.create(List.of(parent), CreateMode.PERSISTENT).create(paths, mode);
        return paths;
    }

    private static List<String> names(String parent, int count) {
        // Equal lengths keep the work for each path independent of the size.
        return IntStream.range(0, count)
                .mapToObj(i -> parent + "/" + (1_000_000 + i))
                .toList();
    }

    private List<String> listing(String parent) {
        return server.tree().find(parent).childNames().stream()
                .map(name -> parent + "/" + name)
                .toList();
    }

    private int childCount(String parent) {
        return server.tree().find(parent).childCount();
    }

    private void change(List<String> paths) {
        other.each(paths, OpCode.SET_DATA, path -> RequestEncoder.setData(path, new byte[1], -1));
    }

    private Runnable deletion(List<String> paths) {
        return () -> {
            other.delete(paths);
            assertNull(server.tree().find(paths.get(0)));
            assertEquals(0, server.watches());
        };
    }

    private void assertEphemeralsDeleted(int count) {
        assertEquals(0, server.tree().ephemeralCount());
        assertEquals(count, other.events());
        assertEquals(0, server.watches());
    }

    /** Half of the watches have fired while the client was away. */
    private void assertMoved(Client from, Client to) {
        assertTrue(from.isClosed());
        assertEquals(size / 2, to.events());
        assertEquals(size / 2, server.watches());
    }
}
