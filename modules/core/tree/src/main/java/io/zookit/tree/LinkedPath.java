package io.zookit.tree;

import io.zookit.model.ZnodePath;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A path stored as a link to its parent's path and a reference to the name bytes of a znode. It takes constant memory
 * however long the path is, so traversals and queues hold these and build a string only when they use it. Full paths
 * for all znodes of a chain would take memory quadratic in its depth.
 *
 * <p>Immutable and thread-safe: a znode object never modifies the bytes of its name, and the name of a packed leaf is
 * copied.
 */
public final class LinkedPath {
    static final LinkedPath ROOT = new LinkedPath(null, new byte[0], 0, 0, 0);

    private final @Nullable LinkedPath parent;
    private final byte[] nameArray;
    private final int nameOffset;

    /** The length of the whole path in UTF-8; 0 for the root. */
    private final int bytes;

    /** The length of the whole path in characters; 0 for the root. */
    private final int characters;

    private LinkedPath(@Nullable LinkedPath parent, byte[] nameArray, int nameOffset, int bytes, int characters) {
        this.parent = parent;
        this.nameArray = nameArray;
        this.nameOffset = nameOffset;
        this.bytes = bytes;
        this.characters = characters;
    }

    /** Returns the path of a child of the znode at this path. */
    LinkedPath child(Znode child) {
        byte[] array = child.nameArray();
        int offset = child.nameOffset();
        int length = child.nameLength();
        return child instanceof PackedLeaf
                ? child(Arrays.copyOfRange(array, offset, offset + length), 0, length)
                : child(array, offset, length);
    }

    /** Returns the path of the child whose name is in a range of an array, which must never be modified. */
    LinkedPath child(byte[] array, int offset, int length) {
        return new LinkedPath(
                this, array, offset, bytes + 1 + length, characters + 1 + NameBytes.characters(array, offset, length));
    }

    /** Returns the number of characters in the path. */
    public int length() {
        return Math.max(1, characters);
    }

    /** Builds the full path, in time proportional to its length. */
    @Override
    public String toString() {
        if (parent == null) {
            return ZnodePath.ROOT;
        }
        byte[] text = new byte[bytes];
        LinkedPath level = this;
        for (LinkedPath above = parent; above != null; above = above.parent) {
            text[above.bytes] = '/';
            System.arraycopy(level.nameArray, level.nameOffset, text, above.bytes + 1, level.bytes - above.bytes - 1);
            level = above;
        }
        return NameBytes.text(text, 0, bytes);
    }
}
