package io.zookit.operation;

import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.spi.protocol.ZnodeView;
import io.zookit.tree.PendingZnode;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * The view of a znode that a protocol extension receives. It shows either the committed state or the state after all
 * outstanding proposals.
 */
record ExtensionZnode(
        String path,
        PendingZnode node,
        AccessCheck check,
        List<Id> identities,
        ExtensionWork work,
        Supplier<List<String>> children)
        implements ZnodeView {

    @Override
    public boolean allows(int permission) {
        // Charge for every entry of the ACL: the result for a large ACL is cached, but the check may still visit each
        // entry.
        work.spend(0, node.acl().size());
        int onChildren = permission & (Permissions.CREATE | Permissions.DELETE);
        int onItself = permission & ~onChildren;
        return (onChildren != 0 && check.aclAllows(node.acl(), onChildren, identities))
                || (onItself != 0 && check.allows(path, node.acl(), onItself, identities));
    }

    @Override
    public Stat stat() {
        return new Stat(
                node.czxid(),
                node.mzxid(),
                node.ctime(),
                node.mtime(),
                node.version(),
                2 * node.cversion() - node.childCount(),
                node.aversion(),
                node.isEphemeral() ? node.ephemeralOwner() : 0,
                Math.max(0, node.dataLength()),
                node.childCount(),
                node.pzxid());
    }

    @Override
    public byte[] data() {
        if (node.dataLength() <= 0) {
            return new byte[0];
        }
        work.spend(0, node.dataLength());
        return Arrays.copyOfRange(node.content(), node.dataOffset(), node.dataOffset() + node.dataLength());
    }

    @Override
    public List<String> childNames() {
        return node.childCount() == 0 ? List.of() : children.get();
    }
}
