package io.zookit.export;

import io.zookit.model.Acl;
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

    public boolean hasSameContent(SubtreeEntry other, boolean withAcl) {
        return Arrays.equals(data, other.data) && (!withAcl || acl.equals(other.acl));
    }
}
