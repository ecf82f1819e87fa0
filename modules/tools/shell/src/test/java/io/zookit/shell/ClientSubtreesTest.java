package io.zookit.shell;

import static io.zookit.model.CreateMode.PERSISTENT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The client's operations on paths and subtrees. They are tested here because the client module has no server. */
class ClientSubtreesTest {
    private static final List<Acl> READ_ONLY = List.of(new Acl(Permissions.READ, Id.ANYONE));

    private LocalServer server;
    private Client client;
    private BlockingClient zk;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
        client = Client.connect(ClientOptions.of(server.connectString() + "/team/app"));
        zk = client.blocking();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private static ClientException failure(Executable request) {
        return assertThrows(ClientException.class, request);
    }

    @Test
    void missingChrootIsNamed() {
        String missing = " (the chroot /team/app does not exist; createWithParents creates it)";
        assertEquals("NO_NODE: /" + missing, failure(() -> zk.children("/")).getMessage());
        assertEquals(
                "NO_NODE: /a" + missing,
                failure(() -> zk.create("/a", null, PERSISTENT)).getMessage());
        String relative = "NO_NODE: /a (relative to the chroot /team/app, which must exist)";
        assertEquals(relative, failure(() -> zk.get("/a")).getMessage());
        assertEquals(
                relative,
                failure(() -> zk.multi(List.of(new Change.Delete("/a")))).getMessage());
    }

    @Test
    void parentsAndChrootAreCreatedAsPersistentZnodes() {
        assertEquals("/a/b/0000000000", zk.createWithParents("/a/b/", new byte[3], CreateMode.EPHEMERAL_SEQUENTIAL));
        assertEquals(3, zk.get("/a/b/0000000000").stat().dataLength());
        assertEquals(0, zk.get("/a/b").stat().ephemeralOwner());
        assertEquals(0, zk.get("/a/b").stat().dataLength());
        assertEquals(
                ErrorCode.NODE_EXISTS,
                failure(() -> zk.createWithParents("/a/b", null, PERSISTENT)).code());
    }

    @Test
    void concurrentCreationsShareTheirParents() {
        List<CompletableFuture<String>> created = IntStream.range(0, 20)
                .mapToObj(number -> client.createWithParents("/a/b/" + number, null, PERSISTENT))
                .toList();
        created.forEach(Client::await);
        assertEquals(20, zk.children("/a/b").size());
    }

    @Test
    void onlyMissingParentsNeedPermission() {
        zk.createWithParents("/a/b", null, PERSISTENT);
        zk.setAccessList("/a", READ_ONLY, Client.ANY_VERSION);
        assertEquals("/a/b/c/d", zk.createWithParents("/a/b/c/d", null, PERSISTENT));
        ClientException denied = failure(() -> zk.createWithParents("/a/x/y/z", null, PERSISTENT));
        assertEquals(ErrorCode.NO_AUTH, denied.code());
        assertEquals("/a/x", denied.path());
    }

    @Test
    void wideAndDeepSubtreeIsDeleted() {
        zk.createWithParents("/ab", null, PERSISTENT);
        zk.createWithParents("/a" + "/d".repeat(300), null, PERSISTENT);
        zk.multi(IntStream.range(0, 700)
                .<Change>mapToObj(number -> new Change.Create("/a/" + number, null))
                .toList());
        assertEquals(1001, zk.deleteRecursively("/a"));
        assertEquals(List.of("ab"), zk.children("/"));
        assertEquals(0, zk.deleteRecursively("/a"));
    }

    @Test
    void znodeCreatedDuringTheDeletionIsDeletedToo() {
        zk.createWithParents("/a", null, PERSISTENT);
        CompletableFuture<CompletableFuture<Integer>> deleted = new CompletableFuture<>();
        // On the callback thread no response is processed between the two calls.
        client.later(() -> {
            deleted.complete(client.deleteRecursively("/a"));
            var unused = client.create("/a/late", null, PERSISTENT);
        });
        assertEquals(2, Client.await(deleted.join()));
        assertFalse(zk.stat("/a", null).isPresent());
    }

    @Test
    void deletionReportsTheZnodeThatItMayNotDelete() {
        zk.createWithParents("/a/b/c", null, PERSISTENT);
        zk.setAccessList("/a/b", READ_ONLY, Client.ANY_VERSION);
        ClientException denied = failure(() -> zk.deleteRecursively("/a"));
        assertEquals(ErrorCode.NO_AUTH, denied.code());
        assertEquals("/a/b/c", denied.path());
    }

    @Test
    void rootOfTheServerIsNotDeleted() {
        zk.createWithParents("/", null, PERSISTENT);
        try (Client whole = Client.connect(ClientOptions.of(server.connectString()))) {
            assertThrows(IllegalArgumentException.class, () -> whole.blocking().deleteRecursively("/"));
        }
        assertTrue(zk.stat("/", null).isPresent());
    }
}
