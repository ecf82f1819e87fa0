package io.zookit.shell;

import io.zookit.export.SubtreeEntry;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Compares two subtrees in a single pass over each. */
final class SubtreeComparison {
    /** The operation that makes the second subtree match the first. */
    enum Kind {
        CREATE('+'),
        CHANGE('~'),
        DELETE('-');

        final char sign;

        Kind(char sign) {
            this.sign = sign;
        }
    }

    /** Receives each difference, in tree order. */
    interface Listener {
        /** @param replaced the second subtree's version of a changed znode */
        void differs(Kind kind, SubtreeEntry entry, @Nullable SubtreeEntry replaced);
    }

    private SubtreeComparison() {}

    static void of(Iterator<SubtreeEntry> wanted, Iterator<SubtreeEntry> present, boolean withAcl, Listener listener) {
        SubtreeEntry one = next(wanted);
        SubtreeEntry other = next(present);
        while (one != null || other != null) {
            int order = order(one, other);
            if (order < 0 && one != null) {
                listener.differs(Kind.CREATE, one, null);
                one = next(wanted);
            } else if (order > 0 && other != null) {
                listener.differs(Kind.DELETE, other, null);
                other = next(present);
            } else if (one != null && other != null) {
                if (!one.hasSameContent(other, withAcl)) {
                    listener.differs(Kind.CHANGE, one, other);
                }
                one = next(wanted);
                other = next(present);
            }
        }
    }

    private static @Nullable SubtreeEntry next(Iterator<SubtreeEntry> entries) {
        return entries.hasNext() ? entries.next() : null;
    }

    private static int order(@Nullable SubtreeEntry one, @Nullable SubtreeEntry other) {
        if (one == null || other == null) {
            return one == null ? 1 : -1;
        }
        return SubtreeEntry.compareInTreeOrder(one.relativePath(), other.relativePath());
    }
}
