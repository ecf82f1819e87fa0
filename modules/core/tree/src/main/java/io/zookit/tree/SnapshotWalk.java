package io.zookit.tree;

import io.zookit.model.Check;
import io.zookit.wire.LeafRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;

/**
 * Takes a consistent snapshot of the tree in small steps, while transactions continue to be applied between the steps.
 * Before a znode is changed or deleted, its old state is <em>captured</em>, that is, copied to the snapshot. Any of its
 * ancestors that have not been captured yet are captured first. Znodes created after the start of the walk are skipped.
 *
 * <p>The walk visits the children of a znode (a <em>directory</em>) in batches, one {@link ChildPage} at a time. For
 * each level of the tree, a stack holds the non-leaf znodes in the current batch. A mark on each znode records the
 * walk's progress. Paths are {@link LinkedPath}s, so neither a stack entry nor a captured znode takes more memory for a
 * longer path. Not thread-safe; used only by the thread that owns the tree.
 */
public final class SnapshotWalk {
    /**
     * The number of extra visits that a step makes for each znode created since the last step. Skipping a new znode
     * costs one visit, and the additional pages that new znodes cause cost a fraction of a visit per znode.
     */
    private static final int VISITS_PER_CREATION = 2;

    /**
     * The maximum depth of the ancestors whose linked paths are rebuilt each time a znode is captured ahead of the
     * walk, that is, because it changes before the walk reaches it. The paths of deeper ancestors are cached in
     * {@link #sharedPaths}.
     */
    private static final int UNSHARED_DEPTH_MAX = 8;

    /**
     * The number of captured data bytes after which a step ends early. This bounds memory use, because captured data
     * stays in memory until it is written, even if its znode changes.
     */
    private static final int STEP_BYTES_MAX = 256 << 10;

    /** The length at which the records of sibling leaves are passed on. */
    private static final int RECORDS_BYTES = 16 << 10;

    private final ZnodeStore znodes;
    private final NodeCapture capture;
    private final long zxid;

    /** The mark of a znode that has been captured, although its children may not have been. */
    private final int capturedMark;

    /**
     * The mark of a captured znode whose children are queued or visited, and also the mark of a znode created during
     * the walk.
     */
    private final int enteredMark;

    private final Deque<Directory> stack = new ArrayDeque<>();

    /**
     * The cached paths of ancestors deeper than {@link #UNSHARED_DEPTH_MAX}. All znodes that are captured ahead of the
     * walk below such an ancestor share its path.
     */
    private final IdentityHashMap<Znode, LinkedPath> sharedPaths = new IdentityHashMap<>();

    /** The packed leaves of the current page that are marked, but not yet copied. */
    private final List<PackedLeaf> leaves = new ArrayList<>();

    private final byte[] records =
            new byte[RECORDS_BYTES + LeafRecord.HEADER_BYTES + LeafRecord.NAME_BYTES_MAX + LeafRecord.DATA_BYTES_MAX];

    private int createdSinceStep;
    private long stepBytes;
    private boolean complete;

    SnapshotWalk(ZnodeStore znodes, NodeCapture capture, long zxid, int number) {
        this.znodes = znodes;
        this.capture = capture;
        this.zxid = zxid;
        capturedMark = 2 * number;
        enteredMark = 2 * number + 1;
    }

    /** Returns the zxid of the captured state. */
    public long zxid() {
        return zxid;
    }

    /** Returns whether every znode has been captured. */
    public boolean isComplete() {
        return complete;
    }

    /**
     * Advances the walk. It does some extra work for each znode created since the last step, so that a directory cannot
     * grow faster than it is walked.
     *
     * @param nodesMax the number of znodes to visit, at least 1. The step may exceed it to finish the current page,
     *     which holds up to a few hundred znodes, and ends early once it has captured 256 KiB of data.
     * @return whether the walk is complete, after which further steps do nothing
     * @throws IllegalStateException if the walk was aborted
     */
    public boolean step(int nodesMax) {
        if (complete) {
            return true;
        }
        Check.state(znodes.walk() == this, "the snapshot walk was aborted: start another one");
        Znode root = znodes.root();
        if (root != null && root.walkMark() != enteredMark) {
            visit(root, LinkedPath.ROOT);
        }
        long visitsLeft = (long) nodesMax + createdSinceStep * (long) VISITS_PER_CREATION;
        createdSinceStep = 0;
        stepBytes = 0;
        while (visitsLeft > 0 && !complete && stepBytes < STEP_BYTES_MAX) {
            visitsLeft -= visitPage();
        }
        return complete;
    }

    /** Aborts the walk. The znodes captured so far must be discarded. Does nothing if the walk is complete. */
    public void abort() {
        if (znodes.walk() == this) {
            znodes.walkAborted();
        }
    }

    /** Visits one page of the innermost directory and returns the work done: its number of znodes plus one. */
    private int visitPage() {
        Directory directory = stack.peekLast();
        if (directory == null) {
            complete = true;
            znodes.walkCompleted();
            return 1;
        }
        ChildTable children = directory.node.children();
        if (children == null || directory.position >= ChildTable.END) {
            stack.removeLast();
            return 1;
        }
        ChildPage page = children.page(directory.position);
        page.prefetch(znodes.leaves);
        int slot = 0;
        for (; slot < page.slots() && stepBytes < STEP_BYTES_MAX; slot++) {
            Znode child = page.slot(slot, znodes.leaves);
            if (child == null
                    || child.walkMark() == enteredMark
                    || (child.walkMark() == capturedMark && child.children() == null)) {
                continue;
            }
            if (child instanceof PackedLeaf leaf) {
                leaf.walkMark(capturedMark);
                leaves.add(leaf);
            } else {
                visit(child, directory.path.child(child));
            }
        }
        captureLeaves(directory.path);
        // After a part of a page, the next step scans the page again and skips the znodes that are marked.
        if (slot == page.slots()) {
            directory.position = children.after(directory.position);
        }
        return 1 + page.size();
    }

    /** Copies the pending packed leaves to the snapshot, in batches of consecutive leaves with the same ACL. */
    private void captureLeaves(LinkedPath parent) {
        for (int next = 0; next < leaves.size(); ) {
            int first = next;
            AclTable.SharedAcl acl = leaves.get(first).sharedAcl;
            int length = 0;
            while (next < leaves.size() && leaves.get(next).sharedAcl == acl && length < RECORDS_BYTES) {
                length = leaves.get(next++).copyRecord(records, length);
            }
            stepBytes += length;
            capture.leaves(parent, acl.list, Arrays.copyOf(records, length), next - first);
        }
        leaves.clear();
    }

    private void visit(Znode node, LinkedPath path) {
        captureOnce(node, path);
        if (node.children() != null) {
            node.walkMark(enteredMark);
            stack.addLast(new Directory(node, path));
        }
    }

    private void captureOnce(Znode node, LinkedPath path) {
        if (node.walkMark() != capturedMark && node.walkMark() != enteredMark) {
            node.walkMark(capturedMark);
            stepBytes += node.dataBytes();
            byte[] content = node.content();
            int offset = node.dataOffset();
            if (!node.isContentUnchanging()) {
                content = Arrays.copyOfRange(content, offset, offset + node.dataBytes());
                offset = 0;
            }
            capture.node(path, content, offset, node.dataLength(), node.acl(), node.persistedStat());
        }
    }

    /** Marks a new znode, so that neither it nor its descendants are captured. */
    void created(Znode node) {
        createdSinceStep++;
        node.walkMark(enteredMark);
    }

    /** Releases a deleted znode, which has already been captured. */
    void removed(Znode node) {
        if (!sharedPaths.isEmpty()) {
            sharedPaths.remove(node);
        }
    }

    /**
     * Captures a znode that is about to change, together with its ancestors. The ancestors of a captured znode are
     * always captured.
     *
     * @param path a string whose first {@code length} characters are the znode's path
     */
    void beforeChange(Znode node, String path, int length) {
        if (node.walkMark() == capturedMark || node.walkMark() == enteredMark) {
            return;
        }
        Znode ancestor = Objects.requireNonNull(znodes.root(), "root");
        LinkedPath linked = LinkedPath.ROOT;
        int end = ancestor == node ? length : 0;
        for (int depth = 1; end < length; depth++) {
            captureOnce(ancestor, linked);
            int start = end + 1;
            int slash = path.indexOf('/', start);
            end = slash < 0 || slash > length ? length : slash;
            ancestor = Objects.requireNonNull(znodes.child(ancestor, path, start, end), "znode on the changed path");
            linked = depth <= UNSHARED_DEPTH_MAX || end == length
                    ? linked.child(ancestor)
                    : sharedPaths.computeIfAbsent(ancestor, linked::child);
        }
        captureOnce(node, linked);
    }

    /** A directory being walked. Its child table may grow or be dropped during the walk, but never shrinks. */
    private static final class Directory {
        private final Znode node;
        private final LinkedPath path;
        private long position;

        private Directory(Znode node, LinkedPath path) {
            this.node = node;
            this.path = path;
        }
    }
}
