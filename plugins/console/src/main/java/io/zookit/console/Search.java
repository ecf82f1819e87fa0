package io.zookit.console;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.subtree.PendingNames;
import io.zookit.subtree.Response;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A depth-first search of the znode tree that does a bounded amount of work per HTTP request. To save memory, unvisited
 * child names stay serialized. Subtrees that ACLs hide are counted and skipped. Thread-safe.
 */
final class Search implements Traversal {
    private static final int NAME_BATCH = 512;
    private static final int DATA_BATCH = 16;
    private static final int SEEN_PER_PAGE = 20_000;
    private static final int FOUND_PER_PAGE = 500;
    private static final long BYTES_PER_PAGE = 32L << 20;

    private final Znodes znodes;
    private final SearchQuery query;
    private final boolean searchesData;
    // All guarded by this.
    private final PendingNames pending = new PendingNames(ResponseLimits.NAMES_BYTES);
    private long seen;
    private long hidden;

    private volatile long heldBytes;

    /**
     * @param start the root of the subtree
     * @param searchesData whether to search the data too
     */
    Search(Znodes znodes, String start, SearchQuery query, boolean searchesData) {
        this.znodes = znodes;
        this.query = query;
        this.searchesData = searchesData;
        pending.push(start);
    }

    @Override
    public long heldBytes() {
        return heldBytes;
    }

    /** Advances the search. Returns the new matches, the total number of znodes visited, and whether it is complete. */
    @Override
    public synchronized Map<String, Object> next() {
        List<String> found = new ArrayList<>();
        long until = seen + SEEN_PER_PAGE;
        long bytes = 0;
        while (!pending.isEmpty()
                && chars(found) < ResponseLimits.PAGE_CHARS
                && seen < until
                && found.size() < FOUND_PER_PAGE
                && bytes < BYTES_PER_PAGE) {
            List<String> paths = pending.take(searchesData ? DATA_BATCH : NAME_BATCH);
            bytes += chars(paths);
            List<String> unmatched = new ArrayList<>();
            paths.forEach(path -> (query.isCalled(path) ? found : unmatched).add(path));
            if (searchesData) {
                bytes += searchData(unmatched, found);
            }
            pushChildren(paths);
            seen += paths.size();
        }
        heldBytes = pending.bytes();
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("found", found);
        facts.put("seen", seen);
        facts.put("hidden", hidden);
        facts.put("done", pending.isEmpty());
        return facts;
    }

    private static long chars(List<String> paths) {
        return paths.stream().mapToLong(String::length).sum();
    }

    private long searchData(List<String> paths, List<String> found) {
        long bytes = 0;
        int at = 0;
        for (Response response : znodes.sendAll(OpCode.GET_DATA, paths)) {
            String path = paths.get(at++);
            byte[] data = isReadable(response, path) ? response.body().readBuffer() : null;
            if (data != null) {
                bytes += data.length;
                if (query.isIn(new String(data, StandardCharsets.UTF_8))) {
                    found.add(path);
                }
            }
        }
        return bytes;
    }

    private void pushChildren(List<String> paths) {
        int at = 0;
        for (Response response : znodes.sendAll(OpCode.GET_CHILDREN, paths)) {
            String path = paths.get(at++);
            if (isReadable(response, path)) {
                pending.pushChildren(path, response.bytes());
            } else if (response.error() == ErrorCode.NO_AUTH.code()) {
                hidden++;
            }
        }
    }

    /** Returns whether a znode could be read. It may have been deleted since it was listed, or be hidden by its ACL. */
    private static boolean isReadable(Response response, String path) {
        if (response.error() == ErrorCode.OK.code()) {
            return true;
        }
        if (!Znodes.isAbsent(response)) {
            throw new RefusedException(
                    RefusedException.UNAVAILABLE, "the server returned error " + response.error() + " for " + path);
        }
        return false;
    }
}
