package io.zookit.operation;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.tree.DataTree;
import io.zookit.tree.Znode;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Hides the names in a path that {@code getChildren} would not return to a caller: {@code /private/a/b} becomes {@code /private/...}. Names below a
 * missing znode are hidden too, because it may have been protected until it was deleted.
 *
 * <p>An instance serves one response. Not thread-safe; used only by the state thread.
 */
public final class PathMask implements UnaryOperator<String> {
    private static final String HIDDEN = "...";

    /** The mask for a caller that the server would not admit as a client. */
    public static final UnaryOperator<String> ALL_NAMES =
            path -> path.equals(ZnodePath.ROOT) ? path : ZnodePath.ROOT + HIDDEN;

    /** Plugins receive the path of each ancestor, which takes quadratic time. With plugins, deeper names are therefore hidden. */
    private static final int PLUGIN_DEPTH_MAX = 100;

    private final Supplier<DataTree> trees;
    private final AccessCheck check;
    private final List<Id> identities;

    /** @param trees supplies the committed tree, which may be replaced between two parts of a response */
    public PathMask(Supplier<DataTree> trees, AccessControl access, List<Id> identities) {
        this.trees = trees;
        this.check = access.singleCheck();
        this.identities = identities;
    }

    @Override
    public String apply(String path) {
        DataTree tree = trees.get();
        Znode parent = tree.find(ZnodePath.ROOT);
        int nameStart = 1;
        for (int depth = 0; nameStart < path.length(); depth++) {
            if (!mayList(parent == null ? Acl.NOBODY : parent.acl(), path, Math.max(nameStart - 1, 1), depth)) {
                return path.substring(0, nameStart) + HIDDEN;
            }
            int nameEnd = path.indexOf('/', nameStart);
            if (nameEnd < 0) {
                break;
            }
            parent = parent == null ? null : tree.child(parent, path, nameStart, nameEnd);
            nameStart = nameEnd + 1;
        }
        return path;
    }

    private boolean mayList(List<Acl> acl, String path, int parentLength, int depth) {
        if (!check.needsPath() || AccessControl.isSuper(identities)) {
            return check.aclAllows(acl, Permissions.READ, identities);
        }
        return depth < PLUGIN_DEPTH_MAX
                && check.has(path.substring(0, parentLength), acl, Permissions.READ, identities);
    }
}
