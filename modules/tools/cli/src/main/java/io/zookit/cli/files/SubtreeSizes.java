package io.zookit.cli.files;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.model.ZnodePath;
import io.zookit.tree.DataTree;
import io.zookit.tree.Znode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The size of every subtree of a tree. It stores names, not paths, so its memory does not grow with depth. */
final class SubtreeSizes {
    /** The totals of one subtree. */
    static final class Sum {
        private final int depth;
        private long ownBytes;
        private Map<String, Sum> children = Map.of();
        private long bytes;
        private int descendants;

        private Sum(int depth) {
            this.depth = depth;
        }

        private void load(Znode znode) {
            ownBytes = Math.max(0, znode.dataLength());
            bytes = ownBytes;
            if (znode.childCount() > 0) {
                children = new TreeMap<>();
                znode.childNames().forEach(name -> children.put(name, new Sum(depth + 1)));
            }
        }

        /** Returns 0 for the root, 1 for its children, and so on. */
        int depth() {
            return depth;
        }

        /** Returns the bytes of the znode's own data. */
        long ownBytes() {
            return ownBytes;
        }

        /** Returns the bytes of data in the subtree. */
        long bytes() {
            return bytes;
        }

        /** Returns the number of znodes below it, at any depth. */
        int descendants() {
            return descendants;
        }

        /** Returns the children in name order. */
        Map<String, Sum> children() {
            return Collections.unmodifiableMap(children);
        }
    }

    /** A znode on the current path of a traversal, with the names of the children that are still to be visited. */
    private record Level(Sum sum, int pathLength, Iterator<String> names) {}

    private final String start;
    private final Sum top;
    private final List<Integer> countByLevel = new ArrayList<>();

    SubtreeSizes(DataTree tree) {
        this(tree, ZnodePath.ROOT);
    }

    /**
     * Sums up one subtree.
     *
     * @throws ToolException if it does not exist
     */
    SubtreeSizes(DataTree tree, String start) {
        if (tree.find(start) == null) {
            throw new ToolException("There is no znode " + start, ExitCodes.FINDINGS);
        }
        this.start = start;
        this.top = new Sum(depthOf(start));
        Deque<Sum> childrenFirst = new ArrayDeque<>();
        forEach((path, sum) -> {
            sum.load(Objects.requireNonNull(tree.find(path), "a listed child exists"));
            count(sum.depth - top.depth);
            childrenFirst.push(sum);
        });
        for (Sum sum : childrenFirst) {
            for (Sum child : sum.children.values()) {
                sum.bytes += child.bytes;
                sum.descendants += child.descendants + 1;
            }
        }
    }

    private void count(int level) {
        if (level == countByLevel.size()) {
            countByLevel.add(0);
        }
        countByLevel.set(level, countByLevel.get(level) + 1);
    }

    static int depthOf(String path) {
        return path.equals(ZnodePath.ROOT)
                ? 0
                : (int) path.chars().filter(letter -> letter == '/').count();
    }

    Sum top() {
        return top;
    }

    /** Returns the number of znodes on each level, starting with the top. */
    List<Integer> countByLevel() {
        return Collections.unmodifiableList(countByLevel);
    }

    /** Returns the totals at a path below the top, where {@code /} is the top itself; {@code null} if there is no such znode. */
    @Nullable
    Sum find(String path) {
        Sum sum = top;
        if (!path.equals(ZnodePath.ROOT)) {
            for (String name : path.substring(1).split("/", -1)) {
                sum = sum.children.get(name);
                if (sum == null) {
                    return null;
                }
            }
        }
        return sum;
    }

    /** Visits the znodes depth-first, with siblings in name order. */
    void forEach(BiConsumer<String, Sum> consumer) {
        consumer.accept(start, top);
        StringBuilder path = new StringBuilder(start.equals(ZnodePath.ROOT) ? "" : start);
        Deque<Level> levels = new ArrayDeque<>();
        levels.push(new Level(top, path.length(), top.children.keySet().iterator()));
        while (!levels.isEmpty()) {
            Level level = levels.element();
            if (level.names().hasNext()) {
                String name = level.names().next();
                Sum sum = Objects.requireNonNull(level.sum().children.get(name));
                path.setLength(level.pathLength());
                consumer.accept(path.append('/').append(name).toString(), sum);
                levels.push(new Level(sum, path.length(), sum.children.keySet().iterator()));
            } else {
                levels.pop();
            }
        }
    }
}
