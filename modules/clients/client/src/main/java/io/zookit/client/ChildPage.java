package io.zookit.client;

import io.zookit.model.Stat;
import java.util.List;

/**
 * A result of {@link Client#childPage}.
 *
 * @param names some of the children's names, in no particular order; may be empty although more pages follow
 * @param stat the stat of the parent when this page was read
 * @param cursor the argument that requests the next page, or an empty string after the last page
 */
public record ChildPage(List<String> names, Stat stat, String cursor) {
    /** The cursor that requests the first page. */
    public static final String FIRST = "";

    /** Returns whether the listing is complete. */
    public boolean isLast() {
        return cursor.isEmpty();
    }
}
