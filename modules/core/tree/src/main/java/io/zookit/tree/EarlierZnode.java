package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.Stat;
import java.util.List;
import java.util.function.Supplier;

/** A znode as it was before a change. It is not part of a tree. */
final class EarlierZnode extends ZnodeObject {
    private final List<Acl> acl;
    private final int childCount;
    private final Supplier<List<String>> children;

    @SuppressWarnings("NullAway") // Only the tree uses the shared ACL.
    EarlierZnode(RecentVersions.Version version, Stat stat, Supplier<List<String>> children) {
        super(persisted(stat), version.path(), version.data(), stat.ephemeralOwner() != 0, false, null);
        this.acl = version.acl();
        this.childCount = stat.numChildren();
        this.children = children;
    }

    private static PersistedStat persisted(Stat stat) {
        return new PersistedStat(
                stat.czxid(),
                stat.mzxid(),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                (stat.cversion() + stat.numChildren()) >>> 1,
                stat.aversion(),
                stat.ephemeralOwner(),
                stat.pzxid());
    }

    @Override
    public List<Acl> acl() {
        return acl;
    }

    @Override
    public int childCount() {
        return childCount;
    }

    @Override
    public long childNameBytes() {
        return childNames().stream()
                .mapToLong(name -> NameBytes.length(name, 0, name.length()))
                .sum();
    }

    @Override
    public List<String> childNames() {
        return children.get();
    }
}
