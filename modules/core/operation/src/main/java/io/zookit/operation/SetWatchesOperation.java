package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.tree.Znode;
import io.zookit.watch.WatchCatchUp;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.WireFormatException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restores a client's watches after a reconnect. Events that the client missed are sent before the response. Like any
 * event, a missed event is delivered only if the client has READ permission on the znode, but the watch is removed even
 * without that permission. Deletion events are not checked, because a deleted znode has no ACL and any client can
 * detect the deletion with {@code exists}.
 *
 * @param code SET_WATCHES, or SET_WATCHES2, which also carries persistent watches
 */
record SetWatchesOperation(OpCode code) implements ReadOperation<SetWatchesOperation.SetWatches> {
    private static final long UNKNOWN_ZXID = -1;
    private static final int SMALLEST_PATH_BYTES = 4;

    /**
     * A setWatches or setWatches2 request.
     *
     * @param relativeZxid the last zxid that the client has seen
     */
    record SetWatches(
            long relativeZxid,
            List<String> data,
            List<String> exist,
            List<String> child,
            List<String> persistent,
            List<String> persistentRecursive)
            implements RequestBody {
        int count() {
            return data.size() + exist.size() + child.size() + persistent.size() + persistentRecursive.size();
        }

        @Override
        public long objectBytes() {
            return count() * RequestObjects.PATH_BYTES;
        }
    }

    @Override
    public SetWatches decode(JuteReader body) {
        boolean withPersistent = code == OpCode.SET_WATCHES2;
        return new SetWatches(
                body.readLong(),
                paths(body),
                paths(body),
                paths(body),
                withPersistent ? paths(body) : List.of(),
                withPersistent ? paths(body) : List.of());
    }

    /** Reads a list of paths, which may be empty but not null. */
    private static List<String> paths(JuteReader body) {
        int count = body.readVectorCount(SMALLEST_PATH_BYTES);
        if (count < 0) {
            throw new WireFormatException("a list of watches is null");
        }
        List<String> paths = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            paths.add(body.readRequiredString());
        }
        return paths;
    }

    @Override
    public ErrorCode respond(SetWatches request, ReadContext context, JuteWriter response) {
        long since = request.relativeZxid();
        boolean allSet = restoreWatches(WatchCatchUp.DATA, request.data(), since, context)
                && restoreWatches(WatchCatchUp.EXIST, request.exist(), since, context)
                && restoreWatches(WatchCatchUp.CHILD, request.child(), since, context)
                && restoreWatches(WatchCatchUp.PERSISTENT, request.persistent(), since, context)
                && restoreWatches(WatchCatchUp.PERSISTENT_RECURSIVE, request.persistentRecursive(), since, context);
        return allSet ? ErrorCode.OK : ErrorCode.QUOTA_EXCEEDED;
    }

    /**
     * Closes the connection if a watch was refused. Apache ZooKeeper's clients ignore the result of this request and
     * would wait forever for the events. After a disconnect they restore their watches on another server.
     */
    @Override
    public boolean endsConnectionAfter(ErrorCode result) {
        return result == ErrorCode.QUOTA_EXCEEDED;
    }

    /** Restores the watches of one kind. Returns false if a watch limit is reached before all are set. */
    private static boolean restoreWatches(WatchCatchUp kind, List<String> paths, long since, ReadContext context) {
        for (String path : paths) {
            Znode node = context.find(path);
            Optional<WatchEventType> missed =
                    kind.missed(node != null, node == null ? 0 : node.mzxid(), node == null ? 0 : node.pzxid(), since);
            if (missed.isPresent()) {
                if (node == null || context.mayRead(path, node) == ErrorCode.OK) {
                    context.caller().event(missed.get(), path, UNKNOWN_ZXID);
                } else {
                    context.caller().eventDenied(missed.get(), path, node.acl(), context.access());
                }
            } else if (context.limits().mayWatch(context.watches(), path, kind.type(), context.caller())
                    == ErrorCode.OK) {
                kind.register(context.watches(), path, context.caller());
            } else {
                return false;
            }
        }
        return true;
    }
}
