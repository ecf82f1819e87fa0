package io.zookit.subtree;

import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * The stack of znodes that a depth-first traversal has yet to visit. Its memory is limited, and grows linearly with the
 * depth of the tree. Not thread-safe.
 */
public final class PendingNames {
    /** The approximate heap size of a name without its characters. */
    private static final int ENTRY_BYTES = 72;

    private static final int BATCH_CHARS_MAX = 1 << 20;

    private final long bytesMax;
    private final Deque<Siblings> levels = new ArrayDeque<>();
    /** The parent of each level. */
    private final PathStack parents = new PathStack();

    private long nameBytes;

    /** The unvisited children of one znode. An empty name stands for that znode itself. */
    private static final class Siblings {
        final Supplier<String> names;
        /** Whether each name is freed when it is taken, rather than all with the last one. */
        final boolean freesEach;

        int count;
        long bytes;

        Siblings(Supplier<String> names, boolean freesEach, int count, long bytes) {
            this.freesEach = freesEach;
            this.names = names;
            this.count = count;
            this.bytes = bytes;
        }
    }

    /** @param bytesMax the memory beyond which a push throws a {@link MemoryLimitException} */
    public PendingNames(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public void push(String path) {
        pushChildren(path, List.of(""));
    }

    /** Pushes children so that they are taken in name order. */
    public void pushChildren(String parent, List<String> children) {
        Deque<String> sorted = new ArrayDeque<>(children.stream().sorted().toList());
        long bytes = children.stream()
                .mapToLong(name -> (long) ENTRY_BYTES + name.length())
                .sum();
        pushLevel(parent, new Siblings(sorted::remove, true, sorted.size(), bytes));
    }

    /** Pushes the children in a response, in its order. They stay serialized, which takes less memory. */
    public void pushChildren(String parent, ResponseBytes response) {
        int count = response.readInt();
        pushLevel(parent, new Siblings(response::readName, false, count, response.remaining()));
    }

    private void pushLevel(String parent, Siblings level) {
        if (level.count <= 0) {
            return;
        }
        parents.push(parent);
        levels.push(level);
        nameBytes += level.bytes;
        if (bytes() > bytesMax) {
            throw new MemoryLimitException("the names in this subtree", bytesMax);
        }
    }

    /** Removes up to that many paths, and fewer once their total length reaches {@link #BATCH_CHARS_MAX}. */
    public List<String> take(int count) {
        List<String> paths = new ArrayList<>();
        long chars = 0;
        while (!isEmpty() && paths.size() < count && chars < BATCH_CHARS_MAX) {
            String path = pop();
            paths.add(path);
            chars += path.length();
        }
        return paths;
    }

    private String pop() {
        Siblings level = levels.element();
        String parent = parents.peek();
        String name = level.names.get();
        long released = (level.freesEach || level.count == 1) ? level.bytes / level.count : 0;
        nameBytes -= released;
        level.bytes -= released;
        level.count--;
        if (level.count == 0) {
            levels.pop();
            parents.pop();
        }
        return name.isEmpty() ? parent : ZnodePath.child(parent, name);
    }

    public boolean isEmpty() {
        return levels.isEmpty();
    }

    public long bytes() {
        return nameBytes + parents.chars();
    }
}
