package io.zookit.damage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.cli.ToolRun;
import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.client.Data;
import io.zookit.integrity.StoredValues;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.pipeline.member.secret.StoredSecret;
import io.zookit.session.EnsembleSecret;
import io.zookit.wire.AdmissionState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code restore --data} and {@code prepare-member} store and refuse. {@link OfflineRestoreSweepTest} adds mistakes and kills. */
@Tag("slow")
class OfflineRestoreTest {
    static final List<Acl> LOCAL = List.of(new Acl(Permissions.ALL, new Id("ip", "127.0.0.1")));
    private static final String LIMITS = ZnodePath.QUOTA + "/app/zookeeper_limits";

    @TempDir
    Path directory;

    /** Runs the offline restore of a file. */
    static ToolRun restore(Path file, Server server, String... options) {
        Stream<Object> arguments = Stream.of("restore", file, "--data", server.configFile());
        return ToolRun.with(
                StoragePlugins.on(server.disk),
                Stream.concat(arguments, Stream.of(options)).toArray());
    }

    /** Describes everything of each znode that a restore keeps. */
    static Map<String, String> treeOf(Server server) {
        Map<String, String> tree = new TreeMap<>();
        try (Client client = server.connect()) {
            client.blocking().sync(ZnodePath.ROOT);
            add(client.blocking(), ZnodePath.ROOT, tree);
        }
        tree.remove(ZnodePath.CONFIG);
        return tree;
    }

    private static void add(BlockingClient client, String path, Map<String, String> tree) {
        Data data = client.get(path);
        tree.put(
                path,
                Arrays.toString(data.bytes()) + " " + client.accessList(path).entries() + " version "
                        + data.stat().version() + " cversion " + data.stat().cversion());
        client.children(path).forEach(name -> add(client, ZnodePath.child(path, name), tree));
    }

    private Server server(String name, Layout layout) throws IOException {
        return new Server(directory.resolve(name), layout).set("extendedTypesEnabled", true);
    }

    private Path backup(String name, Server server, String... options) {
        Path file = directory.resolve(name);
        Stream<Object> arguments = Stream.of("backup", file, "--server", server.connectString());
        ToolRun.of(Stream.concat(arguments, Stream.of(options)).toArray()).expect(0, "");
        return file;
    }

    /** Starts a server, and saves a tree with every kind of znode. */
    private Path fill(Server server, String... options) {
        try (Client session = server.start().connect()) {
            BlockingClient client = session.blocking();
            client.create("/app", null, CreateMode.PERSISTENT, LOCAL, 0);
            client.create("/app/queue", new byte[0], CreateMode.CONTAINER);
            for (int i = 0; i < 3; i++) {
                client.create("/app/queue/job-", new byte[] {(byte) i}, CreateMode.PERSISTENT_SEQUENTIAL);
            }
            client.delete("/app/queue/job-0000000002", -1);
            client.create("/app/named-0000005000", null, CreateMode.PERSISTENT);
            client.create("/app/ttl", null, CreateMode.PERSISTENT_WITH_TTL, LOCAL, 3_600_000);
            client.create("/app/lock", null, CreateMode.EPHEMERAL);
            client.set("/app/ttl", new byte[] {1}, -1);
            client.createWithParents(LIMITS, "count=50,bytes=-1".getBytes(UTF_8), CreateMode.PERSISTENT);
            client.create(LIMITS.replace("limits", "stats"), "count=0,bytes=0".getBytes(UTF_8), CreateMode.PERSISTENT);
            client.set(LIMITS, "count=60,bytes=-1".getBytes(UTF_8), -1);
            client.set(ZnodePath.ROOT, new byte[] {2}, -1);
            client.setAccessList(ZnodePath.ROOT, LOCAL, -1);
            return backup("saved.zkb", server, options);
        }
    }

    private Map<String, String> restoredOnline(Path file, String... options) throws IOException {
        try (Server online = server("online", Layout.MAPDB).start()) {
            Stream<Object> arguments = Stream.of("restore", file, "--server", online.connectString());
            ToolRun.of(Stream.concat(arguments, Stream.of(options)).toArray()).expect(0, "restored: ");
            return treeOf(online);
        }
    }

    @ParameterizedTest
    @EnumSource
    void everyStorageGetsTheResultOfAnOnlineRestore(Layout layout) throws IOException {
        try (Server server = server("old", layout);
                Server fresh = server("new", layout)) {
            Path file = fill(server);
            Map<String, String> expected = restoredOnline(file);
            assertTrue(expected.containsKey(LIMITS));
            restore(file, server, "--set-aside").expect(3, "in use");
            server.stop();
            DirectoryImage old = server.image();
            restore(file, server).expect(3, "add --set-aside");
            old.assertUnchanged(server.dataDir);

            restore(file, server, "--set-aside").expect(0, "The old data is kept");
            Files.delete(fresh.dataDir);
            restore(file, fresh).expect(0, "in epoch 1000");
            assertEquals(List.of(), fresh.setAside());
            for (Server restored : List.of(server, fresh)) {
                restored.tool("verify").expect(0, "0 sessions");
                assertEquals(expected, treeOf(restored.start()));
                assertEquals(1000, Zxid.epoch(restored.zxid()));
            }
            // Only a backup shows the types.
            Path again = backup("again.zkb", fresh);
            fresh.stop();
            restore(again, fresh.set("extendedTypesEnabled", false), "--set-aside")
                    .expect(1, "with a TTL is restored as a persistent znode: /app/ttl");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--only /app/queue", "--path /moved", "--no-acl --version-margin 7 --counter-margin 0"})
    void optionsSelectWhatTheySelectOnline(String options) throws IOException {
        try (Server source = server("old", Layout.MAPDB);
                Server fresh = server("new", Layout.MAPDB)) {
            Path file = fill(source);
            Map<String, String> expected = restoredOnline(file, options.split(" ", -1));
            restore(file, fresh, options.split(" ", -1)).expect(0, "Start the server");
            Map<String, String> found = treeOf(fresh.start());
            // Offline, a root that is only an ancestor gets its saved ACL and margins too.
            Stream.of(expected, found).forEach(tree -> tree.remove(ZnodePath.ROOT));
            assertEquals(expected, found);
        }
    }

    @Test
    void aSubtreeGetsItsAncestors() throws IOException {
        try (Server source = server("old", Layout.MAPDB);
                Server fresh = server("new", Layout.MAPDB)) {
            Path file = fill(source, "--path", "/app/ttl");
            restore(file, fresh, "--only", "/app/ttl/missing").expect(3, "is not in the backup");
            restore(file, fresh, "--path", "/other/ttl").expect(3, "no ACL for the ancestor /other");
            restore(file, fresh).expect(0, "2 znodes created");
            try (Client client = fresh.start().connect()) {
                assertEquals(LOCAL, client.blocking().accessList("/app").entries());
                assertEquals(List.of("ttl"), client.blocking().children("/app"));
            }
        }
    }

    @Test
    void aBackupInTheFirstFormatIsRestored() throws IOException {
        Path file = Path.of("../../tools/backup/src/test/resources/io/zookit/backup/format-1.zkb");
        try (Server fresh = server("new", Layout.FILES)) {
            restore(file, fresh).expect(0, "has no data versions");
            Map<String, String> expected = restoredOnline(file);
            Map<String, String> found = treeOf(fresh.start());
            // Offline, the counter of an ancestor gets its margin too.
            Stream.of(expected, found).forEach(tree -> tree.remove(ZnodePath.ROOT));
            assertEquals(expected, found);
        }
    }

    @Test
    void theEpochExceedsThatOfDamagedDataInAnotherStorage() throws IOException {
        try (Server server = server("old", Layout.MAPDB)) {
            Path file = fill(server);
            server.stop();
            restore(file, server, "--set-aside", "--epoch-margin", "5000").expect(0, "in epoch 5000");
            for (String snapshot : server.image().numbered("snapshot")) {
                Files.writeString(server.dataDir.resolve(snapshot), "damaged");
            }
            server.set("plugin.storage", "files");
            restore(file, server).expect(3, "add --set-aside");
            restore(file, server, "--set-aside").expect(0, "in epoch 6000");
            assertTrue(treeOf(server.start()).containsKey("/app/ttl"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dataWhoseKeyIsLostIsSetAside(boolean hasNewKey) throws IOException {
        try (Server server = server("old", Layout.ENCRYPTED)) {
            Path file = fill(server);
            server.stop();
            restore(file, server, "--set-aside", "--epoch-margin", "5000").expect(0, "in epoch 5000");
            Map<String, String> expected = treeOf(server.start());
            server.stop();
            if (hasNewKey) {
                Path keys = Files.writeString(directory.resolve("new.keys"), "B".repeat(42) + "A=");
                server.set("storage.encrypted.keyFile", keys);
            } else {
                server.set("storage.encrypted.keyFile", null).set("plugin.storage", "mapdb");
            }
            DirectoryImage old = server.image();
            restore(file, server).expect(hasNewKey ? 3 : 2, "key");
            old.assertUnchanged(server.dataDir);

            ToolRun run = restore(file, server, "--set-aside");
            run.expect(0, "may have an epoch above 5000");
            run.expect(0, "in epoch 6000");
            run.expect(0, "The old data is kept");
            assertEquals(expected, treeOf(server.start()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 0xff})
    void aDamagedRecordOfTheOwnerIsReplaced(int filler) throws IOException {
        try (Server server = server("old", Layout.MAPDB)) {
            Path file = fill(server);
            server.stop();
            Files.write(server.dataDir.resolve("storage-owner"), new byte[] {(byte) filler});
            restore(file, server, "--set-aside").expect(0, "The old data is kept");
            assertTrue(treeOf(server.start()).containsKey("/app/ttl"));
        }
    }

    @Test
    void invalidInputChangesNothing() throws IOException {
        try (Server server = server("old", Layout.MAPDB_SPLIT)) {
            Path file = fill(server);
            server.stop();
            DirectoryImage old = server.image();
            byte[] bytes = Files.readAllBytes(file);
            Path truncated = Files.write(directory.resolve("short.zkb"), Arrays.copyOf(bytes, bytes.length - 1));
            restore(truncated, server, "--set-aside").expect(3, "truncated");
            restore(directory.resolve("missing.zkb"), server, "--set-aside").expect(3, "NoSuchFileException");
            restore(file, server, "--overwrite").expect(2, "use --set-aside");
            restore(file, server, "--set-aside", "--epoch-margin", "0").expect(2, "--epoch-margin 0");
            restore(file, server, "--set-aside", "--epoch-margin", "2000000000").expect(2, "would exceed");
            ToolRun.of("restore", file, "--set-aside").expect(2, "requires --data");
            server.tool("prepare-member", "--set-aside").expect(2, "names no ensemble");
            old.assertUnchanged(server.dataDir);
        }
    }

    @Test
    void aRestoredEnsembleIsProtectedAtOnceAndHasANewSecret() throws IOException {
        try (Ensemble ensemble = new Ensemble(directory, Layout.MAPDB, 4)) {
            Server first = ensemble.server(1);
            Server observer = ensemble.server(4);
            String line = first.config().text("server.4").orElseThrow() + ":observer";
            List<Server> members = Stream.of(1, 2, 3, 4).map(ensemble::server).toList();
            members.forEach(member -> member.set("server.4", line));
            ensemble.start(1, 2, 3, 4);
            try (Client client = first.connect()) {
                client.blocking().create("/protected", null, CreateMode.PERSISTENT, LOCAL, 0);
            }
            Path file = backup("saved.zkb", first);
            String oldSecret = secretOf(first);
            ensemble.awaitStored();
            ensemble.stop();

            restore(file, observer, "--set-aside").expect(2, "no voter");
            restore(file, first, "--set-aside").expect(0, "prepare-member");
            assertTrue(admissionOf(first).started());
            for (Server other : members.subList(1, 4)) {
                Path declaration = Files.createFile(other.dataDir.resolve("initialize"));
                other.tool("prepare-member").expect(3, "add --set-aside");
                other.tool("prepare-member", "--set-aside").expect(0, "has reached epoch");
                assertFalse(Files.exists(declaration));
            }
            ensemble.start(4, 3, 2, 1);
            for (Server member : members) {
                assertTrue(treeOf(member).containsKey("/protected"));
                Server.await(
                        "proofs on " + member.port(), () -> admissionOf(member).demandsProof());
            }
            assertNotEquals(oldSecret, secretOf(first));
            members.forEach(member -> assertEquals(secretOf(first), secretOf(member)));
        }
    }

    private static AdmissionState admissionOf(Server member) {
        return StoredValues.recordIn(StoredValues.withoutOpening(member.storage()))
                .admission();
    }

    /** Waits until a member has stored a secret that protects sessions, which takes 300 ticks unless the ensemble is new. */
    private static String secretOf(Server member) {
        Supplier<Optional<EnsembleSecret>> stored =
                () -> Optional.ofNullable(StoredSecret.read(StoredValues.withoutOpening(member.storage())))
                        .filter(secret -> secret.stage() == EnsembleSecret.Stage.ACTIVE);
        Server.await("an active secret on " + member.port(), () -> stored.get().isPresent());
        return stored.get().orElseThrow().key();
    }
}
