package io.zookit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.HistoryException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The history engine on the files of both disk storages, while the storage is open. */
@ParameterizedClass
@ValueSource(strings = {"mapdb", "files"})
@Tag("slow")
final class HistoryTest {
    private static final QueryLimits LIMITS = new QueryLimits(1 << 26, "", () -> {});
    private static final QueryLimits NO_MEMORY = new QueryLimits(0, "", () -> {});

    @Parameter
    String storage = "";

    @TempDir
    Path directory = Path.of("");

    private RecordedLog log;

    @BeforeEach
    void open() {
        log = new RecordedLog(storage, directory);
        log.write(new Txn.CreateSession(10_000));
    }

    @AfterEach
    void close() {
        log.close();
    }

    /** Returns one line per change in a subtree, such as {@code setData /a -old+new}, and {@code gap} for missing transactions. */
    private static List<String> changes(HistoryQueries history, String path) {
        List<String> lines = new ArrayList<>();
        history.changes(path, true, null, null, new HistoryQueries.Listener() {
            @Override
            public void change(ZnodeChange change) {
                lines.add(change.operation() + " " + change.path() + " "
                        + String.join("", change.diff(9).lines()).replaceAll("@@.*@@", ""));
            }

            @Override
            public void gap(long afterZxid, long untilZxid) {
                lines.add("gap");
            }
        });
        return lines;
    }

    private static Map<String, String> data(PastSubtree subtree) {
        Map<String, String> data = new TreeMap<>();
        subtree.znodes().forEach((path, znode) -> data.put(path, new String(znode.data(), StandardCharsets.UTF_8)));
        return data;
    }

    private static void assertFails(HistoryException.Reason reason, Runnable query) {
        assertEquals(reason, assertThrows(HistoryException.class, query::run).reason());
    }

    private List<Path> files(String folder, String prefix) throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve(folder))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void everyEarlierStateEqualsTheServersTree() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        NavigableMap<Long, NavigableMap<String, RecordedLog.Node>> states = new TreeMap<>();
        Map<Long, Long> times = new TreeMap<>();
        for (int i = 1; i <= 3_000; i++) {
            writeRandomly(random);
            if (i % 100 == 37) {
                states.put(log.zxid, log.nodes());
                times.put(log.zxid, log.timeMillis + 3);
            }
            if (i % 1_200 == 0) {
                log.snapshot();
            } else if (i % 700 == 0) {
                log.beginEpoch();
            }
        }
        History indexed = log.history();
        states.forEach((zxid, nodes) -> {
            String randomPath = List.copyOf(nodes.keySet()).get(random.nextInt(nodes.size()));
            boolean isReserved = randomPath.startsWith("/zookeeper") || randomPath.equals("/");
            for (String path : List.of("/a", "/a/a", isReserved ? "/ab" : randomPath)) {
                Map<String, RecordedLog.Node> expected = new TreeMap<>(nodes);
                expected.keySet().removeIf(each -> !(each + "/").startsWith(path + "/"));
                Moment moment = random.nextBoolean() ? Moment.ofZxid(zxid) : Moment.ofTime(times.get(zxid));
                Map<String, RecordedLog.Node> found = new TreeMap<>();
                indexed.read(path, true, moment)
                        .znodes()
                        .forEach((each, znode) ->
                                found.put(each, new RecordedLog.Node(znode.data(), znode.acl(), znode.stat())));
                assertEquals(expected.toString(), found.toString(), "seed " + seed + ", " + path + " at " + moment);
            }
        });
        for (String path : List.of("/", "/a", "/a-b", "/ab/a", "/" + "long".repeat(60), "/none")) {
            assertEquals(changes(unindexed(), path), changes(indexed, path), "seed " + seed);
        }
    }

    private History unindexed() {
        return log.history(null, LIMITS);
    }

    private RemoteHistory remote(QueryLimits limits, long pageBytes) {
        return new RemoteHistory(
                (path, request, response) -> new HistoryResponder(part -> {
                            // A transport splits a response anywhere.
                            for (int start = 0; start < part.length; start += 997) {
                                response.accept(Arrays.copyOfRange(part, start, Math.min(part.length, start + 997)));
                            }
                        })
                        .respond(log.history(log.indexes(), limits), log.zxid, path, request),
                pageBytes,
                LIMITS);
    }

    /** Returns a result as text, with the data of its znodes instead of the identities of their arrays. */
    private static String describe(Function<HistoryQueries, Object> query, HistoryQueries history) {
        try {
            Object result = query.apply(history);
            PastSubtree subtree = result instanceof DeletedSubtree deleted
                    ? deleted.subtree()
                    : result instanceof PastSubtree past ? past : null;
            return result.toString().replaceAll("\\[B@\\w+", "")
                    + (subtree == null
                            ? ""
                            : subtree.znodes().values().stream()
                                    .map(HistoryFields::of)
                                    .toList());
        } catch (HistoryException failure) {
            return failure.reason() + ": " + failure.getMessage();
        }
    }

    @Test
    void aServerGivesTheSameResultsAsItsFiles() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        for (int i = 1; i <= 600; i++) {
            writeRandomly(random);
            if (i % 250 == 0) {
                log.snapshot();
                log.beginEpoch();
            }
        }
        log.create("/gone", "top");
        log.set("/gone", new byte[100_000]);
        log.create("/gone/child", "");
        log.delete("/gone/child");
        long deleted = log.delete("/gone");
        Moment middle = Moment.ofZxid(Zxid.of(2, 100));
        Moment time = Moment.ofTime(log.timeMillis - 1);

        for (String path : List.of("/", "/a", "/gone", "/none", "relative")) {
            List<Function<HistoryQueries, Object>> queries = List.of(
                    HistoryQueries::range,
                    HistoryQueries::end,
                    history -> List.of(history.contains(middle), history.contains(Moment.ofTime(1))),
                    history -> changes(history, path),
                    history -> history.read(path, true, middle),
                    history -> history.read(path, false, time),
                    history -> history.read(path, true, Moment.ofZxid(deleted + 1)),
                    history -> history.lastDeletion(path, null, 1_000),
                    history -> history.deletions(path, middle, 1),
                    history -> history.rankedDeletions(path, null, 1_000),
                    history -> history.deletion(path, deleted, 1_000),
                    history -> history.deletedSince(path, middle));
            for (Function<HistoryQueries, Object> query : queries) {
                assertEquals(describe(query, log.history()), describe(query, remote(LIMITS, 20_000)), "seed " + seed);
            }
            // These return znodes, which the tool reconstructs if the server lacks the memory.
            for (Function<HistoryQueries, Object> query : queries.subList(4, queries.size())) {
                assertEquals(describe(query, log.history()), describe(query, remote(NO_MEMORY, 1)), "seed " + seed);
            }
        }
        assertFalse(remote(LIMITS, 1).lags());
    }

    /** Creates and deletes a subtree, with a snapshot in between. Returns the last zxid at which it was complete. */
    private long createAndDelete(String top, int children) {
        log.create(top, "top");
        for (int i = 0; i < children; i++) {
            log.create(top + "/" + i, "value " + i);
            if (i == children / 2) {
                log.snapshot();
            }
        }
        long completeZxid = log.zxid;
        for (int i = 0; i < children; i++) {
            log.delete(top + "/" + i);
        }
        log.delete(top);
        return completeZxid;
    }

    @Test
    void aServerWithFixedMemoryDoesLinearWorkForLargeSubtrees() {
        List<Long> stepsPerZnode = new ArrayList<>();
        for (int children : List.of(500, 5_000)) {
            String top = "/of-" + children;
            Moment complete = Moment.ofZxid(createAndDelete(top, children));
            AtomicLong steps = new AtomicLong();
            RemoteHistory remote = remote(new QueryLimits(20_000, "", steps::incrementAndGet), 1);

            PastSubtree deleted = remote.lastDeletion(top, null, 1_000).subtree();
            assertEquals(children + 1, deleted.znodes().size());
            assertEquals("value 7", data(deleted).get(top + "/7"));
            assertEquals(data(deleted), data(remote.read(top, true, complete)));
            stepsPerZnode.add(steps.get() / children);
        }
        assertTrue(stepsPerZnode.get(1) < 2 * stepsPerZnode.get(0), stepsPerZnode.toString());
    }

    /** Returns the fields of each change. The znodes of a closed session are sorted, because their order is unspecified. */
    private static List<String> fields(List<ZnodeChange> changes) {
        List<String> lines = new ArrayList<>();
        int first = 0;
        for (ZnodeChange change : changes) {
            if (change.type() != OpCode.CLOSE_SESSION
                    || change.header().zxid() != changes.get(first).header().zxid()) {
                lines.subList(first, lines.size()).sort(null);
                first = lines.size();
            }
            lines.add(HistoryFields.of(change, change.diff(9)).toString());
        }
        lines.subList(first, lines.size()).sort(null);
        return lines;
    }

    private static List<String> fields(HistoryQueries history, String path, @Nullable Moment since) {
        List<ZnodeChange> changes = new ArrayList<>();
        history.changes(path, true, since, null, changes::add);
        return fields(changes);
    }

    private void writeRandomlyWithGapsAndFuzzySnapshots(Random random) {
        for (int i = 1; i <= 500; i++) {
            log.logging = i < 240 || i > 250;
            writeRandomly(random);
            if (i == 250) {
                log.snapshot();
            } else if (i % 110 == 0) {
                // The zxid in this znode's stat shows where the snapshot ends.
                log.snapshot(log.create("/end" + i, "") - 5);
            } else if (i == 400) {
                log.beginEpoch();
            }
        }
    }

    @Test
    void changesDoNotDependOnTheMemoryLimit() {
        long seed = new Random().nextLong();
        writeRandomlyWithGapsAndFuzzySnapshots(new Random(seed));
        QueryLimits small = new QueryLimits(9_000, "", () -> {});
        History history = log.history(log.indexes(), small);
        for (String path : List.of("/", "/a")) {
            for (Moment since : Arrays.asList(null, Moment.ofZxid(Zxid.of(1, 219)))) {
                assertEquals(fields(log.history(), path, since), fields(history, path, since), "seed " + seed);
            }
        }
        assertEquals(fields(log.history(), "/", null), fields(remote(small, 20_000), "/", null), "seed " + seed);
        assertEquals(1, Collections.frequency(changes(history, "/"), "gap"), "seed " + seed);
    }

    @Test
    void eachPageOfTheNewestChangesEqualsThatOfAWholeReplay() {
        long seed = new Random().nextLong();
        Random random = new Random(seed);
        writeRandomlyWithGapsAndFuzzySnapshots(random);
        History history = log.history();
        for (Scope scope : List.of(new Scope("/", true, false), new Scope("/a", false, false))) {
            Moment since = random.nextBoolean() ? null : Moment.ofZxid(Zxid.of(1, 100));
            Moment until = null;
            NewestChanges expected;
            do {
                int limit = 1 + random.nextInt(40);
                expected = new NewestChanges(limit, 1 << 26);
                history.changes(scope.path(), scope.recursive(), since, until, expected);
                NewestChanges page = history.newestChanges(scope, since, until, limit, 1 << 26);
                assertEquals(fields(expected.changes()), fields(page.changes()), "seed " + seed);
                assertEquals(expected.hasOlder(), page.hasOlder(), "seed " + seed);
                assertEquals(expected.omittedOfTransaction(), page.omittedOfTransaction(), "seed " + seed);
                if (page.hasOlder()) {
                    until = Moment.ofZxid(page.changes().getFirst().header().zxid() - 1);
                }
            } while (expected.hasOlder());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"multi", "listed", "unlisted"})
    void aTransactionBeyondTheMemoryLimitIsReportedInParts(String deletion) {
        List<String> paths = IntStream.range(0, 120).mapToObj(i -> "/n" + i).toList();
        log.write(new Txn.Multi(paths.stream()
                .<Txn>map(path -> log.creation(OpCode.CREATE, path, path.repeat(200), true))
                .toList()));
        log.snapshot();
        log.write(
                deletion.equals("multi")
                        ? new Txn.Multi(paths.stream()
                                .<Txn>map(path -> new Txn.Delete(OpCode.DELETE, path))
                                .toList())
                        : new Txn.CloseSession(deletion.equals("listed") ? paths : null));
        History history = log.history(log.indexes(), new QueryLimits(20_000, "", () -> {}));

        List<String> all = fields(history, "/", null);
        assertEquals(240, all.size());
        assertEquals(fields(log.history(), "/", null), all);
        NewestChanges newest = history.newestChanges(new Scope("/", true, false), null, null, 50, 1 << 26);
        assertEquals(50, newest.changes().size());
        assertTrue(all.subList(120, 240).containsAll(fields(newest.changes())));
        assertEquals(70, newest.omittedOfTransaction());
        assertTrue(newest.hasOlder());
    }

    @Test
    void theNewestChangesOfALargeTreeNeedOnlyTheEndOfTheLog() {
        for (int i = 0; i < 500; i++) {
            log.create("/" + i, "old");
        }
        for (int i = 0; i < 20_000; i++) {
            log.set("/0", "busy");
        }
        log.snapshot();
        for (int i = 1; i <= 6; i++) {
            log.set("/" + i, "new");
        }
        AtomicLong steps = new AtomicLong();
        History history = log.history(log.indexes(), new QueryLimits(4_096, "", steps::incrementAndGet));
        history.range();
        steps.set(0);

        NewestChanges newest = history.newestChanges(new Scope("/", true, false), null, null, 5, 1 << 26);
        assertEquals(
                List.of("/2", "/3", "/4", "/5", "/6"),
                newest.changes().stream().map(ZnodeChange::path).toList());
        assertEquals(
                List.of("@@ -1,1 +1,1 @@", "-old", "+new"),
                newest.changes().getFirst().diff(9).lines());
        assertTrue(steps.get() < 5_000, steps::toString);
    }

    @Test
    void theNewestChangesSkipASpanWithoutAReadableSnapshot() throws IOException {
        long created = log.create("/a", "1");
        log.logging = false;
        log.set("/a", "missed");
        log.snapshot();
        log.logging = true;
        log.beginEpoch();
        log.set("/a", "2");
        log.set("/a", "3");
        Files.write(files("", "snapshot.").getLast(), new byte[100]);

        NewestChanges newest = log.history().newestChanges(new Scope("/a", false, false), null, null, 1, 1 << 26);
        assertEquals(created, newest.changes().getFirst().header().zxid());
        assertFalse(newest.hasOlder());
    }

    @Test
    void aStreamedDeletionHasTheSameNotes() {
        log.create("/app", "");
        createAndDelete("/app/first", 150);
        log.timeMillis += 60_000;
        createAndDelete("/app/second", 150);
        log.delete("/app");

        List<String> notes = log.history().lastDeletion("/app", null, 1_000).notes();
        assertTrue(notes.get(0).startsWith("Not included: 151 other deletes below /app"), notes.toString());
        assertEquals(
                notes, remote(NO_MEMORY, 1).lastDeletion("/app", null, 1_000).notes());
    }

    @Test
    void aRequestOfRelease140GetsNoRecords() {
        createAndDelete("/app", 10);
        for (QueryLimits limits : List.of(LIMITS, NO_MEMORY)) {
            RemoteHistory remote = new RemoteHistory(
                    (path, request, response) -> new HistoryResponder(response)
                            .respond(
                                    log.history(null, limits),
                                    log.zxid,
                                    path,
                                    Arrays.copyOf(request, request.length - 1)),
                    1,
                    LIMITS);
            if (limits.equals(LIMITS)) {
                assertEquals(
                        11,
                        remote.lastDeletion("/app", null, 1_000)
                                .subtree()
                                .znodes()
                                .size());
            } else {
                assertFails(HistoryException.Reason.TOO_LARGE, () -> remote.lastDeletion("/app", null, 1_000));
            }
        }
    }

    @Test
    void theToolLimitsItsOwnMemory() {
        createAndDelete("/app", 10);
        RemoteHistory remote = new RemoteHistory(
                (path, request, response) ->
                        new HistoryResponder(response).respond(log.history(null, NO_MEMORY), log.zxid, path, request),
                1,
                new QueryLimits(2_000, "Raise it.", () -> {}));
        HistoryException refusal = assertThrows(HistoryException.class, () -> remote.lastDeletion("/app", null, 1_000));
        assertEquals("The subtree needs more than 1 KiB of memory. Raise it.", refusal.getMessage());
    }

    /** Logs one random transaction on a path of depth 1 to 3 whose parent exists and is not ephemeral. */
    private void writeRandomly(Random random) {
        List<String> names = List.of("a", "ab", "a-b", "é", "long".repeat(60));
        StringBuilder text = new StringBuilder();
        for (int depth = random.nextInt(3); depth >= 0; depth--) {
            text.append('/').append(names.get(random.nextInt(names.size())));
            var node = log.tree.find(text.toString());
            if (node == null
                    || log.tree.ephemeralsBySession().values().stream()
                            .anyMatch(set -> set.contains(text.toString()))) {
                break;
            }
        }
        String path = text.toString();
        log.session = 1 + random.nextInt(3);
        int choice = random.nextInt(20);
        if (choice == 0) {
            log.write(
                    new Txn.CloseSession(random.nextBoolean() ? null : List.copyOf(log.tree.ephemerals(log.session))));
        } else if (choice == 1) {
            log.write(new Txn.Multi(List.of(new Txn.Delete(OpCode.DELETE, path), new Txn.Rejected(-101))));
        } else if (log.tree.find(path) == null) {
            OpCode type = List.of(OpCode.CREATE, OpCode.CREATE_CONTAINER, OpCode.CREATE_TTL)
                    .get(choice % 3);
            Txn create = log.creation(type, path, "c" + log.zxid, type == OpCode.CREATE && choice % 2 == 0);
            log.write(
                    choice < 10
                            ? create
                            : new Txn.Multi(List.of(create, new Txn.SetData(OpCode.SET_DATA, path, null, 1))));
        } else if (choice < 8 && log.tree.descendantCount(path) == 0) {
            log.delete(path);
        } else if (choice < 10) {
            log.write(new Txn.SetAcl(path, Acl.READ_UNSAFE, log.tree.find(path).aversion() + 1));
        } else {
            log.set(path, "s" + log.zxid);
        }
    }

    @Test
    void changesShowMultisAndTheEndOfASession() {
        log.create("/app", "1");
        log.create("/application", "other");
        log.write(log.creation(OpCode.CREATE, "/app/lock", "me", true));
        log.write(new Txn.Multi(List.of(
                new Txn.Check("/app", 1), new Txn.SetData(OpCode.SET_DATA, "/app", RecordedLog.bytes("2"), 1))));
        log.write(new Txn.Multi(List.of(new Txn.Delete(OpCode.DELETE, "/app"), new Txn.Rejected(-111))));
        log.write(new Txn.CloseSession(null));
        log.snapshot();
        log.delete("/app");
        assertEquals(
                List.of(
                        "create /app +1",
                        "create /app/lock +me",
                        "setData /app -1+2",
                        "closeSession /app/lock -me",
                        "delete /app -2"),
                changes(log.history(), "/app"));
    }

    @Test
    void anIndexedQueryVisitsATenthOfTheRecordsAtMost() {
        log.create("/busy", "");
        log.create("/rare", "");
        for (int i = 0; i < 60_000; i++) {
            log.set(i % 1_000 == 0 ? "/rare" : "/busy", "v" + i);
        }
        log.snapshot();
        log.set("/rare", "last");
        AtomicLong visitedRecords = new AtomicLong();
        QueryLimits counting = new QueryLimits(4_096, "", visitedRecords::incrementAndGet);
        List<String> expected = changes(log.history(null, counting), "/rare");
        assertEquals(expected, changes(log.history(), "/rare"));
        visitedRecords.set(0);
        assertEquals(expected, changes(log.history(log.indexes(), counting), "/rare"));
        assertTrue(visitedRecords.get() < 6_000, visitedRecords::toString);
        assertEquals(
                59_941, changes(log.history(log.indexes(), counting), "/busy").size(), "in 4 KiB of state");
    }

    @Test
    void aSegmentWithManyPathsIsIndexedInBatches() {
        log.create("/many", "");
        for (int i = 0; i < 300; i++) {
            List<Txn> parts = new ArrayList<>();
            for (int j = 0; j < 100; j++) {
                parts.add(log.creation(OpCode.CREATE, "/many/" + j + "-" + i, "", false));
                parts.add(new Txn.Delete(OpCode.DELETE, "/many/" + j + "-" + i));
            }
            log.write(new Txn.Multi(parts));
        }
        log.snapshot();
        log.set("/many", "x");
        History indexed = log.history();
        assertEquals(changes(unindexed(), "/many"), changes(indexed, "/many"));
        for (int i = 0; i < 300; i++) {
            assertEquals(2, changes(indexed, "/many/" + i % 50 + "-" + i).size());
        }
    }

    @Test
    void corruptDeletedAndOutdatedIndexesAreRebuilt() throws IOException {
        long created = log.create("/a", "1");
        log.set("/a", "never committed");
        log.snapshot(created);
        log.storage.snapshots().deleteAfter(0);
        log.set("/a", "neither");
        List<String> expected = changes(log.history(), "/a");
        Path index = files(IndexDirectory.NAME, "index.").get(0);
        byte[] bytes = Files.readAllBytes(index);
        bytes[100] ^= 1;
        Files.write(index, bytes);
        assertEquals(expected, changes(log.history(), "/a"));
        Files.delete(index);
        assertEquals(expected, changes(log.history(), "/a"));

        log.storage.log().truncateAfter(created);
        log.beginEpoch();
        log.set("/a", "2");
        log.snapshot();
        log.set("/a", "3");
        assertEquals(List.of("create /a +1", "setData /a -1+2", "setData /a -2+3"), changes(log.history(), "/a"));
    }

    @Test
    void anUnwritableIndexDirectoryFallsBackToAScan() throws IOException {
        log.create("/a", "1");
        log.snapshot();
        log.set("/a", "2");
        Files.createFile(directory.resolve(IndexDirectory.NAME));
        IndexDirectory indexes = log.indexes();
        assertEquals(2, changes(log.history(indexes, LIMITS), "/a").size());
        assertTrue(indexes.failure().isPresent());
    }

    @Test
    void uncommittedTransactionsAreIgnored() {
        long committed = log.create("/a", "1");
        log.delete("/a");
        log.storage.log().sync();
        History history = new History(log.archive(), log.indexes(), committed, LIMITS);
        assertEquals(List.of("create /a +1"), changes(history, "/a"));
        assertEquals(committed, history.range().toZxid());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPurgeDuringAQueryIsReportedAsAGap(boolean inPages) throws IOException {
        log.create("/a", "0");
        long oldestKept = 0;
        for (int i = 1; i <= 4; i++) {
            log.snapshot();
            oldestKept = log.zxid;
            log.set("/a", "" + i);
        }
        HistoryQueries history = inPages ? remote(LIMITS, 1) : log.history();
        List<String> seen = new ArrayList<>();
        history.changes("/a", true, null, null, new HistoryQueries.Listener() {
            @Override
            public void change(ZnodeChange change) {
                seen.add(new String(change.after().data(), StandardCharsets.UTF_8));
                log.storage.purgeBeside(1);
            }

            @Override
            public void gap(long afterZxid, long untilZxid) {
                seen.add("gap");
            }
        });
        assertEquals(List.of("0", "gap", "4"), seen);
        assertEquals(oldestKept, history.range().fromZxid());
        assertEquals(List.of(), files(IndexDirectory.NAME, "index."));
        long purged = oldestKept - 1;
        assertFails(HistoryException.Reason.NOT_FOUND, () -> history.read("/a", true, Moment.ofZxid(purged)));
        assertFails(HistoryException.Reason.NOT_FOUND, () -> history.read("/a", true, Moment.ofTime(1_000)));
        assertFails(HistoryException.Reason.NOT_FOUND, () -> history.read("/a", true, Moment.ofZxid(log.zxid + 1)));
    }

    @Test
    void purgedLogThatStartsAtAnEpochIsNotMistakenForANewServer() throws IOException {
        log.create("/a", "old");
        log.snapshot();
        log.beginEpoch();
        log.write(new Txn.CreateSession(10_000));
        log.snapshot();
        log.set("/a", "new");
        log.storage.snapshots().retain(1);
        Files.delete(files("", "log.").get(0));
        assertEquals(Zxid.of(2, 1), log.history().range().fromZxid());
    }

    @Test
    void transactionsMissingAtTheEndOfAnEpochAreAGap() {
        long before = log.create("/a", "1");
        log.logging = false;
        long missed = log.set("/a", "2");
        long missedTime = log.timeMillis;
        long received = log.set("/a", "3");
        log.snapshot();
        log.logging = true;
        log.beginEpoch();
        log.set("/a", "4");
        History history = log.history();
        assertEquals(List.of("create /a +1", "gap", "setData /a -3+4"), changes(history, "/a"));
        assertEquals(
                List.of(new HistoryRange.Gap(before, received)), history.range().gaps());
        assertFails(HistoryException.Reason.NOT_FOUND, () -> history.read("/a", true, Moment.ofZxid(missed)));
        assertFails(HistoryException.Reason.NOT_FOUND, () -> history.read("/a", true, Moment.ofTime(missedTime)));
    }

    @Test
    void snapshotNamedAfterANewEpochLeavesNoGap() {
        log.create("/a", "1");
        long idle = log.timeMillis + 1;
        log.beginEpoch();
        log.snapshot();
        log.set("/a", "2");
        History history = log.history();
        assertEquals(List.of("create /a +1", "setData /a -1+2"), changes(history, "/a"));
        assertEquals(List.of(), history.range().gaps());
        assertEquals(Map.of("/a", "1"), data(history.read("/a", true, Moment.ofTime(idle))));
    }

    @Test
    void aFuzzySnapshotIsUsedOnlyForLaterStates() {
        log.create("/a", "1");
        long started = log.create("/a/x", "x");
        long during = log.set("/a", "2");
        log.delete("/a/x");
        long ended = log.set("/a", "3");
        log.snapshot(started);
        log.set("/a", "4");
        assertEquals(Map.of("/a", "2", "/a/x", "x"), data(log.history().read("/a", true, Moment.ofZxid(during))));
        assertEquals(Map.of("/a", "3"), data(log.history().read("/a", true, Moment.ofZxid(ended))));
        List<ZnodeChange> changes = new ArrayList<>();
        log.history().changes("/a", false, Moment.ofZxid(during), Moment.ofZxid(during), changes::add);
        assertEquals(
                List.of("@@ -1,1 +1,1 @@", "-1", "+2"), changes.get(0).diff(9).lines());
        assertEquals(1, changes.size());
    }

    @Test
    void aFuzzySnapshotWithoutADigestDoesNotShowALaterAcl() {
        long started = log.create("/a", "1");
        log.write(new Txn.SetAcl("/a", Acl.READ_UNSAFE, 1));
        log.snapshot(started);
        PastZnode earlier =
                log.history().read("/a", false, Moment.ofZxid(started)).znodes().get("/a");
        assertEquals(Acl.OPEN_UNSAFE, earlier.acl());
    }

    @Test
    void anAclInTheOldestSnapshotIsNotTheStateBeforeItsOwnChange() throws IOException {
        log.create("/purged", "");
        log.snapshot();
        long started = log.create("/a", "1");
        long contained = log.write(new Txn.SetAcl("/a", Acl.READ_UNSAFE, 1));
        log.snapshot(started);
        log.write(new Txn.SetAcl("/a", Acl.OPEN_UNSAFE, 2));
        log.storage.snapshots().retain(1);
        Files.delete(files("", "log.").getFirst());
        List<ZnodeChange> changes = new ArrayList<>();
        log.history().changes("/a", false, Moment.ofZxid(contained), null, changes::add);
        assertNull(changes.get(0).before());
        assertEquals(Acl.READ_UNSAFE, changes.get(1).before().acl());
    }

    @Test
    void aCorruptSnapshotIsSkipped() throws IOException {
        log.create("/a", "1");
        log.snapshot();
        log.set("/a", "2");
        List<Path> snapshots = files("", "snapshot.");
        Files.write(snapshots.get(snapshots.size() - 1), new byte[100]);
        History history = log.history();
        assertEquals(Map.of("/a", "2"), data(history.read("/a", true, null)));
        assertEquals(1, history.warnings().size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCorruptSegmentIsAGap(boolean indexed) throws IOException {
        log.create("/a", "1");
        log.storage.log().sync();
        log.set("/a", "FLIPPED");
        writeTwentySyncedUpdates();
        log.snapshot();
        log.set("/a", "3");
        Path first = files("", "log.").get(0);
        if (indexed) {
            assertEquals(23, changes(log.history(), "/a").size());
        }
        flipBitKeepingModifiedTime(first, "FLIPPED");
        History history = log.history();
        assertEquals(List.of("create /a +1", "gap", "setData /a -2+3"), changes(history, "/a"));
        assertEquals(1, history.warnings().size());
    }

    @Test
    void damageThatAnIndexHasHiddenDoesNotMakeAnEarlierStateCurrent() throws IOException {
        log.create("/a", "1");
        log.storage.log().sync();
        log.set("/a", "FLIPPED");
        writeTwentySyncedUpdates();
        log.snapshot();
        long last = log.set("/a", "3");
        log.storage.log().sync();
        for (Path snapshot : files("", "snapshot.")) {
            Files.delete(snapshot);
        }
        assertEquals(last, log.history().end().zxid());
        flipBitKeepingModifiedTime(files("", "log.").get(0), "FLIPPED");

        History history = log.history();
        // The index hides the corruption until a query reads the record.
        assertEquals(last, history.end().zxid());
        assertThrows(CorruptStorageException.class, () -> history.read("/a", true, null));
        assertTrue(log.history().end().zxid() < last);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeletionBeforeCorruptionIsNotReportedAsTheLast(boolean indexed) throws IOException {
        log.create("/a", "outdated");
        long first = log.delete("/a");
        log.storage.log().sync();
        log.create("/a", "FLIPPED");
        writeTwentySyncedUpdates();
        log.delete("/a");
        log.snapshot();
        log.create("/b", "1");
        long later = log.delete("/b");
        if (indexed) {
            log.history().range();
        }
        flipBitKeepingModifiedTime(files("", "log.").get(0), "FLIPPED");

        History history = log.history();
        String refusal = assertThrows(HistoryException.class, () -> history.lastDeletion("/a", null, 0))
                .getMessage();
        assertTrue(refusal.endsWith("--deletion " + Zxid.text(first) + "."), refusal);
        assertEquals(first, history.deletion("/a", first, 0).deletion().lastZxid());
        Moment beforeCorruption = Moment.ofZxid(first + 1);
        assertEquals(
                first,
                history.lastDeletion("/a", beforeCorruption, 0).deletion().lastZxid());
        assertEquals(later, history.lastDeletion("/b", null, 0).deletion().lastZxid());
    }

    private void writeTwentySyncedUpdates() {
        for (int i = 0; i < 20; i++) {
            log.set("/a", "2");
            log.storage.log().sync();
        }
    }

    /** Corrupts the record that contains the text. An existing index of the file still appears to be current. */
    private static void flipBitKeepingModifiedTime(Path file, String text) throws IOException {
        FileTime modified = Files.getLastModifiedTime(file);
        byte[] bytes = Files.readAllBytes(file);
        bytes[new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text)] ^= 1;
        Files.setLastModifiedTime(Files.write(file, bytes), modified);
    }

    @Test
    void aSubtreeBeyondTheMemoryLimitIsRefused() {
        log.create("/a", "x".repeat(10_000));
        History history = log.history(null, new QueryLimits(5_000, "", () -> {}));
        assertFails(HistoryException.Reason.TOO_LARGE, () -> history.read("/a", true, null));
        assertFails(HistoryException.Reason.TOO_LARGE, () -> changes(history, "/"));
        assertFails(HistoryException.Reason.INVALID, () -> history.read("a/", true, null));
    }

    @Test
    void undeleteTakesEachZnodeAsItWasWhenDeleted() {
        log.create("/app", "top");
        log.write(log.creation(OpCode.CREATE_CONTAINER, "/app/box", "box", false));
        for (String name : List.of("old", "box/1", "x", "y", "consumed")) {
            log.create("/app/" + name, name);
        }
        log.delete("/app/old");
        log.timeMillis += 60_000;
        // The recursive delete starts here, a minute after the unrelated delete of /app/old.
        long first = log.delete("/app/box/1");
        log.session = 0;
        log.write(new Txn.Delete(OpCode.DELETE_CONTAINER, "/app/box"));
        log.session = 0x99;
        // Another session writes and deletes concurrently. Its delete is not restored.
        log.set("/app/y", "written meanwhile");
        log.delete("/app/consumed");
        log.snapshot();
        log.session = 0x12;
        log.create("/elsewhere", "");
        log.write(new Txn.Multi(
                List.of(new Txn.Delete(OpCode.DELETE, "/app/x"), new Txn.Delete(OpCode.DELETE, "/app/y"))));
        long last = log.delete("/app");
        log.session = 0x99;
        log.create("/app", "recreated");
        log.create("/app/job", "");
        log.delete("/app/job");
        assertFails(
                HistoryException.Reason.NOT_FOUND,
                () -> log.history().lastDeletion("/app", null, History.PAUSE_MILLIS));
        Moment end = Moment.ofZxid(last + 1);
        DeletedSubtree deleted = log.history().lastDeletion("/app", end, History.PAUSE_MILLIS);
        Map<String, String> restored = Map.of(
                "/app", "top", "/app/box", "box", "/app/box/1", "box/1", "/app/x", "x", "/app/y", "written meanwhile");
        assertEquals(restored, data(deleted.subtree()));
        assertEquals(
                List.of(first, last),
                List.of(deleted.deletion().firstZxid(), deleted.deletion().lastZxid()));
        assertTrue(deleted.notes().get(0).contains("2 other deletes"), deleted.notes()::toString);

        assertTrue(
                data(log.history().lastDeletion("/app", end, 120_000).subtree()).containsKey("/app/old"));

        DeletedSubtree part = log.history().lastDeletion("/app/x", null, History.PAUSE_MILLIS);
        assertEquals(Map.of("/app/x", "x"), data(part.subtree()));
        assertEquals(List.of("/app"), List.copyOf(part.subtree().ancestors().keySet()));

        log.delete("/app");
        assertEquals(
                "recreated",
                data(log.history().lastDeletion("/app", null, 1).subtree()).get("/app"));
        assertEquals(
                deleted.deletion(),
                log.history()
                        .lastDeletion("/app", Moment.ofZxid(last + 1), History.PAUSE_MILLIS)
                        .deletion());
    }

    @Test
    void severalDeletionsAreListedAndRestoredOnlyOnRequest() {
        for (String path : List.of("/app", "/app/job", "/app/config", "/app/config/a")) {
            log.create(path, path);
        }
        long first = log.delete("/app/job");
        log.create("/app/late", "late");
        log.session = 0x99;
        log.delete("/app/config/a");
        log.delete("/app/config");
        long last = log.delete("/app/late");
        log.write(log.creation(OpCode.CREATE, "/app/lock", "", true));
        log.delete("/app/lock");
        History history = log.history();
        assertEquals(
                List.of("/app/job 1", "/app 3"),
                history.deletions("/", null, 1_000).stream()
                        .map(each -> each.root() + " " + each.znodes())
                        .toList());
        String refusal = assertThrows(HistoryException.class, () -> history.lastDeletion("/app", null, 1_000))
                .getMessage();
        assertTrue(refusal.endsWith("recover /app --deleted-since " + Zxid.text(first)), refusal);
        assertEquals(
                3, history.deletion("/app", last, 1_000).subtree().restorable().size());
        assertEquals(
                4,
                history.deletedSince("/app", Moment.ofZxid(first))
                        .subtree()
                        .restorable()
                        .size());
        assertThrows(HistoryException.class, () -> history.deletedSince("/app", Moment.ofTime(-1_000)));
    }

    @Test
    void theTemporaryChildOfAnEarlierRestoreIsNotRestored() {
        log.create("/app", "");
        log.create("/app/job", "job");
        long first = log.delete("/app/job");
        log.write(new Txn.Multi(List.of(
                log.creation(OpCode.CREATE, "/app/temporary", "", false),
                new Txn.Delete(OpCode.DELETE, "/app/temporary"))));
        assertEquals(
                Map.of("/app/job", "job"),
                data(log.history().deletedSince("/app", Moment.ofZxid(first)).subtree()));
    }

    @Test
    void aDeletionThatBeganBeforeTheHistoryIsReported() throws IOException {
        for (String path : List.of("/app", "/app/a", "/app/b")) {
            log.create(path, path);
        }
        log.delete("/app/a");
        log.snapshot();
        log.delete("/app/b");
        log.delete("/app");
        log.storage.snapshots().retain(1);
        Files.delete(files("", "log.").get(0));
        List<String> notes = log.history().lastDeletion("/app", null, 1_000).notes();
        assertTrue(notes.toString().contains("The history begins"), notes::toString);
    }

    @Test
    void aMomentBeforeTheFirstTransactionIsNotTheEmptyTree() {
        log.create("/a", "1");
        assertFails(HistoryException.Reason.NOT_FOUND, () -> log.history().read("/", true, Moment.ofTime(1_000)));
        assertFails(HistoryException.Reason.NOT_FOUND, () -> log.history().read("/", true, Moment.ofZxid(5)));
    }

    @Test
    void undeleteFindsAnInterruptedDeletionAndAnEmptiedContainer() {
        log.write(log.creation(OpCode.CREATE_CONTAINER, "/box", "box", false));
        log.create("/box/1", "1");
        log.create("/box/2", "2");
        assertFails(HistoryException.Reason.NOT_FOUND, () -> log.history().lastDeletion("/box", null, 1_000));
        log.delete("/box/1");
        PastSubtree partly = log.history().lastDeletion("/box", null, 1_000).subtree();
        assertEquals(Map.of("/box/1", "1"), data(partly));
        assertFalse(partly.ancestors().isEmpty());
        log.delete("/box/2");
        log.session = 0;
        log.write(new Txn.Delete(OpCode.DELETE_CONTAINER, "/box"));
        PastSubtree emptied = log.history().lastDeletion("/box", null, 1_000).subtree();
        assertEquals(Map.of("/box/1", "1", "/box/2", "2"), data(emptied));
        assertEquals("container", emptied.ancestors().get("/box").type());
        assertNull(emptied.ancestors().get("/"));
    }

    /** One transaction is written with a clock that is eight hours ahead or behind, so one time matches two states. */
    @ParameterizedTest
    @ValueSource(longs = {28_800_000, -28_800_000})
    void aTimeThatTheLogPassesTwiceIsRefusedWithItsCandidates(long clockError) {
        log.timeMillis += 100_000_000;
        long old = log.create("/a", "old");
        Moment early = Moment.ofTime(log.timeMillis);
        long unrelated = log.create("/other", "");
        log.timeMillis += clockError;
        long wrong = log.set("/other", "x");
        log.timeMillis -= clockError;
        log.snapshot();
        long good = log.set("/a", "good");
        Moment late = Moment.ofTime(log.timeMillis);
        log.snapshot();
        log.set("/a", "mistake");

        log.timeMillis += 3_600_000;
        log.delete("/other");
        assertEquals(
                1, log.history().lastDeletion("/other", null, 1_000).deletion().znodes());

        boolean clockAhead = clockError > 0;
        Moment ambiguous = clockAhead ? late : early;
        for (History history : List.of(log.history(), unindexed())) {
            String refusal = assertThrows(HistoryException.class, () -> history.read("/a", true, ambiguous))
                    .getMessage();
            for (long candidate : clockAhead ? List.of(unrelated, good) : List.of(old, wrong)) {
                assertTrue(refusal.contains("after " + Zxid.text(candidate) + " ("), refusal);
            }
            assertEquals(
                    Map.of("/a", clockAhead ? "old" : "good"),
                    data(history.read("/a", true, clockAhead ? early : late)));
        }
    }
}
