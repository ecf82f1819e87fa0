package io.zookit.shell;

import io.zookit.export.SubtreeEntry;
import java.util.Iterator;

/** A subtree to read: in the connected ensemble, in another one, or in a file. */
interface Subtree extends AutoCloseable {
    /** Returns the znodes depth-first, with siblings in name order and without ephemeral znodes; none if the top does not exist. */
    Iterator<SubtreeEntry> entries();

    /** Returns where a znode of this subtree is defined, as the subject of a message. */
    String origin(String relativePath);

    @Override
    void close();

    /**
     * Opens a subtree.
     *
     * @param name {@code /path}, {@code host:port/path} or {@code file:name}
     */
    static Subtree open(Shell shell, String name) {
        int slash = name.indexOf('/');
        int colon = name.indexOf(':');
        if (name.startsWith(FileSubtree.PREFIX)) {
            return new FileSubtree(name.substring(FileSubtree.PREFIX.length()));
        }
        return colon < 0 || (slash >= 0 && slash < colon)
                ? ClusterSubtree.local(shell, shell.path(name))
                : ClusterSubtree.remote(shell, name);
    }
}
