package io.zookit.console;

import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The stack of znodes that a depth-first traversal has yet to visit, with a limit on its memory. Not thread-safe. */
final class PendingNames {
    /** The approximate heap size of an entry without the characters of its name. */
    private static final int ENTRY_BYTES = 72;

    private static final long BYTES_MAX = 2 * ResponseLimits.BUFFER_BYTES;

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

    void push(String path) {
        push(new Name(path, "", ENTRY_BYTES + path.length()));
    }

    /** Pushes children so that they are popped in name order. */
    void pushChildren(String parent, List<String> children) {
        String[] sorted = children.stream().sorted().toArray(String[]::new);
        for (int i = sorted.length - 1; i >= 0; i--) {
            int shared = i == sorted.length - 1 ? parent.length() : 0;
            push(new Name(parent, sorted[i], ENTRY_BYTES + sorted[i].length() + shared));
        }
    }

    private void push(Name name) {
        names.push(name);
        bytes += name.bytes;
        if (bytes > BYTES_MAX) {
            throw new RefusedException(
                    RefusedException.TOO_LARGE, "this subtree exceeds the memory limit of the console; use zkCli.sh");
        }
    }

    /**
     * Returns up to the given number of paths from the top of the stack, without removing them. Stops early once their
     * total length reaches {@link ResponseLimits#PAGE_CHARS}, but always includes the first path.
     */
    List<String> peek(int count) {
        List<String> paths = new ArrayList<>();
        long chars = 0;
        for (Name name : names) {
            if (paths.size() >= count || chars >= ResponseLimits.PAGE_CHARS) {
                break;
            }
            String path = name.path();
            paths.add(path);
            chars += path.length();
        }
        return paths;
    }

    void pop() {
        bytes -= names.pop().bytes;
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    long bytes() {
        return bytes;
    }
}
