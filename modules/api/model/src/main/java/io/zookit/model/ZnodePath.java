package io.zookit.model;

import org.jspecify.annotations.Nullable;

/**
 * Validates, splits and joins znode paths. A path is a plain {@link String}. The root is {@code /}; any other path has
 * a {@code /} before each component and no trailing slash.
 */
public final class ZnodePath {
    /** The root of the tree. */
    public static final String ROOT = "/";
    /** The parent of the server's own znodes. */
    public static final String ZOOKEEPER = "/zookeeper";
    /** The parent of quota limits and usage statistics. */
    public static final String QUOTA = "/zookeeper/quota";
    /** The znode that holds the ensemble configuration. */
    public static final String CONFIG = "/zookeeper/config";

    private ZnodePath() {}

    /**
     * Validates an absolute path.
     *
     * @param path the path that the client sent, or {@code null} if it sent none
     * @return {@code null} if the path is valid, otherwise a clause that describes the error and its position
     */
    public static @Nullable String problem(@Nullable String path) {
        if (path == null) {
            return "the path is missing";
        }
        if (path.isEmpty() || path.charAt(0) != '/') {
            return "the path does not start with /";
        }
        int length = path.length();
        if (length == 1) {
            return null;
        }
        if (path.charAt(length - 1) == '/') {
            return "the path ends with /";
        }
        int componentStart = 1;
        for (int i = 1; i <= length; i++) {
            char c = i == length ? '/' : path.charAt(i);
            if (c == '/') {
                String problem = componentProblem(path, componentStart, i);
                if (problem != null) {
                    return problem;
                }
                componentStart = i + 1;
            } else if (isForbidden(c)) {
                return String.format("character U+%04X at position %d is not allowed", (int) c, i);
            }
        }
        return null;
    }

    private static @Nullable String componentProblem(String path, int start, int end) {
        int length = end - start;
        if (length == 0) {
            return "empty component at position " + start;
        }
        boolean dots = path.charAt(start) == '.' && (length == 1 || (length == 2 && path.charAt(start + 1) == '.'));
        return dots ? "relative component at position " + start : null;
    }

    /** Like ZooKeeper, forbids control characters, surrogates, the private use area and the specials block. */
    private static boolean isForbidden(char c) {
        return c <= '\u001f' || (c >= '\u007f' && c <= '\u009f') || (c >= '\ud800' && c <= '\uf8ff') || c >= '\ufff0';
    }

    /** Returns the parent of a valid path other than the root. */
    public static String parent(String path) {
        int slash = path.lastIndexOf('/');
        return slash == 0 ? ROOT : path.substring(0, slash);
    }

    /** Returns the last component of a valid path, or an empty string for the root. */
    public static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns the path of the child {@code name} of {@code parent}. */
    public static String child(String parent, String name) {
        return parent.length() == 1 ? ROOT + name : parent + '/' + name;
    }

    /** Returns whether {@code path} is the root or another znode that always exists and cannot be deleted. */
    public static boolean isReserved(String path) {
        return path.equals(ROOT) || path.equals(ZOOKEEPER) || path.equals(QUOTA) || path.equals(CONFIG);
    }

    /** Returns whether a path is the top of a subtree or one of its descendants. */
    public static boolean isWithin(String path, String top) {
        return path.startsWith(top)
                && (path.length() == top.length() || top.length() == 1 || path.charAt(top.length()) == '/');
    }

    /** Returns a path that is {@linkplain #isWithin within} a subtree, relative to its top. The top itself becomes {@code /}. */
    public static String relativize(String top, String path) {
        if (path.equals(top)) {
            return ROOT;
        }
        return top.equals(ROOT) ? path : path.substring(top.length());
    }

    /** Returns the path that a relative path has in a subtree. This is the inverse of {@link #relativize}. */
    public static String resolve(String top, String relativePath) {
        if (relativePath.equals(ROOT)) {
            return top;
        }
        return top.equals(ROOT) ? relativePath : top + relativePath;
    }
}
