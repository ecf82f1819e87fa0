package io.zookit.backup;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.ZnodeSession;
import java.util.ArrayList;
import java.util.List;

/**
 * The ACLs above a saved subtree, with which a restore creates missing ancestors.
 *
 * @param top the absolute path of the saved subtree
 * @param acls the ACL of each ancestor below the root, topmost first; empty if it could not be read
 */
record AncestorAcls(String top, List<List<Acl>> acls) {
    static final AncestorAcls NONE = new AncestorAcls(ZnodePath.ROOT, List.of());

    static AncestorAcls read(ZnodeSession session, String top) {
        List<List<Acl>> acls = new ArrayList<>();
        for (String path : pathsAbove(top)) {
            List<Acl> acl = session.acls(List.of(path)).next().value();
            acls.add((acl == null || acl.stream().anyMatch(SavedZnode::isMasked)) ? List.of() : acl);
        }
        return new AncestorAcls(top, acls);
    }

    static List<String> pathsAbove(String path) {
        List<String> paths = new ArrayList<>();
        for (int end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
            paths.add(path.substring(0, end));
        }
        return paths;
    }

    /** Returns the ancestors of an absolute path that do not exist, each with its saved ACL or an empty one. */
    List<SavedZnode> missingAbove(String place, ZnodeSession session) {
        return pathsAbove(place).stream()
                .filter(path -> session.stats(List.of(path)).next().error() == ErrorCode.NO_NODE)
                .map(path -> SavedZnode.persistent(path, null, aclOf(path), 0))
                .toList();
    }

    /** Returns the saved ACL of an ancestor, or an empty one. */
    List<Acl> aclOf(String path) {
        int depth = (int) path.chars().filter(character -> character == '/').count();
        return (top.startsWith(path + "/") && depth <= acls.size()) ? acls.get(depth - 1) : List.of();
    }
}
