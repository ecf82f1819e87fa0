package io.zookit.export;

import io.zookit.model.Escapes;
import io.zookit.model.ZnodePath;
import org.jspecify.annotations.Nullable;

/** Checks that valid paths form one tree: each occurs once, and so does its parent. It holds only the previous path, so it needs them in tree order. */
final class HierarchyCheck {
    private static final int PATH_CHARS_MAX = 200;

    private String previous = "";
    private long previousLine;
    private boolean inTreeOrder = true;
    private @Nullable ExportException firstProblem;

    void add(String path, long line) {
        inTreeOrder &= SubtreeEntry.compareInTreeOrder(previous, path) <= 0;
        if (inTreeOrder && firstProblem == null) {
            if (path.equals(previous)) {
                firstProblem =
                        new ExportException(line, "repeats the path " + shown(path) + " of line " + previousLine);
            } else if (!path.equals(ZnodePath.ROOT) && !hasPassed(ZnodePath.parent(path))) {
                firstProblem = new ExportException(
                        line,
                        "has the path " + shown(path) + ", but no line has its parent " + shown(ZnodePath.parent(path))
                                + "; paths are relative to the top of the subtree, which is /");
            }
        }
        previous = path;
        previousLine = line;
    }

    /** In tree order, a znode's parent is the previous znode or one of its ancestors. */
    private boolean hasPassed(String parent) {
        return previous.equals(parent) || previous.startsWith(parent.equals(ZnodePath.ROOT) ? parent : parent + "/");
    }

    private static String shown(String path) {
        return Escapes.mask(path, PATH_CHARS_MAX);
    }

    /** Returns false if the paths must be sorted and checked again. */
    boolean isInTreeOrder() {
        return inTreeOrder;
    }

    /** @throws ExportException if the paths do not form a tree */
    void finish() {
        if (firstProblem != null) {
            throw firstProblem;
        }
    }
}
