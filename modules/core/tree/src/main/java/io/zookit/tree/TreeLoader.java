package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.model.PersistedStat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.wire.BlockContent;
import io.zookit.wire.LeafRecord;
import io.zookit.wire.Leaves;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads a tree from a snapshot. The tree is cleared when the loader is created. It is incomplete and accepts no
 * transactions until {@link #finish}. The methods throw {@link BrokenSnapshotException} if a znode comes before its
 * parent or twice; then start over with a new loader. Not thread-safe, but one thread may call the {@code prepare}
 * methods while the thread that owns the tree runs their tasks, in order.
 */
public final class TreeLoader implements BlockContent {
    private final DataTree tree;
    private final ZnodeStore znodes;
    private final DirectoryCursor directories;
    private final LeafLoader leafLoader;

    /** Used only by the thread that prepares. */
    private final NodeDigest digests = new NodeDigest();

    TreeLoader(DataTree tree, ZnodeStore znodes) {
        this.tree = tree;
        this.znodes = znodes;
        this.directories = new DirectoryCursor(znodes);
        this.leafLoader = new LeafLoader(znodes);
    }

    /** Adopts the salt of a snapshot, so that its siblings fill one child page after another. */
    @Override
    public void hashSalt(long salt) {
        if (salt != 0 && znodes.root() == null) {
            znodes.names.salt(salt);
        }
    }

    @Override
    public void leaves(Leaves leaves) {
        prepare(leaves).run();
    }

    /**
     * Loads a znode.
     *
     * @param path the full path; the root is {@code /} or, in old snapshots, the empty string
     * @param data the data from position to limit, which is copied; {@code null} for null data
     */
    @Override
    public void node(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        prepare(path, data, acl, stat).run();
    }

    /** Copies the arguments of {@link #node}, computes the digest, and returns the task that loads the znode. */
    public Runnable prepare(String path, @Nullable ByteBuffer data, List<Acl> acl, PersistedStat stat) {
        byte[] copy = copy(data);
        List<Acl> list = List.copyOf(acl);
        byte[] content = copy == null ? new byte[0] : copy;
        int digest = znodes.digestEnabled() ? digests.of(path, content, 0, content.length, stat) : 0;
        return () -> add(path.isEmpty() ? ZnodePath.ROOT : path, copy, list, stat, digest);
    }

    /** Verifies the digests of leaves, and returns the task that copies their records into the tree. */
    public Runnable prepare(Leaves leaves) {
        if (znodes.digestEnabled() && !digests.matches(leaves)) {
            throw broken(leaves, 0, "or a sibling does not match its digest");
        }
        return () -> add(leaves);
    }

    private static byte @Nullable [] copy(@Nullable ByteBuffer data) {
        if (data == null) {
            return null;
        }
        byte[] copy = new byte[data.remaining()];
        data.get(data.position(), copy);
        return copy;
    }

    private void add(String path, byte @Nullable [] data, List<Acl> acl, PersistedStat stat, int digest) {
        int slash = path.lastIndexOf('/');
        boolean isRoot = path.equals(ZnodePath.ROOT);
        ChildTable siblings = isRoot || slash < 0 ? null : directories.children(path, slash);
        int end = path.length();
        if (!isRoot && (siblings == null || slash + 1 == end)) {
            throw broken(path, stat.czxid(), "comes without its parent");
        }
        Znode existing = siblings == null
                ? znodes.root()
                : siblings.find(path, slash + 1, end, znodes.names.of(path, slash + 1, end));
        if (existing != null) {
            throw broken(path, stat.czxid(), "is there twice");
        }
        znodes.addTo(siblings, path, data, acl, stat, digest);
    }

    private void add(Leaves leaves) {
        ChildTable siblings =
                directories.children(leaves.parent(), leaves.parent().length());
        if (siblings == null || !leafLoader.add(siblings, leaves)) {
            // Without the bulk path, add the leaves one by one, which also reports a missing parent.
            BlockContent singly = (leaf, data, acl, stat) -> add(leaf, copy(data), acl, stat, 0);
            singly.leaves(leaves);
        }
    }

    /** Returns the exception for the leaf at an offset. */
    static BrokenSnapshotException broken(Leaves leaves, int at, String problem) {
        return broken(leaves.path(at), LeafRecord.czxid(leaves.records(), at), problem);
    }

    private static BrokenSnapshotException broken(String path, long czxid, String problem) {
        return new BrokenSnapshotException("znode " + path + " (czxid " + Zxid.text(czxid) + ") " + problem
                + ": the snapshot is not usable, load an older one");
    }

    /**
     * Completes the load, after which the tree accepts transactions again.
     *
     * @param zxid the last transaction that the snapshot contains
     * @throws BrokenSnapshotException if no root was loaded
     */
    public void finish(long zxid) {
        if (znodes.root() == null) {
            throw new BrokenSnapshotException(
                    "the snapshot of " + Zxid.text(zxid) + " has no root znode: it is not usable, load an older one");
        }
        tree.loaded(znodes, zxid);
    }
}
