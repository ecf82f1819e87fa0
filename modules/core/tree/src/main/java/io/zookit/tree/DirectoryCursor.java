package io.zookit.tree;

import java.util.ArrayDeque;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Finds the parents of the znodes of a snapshot. Consecutive parents share most of their ancestors, so a lookup starts at
 * the deepest one that they share. Valid only while no znode is removed.
 */
final class DirectoryCursor {

    private final ZnodeStore znodes;

    /** The directories along {@link #path}, starting with the root. */
    private final ArrayDeque<Level> levels = new ArrayDeque<>();

    private char[] path = new char[0];
    private char[] spare = new char[0];

    private record Level(int pathLength, ChildTable children) {}

    DirectoryCursor(ZnodeStore znodes) {
        this.znodes = znodes;
    }

    /**
     * Returns the child table of a znode to which the caller will add a child, or {@code null} if the znode does not exist.
     *
     * @param text a string whose first {@code length} characters are the znode's path, which is empty for the root
     */
    @Nullable
    ChildTable children(String text, int length) {
        Znode root = znodes.root();
        if (root == null || (length > 0 && text.charAt(0) != '/')) {
            return null;
        }
        if (levels.isEmpty()) {
            levels.add(new Level(0, znodes.childTable(root, null)));
        }
        Level level = sharedAncestor(text, length);
        while (level.pathLength < length) {
            int start = level.pathLength + 1;
            int slash = text.indexOf('/', start);
            int end = slash < 0 || slash > length ? length : slash;
            Znode child = level.children.find(text, start, end, znodes.names.of(text, start, end));
            if (child == null) {
                return null;
            }
            level = new Level(end, znodes.childTable(child, level.children));
            levels.addLast(level);
        }
        return level.children;
    }

    /** Changes the current path, and drops the levels that are not on the new one. */
    private Level sharedAncestor(String text, int length) {
        // Arrays are compared many characters at a time, unlike the regions of strings.
        char[] next = spare.length < length ? new char[2 * length] : spare;
        text.getChars(0, length, next, 0);
        int mismatch = Arrays.mismatch(path, 0, levels.getLast().pathLength, next, 0, length);
        spare = path;
        path = next;
        Level level = levels.getLast();
        while (mismatch >= 0
                && (level.pathLength > mismatch || (level.pathLength < length && next[level.pathLength] != '/'))) {
            levels.removeLast();
            level = levels.getLast();
        }
        return level;
    }
}
