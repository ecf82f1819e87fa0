package io.zookit.backup;

import static io.zookit.backup.RestoreOptions.VERSION_MARGIN;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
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
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.RestorePaths;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Zxid;
import io.zookit.subtree.SavedZnode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sequence counters, data versions, zxids, quota usage and node types after a restore. */
@Tag("slow")
class ContinuityTest {
    private static final RestoreOptions DEFAULTS =
            new RestoreOptions(null, null, true, false, 1_000, null, VERSION_MARGIN, 0);
    private static final RestoreOptions OVERWRITE =
            new RestoreOptions(null, null, true, true, 1_000, null, VERSION_MARGIN, 0);
    private static final List<Acl> WITHOUT_ADMIN = List.of(new Acl(Permissions.ALL & ~Permissions.ADMIN, Id.ANYONE));
    private static final String QUOTA_STATS = "/zookeeper/quota/app/zookeeper_stats";

    @TempDir
    Path directory = Path.of("");

    private Path file;
    private LocalServer server;
    private Client client;
    private BlockingClient znodes;

    @BeforeEach
    void start() {
        file = directory.resolve("backup.zkb");
        server = new LocalServer(
                directory.resolve("server"), Map.of("enforceQuota", "true", "extendedTypesEnabled", "true"));
        client = Client.connect(ClientOptions.of(server.connectString()));
        znodes = client.blocking();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private static SavedZnode znode(String path, int counter, int version) {
        return new SavedZnode(path, bytes("data"), Acl.OPEN_UNSAFE, EphemeralOwner.PERSISTENT, counter, version);
    }

    private void writeBackup(long zxid, SavedZnode... saved) throws IOException {
        try (BackupWriter writer = new BackupWriter(file, new Header(zxid, 0, "old:2181", "/", AncestorAcls.NONE))) {
            writer.write(znode("/", 0, 0));
            for (SavedZnode each : saved) {
                writer.write(each);
            }
            writer.finish();
        }
    }

    private void backUp(String servers) {
        new Backup(new ConnectionSettings(servers, List.of(), Map.of(), null), Clock.systemUTC(), RestoreTest.SILENT)
                .take("/", file);
    }

    private RestoreSummary restore(String servers, RestoreOptions options) throws IOException {
        return new Restore(new ConnectionSettings(servers, List.of(), Map.of(), null), RestoreTest.SILENT)
                .run(file, options);
    }

    private RestoreSummary restore(RestoreOptions options) throws IOException {
        return restore(server.connectString(), options);
    }

    private void assertRestoreRefused(String reason, RestoreOptions options) {
        BackupException refused = assertThrows(BackupException.class, () -> restore(options));
        assertTrue(refused.getMessage().contains(reason), refused::getMessage);
    }

    private int sequenceCounter(String path) {
        return SequenceNumbers.counter(znodes.get(path).stat());
    }

    private long currentEpoch() {
        return Zxid.epoch(znodes.set("/", null, Client.ANY_VERSION).mzxid());
    }

    private ErrorCode errorOfMulti(Change... changes) {
        return assertThrows(ClientException.class, () -> Client.await(client.multi(List.of(changes))))
                .code();
    }

    @Test
    void countersEndAboveEveryChildEvenIfTheBackupStoredALowerOne() throws IOException {
        writeBackup(
                1,
                znode("/low", 1, 0),
                znode("/low/item-0000000041", 0, 0),
                znode("/drained", 900_000_000, 0),
                znode("/timestamps", 1, 0),
                znode("/timestamps/at-1798231248", 0, 0),
                znode("/top-0000000070", 0, 0));
        assertEquals(List.of(), restore(DEFAULTS).notes());

        assertEquals("/low/item-0000000042", znodes.create("/low/item-", null, CreateMode.PERSISTENT_SEQUENTIAL));
        assertEquals(900_000_000, sequenceCounter("/drained"));
        assertEquals(List.of(), znodes.children("/drained"));
        assertEquals(1, sequenceCounter("/timestamps"), "a timestamp is not a sequence number");
        assertEquals(71, sequenceCounter("/"));
    }

    @Test
    void aCounterMarginThatIsDeniedMakesTheRestoreIncomplete() throws IOException {
        writeBackup(
                1,
                new SavedZnode("/denied", null, WITHOUT_ADMIN, EphemeralOwner.PERSISTENT, 5, 0),
                znode("/orders", 3, 0),
                znode("/leaf", 0, 0));
        RestoreSummary summary = restore(new RestoreOptions(null, null, true, false, 1_000, null, 0, 500));

        assertEquals(
                List.of(5, 503, 0),
                List.of(sequenceCounter("/denied"), sequenceCounter("/orders"), sequenceCounter("/leaf")));
        assertOnlyMessageContains("no margin on its sequence counter: /denied", summary.warnings());
        assertFalse(summary.marginsApplied());
    }

    @Test
    void restoringOneChildRaisesTheCounterOfItsExistingParent() throws IOException {
        znodes.create("/queue", null, CreateMode.PERSISTENT);
        writeBackup(1, znode("/queue", 9, 0), znode("/queue/item-0000000008", 0, 0));
        restore(new RestoreOptions(null, "/queue/item-0000000008", true, false, 0, null, VERSION_MARGIN, 0));
        assertEquals(9, sequenceCounter("/queue"));
    }

    @Test
    void withoutAdminPermissionCountersAreCountedUpWithinTheBudget() throws IOException {
        writeBackup(
                1,
                new SavedZnode("/near", null, WITHOUT_ADMIN, EphemeralOwner.PERSISTENT, 50, 3),
                new SavedZnode("/far", null, WITHOUT_ADMIN, EphemeralOwner.PERSISTENT, 5_000, 0),
                znode("/far/item-0000000020", 0, 0));
        RestoreSummary summary = restore(DEFAULTS);

        assertEquals(50, sequenceCounter("/near"));
        assertEquals(21, sequenceCounter("/far"));
        assertOnlyMessageContains("/far (21 instead of 5000)", summary.notes());
        assertOnlyMessageContains("data version: /near", summary.warnings());
    }

    @Test
    void aNewEnsembleContinuesAboveTheEpochAndVersionsOfTheBackup() throws IOException {
        writeBackup(Zxid.of(7, 99), znode("/numbers", 0, 100), znode("/untouched", 0, 0));
        assertEquals(List.of(), restore(DEFAULTS).warnings());

        assertEquals(7 + RestoreOptions.EPOCH_MARGIN, currentEpoch());
        assertEquals(100 + VERSION_MARGIN, znodes.get("/numbers").stat().version());
        assertArrayEquals(bytes("data"), znodes.get("/numbers").bytes());
        assertEquals(0, znodes.get("/untouched").stat().version());
    }

    @Test
    void marginsAreConfigurableAndApplyBelowAChroot() throws IOException {
        writeBackup(Zxid.of(7, 99), znode("/numbers", 2_000_000, 100), znode("/nearly-full", 0, Integer.MAX_VALUE - 2));
        RestoreSummary summary =
                restore(server.connectString() + "/sub", new RestoreOptions("/", null, true, false, 0, 3, 5, 0));

        assertEquals(7 + 3, currentEpoch());
        assertEquals(100 + 5, znodes.get("/sub/numbers").stat().version());
        assertEquals(2_000_000, sequenceCounter("/sub/numbers"));
        assertEquals(
                Integer.MAX_VALUE - 2, znodes.get("/sub/nearly-full").stat().version());
        assertOnlyMessageContains("too high to add the margin: /sub/nearly-full", summary.warnings());
    }

    @Test
    void sessionsWithEphemeralsFromBeforeTheRaisedEpochAreNamedUntilTheyEnd() throws IOException {
        stop();
        // Without ACL checks, any client may raise the epoch of a server that holds data.
        server = new LocalServer(directory.resolve("open"), Map.of("skipACL", "yes"));
        client = Client.connect(ClientOptions.of(server.connectString()));
        znodes = client.blocking();
        writeBackup(Zxid.of(7, 99), znode("/app", 0, 0), znode("/other", 0, 0));
        znodes.create("/app", null, CreateMode.PERSISTENT);
        znodes.create("/app/newer", null, CreateMode.PERSISTENT);
        try (Client leader = Client.connect(ClientOptions.of(server.connectString()))) {
            leader.blocking().create("/app/newer/leader", null, CreateMode.EPHEMERAL);
            leader.blocking().create("/app/newer/lock", null, CreateMode.EPHEMERAL);
            String command = "zkTool.sh session close 0x"
                    + Long.toHexString(znodes.get("/app/newer/lock").stat().ephemeralOwner()) + " --server "
                    + server.connectString();
            RestoreSummary first = restore(OVERWRITE);
            assertEquals(List.of(), first.warnings());
            assertOnlyMessageContains(command, first.notes());
            znodes.create("/app/later", null, CreateMode.EPHEMERAL);
            assertOnlyMessageContains(command, restore(OVERWRITE).notes());

            RestoreOptions otherSubtree = new RestoreOptions(null, "/other", true, true, 0, null, 0, 0);
            assertEquals(List.of(), restore(otherSubtree).notes());
            RestoreOptions withoutMargin = new RestoreOptions(null, null, true, true, 0, 0, 0, 0);
            assertEquals(List.of(), restore(withoutMargin).notes());
        }
        assertEquals(List.of(), restore(OVERWRITE).notes());
    }

    @Test
    void aZnodeThatMayBeAnEarlierEphemeralIsReported() throws IOException {
        List<Acl> hidden = List.of(new Acl(Permissions.ALL, new Id("digest", "other:hash")));
        writeBackup(Zxid.of(7, 99), znode("/app", 0, 0));
        assertEquals(List.of(), restore(DEFAULTS).notes());
        znodes.create("/app/hidden", null, CreateMode.EPHEMERAL, hidden, 0);
        assertOnlyMessageContains(
                "older than epoch 1007: /app/hidden", restore(OVERWRITE).notes());
    }

    @Test
    void ephemeralsOfTheOriginalEnsembleAreNotReported() throws IOException {
        znodes.create("/app", null, CreateMode.PERSISTENT);
        backUp(server.connectString());
        znodes.create("/app/leader", null, CreateMode.EPHEMERAL);
        assertEquals(List.of(), restore(OVERWRITE).notes());
    }

    @Test
    void anEnsembleInUseKeepsItsEpochWithoutTheSuperuser() throws IOException {
        znodes.create("/in-use", null, CreateMode.PERSISTENT);
        writeBackup(Zxid.of(7, 99), znode("/app", 0, 0));
        assertOnlyMessageContains("requires the superuser", restore(DEFAULTS).warnings());
        assertEquals(0, currentEpoch());
    }

    @Test
    void restoringIntoTheOriginalEnsembleNeedsNoNewEpochAndLowersNoVersion() throws IOException {
        znodes.create("/numbers", null, CreateMode.PERSISTENT);
        znodes.set("/numbers", null, Client.ANY_VERSION);
        backUp(server.connectString());
        for (int i = 0; i < 5; i++) {
            znodes.set("/numbers", null, Client.ANY_VERSION);
        }
        RestoreSummary summary = restore(new RestoreOptions(null, null, true, true, 0, null, 0, 0));

        assertEquals(List.of(), summary.warnings());
        assertEquals(0, currentEpoch());
        assertEquals(6, znodes.get("/numbers").stat().version());

        restore(OVERWRITE);
        assertEquals(1 + VERSION_MARGIN, znodes.get("/numbers").stat().version());
    }

    @Test
    void aRootThatIsNotRestoredIsReportedIfItDiffers() throws IOException {
        znodes.create("/in-use", null, CreateMode.PERSISTENT);
        BackupExport.write(
                file, 0, 0, List.of(SavedZnode.persistent("/", null, Acl.OPEN_UNSAFE, 0)), Map.of(), () -> {});
        assertEquals(List.of(), restore(DEFAULTS).notes());
        writeBackup(0);
        assertOnlyMessageContains(
                "/ did not get the backup's data", restore(DEFAULTS).notes());

        BackupExport.write(file, 0, 0, List.of(SavedZnode.persistent("/", null, WITHOUT_ADMIN, 0)), Map.of(), () -> {});
        assertOnlyMessageContains(
                "/ did not get the backup's ACL", restore(DEFAULTS).notes());
        assertEquals(List.of(), restore(OVERWRITE).notes());
        assertEquals(List.of(), restore(DEFAULTS).notes());
    }

    @Test
    void theAncestorsOfTheQuotasGetTheirRestrictedAcls() throws IOException {
        writeProtectedQuotas();
        assertEquals(List.of(), restore(DEFAULTS).notes());
        assertQuotasAreProtected();
    }

    @Test
    void quotasThatStayUnprotectedAreReported() throws IOException {
        znodes.create("/in-use", null, CreateMode.PERSISTENT);
        writeProtectedQuotas();
        List<String> notes = restore(DEFAULTS).notes();
        assertEquals(2, notes.size(), notes::toString);
        assertTrue(notes.get(1).startsWith("/zookeeper/quota did not get the backup's ACL"), notes::toString);

        assertEquals(List.of(), restore(OVERWRITE).notes());
        assertQuotasAreProtected();
        assertEquals(List.of(), restore(OVERWRITE).notes());
    }

    private void writeProtectedQuotas() throws IOException {
        List<Acl> readOnly = List.of(new Acl(Permissions.READ, Id.ANYONE));
        try (BackupWriter writer = new BackupWriter(file, new Header(0, 0, "old:2181", "/", AncestorAcls.NONE))) {
            writer.write(SavedZnode.persistent("/", new byte[0], Acl.OPEN_UNSAFE, 0));
            writer.write(SavedZnode.persistent("/zookeeper", new byte[0], readOnly, 0));
            writer.write(SavedZnode.persistent("/zookeeper/quota", new byte[0], readOnly, 0));
            writer.finish();
        }
    }

    private void assertQuotasAreProtected() {
        for (String path : List.of("/zookeeper/other", "/zookeeper/quota/other")) {
            ClientException denied =
                    assertThrows(ClientException.class, () -> znodes.create(path, null, CreateMode.PERSISTENT));
            assertEquals(ErrorCode.NO_AUTH, denied.code());
        }
    }

    @Test
    void anEmptyTargetKeepsTheRestrictedAclOfItsRoot() throws IOException {
        List<Acl> withoutDelete = List.of(new Acl(Permissions.ALL & ~Permissions.DELETE, Id.ANYONE));
        BackupExport.write(file, 0, 0, List.of(SavedZnode.persistent("/", null, withoutDelete, 0)), Map.of(), () -> {});
        assertEquals(List.of(), restore(DEFAULTS).notes());
        writeBackup(0);
        assertEquals(List.of(), restore(DEFAULTS).notes());
        assertArrayEquals(bytes("data"), znodes.get("/").bytes());

        // An open root would get this ACL without a note.
        BackupExport.write(file, 0, 0, List.of(SavedZnode.persistent("/", null, WITHOUT_ADMIN, 0)), Map.of(), () -> {});
        assertOnlyMessageContains(
                "because it has a restricted one", restore(DEFAULTS).notes());
        assertEquals(List.of(), restore(OVERWRITE).notes());
        assertEquals(List.of(), restore(DEFAULTS).notes());
    }

    @Test
    void ancestorsThatAreCreatedOpenAreReported() throws IOException {
        znodes.create("/app", null, CreateMode.PERSISTENT);
        BackupExport.write(file, 0, 0, List.of(znode("/app/a/b/config", 0, 0)), Map.of(), () -> {});
        assertOnlyMessageContains("[/app/a, /app/a/b]", restore(DEFAULTS).warnings());
        assertEquals(List.of(), restore(OVERWRITE).warnings());
    }

    @Test
    void missingAncestorsGetTheAclsThatTheyHad() throws IOException {
        List<String> paths = List.of("/a", "/a/b", "/a/b/config");
        List<List<Acl>> acls = List.of(Acl.OPEN_UNSAFE, WITHOUT_ADMIN, Acl.OPEN_UNSAFE);
        for (int i = 0; i < paths.size(); i++) {
            znodes.create(paths.get(i), null, CreateMode.PERSISTENT, acls.get(i), 0);
        }
        backUp(server.connectString() + "/a/b/config");
        List.of("/a/b/config", "/a/b", "/a").forEach(path -> znodes.delete(path, Client.ANY_VERSION));

        RestoreSummary summary =
                restore(new RestoreOptions("/a/b/config", null, true, false, 0, null, VERSION_MARGIN, 0));
        assertEquals(List.of(), summary.warnings());
        assertTrue(summary.marginsApplied());
        assertEquals(
                acls,
                paths.stream()
                        .map(path -> Client.await(client.accessList(path)).entries())
                        .toList());
    }

    @Test
    void aProtectedSubtreeIsNotRestoredBelowAncestorsWithUnknownAcls() throws IOException {
        BackupExport.write(
                file, 0, 0, List.of(SavedZnode.persistent("/a/config", null, WITHOUT_ADMIN, 0)), Map.of(), () -> {});
        assertRestoreRefused("[/a] do not exist", DEFAULTS);
        assertEquals(List.of("zookeeper"), znodes.children("/"));
        znodes.create("/a", null, CreateMode.PERSISTENT);
        assertEquals(1, restore(DEFAULTS).created());
    }

    @Test
    void ancestorsThatWouldDenyTheRestoreAreNotCreated() throws IOException {
        BackupExport.write(
                file,
                0,
                0,
                List.of(znode("/a/config", 0, 0)),
                Map.of("/a", List.of(new Acl(Permissions.READ, Id.ANYONE))),
                () -> {});
        assertRestoreRefused("cannot create /a/config", DEFAULTS);
        assertEquals(List.of("zookeeper"), znodes.children("/"));
    }

    @Test
    void aSubtreeThatTheBackupLacksIsRefused() throws IOException {
        writeBackup(Zxid.of(7, 99), znode("/app", 0, 0));
        assertRestoreRefused(
                "/ap is not in the backup", new RestoreOptions(null, "/ap", true, true, 0, null, VERSION_MARGIN, 0));
        assertEquals(0, currentEpoch());
        assertEquals(
                1,
                restore(new RestoreOptions(null, "/app", true, true, 0, null, VERSION_MARGIN, 0))
                        .created());
    }

    @Test
    void theExtensionsRefuseUnauthorizedAndInvalidRequests() {
        assertEquals(
                ErrorCode.BAD_ARGUMENTS,
                errorOfMulti(new Change.Check(RestorePaths.EPOCH, RestorePaths.EPOCH_MAX + 1)));
        znodes.create("/app", null, CreateMode.PERSISTENT, WITHOUT_ADMIN, 0);
        znodes.create("/admin", null, CreateMode.PERSISTENT, List.of(new Acl(Permissions.ADMIN, Id.ANYONE)), 0);
        byte[] counter = ByteBuffer.allocate(Integer.BYTES).putInt(50).array();

        assertEquals(ErrorCode.NO_AUTH, errorOfMulti(new Change.Check(RestorePaths.EPOCH, 5)));
        for (String path : List.of("/app", "/admin")) {
            assertEquals(ErrorCode.NO_AUTH, errorOfMulti(new Change.SetData(RestorePaths.VERSION + path, null, 50)));
            assertEquals(
                    ErrorCode.NO_AUTH, errorOfMulti(new Change.Create(RestorePaths.COUNTER + path + "/x", counter)));
        }
        assertEquals(
                ErrorCode.BAD_ARGUMENTS, errorOfMulti(new Change.Create(RestorePaths.COUNTER + "/x", new byte[3])));
        assertEquals(
                ErrorCode.NO_AUTH,
                Client.await(client.getTogether(List.of(RestorePaths.RAW + "/admin")))
                        .parts()
                        .get(0)
                        .error());
        assertEquals(0, currentEpoch());
        assertEquals(0, sequenceCounter("/app"));
    }

    @Test
    void aBackupCannotInvokeTheExtensions() throws IOException {
        znodes.set("/", bytes("data"), Client.ANY_VERSION);
        znodes.create("/victim", null, CreateMode.PERSISTENT);
        writeBackup(1, znode(RestorePaths.COUNTER + "/victim/planted", 0, 0));
        assertOnlyMessageContains("are reserved", restore(DEFAULTS).notes());
        assertEquals(List.of(), znodes.children("/victim"));
    }

    @Test
    void overwritingRecountsQuotaUsage() throws IOException {
        znodes.create("/app", null, CreateMode.PERSISTENT);
        znodes.create("/zookeeper/quota/app", null, CreateMode.PERSISTENT);
        znodes.create(
                "/zookeeper/quota/app/zookeeper_limits",
                bytes("count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=3"),
                CreateMode.PERSISTENT);
        znodes.create(QUOTA_STATS, bytes("count=0,bytes=0"), CreateMode.PERSISTENT);
        backUp(server.connectString());
        znodes.create("/app/a", bytes("12345"), CreateMode.PERSISTENT);
        znodes.create("/app/b", bytes("12"), CreateMode.PERSISTENT);

        for (RestoreOptions options :
                List.of(OVERWRITE, new RestoreOptions(null, null, false, true, 0, null, VERSION_MARGIN, 0))) {
            restore(options);
            assertArrayEquals(bytes("count=3,bytes=7"), znodes.get(QUOTA_STATS).bytes());
            assertEquals(ErrorCode.QUOTA_EXCEEDED, errorOfMulti(new Change.Create("/app/c", null)));
        }
    }

    @Test
    void containersAndTtlZnodesKeepTheirTypes() throws IOException {
        znodes.create("/from", null, CreateMode.PERSISTENT);
        znodes.create("/from/container", null, CreateMode.CONTAINER);
        znodes.create("/from/ttl", null, CreateMode.PERSISTENT_WITH_TTL, Acl.OPEN_UNSAFE, 86_400_000);
        znodes.create("/from/ephemeral", null, CreateMode.EPHEMERAL);
        Map<String, Long> expected = Map.of(
                "/", EphemeralOwner.PERSISTENT,
                "/container", EphemeralOwner.CONTAINER,
                "/ttl", EphemeralOwner.ofTtl(86_400_000));
        backUp(server.connectString() + "/from");
        assertEquals(expected, ownersInBackup());

        assertEquals(
                List.of(), restore(server.connectString() + "/to", DEFAULTS).notes());
        backUp(server.connectString() + "/to");
        assertEquals(expected, ownersInBackup());
        assertEquals(0, znodes.get("/to/container").stat().ephemeralOwner(), "standard reads hide the type");

        try (LocalServer withoutTtl = new LocalServer(directory.resolve("other"), Map.of("enforceQuota", "true"))) {
            assertOnlyMessageContains(
                    "restored as a persistent znode: /ttl",
                    restore(withoutTtl.connectString(), DEFAULTS).notes());
        }
    }

    private Map<String, Long> ownersInBackup() throws IOException {
        Map<String, Long> owners = new HashMap<>();
        try (BackupReader reader = BackupReader.open(file)) {
            for (SavedZnode each = reader.next(); each != null; each = reader.next()) {
                owners.put(each.path(), each.owner());
            }
        }
        return owners;
    }

    /** The file was written by the last release that used format 1. */
    @Test
    void aBackupInFormat1IsRestoredWithSafeCounters() throws IOException {
        try (InputStream old = ContinuityTest.class.getResourceAsStream("format-1.zkb")) {
            Files.copy(old, file);
        }
        RestoreSummary summary = restore(DEFAULTS);

        assertEquals(9, summary.backup().znodes());
        assertEquals(List.of(), summary.notes());
        assertOnlyMessageContains("has no data versions", summary.warnings());
        assertTrue(summary.marginsApplied());
        assertArrayEquals(bytes("hello"), znodes.get("/app").bytes());
        assertNull(znodes.get("/app/queue").bytes());
        assertEquals(
                new Id("digest", "DOMAIN\\user:aGFzaA=="),
                Client.await(client.accessList("/app/secured")).entries().get(1).id());
        assertEquals(2, sequenceCounter("/app/queue"));
        assertEquals(8, sequenceCounter("/app/copied"));
        assertEquals(RestoreOptions.EPOCH_MARGIN, currentEpoch());
    }

    /** Together, these paths exceed the size limit of one request. */
    @Test
    void longPathsAreBackedUpAndRestored() throws IOException {
        String parent = "/" + "p".repeat(20_000);
        znodes.create(parent, null, CreateMode.PERSISTENT);
        for (int i = 0; i < 150; i++) {
            znodes.create(parent + "/" + i, null, CreateMode.PERSISTENT);
        }
        backUp(server.connectString());
        restore(new RestoreOptions("/copy", null, true, false, 0, null, VERSION_MARGIN, 0));
        assertEquals(150, znodes.children("/copy" + parent).size());
    }

    private static void assertOnlyMessageContains(String part, List<String> messages) {
        assertTrue(messages.size() == 1 && messages.get(0).contains(part), messages::toString);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
