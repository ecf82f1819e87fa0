package io.zookit.history;

import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.HistoryException;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects the znodes that a history query reads: one path, optionally with its descendants and ancestors.
 *
 * @param recursive whether the descendants of the path are included
 * @param withAncestors whether its ancestors other than the root are included
 */
record Scope(String path, boolean recursive, boolean withAncestors) {
    Scope {
        String problem = ZnodePath.problem(path);
        if (problem != null) {
            throw new HistoryException(HistoryException.Reason.INVALID, "Invalid path: " + problem);
        }
    }

    boolean contains(String other) {
        return other.equals(path)
                || (recursive && isBelow(other, path))
                || (withAncestors && other.length() > 1 && isBelow(path, other));
    }

    /** Returns the paths that are included individually. */
    List<String> exactPaths() {
        List<String> paths = new ArrayList<>(List.of(path));
        for (int end = path.lastIndexOf('/'); withAncestors && end > 0; end = path.lastIndexOf('/', end - 1)) {
            paths.add(path.substring(0, end));
        }
        return paths;
    }

    /** Returns the text with which the paths of all descendants begin. */
    static String prefix(String path) {
        return path.length() == 1 ? path : path + "/";
    }

    static boolean isBelow(String path, String ancestor) {
        return path.length() > ancestor.length() && ZnodePath.isWithin(path, ancestor);
    }
}
