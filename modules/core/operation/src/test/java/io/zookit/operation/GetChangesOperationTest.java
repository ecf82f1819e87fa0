package io.zookit.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.watch.WatchEventType;
import io.zookit.watch.WatchTable;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GetChangesOperationTest {

    private final DataTree tree = new DataTree(new TreeOptions(false, false, 0, 1 << 20));
    private final GetChangesOperation operation = new GetChangesOperation();
    private long zxid;

    private void apply(Txn txn) {
        tree.apply(new TxnHeader(1, 1, ++zxid, 0), txn, TreeListener.NONE);
    }

    private void create(String path, List<Acl> acl) {
        apply(new Txn.Create(OpCode.CREATE, path, null, acl, false, 0, -1));
    }

    /** A client without identities or watches. */
    private static final class Reader implements Caller {
        @Override
        public long sessionId() {
            return 1;
        }

        @Override
        public List<Id> identities() {
            return List.of();
        }

        @Override
        public void event(WatchEventType type, String path, long zxid) {
            throw new AssertionError("no watch is set");
        }
    }

    /** The content of a response. */
    private record Answer(long knownAfter, long upTo, List<String> changes) {}

    private Answer getChanges(String path, long since) {
        JuteWriter request = new JuteWriter(64);
        request.writeString(path);
        request.writeLong(since);
        JuteWriter response = new JuteWriter(64);
        ReadContext context = new ReadContext(
                tree,
                new ChildListCache(0, 0),
                new WatchTable<>(0),
                new AccessControl(Map.of(), Map.of(), false),
                new Reader(),
                new RequestLimits(0, 0, false, WatchLimits.UNLIMITED, MultiReadLimits.UNLIMITED, (limit, what) -> {}));
        assertEquals(
                ErrorCode.OK,
                operation.respond(operation.decode(JuteReader.of(request.toByteArray())), context, response));
        JuteReader answer = JuteReader.of(response.toByteArray());
        long knownAfter = answer.readLong();
        long upTo = answer.readLong();
        List<String> changes = new ArrayList<>();
        for (int count = answer.readInt(); count > 0; count--) {
            changes.add(answer.readInt() + " " + answer.readLong() + " " + answer.readString());
        }
        assertEquals(0, answer.remaining());
        return new Answer(knownAfter, upTo, changes);
    }

    @Test
    void returnsTheSameEventsAsARecursiveWatch() {
        create("/a", Acl.OPEN_UNSAFE);
        create("/a/b", Acl.OPEN_UNSAFE);
        create("/ab", Acl.OPEN_UNSAFE);
        create("/a/secret", Acl.NOBODY);
        apply(new Txn.SetData(OpCode.SET_DATA, "/a", new byte[1], 1));
        apply(new Txn.Delete(OpCode.DELETE, "/a/secret"));
        apply(new Txn.Delete(OpCode.DELETE, "/a/b"));
        assertEquals(new Answer(0, 7, List.of("1 1 /a", "1 2 /a/b", "3 5 /a", "2 7 /a/b")), getChanges("/a", 0));
        assertEquals(new Answer(0, 7, List.of("2 7 /a/b")), getChanges("/", 5));
        assertEquals(new Answer(0, 7, List.of()), getChanges("/a", 7));
    }

    @Test
    void manyChangesAreReturnedInParts() {
        create("/a", Acl.OPEN_UNSAFE);
        for (int i = 0; i < 6_000; i++) {
            apply(new Txn.SetData(OpCode.SET_DATA, "/a", new byte[0], i + 1));
        }
        List<String> all = new ArrayList<>();
        long upTo = 0;
        int parts = 0;
        while (upTo < tree.lastZxid()) {
            Answer part = getChanges("/a", upTo);
            all.addAll(part.changes());
            upTo = part.upTo();
            parts++;
        }
        assertEquals(2, parts);
        assertEquals(6_001, all.size());
        assertEquals("3 6001 /a", all.get(6_000));
    }

    @Test
    void zxidOfAnotherHistoryReturnsNoChanges() {
        create("/a", Acl.OPEN_UNSAFE);
        assertEquals(new Answer(ChangesRequest.UNKNOWN_HISTORY, 200, List.of()), getChanges("/a", 200));
        zxid = 1L << 32;
        create("/a/b", Acl.OPEN_UNSAFE);
        assertEquals(new Answer(ChangesRequest.UNKNOWN_HISTORY, 200, List.of()), getChanges("/a", 200));
        assertEquals(1, getChanges("/a", 1).changes().size());
    }

    @Test
    void changesBeforeRetainedHistoryAreNotReturned() {
        tree.recentChanges().unknownUpTo(3);
        create("/a", Acl.OPEN_UNSAFE);
        Answer answer = getChanges("/a", 2);
        assertTrue(answer.changes().isEmpty());
        assertEquals(3, answer.knownAfter());
    }
}
