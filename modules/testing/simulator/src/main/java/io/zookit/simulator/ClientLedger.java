package io.zookit.simulator;

import io.zookit.simulator.check.Violation;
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

/**
 * Records the requests and responses of all clients and checks linearizability (invariant I20). The zxid of each
 * response is checked immediately against the real-time order of operations. The history of each znode is checked at
 * the end of the run.
 */
public final class ClientLedger {
    private static final int CONFIGURATIONS_MAX = 50_000;

    private final Map<String, List<Operation<Question, Answer>>> histories = new TreeMap<>();
    private long greatestAnsweredZxid;
    private long answered;
    private long undecided;

    /** Creates an empty ledger. */
    public ClientLedger() {}

    /** Returns the lower bound for the zxid of an operation that starts now. */
    public long floor() {
        return greatestAnsweredZxid;
    }

    /** Records the response to a write. */
    public void wrote(long client, long zxid, long floor) {
        answered++;
        if (zxid <= floor) {
            throw new Violation(
                    "I20",
                    "a write of client " + client + " has zxid 0x" + Long.toHexString(zxid)
                            + " though it began after 0x" + Long.toHexString(floor) + " was answered");
        }
        greatestAnsweredZxid = Math.max(greatestAnsweredZxid, zxid);
    }

    /** Records the response to a read that follows a sync. */
    public void readLatest(long client, long zxid, long floor) {
        answered++;
        if (zxid < floor) {
            throw new Violation(
                    "I20",
                    "a read of client " + client + " after a sync saw 0x" + Long.toHexString(zxid) + " though 0x"
                            + Long.toHexString(floor) + " had been answered before the sync");
        }
    }

    void add(String path, Operation<Question, Answer> operation) {
        histories.computeIfAbsent(path, key -> new ArrayList<>()).add(operation);
    }

    /** Checks the history of every znode against the znode model. */
    void checkHistories() {
        LinearizabilityChecker checker = new LinearizabilityChecker(CONFIGURATIONS_MAX);
        ZnodeModel model = new ZnodeModel();
        for (Map.Entry<String, List<Operation<Question, Answer>>> history : histories.entrySet()) {
            Verdict verdict = checker.check(model, history.getValue());
            if (verdict == Verdict.NOT_LINEARIZABLE) {
                throw new Violation("I20", "what clients saw of " + history.getKey() + " cannot be put in any order");
            }
            undecided += verdict == Verdict.UNDECIDED ? 1 : 0;
        }
    }

    /** Returns the number of operations that received a response. */
    long answered() {
        return answered;
    }

    /** Returns the number of histories that exceeded the checker's search limit. */
    long undecided() {
        return undecided;
    }
}
