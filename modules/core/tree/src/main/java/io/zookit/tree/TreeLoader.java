package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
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
    static final int DEFERRED_MIN = 1 << 20;

    private static final int DEFERRED_DIVISOR = 8;

    /**
     * Children are added to their parents in small steps, one after this many further children have been deferred. A
     * long step would stall the thread that decodes the snapshot.
     */
    private static final int LINK_INTERVAL = 1 << 10;

    private final DataTree tree;
    private final ZnodeStore znodes;
    private final LoadedZnode.Decoder decoder;

    /** Caches the last parent, because snapshots list siblings together. */
    private String parentPath = "";

    private @Nullable Znode parent;

    private final Map<Znode, DeferredChildren> deferred = new LinkedHashMap<>();

    /** The entry of {@link #deferred} for {@link #parent}, if it has been looked up. */
    private @Nullable DeferredChildren siblings;

    private int deferredCount;
    /** The earlier deferred children, which are being added to their parents. */
    private final Queue<DeferredChildren> linking = new ArrayDeque<>();

    TreeLoader(DataTree tree, ZnodeStore znodes) {
        this.tree = tree;
        this.znodes = znodes;
        this.decoder = new LoadedZnode.Decoder(znodes.acls, tree.options());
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
        add(decoder.decode(path, data, acl, stat));
    }

    /** Returns the decoder that performs the first half of {@link #load}, possibly on another thread. */
    public LoadedZnode.Decoder decoder() {
        return decoder;
    }

    /** Performs the second half of {@link #load}. Add the znodes in the order in which they were decoded. */
    public void add(LoadedZnode loaded) {
        String path = loaded.path;
        Znode node = loaded.node;
        if (path.equals(ZnodePath.ROOT)) {
            if (znodes.root() != null) {
                throw broken(path, node, "is there twice");
            }
            znodes.add(null, path, loaded.nameHash, node, null);
            return;
        }
        Znode above = parentOf(path, loaded.nameStart - 1);
        if (above == null || loaded.nameStart == path.length()) {
            throw broken(path, node, "comes without its parent");
        }
        // Defer only znodes with a cversion of 0. Such znodes never had children, so they are unlikely to be looked up
        // as a parent before they are added to their own parent.
        if (node.cversion() == 0 && above.childCount() >= LARGE_DIRECTORY_CHILDREN) {
            znodes.addDeferred(above, path, node);
            defer(above, node, loaded.nameHash);
        } else if (znodes.child(above, path, loaded.nameStart, path.length()) == null) {
            znodes.add(above, path, loaded.nameHash, node, null);
        } else {
            throw broken(path, node, "is there twice");
        }
    }

    private void defer(Znode above, Znode child, int hash) {
        if (siblings == null) {
            siblings = deferred.computeIfAbsent(above, absent -> new DeferredChildren(above, parentPath));
        }
        siblings.add(child, hash);
        if (++deferredCount >= Math.max(DEFERRED_MIN, znodes.nodeCount() / DEFERRED_DIVISOR)) {
            startLinking();
        } else if (deferredCount % LINK_INTERVAL == 0 && !linking.isEmpty()) {
            linkNext(2 * LINK_INTERVAL);
        }
    }

    private void startLinking() {
        finishLinking();
        linking.addAll(deferred.values());
        deferred.clear();
        siblings = null;
        deferredCount = 0;
    }

    private void linkNext(int countMax) {
        DeferredChildren children = linking.element();
        Znode duplicate = children.link(znodes, countMax);
        if (duplicate != null) {
            String directory = children.parentPath.equals(ZnodePath.ROOT) ? "" : children.parentPath;
            throw broken(directory + "/" + duplicate.name(), duplicate, "is there twice");
        }
        if (children.isLinked()) {
            linking.remove();
        }
    }

    private void finishLinking() {
        while (!linking.isEmpty()) {
            linkNext(Integer.MAX_VALUE);
        }
    }

    private void linkDeferred() {
        startLinking();
        finishLinking();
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

    private static BrokenSnapshotException broken(String path, Znode node, String problem) {
        return new BrokenSnapshotException("znode " + path + " (czxid " + Zxid.text(node.czxid()) + ") " + problem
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
