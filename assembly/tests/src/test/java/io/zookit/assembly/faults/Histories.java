package io.zookit.assembly.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Member;
import io.zookit.simulator.ClientLedger;
import io.zookit.simulator.history.Counterexample;
import io.zookit.simulator.history.LinearizabilityChecker;
import io.zookit.simulator.history.Operation;
import io.zookit.simulator.history.Verdict;
import io.zookit.simulator.history.ZnodeModel;
import io.zookit.simulator.history.ZnodeModel.Answer;
import io.zookit.simulator.history.ZnodeModel.Question;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Records what all clients of a {@link Workload} observe, and checks the guarantees that span sessions. Thread-safe. */
final class Histories {
    private static final int CONFIGURATIONS_MAX = 2_000_000;

    /** A write without a response may take effect at any later time, so each one multiplies the cost of checking its history. */
    private static final int UNANSWERED_MAX = 4;

    private static final int OPERATIONS_MAX = 500;

    /** The number of operations that a failure message shows before the impossible one. */
    private static final int CONTEXT_MAX = 60;

    private final Map<String, List<Operation<Question, Answer>>> histories = new TreeMap<>();
    private final Map<String, Integer> acknowledgedVersions = new TreeMap<>();
    private final ClientLedger zxids = new ClientLedger();
    private int generation;
    private boolean staleSyncsPossible;

    /** Returns the znode that all clients currently contend for. It changes before its history becomes too expensive to check. */
    synchronized String sharedPath() {
        return WorkloadSession.ROOT + "/shared-" + generation;
    }

    /** Adds an operation to the history of a shared znode. */
    synchronized void add(String path, Operation<Question, Answer> operation) {
        List<Operation<Question, Answer>> history = histories.computeIfAbsent(path, unused -> new ArrayList<>());
        history.add(operation);
        if (path.equals(sharedPath()) && (history.size() >= OPERATIONS_MAX || unanswered(history) >= UNANSWERED_MAX)) {
            generation++;
        }
    }

    /** Returns the highest zxid of any acknowledged write. */
    synchronized long floor() {
        return zxids.floor();
    }

    /** Checks that a write is ordered after all writes that were acknowledged before it was sent. */
    synchronized void wrote(int client, long zxid, long floor) {
        zxids.wrote(client, zxid, floor);
    }

    /** Checks that a read after a sync sees all writes that were acknowledged before the sync was sent. */
    synchronized void readLatest(int client, long zxid, long floor) {
        zxids.readLatest(client, zxid, floor);
    }

    /** Records a version that a znode must have reached at the end. */
    synchronized void acknowledged(String path, int version) {
        acknowledgedVersions.merge(path, version, Math::max);
    }

    /** Suspends or resumes the checks of reads. An Apache ZooKeeper leader responds to a sync without confirming that it still leads. */
    synchronized void allowStaleSyncs(boolean allowed) {
        staleSyncsPossible = allowed;
    }

    /**
     * Returns whether a read after a sync on this member must see the latest state. An Apache ZooKeeper leader responds to a sync of its own clients
     * at once, although it may still have to apply what its followers have acknowledged.
     */
    synchronized boolean syncIsLinearizableAt(Member member) {
        return member.kind() == Member.Kind.OURS && !staleSyncsPossible;
    }

    /** Returns the number of operations on shared znodes that have received a response. */
    synchronized long answered() {
        return histories.values().stream()
                .mapToLong(history -> history.size() - unanswered(history))
                .sum();
    }

    synchronized void assertLinearizable() {
        LinearizabilityChecker checker = new LinearizabilityChecker(CONFIGURATIONS_MAX);
        for (Map.Entry<String, List<Operation<Question, Answer>>> entry : histories.entrySet()) {
            List<Operation<Question, Answer>> history = entry.getValue();
            Verdict verdict = checker.check(new ZnodeModel(), history);
            assertNotEquals(
                    Verdict.UNDECIDED,
                    verdict,
                    () -> "The history of " + entry.getKey() + " is too expensive to check: " + unanswered(history)
                            + " of " + history.size() + " operations have no response");
            assertEquals(
                    Verdict.LINEARIZABLE,
                    verdict,
                    () -> "The history of " + entry.getKey() + " is not linearizable:\n"
                            + Counterexample.of(checker, new ZnodeModel(), history, CONTEXT_MAX));
        }
    }

    /** Checks that a server has every acknowledged write to a private znode. */
    synchronized void assertDurable(ZooKeeper server) throws Exception {
        for (Map.Entry<String, Integer> entry : acknowledgedVersions.entrySet()) {
            Stat stat = server.exists(entry.getKey(), false);
            assertTrue(
                    stat != null && stat.getVersion() >= entry.getValue(),
                    () -> "Version " + entry.getValue() + " of " + entry.getKey()
                            + " was acknowledged, but its stat is " + stat);
        }
    }

    private static long unanswered(List<Operation<Question, Answer>> history) {
        return history.stream().filter(Operation::isUnanswered).count();
    }
}
