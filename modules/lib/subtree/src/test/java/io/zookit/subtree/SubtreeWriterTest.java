package io.zookit.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.RestorePaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubtreeWriterTest {
    private final MemorySession tree = new MemorySession();
    private final Map<String, Action> actions = new TreeMap<>();
    private final Report report = new Report((action, path) -> actions.put(path, action));

    private static SavedZnode saved(String path) {
        return saved(path, Acl.OPEN_UNSAFE, 0);
    }

    private static SavedZnode saved(String path, List<Acl> acl, int version) {
        return new SavedZnode(path, "saved".getBytes(UTF_8), acl, EphemeralOwner.PERSISTENT, 0, version);
    }

    private static WriteOptions options(WriteOptions.Mode mode) {
        return new WriteOptions(mode, true, 100, false);
    }

    private String write(WriteOptions options, SavedZnode... znodes) {
        SubtreeWriter writer = new SubtreeWriter(tree, options, Baseline.now(tree), report);
        List.of(znodes).forEach(writer::write);
        writer.flush();
        return actions.toString();
    }

    private String overwrite(SavedZnode... znodes) {
        return write(options(WriteOptions.Mode.OVERWRITE), znodes);
    }

    @Test
    void aDryRunTestsManyAclsInFewRoundTrips() {
        List<SavedZnode> znodes = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            Acl first = new Acl(i == 7 ? Permissions.READ : Permissions.ALL, Id.ANYONE);
            znodes.add(saved("/" + i, List.of(first, new Acl(Permissions.READ, new Id("sasl", "user" + i))), 0));
            znodes.add(saved("/" + i + "/child"));
        }

        write(new WriteOptions(WriteOptions.Mode.CREATE_MISSING, true, 0, true), znodes.toArray(SavedZnode[]::new));

        assertEquals(2, tree.roundTrips);
        assertEquals(799, report.count(Action.CREATE));
        assertEquals(Action.DENIED, actions.get("/7/child"));
    }

    @Test
    void theDescendantsOfAMissingZnodeAreNotRead() {
        SubtreeWriter writer =
                new SubtreeWriter(tree, options(WriteOptions.Mode.OVERWRITE), Baseline.now(tree), report);
        writer.write(saved("/top"));
        writer.flush();
        tree.put("other", "/top/7", "/top-other");
        tree.put("saved", "/top/8");
        int statsBefore = tree.statsRead;

        for (int i = 0; i < 5_000; i++) {
            writer.write(saved("/top/" + i));
        }
        writer.write(saved("/top-other"));
        writer.flush();

        assertEquals(3, tree.statsRead - statsBefore);
        assertEquals(
                List.of(Action.CONFLICT, Action.KEEP, Action.CREATE),
                List.of(actions.get("/top/7"), actions.get("/top/8"), actions.get("/top/9")));
        assertTrue(tree.content().contains("/top/7=other"));
    }

    @Test
    void createMissingLeavesExistingZnodesAlone() {
        tree.put("other", "/different");
        tree.put("saved", "/equal");

        assertEquals(
                "{/different=DIFFERENT, /equal=KEEP, /new=CREATE}",
                write(options(WriteOptions.Mode.CREATE_MISSING), saved("/different"), saved("/equal"), saved("/new")));

        assertEquals("{/different=other, /equal=saved, /new=saved}", tree.content());
        assertEquals(List.of(3L, 1L, 1L), List.of(report.total(), report.changes(), report.missing()));
        assertTrue(report.notes("Overwrite.").get(0).endsWith(": /different. Overwrite."));
    }

    @Test
    void aNewAclDoesNotDenyTheOtherWrites() {
        tree.put("other", "/closing", "/opening");
        tree.setAcl("/opening", MemorySession.allBut(Permissions.CREATE));

        overwrite(saved("/closing", Acl.READ_UNSAFE, 0), saved("/closing/a"), saved("/opening"), saved("/opening/a"));

        assertEquals("{/closing=saved, /closing/a=saved, /opening=saved, /opening/a=saved}", tree.content());
        assertEquals(Acl.READ_UNSAFE, tree.acl("/closing"));
        assertEquals(List.of(), report.notes(""));
    }

    @Test
    void withoutAclsNewZnodesAreOpenAndOthersKeepTheirAcl() {
        List<Acl> live = MemorySession.allBut(Permissions.DELETE);
        tree.put("other", "/a");
        tree.setAcl("/a", live);

        write(
                new WriteOptions(WriteOptions.Mode.OVERWRITE, false, 0, false),
                saved("/a", Acl.NOBODY, 0),
                saved("/b", Acl.NOBODY, 0));

        assertEquals(List.of(live, Acl.OPEN_UNSAFE), List.of(tree.acl("/a"), tree.acl("/b")));
    }

    @Test
    void writesBetweenTheComparisonAndTheTransactionAreKept() {
        tree.put("other", "/recreated", "/set", "/unrelated");
        tree.beforeWriteTo("/created", () -> {
            tree.put("concurrent", "/created", "/set");
            tree.put("saved", "/equal");
            tree.delete("/recreated");
            tree.put("concurrent", "/recreated");
        });

        assertEquals(
                "{/created=CONFLICT, /equal=KEEP, /recreated=CONFLICT, /set=CONFLICT, /unrelated=UPDATE}",
                overwrite(saved("/created"), saved("/equal"), saved("/recreated"), saved("/set"), saved("/unrelated")));
        assertEquals(
                "{/created=concurrent, /equal=saved, /recreated=concurrent, /set=concurrent, /unrelated=saved}",
                tree.content());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aZnodeThatCannotBeWrittenDoesNotStopTheOthers(boolean dryRun) {
        tree.createEphemeral("/lock");
        tree.put("other", "/ro");
        tree.setAcl("/ro", Acl.READ_UNSAFE);

        assertEquals(
                "{/lock=DIFFERENT, /lock/a=SKIP, /ro=DENIED, /ro/a=DENIED, /ro/a/b=SKIP, /z=CREATE}",
                write(
                        new WriteOptions(WriteOptions.Mode.OVERWRITE, true, 0, dryRun),
                        Stream.of("/lock", "/lock/a", "/ro", "/ro/a", "/ro/a/b", "/z")
                                .map(SubtreeWriterTest::saved)
                                .toArray(SavedZnode[]::new)));
        assertEquals("{/lock=ephemeral, /ro=other" + (dryRun ? "}" : ", /z=saved}"), tree.content());
    }

    @Test
    void versionsGetTheMarginButNeverDecreaseOrOverflow() {
        tree.put("saved", "/existing", "/higher");
        tree.execute(new Write.SetData(
                RestorePaths.of(RestorePaths.VERSION, "/higher"), saved("/").data(), 500));
        SavedZnode[] znodes = {
            saved("/existing", Acl.OPEN_UNSAFE, 5),
            saved("/higher", Acl.OPEN_UNSAFE, 5),
            saved("/limit", Acl.OPEN_UNSAFE, Integer.MAX_VALUE - 1),
            saved("/new", Acl.OPEN_UNSAFE, 5),
            saved("/unmodified")
        };

        write(options(WriteOptions.Mode.OVERWRITE_WITH_VERSIONS), znodes);

        assertEquals(
                List.of(105, 500, Integer.MAX_VALUE - 1, 105, 0),
                Stream.of(znodes)
                        .map(znode -> tree.stat(znode.path()).version())
                        .toList());
        assertTrue(report.versionWarnings().get(0).contains("too high to add the margin: /limit."));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatTheServerCannotRestoreIsReported(boolean extensions) {
        tree.extensions = extensions;
        long ttl = EphemeralOwner.ofTtl(60_000);

        overwrite(
                new SavedZnode("/container", null, Acl.OPEN_UNSAFE, EphemeralOwner.CONTAINER, 0, 0),
                new SavedZnode("/ttl", null, Acl.OPEN_UNSAFE, ttl, 0, 0),
                saved("/version", Acl.OPEN_UNSAFE, 5));

        assertEquals("{/container=null, /ttl=null, /version=saved}", tree.content());
        assertEquals(EphemeralOwner.CONTAINER, tree.stat("/container").ephemeralOwner());
        assertEquals(extensions ? ttl : 0, tree.stat("/ttl").ephemeralOwner());
        assertEquals(extensions ? 105 : 0, tree.stat("/version").version());
        assertEquals(extensions, report.notes("").isEmpty());
        assertEquals(extensions, report.versionWarnings().isEmpty());
    }

    @Test
    void aReservedPathIsNeverWritten() {
        assertEquals("{}", overwrite(saved(RestorePaths.of(RestorePaths.COUNTER, "/a"))));
        assertEquals("{}", tree.content());
        assertTrue(report.notes("").get(0).endsWith("are reserved."));
    }

    @Test
    void aFullBatchIsWrittenBeforeTheFlush() {
        SubtreeWriter writer =
                new SubtreeWriter(tree, options(WriteOptions.Mode.OVERWRITE), Baseline.whenRead(), report);
        IntStream.range(0, 1_001).forEach(i -> writer.write(saved("/" + i)));
        assertEquals(1_000, tree.stat("/").numChildren());
        writer.write(SavedZnode.persistent("/large", new byte[1 << 20], Acl.OPEN_UNSAFE, 0));
        assertEquals(1_002, tree.stat("/").numChildren());
        assertEquals(1 << 20, tree.stat("/large").dataLength());
    }

    @Test
    void onlyAnErrorThatAffectsAllWritesEndsTheOperation() {
        tree.writeError = ErrorCode.QUOTA_EXCEEDED;
        assertEquals("{/a=REJECTED}", overwrite(saved("/a")));
        assertEquals(Optional.of(new Report.Failure(ErrorCode.QUOTA_EXCEEDED, "/a")), report.firstFailure());

        tree.writeError = ErrorCode.API_ERROR;
        assertEquals(
                "/b",
                assertThrows(SubtreeException.class, () -> overwrite(saved("/b")))
                        .path());
    }
}
