package io.zookit.export;

import io.zookit.model.Acl;
import io.zookit.model.ZnodePath;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One znode of a subtree.
 *
 * @param relativePath its path below the top of the subtree; {@code /} for the top itself
 * @param data {@code null} if the znode has none
 * @param acl empty if the source specifies none
 * @param counter its sequence counter; 0 if unknown
 */
@SuppressWarnings("ArrayRecordComponent") // Instances are never compared with equals().
public record SubtreeEntry(String relativePath, byte @Nullable [] data, List<Acl> acl, int counter) {
    /** Compares paths in tree order: depth-first, with siblings in name order. */
    public static int compareInTreeOrder(String one, String other) {
        // The slash sorts before every other character, so that children directly follow their parent.
        return one.replace('/', '\0').compareTo(other.replace('/', '\0'));
    }

    /** Returns the path of a znode relative to the top of its subtree. */
    public static String relativize(String top, String path) {
        if (path.equals(top)) {
            return ZnodePath.ROOT;
        }
        return top.equals(ZnodePath.ROOT) ? path : path.substring(top.length());
    }

    /** Returns the path that a relative path has in a subtree. */
    public static String resolve(String top, String relativePath) {
        if (relativePath.equals(ZnodePath.ROOT)) {
            return top;
        }
        return top.equals(ZnodePath.ROOT) ? relativePath : top + relativePath;
    }

    public boolean hasSameContent(SubtreeEntry other, boolean withAcl) {
        return Arrays.equals(data, other.data) && (!withAcl || acl.equals(other.acl));
    }
}
