package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Loads a tree from a snapshot. The tree is cleared when the loader is created. It is incomplete and accepts no
 * transactions until {@link #finish}. If loading fails, start over with a new loader. Not thread-safe; used
 * only by the thread that owns the tree.
 */
public final class TreeLoader {
    /**
     * The number of children at which a znode counts as a large directory, whose further children are
     * {@linkplain DeferredChildren deferred}.
     */
    static final int LARGE_DIRECTORY_CHILDREN = 1 << 10;

    /**
     * Deferred children are added to their parents once their number reaches both this value and an eighth of the
     * tree's znode count. This bounds the heap used to hold them.
     */
    private static final int DEFERRED_MIN = 1 << 20;

    private static final int DEFERRED_DIVISOR = 8;

    private final DataTree tree;
    private final ZnodeStore znodes;

    /** Caches the last parent, because snapshots list siblings together. */
    private String parentPath = "";

    private @Nullable Znode parent;

    private final Map<Znode, DeferredChildren> deferred = new LinkedHashMap<>();

    /** The entry of {@link #deferred} for {@link #parent}, if it has been looked up. */
    private @Nullable DeferredChildren siblings;

    private int deferredCount;

    TreeLoader(DataTree tree, ZnodeStore znodes) {
        this.tree = tree;
        this.znodes = znodes;
    }

    /**
     * Loads a znode.
     *
     * @param path the full path; the root is {@code /} or, in old snapshots, the empty string
     * @param data the data from position to limit, which is copied; {@code null} for null data
     * @param acl the ACL
     * @param stat the persisted stat
     * @throws BrokenSnapshotException if the parent has not been loaded, or a duplicate znode is detected
     */
    public void load(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        take(path, copyOf(data), acl, stat);
    }

    /** Copies a znode's data, from position to limit, into a new array for {@link #take}. Thread-safe. */
    public static byte @Nullable [] copyOf(@Nullable ByteBuffer data) {
        if (data == null) {
            return null;
        }
        byte[] bytes = new byte[data.remaining()];
        data.get(data.position(), bytes);
        return bytes;
    }

    /** Loads a znode like {@link #load}, but takes ownership of the data array instead of copying it. */
    public void take(String path, byte @Nullable [] data, List<Acl> acl, PersistedStat stat) {
        int slash = path.lastIndexOf('/');
        boolean isRoot = path.isEmpty() || path.equals(ZnodePath.ROOT);
        String complete = isRoot ? ZnodePath.ROOT : path;
        Znode above = isRoot ? null : parentOf(path, slash);
        Znode there = znodes.root();
        if (!isRoot) {
            if (above == null || slash + 1 == path.length()) {
                throw broken(path, stat, "comes without its parent");
            }
            // Defer only znodes with a cversion of 0. Such znodes never had children, so they are unlikely to be looked
            // up as a parent before they are added to their own parent.
            if (stat.cversion() == 0 && above.childCount() >= LARGE_DIRECTORY_CHILDREN) {
                Znode child = znodes.addUnlinked(path, slash + 1, data, acl, stat, null);
                defer(above, child, znodes.nameHash(path, slash + 1));
                return;
            }
            there = znodes.child(above, path, slash + 1, path.length());
        }
        if (there != null) {
            throw broken(complete, stat, "is there twice");
        }
        znodes.add(above, complete, data, acl, stat, null);
    }

    private void defer(Znode above, Znode child, int hash) {
        if (siblings == null) {
            siblings = deferred.computeIfAbsent(above, absent -> new DeferredChildren(above, parentPath));
        }
        siblings.add(child, hash);
        if (++deferredCount >= Math.max(DEFERRED_MIN, znodes.nodeCount() / DEFERRED_DIVISOR)) {
            linkDeferred();
        }
    }

    private void linkDeferred() {
        for (DeferredChildren children : deferred.values()) {
            Znode duplicate = children.link(znodes);
            if (duplicate != null) {
                String directory = children.parentPath.equals(ZnodePath.ROOT) ? "" : children.parentPath;
                throw broken(directory + "/" + duplicate.name(), duplicate.persistedStat(), "is there twice");
            }
        }
        deferred.clear();
        siblings = null;
        deferredCount = 0;
    }

    private @Nullable Znode parentOf(String path, int slash) {
        if (slash < 0) {
            return null;
        }
        int length = Math.max(slash, 1);
        if (parent == null || parentPath.length() != length || !path.startsWith(parentPath)) {
            parent = znodes.find(path, length);
            if (parent == null) {
                linkDeferred();
                parent = znodes.find(path, length);
            }
            parentPath = path.substring(0, length);
            siblings = null;
        }
        return parent;
    }

    private static BrokenSnapshotException broken(String path, PersistedStat stat, String problem) {
        return new BrokenSnapshotException("znode " + path + " (czxid " + Zxid.text(stat.czxid()) + ") " + problem
                + ": the snapshot is not usable, load an older one");
    }

    /**
     * Completes the load, after which the tree accepts transactions again.
     *
     * @param zxid the last transaction that the snapshot contains
     * @throws BrokenSnapshotException if no root was loaded, or a znode was loaded twice
     */
    public void finish(long zxid) {
        linkDeferred();
        if (znodes.root() == null) {
            throw new BrokenSnapshotException(
                    "the snapshot of " + Zxid.text(zxid) + " has no root znode: it is not usable, load an older one");
        }
        tree.loaded(znodes, zxid);
    }
}
