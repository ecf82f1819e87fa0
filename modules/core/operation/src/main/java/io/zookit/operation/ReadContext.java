package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.tree.ChildListCache;
import io.zookit.tree.DataTree;
import io.zookit.tree.TreeReader;
import io.zookit.tree.Znode;
import io.zookit.watch.WatchTable;
import io.zookit.watch.WatcherType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The inputs for serving a read.
 *
 * @param tree the committed tree
 * @param znodes what the read sees: the tree, or an earlier state of it
 * @param childLists the encoded child lists of the tree
 * @param watches the server's watch table
 * @param access checks the client's permissions
 * @param caller the client
 * @param limits the per-client limits
 * @param check performs all access checks of this request
 */
public record ReadContext(
        DataTree tree,
        TreeReader znodes,
        ChildListCache childLists,
        WatchTable<Caller> watches,
        AccessControl access,
        Caller caller,
        RequestLimits limits,
        AccessCheck check) {
    /** Creates the context for one request. */
    public ReadContext(
            DataTree tree,
            ChildListCache childLists,
            WatchTable<Caller> watches,
            AccessControl access,
            Caller caller,
            RequestLimits limits) {
        this(
                tree,
                tree,
                childLists,
                watches,
                access,
                caller,
                limits,
                new AccessCheck(access, limits.listener(), caller.aclHint()));
    }

    /**
     * Returns the znode at a path, or {@code null} if it does not exist or the path is null. As in ZooKeeper, reads
     * treat the empty path as the root; writes reject it.
     */
    @Nullable
    Znode find(@Nullable String path) {
        return path == null ? null : znodes.find(path.isEmpty() ? ZnodePath.ROOT : path);
    }

    /** Sets a one-shot watch if the caller requested one. Returns OK or the error code. */
    ErrorCode watch(boolean wished, String path, WatcherType type) {
        if (!wished) {
            return ErrorCode.OK;
        }
        ErrorCode mayWatch = limits.mayWatch(watches, path, type, caller);
        if (mayWatch == ErrorCode.OK) {
            if (type == WatcherType.CHILDREN) {
                watches.addChild(path, caller);
            } else {
                watches.addData(path, caller);
            }
        }
        return mayWatch;
    }

    /**
     * Checks that a znode exists and that the caller may read it. Returns OK or the error code.
     *
     * @param path the requested path
     * @param node the result of {@link #find} for that path
     */
    ErrorCode mayRead(@Nullable String path, @Nullable Znode node) {
        if (path == null || node == null) {
            return path == null ? ErrorCode.MARSHALLING_ERROR : ErrorCode.NO_NODE;
        }
        return allows(path, node.acl(), Permissions.READ) ? ErrorCode.OK : ErrorCode.NO_AUTH;
    }

    /** Returns whether the caller has a permission on a znode. */
    boolean allows(String path, List<Acl> acl, int permission) {
        return check.allows(path, acl, permission, caller.identities());
    }

    /** Returns whether a znode exists and the caller may read it. */
    boolean isReadable(@Nullable String path) {
        return mayRead(path, find(path)) == ErrorCode.OK;
    }
}
