package io.zookit.tree;

import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The znodes that a read sees: those of a {@link DataTree}, or an earlier state of them. */
public interface TreeReader {
    /** Returns the znode at a path, or {@code null} if it does not exist or the path is invalid. */
    @Nullable
    Znode find(String path);

    /** Returns the number of descendants of a znode, or -1 if it does not exist. */
    int descendantCount(String path);

    /** Returns the paths of a session's ephemeral znodes. */
    Collection<String> ephemerals(long sessionId);
}
