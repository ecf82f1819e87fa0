package io.zookit.history;

import io.zookit.model.ZnodePath;

/**
 * A deletion, and the shape of what it has removed so far.
 *
 * @param lastPath the znode that was deleted last
 * @param removesSubtree whether a znode was deleted right after one of its descendants
 */
record DeleteSeries(Deletion deletion, String lastPath, boolean removesSubtree) {
    /** Returns the deepest znode above all deleted ones. */
    String parent() {
        return lastPath.equals(deletion.root()) ? ZnodePath.parent(lastPath) : deletion.root();
    }
}
