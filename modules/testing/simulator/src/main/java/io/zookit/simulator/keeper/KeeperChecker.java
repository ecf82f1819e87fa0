package io.zookit.simulator.keeper;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.model.ZnodePath;
import io.zookit.simulator.check.Checker;
import io.zookit.simulator.check.ServerView;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.keeper.KeeperRequest.Batch;
import io.zookit.simulator.keeper.KeeperRequest.Create;
import io.zookit.simulator.keeper.KeeperRequest.SetData;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.LoggedTxn;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks invariant I30: ClickHouse Keeper's operations behave as in the reference model.
 *
 * <p>The model executes the clients' requests, not the server's transactions; the log provides only the requests'
 * order, zxids and times. Each committed transaction must have the model's outcome and changes, so a write is checked
 * even if its response is lost. {@link ResponseChecker} compares responses and watch events with the states recorded
 * here.
 */
public final class KeeperChecker implements Checker {
    private static final String RULE = "I30";

    private final Consumer<String> coverage;
    private final NavigableMap<Long, Commit> commits = new TreeMap<>();
    private final Map<RequestId, Write> writes = new HashMap<>();
    private final Map<RequestId, Response> responses = new HashMap<>();

    private record RequestId(long sessionId, int xid) {}

    private record Write(KeeperRequest request, Id identity) {}

    /** The tree after a transaction, and the watch events that the transaction can trigger, in order. */
    record Commit(ModelTree tree, List<Trigger> triggers) {}

    /** A possible watch event, with the znode whose ACL decides who may receive it. */
    record Trigger(Change event, ModelTree.Node node) {}

    /** The response to a write, with its body in hexadecimal. */
    record Response(long zxid, int error, String body) {}

    /**
     * Creates a checker with an empty tree.
     *
     * @param coverage receives the name and outcome of each checked operation
     */
    public KeeperChecker(Consumer<String> coverage) {
        this.coverage = coverage;
        commits.put(0L, new Commit(new ModelTree(), List.of()));
    }

    /** Records a write that a client has sent. */
    public void sent(long sessionId, int xid, Id identity, KeeperRequest request) {
        writes.put(new RequestId(sessionId, xid), new Write(request, identity));
    }

    @Override
    public void applied(ServerView server, StoredTxn txn, LoggedTxn logged, long digest, boolean isNew) {
        if (!isNew) {
            return;
        }
        TxnHeader header = logged.header();
        RequestId id = new RequestId(header.sessionId(), header.cxid());
        Write write = writes.get(id);
        if (logged.txn() instanceof Txn.CloseSession close) {
            closeSession(header, Objects.requireNonNullElse(close.paths(), List.of()));
        } else if (write != null) {
            List<Txn> parts = logged.txn() instanceof Txn.Multi multi ? multi.parts() : List.of(logged.txn());
            if (!isSessionError(error(parts))) {
                expect(null, responses.put(id, execute(write, header, parts)), "earlier execution", write.request());
            }
        }
    }

    /** Returns whether an error concerns the session, which means that the request was not executed. */
    public static boolean isSessionError(int error) {
        return error == ErrorCode.SESSION_EXPIRED.code() || error == ErrorCode.SESSION_MOVED.code();
    }

    private static int error(List<Txn> parts) {
        for (Txn part : parts) {
            if (part instanceof Txn.Rejected rejected && rejected.code() != 0) {
                return rejected.code();
            }
        }
        return 0;
    }

    private void closeSession(TxnHeader header, List<String> paths) {
        ModelTree tree = latest().copy();
        List<Change> changes = new ArrayList<>();
        for (String path : paths) {
            ModelTree.Node node = tree.find(path);
            if (node != null) {
                expect(node.stat().ephemeralOwner(), header.sessionId(), "session that removes " + path, "a close");
                tree.delete(path, header.zxid());
                changes.add(new Change(Change.Kind.DELETED, path));
            }
        }
        commits.put(header.zxid(), new Commit(tree, triggers(changes, latest(), tree)));
    }

    private Response execute(Write write, TxnHeader header, List<Txn> logged) {
        KeeperRequest request = write.request();
        boolean multi = request instanceof Batch;
        List<KeeperRequest> parts = request instanceof Batch batch ? batch.parts() : List.of(request);
        ModelTree tree = latest().copy();
        List<Change> unmatched = changes(logged);
        List<Trigger> triggers = new ArrayList<>();
        List<String> outcomes = new ArrayList<>();
        JuteWriter body = new JuteWriter(64);
        int error = error(logged);
        for (int i = 0; i < parts.size(); i++) {
            KeeperRequest part = parts.get(i);
            ModelTree before = tree.copy();
            WriteModel.Result result = new WriteModel(tree, write.identity(), header).execute(part);
            if (result.failed()) {
                ErrorCode expected = result.errors().stream()
                        .filter(each -> each.code() == error)
                        .findFirst()
                        .orElse(result.errors().iterator().next());
                expect(expected.code(), error, "logged error of part " + i, request);
                covered(part, multi, expected.name());
                return multi
                        ? failedMulti(header.zxid(), parts.size(), i, error)
                        : new Response(header.zxid(), error, "");
            }
            if (error == 0) {
                triggers.addAll(triggers(take(unmatched, result.changes(), part), before, tree));
            }
            outcomes.add(result.changes().isEmpty() ? "OK" : result.changes().size() == 1 ? "CHANGED" : "CHANGED_MANY");
            if (multi) {
                new PartHeader(part.type().opcode(), false, 0).write(body);
            }
            writeResult(part, tree, body);
        }
        expect(0, error, "logged error", request);
        expect(List.of(), unmatched, "remaining logged changes", request);
        if (multi) {
            PartHeader.END.write(body);
        }
        for (int i = 0; i < parts.size(); i++) {
            covered(parts.get(i), multi, outcomes.get(i));
        }
        commits.put(header.zxid(), new Commit(tree, triggers));
        return new Response(header.zxid(), 0, HexFormat.of().formatHex(body.toByteArray()));
    }

    private static List<Change> changes(List<Txn> logged) {
        List<Change> changes = new ArrayList<>();
        for (Txn txn : logged) {
            if (txn instanceof Txn.Create create) {
                changes.add(new Change(Change.Kind.CREATED, create.path()));
            } else if (txn instanceof Txn.Delete delete) {
                changes.add(new Change(Change.Kind.DELETED, delete.path()));
            } else if (txn instanceof Txn.SetData set) {
                changes.add(new Change(Change.Kind.DATA_CHANGED, set.path()));
            }
        }
        return changes;
    }

    /**
     * Checks that the logged changes start with the expected changes of one operation. Removes those changes from the
     * list, and returns them in the logged order.
     */
    private static List<Change> take(List<Change> logged, Set<Change> expected, KeeperRequest part) {
        List<Change> first = logged.subList(0, Math.min(logged.size(), expected.size()));
        List<Change> taken = List.copyOf(first);
        first.clear();
        expect(expected, new HashSet<>(taken), "logged changes", part);
        for (int i = 0; i < taken.size(); i++) {
            Change parent = new Change(
                    Change.Kind.DELETED, ZnodePath.parent(taken.get(i).path()));
            expect(false, taken.subList(0, i).contains(parent), "deletion of a parent before its child", part);
        }
        return taken;
    }

    private static List<Trigger> triggers(List<Change> changes, ModelTree before, ModelTree after) {
        List<Trigger> triggers = new ArrayList<>();
        for (Change change : changes) {
            ModelTree tree = change.kind() == Change.Kind.DELETED ? before : after;
            triggers.add(new Trigger(change, tree.get(change.path())));
            if (change.kind() != Change.Kind.DATA_CHANGED) {
                String parent = ZnodePath.parent(change.path());
                triggers.add(new Trigger(new Change(Change.Kind.CHILDREN_CHANGED, parent), tree.get(parent)));
            }
        }
        return triggers;
    }

    private static void writeResult(KeeperRequest part, ModelTree tree, JuteWriter body) {
        if (part instanceof Create create) {
            body.writeString(create.path());
        } else if (part instanceof SetData set) {
            body.writeStat(tree.get(set.path()).stat());
        }
    }

    private static Response failedMulti(long zxid, int parts, int failed, int error) {
        JuteWriter body = new JuteWriter(64);
        for (int i = 0; i < parts; i++) {
            int code = i < failed ? 0 : i == failed ? error : ErrorCode.RUNTIME_INCONSISTENCY.code();
            new PartHeader(-1, false, code).write(body);
            body.writeInt(code);
        }
        PartHeader.END.write(body);
        return new Response(zxid, 0, HexFormat.of().formatHex(body.toByteArray()));
    }

    /** Returns the response to a committed write, or {@code null} if the write has not been executed. */
    @Nullable
    Response response(long sessionId, int xid) {
        return responses.get(new RequestId(sessionId, xid));
    }

    ModelTree latest() {
        return at(Long.MAX_VALUE);
    }

    /** Returns the tree after a transaction. The caller must not change it. */
    ModelTree at(long zxid) {
        return Objects.requireNonNull(commits.floorEntry(zxid)).getValue().tree();
    }

    Collection<Commit> between(long afterZxid, long throughZxid) {
        return commits.subMap(afterZxid, false, throughZxid, true).values();
    }

    void covered(KeeperRequest request, boolean isPart, String outcome) {
        covered(request.type() + (isPart ? " part " : " alone ") + outcome);
    }

    void covered(String event) {
        coverage.accept("keeper " + event);
    }

    /** Reports a violation unless the server's value equals the model's. */
    static void expect(@Nullable Object expected, @Nullable Object actual, String what, Object request) {
        if (!Objects.equals(expected, actual)) {
            throw new Violation(
                    RULE, "wrong " + what + " for " + request + ": expected " + expected + ", got " + actual);
        }
    }
}
