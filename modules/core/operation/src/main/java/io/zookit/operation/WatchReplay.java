package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.tree.RecentChanges;
import io.zookit.tree.TreeReader;
import io.zookit.watch.WatchCatchUp;
import io.zookit.watch.WatchConsumer;
import io.zookit.watch.WatchTable;
import io.zookit.wire.RelayConnect.WatchTotals;
import io.zookit.wire.Xid;
import java.util.EnumSet;
import java.util.List;

/**
 * Sends a client the watch events that it missed while its session moved. Its watches stay in a table of their own,
 * against which the recent changes are fired, until they have caught up with the tree. Not thread-safe.
 */
public final class WatchReplay {
    private final WatchTable<Caller> watches;
    private long zxid;

    /** Creates a replay without watches that starts after a zxid. */
    public WatchReplay(long zxid, long hashSalt) {
        this.zxid = zxid;
        this.watches = new WatchTable<>(hashSalt);
    }

    /** Returns the memory that a replay of the announced watches will take. */
    public static long expectedBytes(WatchTotals totals) {
        return WatchTable.estimateBytes(totals.count(), totals.paths(), totals.pathChars());
    }

    /**
     * Returns whether the announced watches are within the limits, even if they share no path with others.
     *
     * @param spareBytes the memory for watches that must remain
     */
    public static boolean fits(WatchTotals totals, long spareBytes, ReadContext context) {
        return totals.count() == 0
                || context.limits()
                        .admitsWatches(
                                totals.count(),
                                expectedBytes(totals),
                                context.watches().bytes() + spareBytes);
    }

    /** Returns the zxid up to which all events have been sent. */
    public long zxid() {
        return zxid;
    }

    /** Returns the estimated memory of the watches. */
    public long heapBytes() {
        return watches.bytes();
    }

    /** Adds the watches of a setWatches2 request. Returns false if it is malformed or exceeds a watch limit. */
    public boolean add(Request request, ReadContext context) {
        return request.body() instanceof SetWatchesOperation.SetWatches set
                && register(watches, WatchCatchUp.DATA, set.data(), context)
                && register(watches, WatchCatchUp.EXIST, set.exist(), context)
                && register(watches, WatchCatchUp.CHILD, set.child(), context)
                && register(watches, WatchCatchUp.PERSISTENT, set.persistent(), context)
                && register(watches, WatchCatchUp.PERSISTENT_RECURSIVE, set.persistentRecursive(), context);
    }

    /** Starts after the zxid of a setWatches2 request instead, if that is later. Call before {@link #add}. */
    public void skipTo(Request request) {
        if (watches.watchCount() == 0 && request.body() instanceof SetWatchesOperation.SetWatches set) {
            zxid = Math.max(zxid, set.relativeZxid());
        }
    }

    /** Returns whether a request is an empty setWatches2 that starts or ends a replay, and has no other effect. */
    public static boolean isMarker(Request request) {
        return (request.xid() == Xid.RELAY_RESUME || request.xid() == Xid.RELAY_WATCHES)
                && request.body() instanceof SetWatchesOperation.SetWatches set
                && set.count() == 0;
    }

    /** Sends the events up to and including a zxid. Returns false, and sends none, if changes are no longer retained. */
    public boolean advance(long target, ReadContext context) {
        RecentChanges changes = context.tree().recentChanges();
        if (watches.watchCount() > 0) {
            if (zxid < changes.knownAfter()) {
                return false;
            }
            EventAccess access =
                    new EventAccess(context.access(), context.limits().listener());
            changes.tell(zxid, change -> {
                if (change.zxid() <= target) {
                    fire(change, access);
                }
                return change.zxid() < target && watches.watchCount() > 0;
            });
        }
        zxid = Math.max(zxid, target);
        return true;
    }

    private void fire(RecentChanges.Change change, EventAccess access) {
        if (change.zxid() != zxid) {
            zxid = change.zxid();
            access.reset();
        }
        WatchConsumer<Caller> deliver = (client, type, path, ofParent) -> {
            List<Acl> acl = ofParent ? change.parentAcl() : change.acl();
            if (access.allows(path, acl, Permissions.READ, client.identities())) {
                client.event(type, path, change.zxid());
            } else {
                access.denied(client, type, path, acl);
            }
        };
        switch (change.kind()) {
            case CREATED -> watches.fireCreated(change.path(), ZnodePath.parent(change.path()), deliver);
            case DELETED -> watches.fireDeleted(change.path(), ZnodePath.parent(change.path()), deliver);
            case DATA_CHANGED -> watches.fireDataChanged(change.path(), deliver);
        }
    }

    /** Returns the context of a read that sees the state at {@link #zxid}. Its watches then get all later changes. */
    public ReadContext context(ReadContext current, TreeReader earlier) {
        return new ReadContext(
                current.tree(),
                earlier,
                current.childLists(),
                watches,
                current.access(),
                current.caller(),
                current.limits(),
                current.check());
    }

    /** Copies the remaining watches to the server's table. Returns false if they exceed a watch limit. */
    public boolean activate(ReadContext context) {
        List<String> all = watches.paths(context.caller());
        // The table stores exist watches as data watches.
        for (WatchCatchUp kind : EnumSet.complementOf(EnumSet.of(WatchCatchUp.EXIST))) {
            List<String> paths = all.stream()
                    .filter(path -> watches.contains(path, context.caller(), kind.type()))
                    .toList();
            if (!register(context.watches(), kind, paths, context)) {
                return false;
            }
        }
        return true;
    }

    private static boolean register(
            WatchTable<Caller> table, WatchCatchUp kind, List<String> paths, ReadContext context) {
        for (String path : paths) {
            if (context.limits().mayWatch(table, path, kind.type(), context.caller()) != ErrorCode.OK) {
                return false;
            }
            kind.register(table, path, context.caller());
        }
        return true;
    }
}
