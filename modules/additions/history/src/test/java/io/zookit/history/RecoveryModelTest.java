package io.zookit.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.HistoryException;
import io.zookit.subtree.Action;
import io.zookit.subtree.LiveSubtree;
import io.zookit.subtree.Report;
import io.zookit.subtree.SubtreeRecovery;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares recoveries with the true earlier state. A seed determines a history with repeated and partial deletions,
 * purges, gaps and a log that lags, and the writes of other clients between any two requests of the recovery.
 * {@code -Dzookit.recovery.seeds} sets the number of seeds.
 */
@Tag("slow")
final class RecoveryModelTest {
    private static final String ROOT = "/app";

    /** How often each outcome occurred, so that the test cannot pass by refusing everything. */
    private final Map<String, Integer> outcomes = new TreeMap<>();

    @Test
    void theResultIsTheEarlierStateOrTheReportNamesEachDifference(@TempDir Path directory) {
        int seeds = Integer.getInteger("zookit.recovery.seeds", 300);
        for (int seed = 0; seed < seeds; seed++) {
            try (RecordedLog log =
                    new RecordedLog(seed % 2 == 0 ? "files" : "mapdb", directory.resolve("seed-" + seed))) {
                new Scenario(log, seed).run();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed + ": " + failure, failure);
            }
        }
        for (String outcome : List.of(
                "exact undelete",
                "exact recover",
                "exact deleted-since",
                "refused",
                "warned",
                "lag",
                "CONFLICT",
                "DIFFERENT",
                "SKIP")) {
            assertTrue(outcomes.containsKey(outcome), () -> "no " + outcome + " in " + outcomes);
        }
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    /** A znode as it was when it was deleted. */
    private record Removal(long zxid, String path, RecordedLog.Node node) {}

    private final class Scenario {
        private static final long APPLICATION = 0x12;

        private final RecordedLog log;
        private final SplittableRandom random;
        private final boolean hasLogFaults;
        private final boolean hasConcurrentWriter;
        private final boolean logLags;
        private final RecordedSession session;
        private final List<Removal> removals = new ArrayList<>();
        private final Map<Long, NavigableMap<String, RecordedLog.Node>> states = new TreeMap<>();
        /** The znodes that the operator removed in the most recent recursive delete. */
        private final Map<String, RecordedLog.Node> lastDeletion = new TreeMap<>();

        /** The data that other clients have written during the recovery; empty if they have deleted the znode. */
        private final Map<String, Optional<String>> concurrentWrites = new TreeMap<>();

        private boolean recovering;
        /** Whether the log has stopped receiving transactions for the rest of the scenario. */
        private boolean stalled;

        Scenario(RecordedLog log, int seed) {
            this.log = log;
            this.random = new SplittableRandom(seed);
            this.hasLogFaults = random.nextBoolean();
            this.hasConcurrentWriter = random.nextBoolean();
            // Rare, because the history waits for a log that lags.
            this.logLags = seed % 300 == 7;
            this.session = new RecordedSession(log, this::maybeWriteConcurrently);
        }

        void run() {
            log.write(new Txn.CreateSession(10_000));
            for (int deletions = 1 + random.nextInt(3); deletions > 0; deletions--) {
                if (logLags && deletions == 1) {
                    stalled = true;
                    log.logging = false;
                }
                applicationWrites(15 + random.nextInt(25));
                states.put(log.zxid, subtree());
                deleteAll(0x20 + deletions);
                log.timeMillis += random.nextBoolean() ? 1_000 : 3_600_000;
            }
            applicationWrites(random.nextInt(3) * 5);
            if (!log.logging && !stalled) {
                endGap();
            }
            History history = log.history(null, new QueryLimits(1 << 26, "", () -> {}));
            assertEquals(
                    stalled,
                    history.awaitLog(null, session.sync(), () -> LiveSubtree.lastChangeZxid(session, ROOT))
                            .isPresent());
            if (stalled) {
                count("lag");
                return;
            }
            try {
                query(history);
            } catch (HistoryException refusal) {
                assertEquals(HistoryException.Reason.NOT_FOUND, refusal.reason());
                assertTrue(hasLogFaults || refusal.getMessage().contains("zkTool.sh recover"), refusal::getMessage);
                count("refused");
            }
        }

        private void query(History history) {
            long zxid = pick(states.keySet());
            switch (random.nextInt(4)) {
                case 0 ->
                    check(
                            "recover",
                            history.read(ROOT, true, Moment.ofZxid(zxid)),
                            SubtreeRecovery.Mode.MIRROR,
                            states.get(zxid));
                case 1 -> {
                    Map<String, RecordedLog.Node> lost = new TreeMap<>();
                    removals.stream()
                            .filter(each -> each.zxid() > zxid)
                            .forEach(each -> lost.putIfAbsent(each.path(), each.node()));
                    check(
                            "deleted-since",
                            history.deletedSince(ROOT, Moment.ofZxid(zxid + 1)).subtree(),
                            SubtreeRecovery.Mode.CREATE_MISSING,
                            lost);
                }
                default -> {
                    DeletedSubtree deleted = history.lastDeletion(ROOT, null, History.PAUSE_MILLIS);
                    SubtreeRecovery.Mode mode =
                            random.nextBoolean() ? SubtreeRecovery.Mode.CREATE_MISSING : SubtreeRecovery.Mode.OVERWRITE;
                    // A warning that deletes are missing leaves only the concurrent writes to check.
                    boolean warned = deleted.notes().stream().anyMatch(note -> note.startsWith("The history"));
                    assertTrue(hasLogFaults || !warned, deleted.notes()::toString);
                    count(warned ? "warned" : "chosen");
                    check(warned ? "part" : "undelete", deleted.subtree(), mode, warned ? Map.of() : lastDeletion);
                }
            }
        }

        /** Runs a recovery, and asserts that each znode is restored, is reported as not restored, or was written concurrently. */
        private void check(
                String command, PastSubtree found, SubtreeRecovery.Mode mode, Map<String, RecordedLog.Node> expected) {
            Map<String, RecordedLog.Node> before = subtree();
            SubtreeRecovery recovery = new SubtreeRecovery(session, found.source(0), mode);
            recovering = true;
            recovery.run(true, new Report());
            assertTrue(
                    hasConcurrentWriter || before.toString().equals(subtree().toString()),
                    "the dry run has changed the tree");
            Map<String, Action> actions = new TreeMap<>();
            List<String> notes = recovery.run(false, new Report((action, path) -> actions.put(path, action)));

            Map<String, RecordedLog.Node> after = subtree();
            concurrentWrites.forEach((path, data) -> data.ifPresent(
                    value -> assertEquals(value, text(after.get(path)), "a write to " + path + " was lost")));
            Set<String> paths = new TreeSet<>(expected.keySet());
            paths.addAll(before.keySet());
            paths.removeAll(concurrentWrites.keySet());
            for (String path : paths) {
                Action action = actions.getOrDefault(path, Action.KEEP);
                count(action.name());
                if (action == Action.CONFLICT || action == Action.DIFFERENT || action == Action.SKIP) {
                    assertFalse(notes.isEmpty(), path);
                    assertTrue(hasConcurrentWriter || action == Action.DIFFERENT, path);
                    assertEquals(text(before.get(path)), text(after.get(path)), path);
                } else if (expected.containsKey(path)) {
                    assertRestored(path, expected.get(path), after.get(path), action);
                } else if (!found.znodes().containsKey(path)) {
                    assertEquals(
                            mode == SubtreeRecovery.Mode.MIRROR ? null : text(before.get(path)),
                            text(after.get(path)),
                            path);
                }
            }
            if (notes.isEmpty()) {
                count("exact " + command);
            }
        }

        private void assertRestored(String path, RecordedLog.Node expected, RecordedLog.Node actual, Action action) {
            assertEquals(text(expected), text(actual), path);
            assertEquals(expected.acl(), actual.acl(), path);
            assertTrue(actual.stat().cversion() >= expected.stat().cversion(), () -> "the counter of " + path);
            if (action == Action.CREATE) {
                assertEquals(expected.stat().version(), actual.stat().version(), path);
            }
        }

        /** Sets, creates, deletes or recreates the znode that the recovery is about to read or write. */
        private void maybeWriteConcurrently(String path) {
            if (!recovering
                    || !hasConcurrentWriter
                    || random.nextInt(10) > 0
                    || !path.matches(ROOT + "(/[a-z])*")
                    || log.tree.find(ZnodePath.parent(path)) == null) {
                return;
            }
            log.session = APPLICATION;
            concurrentWrites
                    .getOrDefault(path, Optional.empty())
                    .ifPresent(value ->
                            assertEquals(value, text(subtree().get(path)), "a write to " + path + " was lost"));
            if (isLeaf(path) && random.nextBoolean()) {
                log.delete(path);
                concurrentWrites.put(path, Optional.empty());
                if (random.nextBoolean()) {
                    return;
                }
            }
            concurrentWrites.put(path, Optional.of(put(path)));
        }

        private void applicationWrites(int count) {
            for (int i = 0; i < count; i++) {
                log.session = APPLICATION;
                Set<String> paths = subtree().keySet();
                String path = paths.isEmpty() ? ROOT : pick(paths);
                switch (paths.isEmpty() ? 0 : random.nextInt(6)) {
                    case 0 -> put(path);
                    case 1 ->
                        log.write(new Txn.SetAcl(
                                path,
                                List.of(new Acl(1 + random.nextInt(31), Id.ANYONE)),
                                log.tree.find(path).aversion() + 1));
                    default -> put(path + "/" + (char) ('a' + random.nextInt(4)));
                }
                maybeInjectLogFault();
            }
        }

        /** Deletes children first, until a znode has a new child or the session gives up. A worker may consume leaves too. */
        private void deleteAll(long operator) {
            lastDeletion.clear();
            boolean givesUp = random.nextInt(3) == 0;
            boolean withWorker = random.nextInt(3) == 0;
            for (String path : subtree().descendingKeySet()) {
                if (!lastDeletion.isEmpty() && (!isLeaf(path) || (givesUp && random.nextInt(6) == 0))) {
                    return;
                }
                boolean consumed =
                        withWorker && !lastDeletion.isEmpty() && !path.equals(ROOT) && random.nextInt(5) == 0;
                RecordedLog.Node node = subtree().get(path);
                log.session = consumed ? APPLICATION : operator;
                removals.add(new Removal(log.delete(path), path, node));
                if (!consumed) {
                    lastDeletion.put(path, node);
                }
                maybeInjectLogFault();
                applicationWrites(random.nextInt(12) == 0 ? 1 : 0);
            }
        }

        private void maybeInjectLogFault() {
            if (!hasLogFaults || stalled) {
                return;
            }
            if (!log.logging) {
                if (random.nextInt(12) == 0) {
                    endGap();
                }
                return;
            }
            switch (random.nextInt(80)) {
                case 0 -> log.logging = false;
                case 1 -> log.snapshot();
                case 2 -> {
                    log.snapshot();
                    log.storage.log().purgeBefore(log.storage.snapshots().retain(1 + random.nextInt(2)) + 1);
                }
                default -> {}
            }
        }

        /** Stores a snapshot, like a member that receives one from its leader. */
        private void endGap() {
            log.snapshot();
            log.logging = true;
        }

        private String put(String path) {
            String data = Zxid.text(log.zxid);
            if (log.tree.find(path) == null) {
                log.create(path, data);
            } else {
                log.set(path, data);
            }
            return data;
        }

        private boolean isLeaf(String path) {
            return log.tree.find(path) != null && log.tree.find(path).childCount() == 0;
        }

        private NavigableMap<String, RecordedLog.Node> subtree() {
            // '0' is the character after '/', so this range holds the root and its descendants.
            return log.nodes().subMap(ROOT, true, ROOT + "0", false);
        }

        private <T> T pick(Set<T> values) {
            return List.copyOf(values).get(random.nextInt(values.size()));
        }

        private static String text(RecordedLog.Node node) {
            return node == null ? null : new String(node.data(), StandardCharsets.UTF_8);
        }
    }
}
