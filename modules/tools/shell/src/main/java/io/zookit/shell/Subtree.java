package io.zookit.shell;

import io.zookit.model.Acl;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A subtree to read: in the connected ensemble, in another one, or in a file. */
interface Subtree extends AutoCloseable {
    /**
     * One znode of a subtree.
     *
     * @param relativePath its path below the top; empty for the top itself
     * @param counter its sequence counter; 0 if unknown
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Entry(String relativePath, byte @Nullable [] data, List<Acl> acl, int counter) {

        boolean hasSameContent(Entry other, boolean withAcl) {
            return Arrays.equals(data, other.data) && (!withAcl || acl.equals(other.acl));
        }
    }

    /** Returns the znodes depth-first, with siblings in name order and without ephemeral znodes; none if the top does not exist. */
    Iterator<Entry> entries();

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
