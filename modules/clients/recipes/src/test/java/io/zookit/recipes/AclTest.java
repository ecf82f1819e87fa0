package io.zookit.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class AclTest {
    private static final int WITHOUT_ADMIN = Permissions.ALL & ~Permissions.ADMIN;

    @TempDir
    Path directory;

    private LocalServer server;
    private Client app;
    private Client other;

    @BeforeEach
    void start() {
        server = new LocalServer(directory, Map.of("znode.container.checkIntervalMs", "20"));
        app = Client.connect(ClientOptions.of(server.connectString()));
        other = Client.connect(ClientOptions.of(server.connectString()));
        app.blocking().authenticate("digest", "app:secret".getBytes(UTF_8));
        other.blocking().authenticate("digest", "other:secret".getBytes(UTF_8));
    }

    @AfterEach
    void stop() {
        app.close();
        other.close();
        server.close();
    }

    private static Acl grant(String user, int permissions) throws Exception {
        return new Acl(
                permissions,
                new Id(
                        "digest",
                        user + ":"
                                + Base64.getEncoder()
                                        .encodeToString(MessageDigest.getInstance("SHA-1")
                                                .digest((user + ":secret").getBytes(UTF_8)))));
    }

    private void createParent(Acl... acl) {
        Client.await(app.create("/app", null, CreateMode.PERSISTENT, List.of(acl), 0));
    }

    private void useEveryRecipe(List<Acl> acl) throws Exception {
        Lock.exclusive(app, "/app/lock", acl);
        Lock.shared(app, "/app/shared", acl);
        Election.join(app, "/app/election", "a", acl);
        Group.join(app, "/app/group", "a", "", acl);
        Balancer.over(app, "/app/balancer", new Random(1), failure -> {}, acl).close();
        Barrier.enter(app, "/app/barrier", 1, acl);
        Numbers.next(app, "/app/numbers", acl);
        WorkQueue queue = new WorkQueue(app, "/app/queue", acl);
        queue.put(null);
        queue.put(null);
        assertTrue(queue.take().done());
        queue.take();
        assertEquals(21, countPrivate("/app"));
    }

    private int countPrivate(String path) {
        assertEquals(
                ErrorCode.NO_AUTH,
                assertThrows(ClientException.class, () -> Client.await(other.get(path, null)), path)
                        .code());
        assertEquals(
                ErrorCode.NO_AUTH,
                assertThrows(ClientException.class, () -> Client.await(other.set(path, null, -1)), path)
                        .code());
        return 1
                + Client.await(app.children(path, null)).names().stream()
                        .mapToInt(name -> countPrivate(path + "/" + name))
                        .sum();
    }

    @Test
    void aChosenAclAppliesToEveryZnode() throws Exception {
        useEveryRecipe(List.of(grant("app", Permissions.ALL)));
    }

    /** A participant without an ACL would create a removed container again, with the ACL of the znode above it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aParentIsAContainerOnlyIfItWouldInheritItsProtection(boolean byCreator) throws Exception {
        List<Acl> acl = byCreator ? Acl.CREATOR_ALL : List.of(grant("app", WITHOUT_ADMIN));
        List<Acl> team = List.of(grant("app", Permissions.ALL), grant("other", Permissions.ALL));
        Client.await(app.create("/team", null, CreateMode.PERSISTENT, team, 0));
        Lock.exclusive(app, "/team/lock", acl).close();
        new WorkQueue(app, "/queue", acl).put(null);
        assertTrue(new WorkQueue(app, "/queue").take().done());

        Lock inner = Lock.exclusive(app, "/app/locks/one", acl);
        CompletableFuture<Object> removed = new CompletableFuture<>();
        Client.await(app.stat("/app/locks", removed::complete));
        inner.close();
        removed.get(60, TimeUnit.SECONDS);

        for (String path : List.of("/team/lock", "/queue", "/app")) {
            assertTrue(countPrivate(path) > 0, path);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Permissions.ALL, WITHOUT_ADMIN, Permissions.READ | Permissions.CREATE})
    void aProtectedParentProtectsEveryZnode(int permissions) throws Exception {
        createParent(grant("app", permissions));
        useEveryRecipe(null);
    }

    @Test
    void usersWhoCannotSeeEachOthersDigestsShareALockButMustChooseTheAclOfItems() throws Exception {
        createParent(grant("app", WITHOUT_ADMIN), grant("other", WITHOUT_ADMIN));
        Lock.exclusive(app, "/app");
        assertEquals(Optional.empty(), Lock.exclusive(other, "/app", Duration.ZERO));
        String message = assertThrows(IllegalStateException.class, () -> new WorkQueue(app, "/app").put(null))
                .getMessage();
        assertTrue(message.contains("Pass an ACL"), message);
    }

    @Test
    void aParentWhereAnyoneMayCreateNeedsNoDigests() throws Exception {
        createParent(grant("admin", Permissions.ALL), new Acl(Permissions.READ | Permissions.CREATE, Id.ANYONE));
        Lock.exclusive(app, "/app/lock").close();
        assertTrue(Lock.exclusive(other, "/app/lock", Duration.ofMinutes(1)).isPresent());
        assertEquals(1, Numbers.next(app, "/app/numbers"));
    }

    @Test
    void theMembersOfAPublicGroupNeedNoDigests() throws Exception {
        createParent(grant("app", WITHOUT_ADMIN), grant("other", WITHOUT_ADMIN), Acl.READ_UNSAFE.get(0));
        Group.join(app, "/app", "a", "text");
        assertEquals(Acl.READ_UNSAFE, Client.await(other.accessList("/app/a")).entries());
    }

    @Test
    void aConsumerNeedsOnlyReadAndDeleteOnTheQueue() throws Exception {
        createParent(grant("app", Permissions.ALL), grant("other", Permissions.READ | Permissions.DELETE));
        new WorkQueue(app, "/app").put(null);
        assertTrue(new WorkQueue(other, "/app").take().done());
    }
}
