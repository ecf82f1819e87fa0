package io.zookit.watch;

/** Estimates the heap memory of the entries of a {@link WatchTable}, assuming compressed object pointers. */
final class WatchBytes {
    /** One watch: its slots in the watcher's set of paths and in the path's set of watchers. */
    static final int WATCH = 20;

    /** One path without its characters: the entry, the string and the index slot. */
    private static final int PATH = 88;

    /** The set that a path needs from its second watcher in one mode. */
    static final int WATCHER_SET = 64;

    /** G1 allocates whole regions for an array of this size or more, which can double its footprint. */
    private static final int LARGE_ARRAY = 500_000;

    private static final char LATIN_1_MAX = 0xFF;

    private WatchBytes() {}

    /** Returns the memory of a watched path, without its watches. */
    static long of(String path) {
        long characters = isLatin1(path) ? path.length() : 2L * path.length();
        return PATH + (characters < LARGE_ARRAY ? characters : 2 * characters);
    }

    /** Returns the memory of watches on Latin-1 paths that have no other watcher. */
    static long of(long watches, long paths, long pathChars) {
        return watches * WATCH + paths * PATH + pathChars;
    }

    private static boolean isLatin1(String path) {
        for (int i = 0; i < path.length(); i++) {
            if (path.charAt(i) > LATIN_1_MAX) {
                return false;
            }
        }
        return true;
    }
}
