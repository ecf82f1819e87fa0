package io.zookit.console;

import io.zookit.model.ZnodePath;
import io.zookit.subtree.Wildcards;
import java.util.Locale;

/**
 * A case-insensitive search query. Plain text matches any part of a name. A pattern with {@code *} (any characters) or
 * {@code ?} (one character) must match the whole name. A query with a slash is matched against the path instead.
 */
final class SearchQuery {
    private final String text;
    private final boolean wildcards;

    SearchQuery(String text) {
        this.text = text.toLowerCase(Locale.ROOT);
        this.wildcards = text.indexOf('*') >= 0 || text.indexOf('?') >= 0;
    }

    boolean isCalled(String path) {
        String called = (text.indexOf('/') >= 0 ? path : ZnodePath.name(path)).toLowerCase(Locale.ROOT);
        return wildcards ? Wildcards.matches(text, called) : called.contains(text);
    }

    /** Returns whether a value contains the query text. Wildcards are treated literally. */
    boolean isIn(String value) {
        return value.toLowerCase(Locale.ROOT).contains(text);
    }
}
