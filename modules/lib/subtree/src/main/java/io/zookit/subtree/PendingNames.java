package io.zookit.subtree;

import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The stack of znodes that a depth-first traversal has yet to visit, with a limit on its memory. Not thread-safe. */
public final class PendingNames {
    /** The approximate heap size of an entry without the characters of its name. */
    private static final int ENTRY_BYTES = 72;

    private static final int BATCH_CHARS_MAX = 1 << 20;

    private final long bytesMax;

    private final Deque<Name> names = new ArrayDeque<>();
    private long bytes;

    /**
     * A stack entry. The path is split into parent and name, so that siblings share one string for the parent's path.
     *
     * @param name the child's name, or empty if {@code parent} is the entry's complete path
     * @param bytes the memory that is released with this entry
     */
    private record Name(String parent, String name, int bytes) {
        String path() {
            return name.isEmpty() ? parent : ZnodePath.child(parent, name);
        }
    }

    /** @param bytesMax the memory beyond which a push throws a {@link MemoryLimitException} */
    public PendingNames(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public void push(String path) {
        push(new Name(path, "", ENTRY_BYTES + path.length()));
    }

    /** Pushes children so that they are popped in name order. */
    public void pushChildren(String parent, List<String> children) {
        String[] sorted = children.stream().sorted().toArray(String[]::new);
        for (int i = sorted.length - 1; i >= 0; i--) {
            int shared = i == sorted.length - 1 ? parent.length() : 0;
            push(new Name(parent, sorted[i], ENTRY_BYTES + sorted[i].length() + shared));
        }
    }

    private void push(Name name) {
        names.push(name);
        bytes += name.bytes;
        if (bytes > bytesMax) {
            throw new MemoryLimitException("the names in this subtree", bytesMax);
        }
    }

    /**
     * Returns up to the given number of paths from the top of the stack, without removing them. Stops early once their
     * total length reaches {@link #BATCH_CHARS_MAX}, but always includes the first path.
     */
    public List<String> peek(int count) {
        List<String> paths = new ArrayList<>();
        long chars = 0;
        for (Name name : names) {
            if (paths.size() >= count || chars >= BATCH_CHARS_MAX) {
                break;
            }
            String path = name.path();
            paths.add(path);
            chars += path.length();
        }
        return paths;
    }

    public void pop() {
        bytes -= names.pop().bytes;
    }

    public boolean isEmpty() {
        return names.isEmpty();
    }

    public long bytes() {
        return bytes;
    }
}
