package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.spi.protocol.WriteView;
import io.zookit.spi.protocol.ZnodeView;
import io.zookit.tree.PendingTree;
import io.zookit.tree.PendingZnode;
import io.zookit.tree.Znode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The view of the tree through which protocol extensions execute the writes of one request. The view includes the
 * effects of uncommitted proposals. It validates each change as the corresponding standard operation would, and
 * collects the changes for the transaction.
 */
final class ExpansionView implements WriteView {

    /** The encoded size of a change in a multi without its path, data and ACL entries, by type. */
    private static final int CREATE_BYTES = 25;

    private static final int SET_DATA_BYTES = 20;
    private static final int DELETE_BYTES = 12;
    private static final int END_BYTES = 17;
    private static final int ANY_VERSION = -1;

    private final PrepareContext context;
    private final ExtensionWork work = new ExtensionWork();
    private final List<Txn> changes = new ArrayList<>();
    private long bytes;
    private int bytesMax;

    /** The names of the znodes with outstanding changes, by parent. Built on demand, and dropped when a znode is created. */
    private @Nullable Map<String, List<String>> changedChildren;

    /**
     * Creates the view for one request.
     *
     * @param standardBytes the encoded size of the request's standard operations, which count toward the transaction
     *     size
     */
    ExpansionView(PrepareContext context, int standardBytes) {
        this.context = context;
        this.bytes = standardBytes;
    }

    /** Runs a write and appends the marker that ends its changes. */
    ErrorCode expand(ExtensionWriteOperation.Write write, Txn end) {
        bytesMax = write.operation().txnBytesMax();
        bytes += END_BYTES;
        ErrorCode error = bytes > bytesMax ? ErrorCode.QUOTA_EXCEEDED : write.execute(this);
        changes.add(end);
        return error;
    }

    /** Adds a validated change to the pending tree and to the transaction. */
    void add(Txn change) {
        context.pending().add(context.header(), change);
        changes.add(change);
        if (change instanceof Txn.Create) {
            changedChildren = null;
        }
    }

    List<Txn> changes() {
        return List.copyOf(changes);
    }

    @Override
    public @Nullable ZnodeView find(String path) {
        work.spend(1, path.length());
        PendingZnode node = context.pending().find(path);
        return node == null
                ? null
                : new ExtensionZnode(
                        path,
                        node,
                        context.check(),
                        context.identities(),
                        work,
                        () -> childNames(path, node.childCount()));
    }

    private List<String> childNames(String path, int count) {
        PendingTree pending = context.pending();
        Set<String> names = new LinkedHashSet<>();
        Znode committed = pending.committed(path);
        if (committed != null) {
            work.checkNameBytes(committed.childNameBytes());
            work.spend(
                    committed.childCount(), committed.childNameBytes() + (long) committed.childCount() * path.length());
            addExisting(path, committed.childNames(), names);
        }
        if (names.size() < count) {
            List<String> changed = changedChildren().getOrDefault(path, List.of());
            work.spend(changed.size(), (long) changed.size() * path.length());
            addExisting(path, changed, names);
        }
        // Sort the names so that the order of the resulting changes does not depend on hash seeds.
        return names.stream().sorted().toList();
    }

    private void addExisting(String parent, List<String> candidates, Set<String> names) {
        for (String name : candidates) {
            if (context.pending().find(ZnodePath.child(parent, name)) != null) {
                names.add(name);
            }
        }
    }

    private Map<String, List<String>> changedChildren() {
        if (changedChildren == null) {
            Map<String, List<String>> byParent = new HashMap<>();
            for (String path : context.pending().changedPaths()) {
                work.spend(1, path.length());
                if (path.length() > 1) {
                    byParent.computeIfAbsent(ZnodePath.parent(path), parent -> new ArrayList<>())
                            .add(ZnodePath.name(path));
                }
            }
            changedChildren = byParent;
        }
        return changedChildren;
    }

    @Override
    public ErrorCode create(String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode) {
        OpCode code = mode == CreateMode.CONTAINER ? OpCode.CREATE_CONTAINER : OpCode.CREATE;
        Txn txn = new CreateOperation(code)
                .prepare(new CreateOperation.Create(path, data, acl, mode.flag(), -1), context);
        return change(txn, txn instanceof Txn.Create create ? create.path() : path, CREATE_BYTES + length(data));
    }

    @Override
    public ErrorCode setData(String path, byte @Nullable [] data) {
        return change(
                new SetDataOperation().prepare(new SetDataOperation.SetData(path, data, ANY_VERSION), context),
                path,
                SET_DATA_BYTES + length(data));
    }

    @Override
    public ErrorCode delete(String path) {
        return change(
                new DeleteOperation().prepare(new DeleteOperation.Delete(path, ANY_VERSION), context),
                path,
                DELETE_BYTES);
    }

    @Override
    public boolean isAuthorized(String path, int permission) {
        return context.check().isAuthorized(path, permission, context.identities());
    }

    private static long length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }

    private ErrorCode change(Txn txn, String path, long otherBytes) {
        work.spend(1, path.length());
        if (txn instanceof Txn.Rejected rejected) {
            return ErrorCode.ofCode(rejected.code());
        }
        long total = bytes + ExtensionWork.encodedLength(path) + otherBytes;
        if (total > bytesMax) {
            return ErrorCode.QUOTA_EXCEEDED;
        }
        bytes = total;
        add(txn);
        return ErrorCode.OK;
    }
}
