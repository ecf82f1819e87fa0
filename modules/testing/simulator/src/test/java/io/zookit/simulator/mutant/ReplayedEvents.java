package io.zookit.simulator.mutant;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.operation.AccessControl;
import io.zookit.operation.Caller;
import io.zookit.operation.MultiReadLimits;
import io.zookit.operation.Operations;
import io.zookit.operation.ReadContext;
import io.zookit.operation.Request;
import io.zookit.operation.RequestLimits;
import io.zookit.operation.WatchLimits;
import io.zookit.operation.WatchReplay;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeListener;
import io.zookit.tree.TreeOptions;
import io.zookit.watch.WatchEventType;
import io.zookit.watch.WatchTable;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Returns the paths of the events that a moved session receives after it has missed the creation of a protected and an open znode. */
public final class ReplayedEvents implements Supplier<List<String>>, Caller {
    private final List<String> paths = new ArrayList<>();

    @Override
    public List<String> get() {
        DataTree tree = new DataTree(new TreeOptions(false, true, 0, 1 << 20));
        create(tree, 1, "/earlier", Acl.OPEN_UNSAFE);
        create(tree, 2, "/protected", Acl.NOBODY);
        create(tree, 3, "/open", Acl.OPEN_UNSAFE);
        ReadContext context = new ReadContext(
                tree,
                new ChildListCache(0, 0),
                new WatchTable<>(0),
                new AccessControl(Map.of(), Map.of(), false),
                this,
                new RequestLimits(
                        0, 0, false, WatchLimits.UNLIMITED, MultiReadLimits.UNLIMITED, (limit, message) -> {}));
        WatchReplay replay = new WatchReplay(1, 0);
        if (!replay.add(recursiveWatchOnTheRoot(), context) || !replay.advance(tree.lastZxid(), context)) {
            throw new AssertionError("the replay was refused");
        }
        return paths;
    }

    private static void create(DataTree tree, long zxid, String path, List<Acl> acl) {
        tree.apply(
                new TxnHeader(2, 1, zxid, 0),
                new Txn.Create(OpCode.CREATE, path, null, acl, false, 0, -1),
                TreeListener.NONE);
    }

    private static Request recursiveWatchOnTheRoot() {
        JuteWriter body = new JuteWriter(64);
        body.writeLong(0);
        for (int kind = 0; kind < 4; kind++) {
            body.writeStrings(List.of());
        }
        body.writeStrings(List.of("/"));
        return Request.decode(
                new Operations().find(OpCode.SET_WATCHES2.code()), 1, ByteBuffer.wrap(body.toByteArray()), 0, false);
    }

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
        paths.add(path);
    }
}
