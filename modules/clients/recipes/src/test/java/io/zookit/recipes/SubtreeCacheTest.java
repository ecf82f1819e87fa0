package io.zookit.recipes;

import static io.zookit.localserver.LocalServer.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.Data;
import io.zookit.client.WatchType;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A cache with a recursive watch, and with the one-time watches for older servers. */
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {true, false})
class SubtreeCacheTest {
    @Parameter
    boolean isRecursive;

    private final Map<String, Data> reported = new ConcurrentHashMap<>();
    private final AtomicInteger updates = new AtomicInteger();
    private final BlockingQueue<Object> failures = new LinkedBlockingQueue<>();
    private LocalServer server;
    private FaultyLink link;
    private Client other;
    private BlockingClient zk;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = new LocalServer(directory, Map.of("4lw.commands.whitelist", "mntr"));
        link = new FaultyLink(server.port(), false, Client::connectLongLived);
        other = Client.connect(ClientOptions.of(server.connectString()));
        zk = other.blocking();
        zk.authenticate("digest", "owner:secret".getBytes(UTF_8));
    }

    @AfterEach
    void stop() throws IOException {
        other.close();
        link.close();
        server.close();
    }

    private SubtreeCache follow() {
        if (!isRecursive) {
            link.refuse(OpCode.CHECK_WATCHES, ErrorCode.BAD_ARGUMENTS);
        }
        return SubtreeCache.follow(link.client(), "/t", this::updated, failure -> failures.add(failure.code()));
    }

    private void updated(SubtreeCache.Update update) {
        updates.incrementAndGet();
        Data before =
                update.after() == null ? reported.remove(update.path()) : reported.put(update.path(), update.after());
        if ((before == null) != (update.before() == null)) {
            failures.add(update);
        }
    }

    private void create(String... paths) {
        for (String path : paths) {
            zk.createWithParents(path, "1".getBytes(UTF_8), CreateMode.PERSISTENT);
        }
    }

    private static String text(Map<String, Data> znodes) {
        Map<String, String> texts = new TreeMap<>();
        znodes.forEach((path, data) -> texts.put(path, new String(data.bytes(), UTF_8)));
        return texts.toString();
    }

    private void assertConverges(SubtreeCache cache, String expected) {
        await(
                expected,
                () -> cache.isLive()
                        && text(cache.znodes()).equals(expected)
                        && text(reported).equals(expected));
        assertEquals(List.of(), List.copyOf(failures));
    }

    @Test
    void isLoadedOnReturnAndFollowsChanges() {
        create("/t/b", "/t/a/x", "/tt");
        SubtreeCache cache = follow();
        assertEquals("{/t=, /t/a=, /t/a/x=1, /t/b=1}", text(cache.znodes()));
        assertEquals(List.of("a", "b"), cache.children("/t"));
        zk.set("/t/b", "2".getBytes(UTF_8), -1);
        zk.deleteRecursively("/t/a");
        create("/t/b/y/z");
        assertConverges(cache, "{/t=, /t/b=2, /t/b/y=, /t/b/y/z=1}");
        assertEquals(List.of("b"), cache.children("/t"));
    }

    @Test
    void theRootMayComeAndGo() {
        SubtreeCache cache = follow();
        for (int i = 0; i < 2; i++) {
            assertConverges(cache, "{}");
            create("/t/a");
            assertConverges(cache, "{/t=, /t/a=1}");
            zk.deleteRecursively("/t");
        }
    }

    @Test
    void convergesAfterADisconnectAndAfterAnExpiry() throws Exception {
        create("/t/replaced/old", "/t/deleted/x");
        SubtreeCache cache = follow();
        link.cut();
        zk.deleteRecursively("/t/replaced");
        create("/t/replaced/new");
        link.heal();
        assertConverges(cache, "{/t=, /t/deleted=, /t/deleted/x=1, /t/replaced=, /t/replaced/new=1}");
        link.cut();
        zk.deleteRecursively("/t/deleted");
        link.healWithoutSession();
        assertConverges(cache, "{/t=, /t/replaced=, /t/replaced/new=1}");
        zk.set("/t/replaced/new", "2".getBytes(UTF_8), -1);
        assertConverges(cache, "{/t=, /t/replaced=, /t/replaced/new=2}");
    }

    @Test
    void reflectsAclsAfterAReconnect() throws Exception {
        create("/t/a/x", "/t/b/y", "/t/c");
        zk.setAccessList("/t/a", Acl.CREATOR_ALL, -1);
        SubtreeCache cache = follow();
        create("/t/a/below-hidden", "/t/d");
        assertConverges(cache, "{/t=, /t/b=, /t/b/y=1, /t/c=1, /t/d=1}");
        zk.setAccessList("/t/a", Acl.OPEN_UNSAFE, -1);
        zk.setAccessList("/t/b", Acl.CREATOR_ALL, -1);
        zk.setAccessList("/t/c", Acl.CREATOR_ALL, -1);
        zk.delete("/t/c", -1);
        link.cut();
        link.heal();
        assertConverges(cache, "{/t=, /t/a=, /t/a/below-hidden=1, /t/a/x=1, /t/d=1}");

        zk.setAccessList("/t", Acl.CREATOR_ALL, -1);
        link.cut();
        link.heal();
        assertEquals(ErrorCode.NO_AUTH, failures.take());
        assertFalse(cache.isLive());
        assertEquals(
                ErrorCode.NO_AUTH,
                assertThrows(ClientException.class, this::follow).code());
    }

    @Test
    void survivesAThrottledReadAndTheRemovalOfItsWatch() {
        create("/t/a");
        SubtreeCache cache = follow();
        link.refuse(OpCode.GET_DATA);
        zk.set("/t/a", "2".getBytes(UTF_8), -1);
        assertConverges(cache, "{/t=, /t/a=2}");
        link.client().blocking().removeWatches("/t", WatchType.ANY);
        create("/t/b");
        assertConverges(cache, "{/t=, /t/a=2, /t/b=1}");
    }

    @Test
    void staysCurrentAndMergesUpdatesWhileTheListenerIsBlocked() {
        create("/t");
        SubtreeCache cache = follow();
        assertConverges(cache, "{/t=1}");
        Semaphore blocked = new Semaphore(0);
        link.client().later(blocked::acquireUninterruptibly);
        for (int i = 0; i < 20; i++) {
            create("/t/" + i);
            zk.delete("/t/" + i, -1);
            zk.set("/t", ("" + i).getBytes(UTF_8), -1);
        }
        await("the last value", () -> text(cache.znodes()).equals("{/t=19}"));
        blocked.release();
        assertConverges(cache, "{/t=19}");
        assertEquals(2, updates.get());
    }

    @Test
    void aBlockedListenerReceivesAChangedParentsDeletionAfterItsChilds() {
        create("/t/a/x");
        List<String> deleted = new CopyOnWriteArrayList<>();
        SubtreeCache cache = SubtreeCache.follow(
                link.client(),
                "/t",
                update -> {
                    updated(update);
                    if (update.after() == null) {
                        deleted.add(update.path());
                    }
                },
                failures::add);
        assertConverges(cache, "{/t=, /t/a=, /t/a/x=1}");
        Semaphore blocked = new Semaphore(0);
        link.client().later(blocked::acquireUninterruptibly);
        zk.set("/t/a", "2".getBytes(UTF_8), -1);
        await("the change", () -> text(cache.znodes()).contains("/t/a=2"));
        zk.deleteRecursively("/t/a");
        await("the deletions", () -> cache.znodes().size() == 1);
        blocked.release();
        await("the listener", () -> deleted.size() == 2);
        assertEquals(List.of("/t/a/x", "/t/a"), deleted);
    }

    @Test
    void needsLinearlyManyRequestsAndLeavesNoWatch() {
        int size = 600;
        for (int i = 0; i < size; i++) {
            create("/t/" + i);
        }
        SubtreeCache cache = follow();
        assertEquals(size + 1, cache.znodes().size());
        assertTrue(link.requests() <= (isRecursive ? 1 : 2) * size + 4, () -> link.requests() + " requests");
        cache.close();
        await("no watches", () -> server.command("mntr").contains("zk_watch_count\t0\n"));
    }

    @Test
    void rejectsAnInvalidPath() {
        assertThrows(
                IllegalArgumentException.class, () -> SubtreeCache.follow(other, "t", update -> {}, failures::add));
    }
}
