package io.zookit.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.client.ClientOptions;
import io.zookit.client.subtree.ClientZnodeSession;
import io.zookit.localserver.LocalServer;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.subtree.Action;
import io.zookit.subtree.Baseline;
import io.zookit.subtree.Report;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.SubtreeDeletion;
import io.zookit.subtree.SubtreeRecovery;
import io.zookit.subtree.SubtreeWriter;
import io.zookit.subtree.WriteOptions;
import io.zookit.subtree.ZnodeSession;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recoveries against a server. They are tested here because the server depends on the subtree library. */
@Tag("slow")
class SubtreeRecoveryTest {
    private static final List<Acl> WITHOUT_ADMIN = List.of(new Acl(Permissions.ALL & ~Permissions.ADMIN, Id.ANYONE));

    private LocalServer server;
    private Client client;
    private BlockingClient znodes;
    private ZnodeSession session;
    private List<String> notes;

    @BeforeEach
    void start(@TempDir Path directory) {
        server = new LocalServer(directory);
        client = Client.connect(ClientOptions.of(server.connectString()));
        znodes = client.blocking();
        session = new ClientZnodeSession(client);
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static SavedZnode old(String path) {
        return old(path, Acl.OPEN_UNSAFE);
    }

    private static SavedZnode old(String path, List<Acl> acl) {
        return new SavedZnode(path, bytes("old"), acl, EphemeralOwner.PERSISTENT, 0, 5);
    }

    private void create(String data, String... paths) {
        for (String path : paths) {
            znodes.create(path, bytes(data), CreateMode.PERSISTENT);
        }
    }

    private SubtreeRecovery mirror(SavedZnode... saved) {
        return new SubtreeRecovery(
                session, new SubtreeRecovery.Source(List.of(saved), List.of(), 0, 0), SubtreeRecovery.Mode.MIRROR);
    }

    private String run(SubtreeRecovery recovery, boolean dryRun) {
        Map<String, Action> actions = new TreeMap<>();
        notes = recovery.run(dryRun, new Report((action, path) -> actions.put(path, action)));
        return actions.toString();
    }

    @Test
    void writesAfterTheDryRunAreKeptAndReported() {
        create("bad", "/a", "/a/acl", "/a/deleted", "/a/newer", "/a/set");
        SubtreeRecovery recovery = mirror(old("/a"), old("/a/acl"), old("/a/deleted"), old("/a/set"));
        run(recovery, true);
        assertEquals(List.of(), notes);
        znodes.setAccessList("/a/acl", WITHOUT_ADMIN, 0);
        znodes.delete("/a/deleted", 0);
        znodes.set("/a/newer", bytes("new"), 0);
        znodes.set("/a/set", bytes("new"), 0);

        assertEquals(
                "{/a=UPDATE, /a/acl=CONFLICT, /a/deleted=CONFLICT, /a/newer=CONFLICT, /a/set=CONFLICT}",
                run(recovery, false));

        assertTrue(notes.get(0).startsWith("4 znodes were changed by other clients"), notes::toString);
        assertArrayEquals(bytes("old"), znodes.get("/a").bytes());
        assertArrayEquals(bytes("new"), znodes.get("/a/set").bytes());
        assertEquals(Set.of("acl", "newer", "set"), Set.copyOf(znodes.children("/a")));
    }

    @Test
    void aZnodeThatWasCreatedAgainWithTheSameVersionIsNotDeleted() {
        create("bad", "/a");
        Report report = new Report();
        SubtreeWriter writer = new SubtreeWriter(
                session, new WriteOptions(WriteOptions.Mode.OVERWRITE, true, 0, false), Baseline.whenRead(), report);
        writer.delete("/a", znodes.get("/a").stat());
        znodes.delete("/a", 0);
        create("new", "/a");

        writer.flush();

        assertEquals(1, report.count(Action.CONFLICT));
        assertArrayEquals(bytes("new"), znodes.get("/a").bytes());
    }

    @Test
    void theDryRunPredictsEveryDenialAndChangesNothing() {
        create("old", "/a", "/a/acl", "/a/ro", "/a/ro/extra");
        znodes.create("/a/data", null, CreateMode.PERSISTENT, Acl.READ_UNSAFE, 0);
        znodes.setAccessList("/a/acl", WITHOUT_ADMIN, 0);
        znodes.setAccessList("/a/ro", Acl.READ_UNSAFE, 0);
        Stat before = znodes.get("/a").stat();
        SubtreeRecovery recovery = mirror(
                old("/a"),
                old("/a/acl"),
                old("/a/data", Acl.READ_UNSAFE),
                old("/a/new", Acl.READ_UNSAFE),
                old("/a/new/b"),
                old("/a/new/b/c"),
                old("/a/ro", Acl.READ_UNSAFE),
                old("/a/ro/b"),
                old("/a/scheme", List.of(new Acl(Permissions.ALL, new Id("unknown", "id")))));
        String expected = "{/a=KEEP, /a/acl=DENIED, /a/data=DENIED, /a/new=CREATE, /a/new/b=DENIED, /a/new/b/c=SKIP,"
                + " /a/ro=KEEP, /a/ro/b=DENIED, /a/ro/extra=DENIED, /a/scheme=REJECTED}";

        assertEquals(expected, run(recovery, true));
        assertEquals(before, znodes.get("/a").stat());
        List<String> predicted = notes;

        assertEquals(expected, run(recovery, false));
        assertEquals(predicted, notes);
    }

    @Test
    void aRefusedVersionAffectsNeitherTheDataNorTheChildren() {
        assertEquals("{/a=CREATE, /a/b=CREATE}", run(mirror(old("/a", WITHOUT_ADMIN), old("/a/b")), false));

        assertArrayEquals(bytes("old"), znodes.get("/a").bytes());
        Stat child = znodes.get("/a/b").stat();
        assertEquals(5, child.version());
        assertEquals(child.czxid(), child.mzxid(), "no client can write between the create and the version");
        assertTrue(notes.get(0).contains("data version: /a."), notes::toString);
    }

    @Test
    void newZnodesShareATransactionButNotAConflict() {
        create("new", "/taken");
        Report report = new Report();
        SubtreeWriter writer = new SubtreeWriter(
                session, new WriteOptions(WriteOptions.Mode.OVERWRITE, true, 0, false), Baseline.whenRead(), report);
        writer.create(old("/taken"));
        writer.create(old("/a"));
        for (int i = 0; i < 1_000; i++) {
            writer.create(old("/a/" + i));
        }
        writer.flush();
        assertEquals(1, report.count(Action.CONFLICT));
        assertArrayEquals(bytes("new"), znodes.get("/taken").bytes());
        assertEquals(1_000, znodes.children("/a").size());
        Stat last = znodes.get("/a/999").stat();
        assertEquals(5, last.version());
        assertEquals(last.czxid(), znodes.get("/a/998").stat().czxid());
    }

    @Test
    void dataAtTheRequestLimitIsCreatedAndReplaced() {
        byte[] data = new byte[0xfffff - 22];
        create("bad", "/b");

        assertEquals(
                "{/a=CREATE, /b=UPDATE}",
                run(
                        mirror(
                                new SavedZnode("/a", data, Acl.OPEN_UNSAFE, EphemeralOwner.PERSISTENT, 0, 7),
                                SavedZnode.persistent("/b", data, Acl.OPEN_UNSAFE, 0)),
                        false));

        assertEquals(7, znodes.get("/a").stat().version());
        assertArrayEquals(data, znodes.get("/a").bytes());
        assertArrayEquals(data, znodes.get("/b").bytes());
    }

    @Test
    void aDeletionInStepsStaysWithinItsMemory() {
        create("", "/a");
        for (int i = 0; i < 30; i++) {
            create("", "/a/" + i);
            for (int j = 0; j < 30; j++) {
                create("", "/a/" + i + "/" + j);
            }
        }
        int deleted = 0;
        SubtreeDeletion step;
        do {
            step = SubtreeDeletion.step("/a", 100, 8_000);
            step.run(session);
            assertTrue(step.deleted() > 0 && step.deleted() < 200);
            deleted += step.deleted();
        } while (!step.isDone());

        assertEquals(931, deleted);
    }
}
