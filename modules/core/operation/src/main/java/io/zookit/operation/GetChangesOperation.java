package io.zookit.operation;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.tree.RecentChanges;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.ChangesRequest;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Returns the events that a recursive watch would have sent to the client since a zxid. Combined with such a watch, it
 * lets a client reconnect without missing a change.
 *
 * <p>The response has three fields: the zxid after which this server can replay changes, the last zxid that the
 * response covers, and the list of changes. Each change has a type, a zxid and a path. If the response ends before the
 * newest transaction, the client sends another request. The list is empty if the requested zxid is too old or is not
 * part of this server's history ({@link ChangesRequest#UNKNOWN_HISTORY}). A lagging server cannot tell whether a zxid
 * newer than its own was committed, so a client that is ahead of its server sends a sync first.
 */
final class GetChangesOperation implements ReadOperation<GetChangesOperation.ChangesSince> {
    /**
     * The maximum number of changes examined for one response, so that other requests are not delayed. The limit is
     * exceeded only to complete a transaction.
     */
    private static final int SCANNED_MAX = 4_000;

    private static final int PATH_CHARACTERS_MAX = 16 << 10;

    record ChangesSince(@Nullable String path, long zxid) implements RequestBody {}

    /** Returns a placeholder, because {@link OpCode} has no constant for {@link ChangesRequest#NUMBER}, the code on the wire. */
    @Override
    public OpCode code() {
        return OpCode.NOTIFICATION;
    }

    @Override
    public ChangesSince decode(JuteReader body) {
        return new ChangesSince(body.readString(), body.readLong());
    }

    @Override
    public ErrorCode respond(ChangesSince request, ReadContext context, JuteWriter response) {
        String path = request.path();
        if (path == null) {
            return ErrorCode.MARSHALLING_ERROR;
        }
        RecentChanges changes = context.tree().recentChanges();
        Part part = new Part(path, context);
        long afterZxid = request.zxid();
        long knownAfter = changes.isForeign(afterZxid) ? ChangesRequest.UNKNOWN_HISTORY : changes.knownAfter();
        // If the changes cannot be replayed, the response covers nothing after the requested zxid.
        long lastCoveredZxid = afterZxid;
        if (afterZxid >= knownAfter) {
            lastCoveredZxid =
                    Math.min(changes.tell(afterZxid, part::take), context.tree().lastZxid());
        }
        response.writeLong(knownAfter);
        response.writeLong(lastCoveredZxid);
        response.writeInt(part.matches.size());
        for (RecentChanges.Change change : part.matches) {
            response.writeInt(typeOf(change.kind()).code());
            response.writeLong(change.zxid());
            response.writeString(change.path());
        }
        return ErrorCode.OK;
    }

    private static WatchEventType typeOf(RecentChanges.Kind kind) {
        return switch (kind) {
            case CREATED -> WatchEventType.NODE_CREATED;
            case DELETED -> WatchEventType.NODE_DELETED;
            case DATA_CHANGED -> WatchEventType.NODE_DATA_CHANGED;
        };
    }

    /** Collects the changes for one response. */
    private static final class Part {
        private final List<RecentChanges.Change> matches = new ArrayList<>();
        private final String path;
        private final ReadContext context;
        private int scanned;
        private int characters;

        Part(String path, ReadContext context) {
            this.path = path;
            this.context = context;
        }

        boolean take(RecentChanges.Change change) {
            scanned++;
            if (ZnodePath.isWithin(change.path(), path)) {
                if (context.allows(change.path(), change.acl(), Permissions.READ)) {
                    matches.add(change);
                    characters += change.path().length();
                } else {
                    context.caller().eventDenied(typeOf(change.kind()), change.path(), change.acl(), context.access());
                }
            }
            return scanned < SCANNED_MAX && characters < PATH_CHARACTERS_MAX;
        }
    }
}
