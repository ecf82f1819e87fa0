package io.zookit.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeOptions;
import io.zookit.watch.WatchEventType;
import io.zookit.watch.WatchTable;
import io.zookit.watch.WatcherType;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SetWatchesOperationTest {
    private static final int WATCHES_MAX = 3;

    private final DataTree tree = new DataTree(new TreeOptions(false, false));
    private final RequestLimits limits = new RequestLimits(
            WATCHES_MAX, 0, false, WatchLimits.UNLIMITED, MultiReadLimits.UNLIMITED, (limit, what) -> {});
    private final WatchTable<Caller> watches = new WatchTable<>(0);
    private final List<String> events = new ArrayList<>();
    private final Caller caller = new Caller() {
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
            events.add(type + " " + path);
        }
    };

    /** The lists in the order of the request: data, exist, child, persistent, recursive. */
    @SafeVarargs
    private ErrorCode setWatches(List<String>... lists) {
        JuteWriter request = new JuteWriter(64);
        request.writeLong(0);
        for (List<String> list : lists) {
            request.writeStrings(list);
        }
        SetWatchesOperation operation = new SetWatchesOperation(OpCode.SET_WATCHES2);
        return operation.respond(
                operation.decode(JuteReader.of(request.toByteArray())),
                new ReadContext(
                        tree,
                        new ChildListCache(0, 0),
                        watches,
                        new AccessControl(Map.of(), Map.of(), false),
                        caller,
                        limits),
                new JuteWriter(64));
    }

    @Test
    void watchesThatFitOnAPreviousConnectionFitAgain() {
        assertEquals(
                ErrorCode.OK,
                setWatches(List.of(), List.of("/absent"), List.of(), List.of("/p"), List.of("/recursive")));
        assertEquals(WATCHES_MAX, watches.watchCount(caller));
        assertEquals(List.of(), events);
    }

    @Test
    void watchesAboveTheLimitAreRejected() {
        List<String> paths = List.of("/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config");
        assertEquals(ErrorCode.QUOTA_EXCEEDED, setWatches(paths, List.of(), paths, List.of(), List.of()));
        assertEquals(WATCHES_MAX, watches.watchCount(caller));
    }

    @Test
    void missedEventsFireWithoutRegisteringAWatch() {
        assertEquals(
                ErrorCode.OK, setWatches(List.of("/gone"), List.of("/"), List.of("/"), List.of("/gone"), List.of()));
        assertEquals(List.of("NODE_DELETED /gone", "NODE_CREATED /"), events);
        assertTrue(watches.contains("/", caller, WatcherType.CHILDREN));
        assertTrue(watches.contains("/gone", caller, WatcherType.PERSISTENT));
        assertFalse(watches.contains("/gone", caller, WatcherType.DATA));
        assertFalse(watches.contains("/", caller, WatcherType.DATA));
    }
}
