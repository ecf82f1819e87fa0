package io.zookit.console;

import io.zookit.model.ZnodePath;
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
        return wildcards ? matches(called) : called.contains(text);
    }

    /** Returns whether a value contains the query text. Wildcards are treated literally. */
    boolean isIn(String value) {
        return value.toLowerCase(Locale.ROOT).contains(text);
    }

    /**
     * Returns whether a name or path matches the wildcard pattern. The matcher backtracks only to the last {@code *},
     * so that no pattern takes exponential time.
     */
    private boolean matches(String called) {
        int at = 0;
        int next = 0;
        int star = -1;
        int starAt = 0;
        while (at < called.length()) {
            if (next < text.length() && text.charAt(next) == '*') {
                star = next++;
                starAt = at;
            } else if (next < text.length() && (text.charAt(next) == '?' || text.charAt(next) == called.charAt(at))) {
                next++;
                at++;
            } else if (star >= 0) {
                next = star + 1;
                at = ++starAt;
            } else {
                return false;
            }
        }
        while (next < text.length() && text.charAt(next) == '*') {
            next++;
        }
        return next == text.length();
    }
}
