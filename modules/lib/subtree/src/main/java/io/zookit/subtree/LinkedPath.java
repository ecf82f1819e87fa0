package io.zookit.subtree;

import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A path that is stored as a name and a link to its parent. The znodes of a traversal thus share their prefixes, and its
 * memory grows linearly with the depth of the tree.
 */
public class LinkedPath {
    private final @Nullable LinkedPath parent;
    private final String name;

    /** @param name the whole path if there is no parent */
    public LinkedPath(@Nullable LinkedPath parent, String name) {
        this.parent = parent;
        this.name = name;
    }

    public final boolean hasParent() {
        return parent != null;
    }

    /** Builds the whole path. */
    public final String path() {
        Deque<String> names = new ArrayDeque<>();
        LinkedPath link = this;
        for (; link.parent != null; link = link.parent) {
            names.push(link.name);
        }
        return names.isEmpty() ? link.name : ZnodePath.child(link.name, String.join("/", names));
    }
}
