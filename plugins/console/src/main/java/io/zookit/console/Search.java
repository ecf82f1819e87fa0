package io.zookit.console;

import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.LinkedPath;
import io.zookit.subtree.Response;
import io.zookit.subtree.ResponseBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A depth-first search of the znode tree that does a bounded amount of work per HTTP request. To save memory, unvisited
 * child names stay serialized. Subtrees that ACLs hide are counted and skipped. Thread-safe.
 */
final class Search implements Traversal {
    private static final int TOGETHER = 512;
    private static final int VALUES_TOGETHER = 16;
    private static final int SEEN_PER_PIECE = 20_000;
    private static final int FOUND_PER_PIECE = 500;
    private static final long BYTES_PER_PIECE = 32L << 20;

    private final Znodes znodes;
    private final SearchQuery wanted;
    private final boolean values;
    // All guarded by this.
    private final Deque<Level> levels = new ArrayDeque<>();
    private @Nullable String start;
    private long seen;
    private long hidden;

    /** The bytes of the lists in {@link #levels}. Read without the lock. */
    private final AtomicLong heldBytes = new AtomicLong();

    private record Visit(LinkedPath link, String path) {}

    /** The unvisited children of one znode. */
    private static final class Level {
        private final LinkedPath parent;
        private final ResponseBytes names;
        private final int bytes;
        private int left;

        Level(LinkedPath parent, ResponseBytes names) {
            this.parent = parent;
            this.names = names;
            this.bytes = names.remaining();
            this.left = Math.max(0, names.readInt());
        }
    }

    /**
     * @param start the root of the subtree
     * @param values whether to search the data too
     */
    Search(Znodes znodes, String start, SearchQuery wanted, boolean values) {
        this.znodes = znodes;
        this.start = start;
        this.wanted = wanted;
        this.values = values;
    }

    @Override
    public long heldBytes() {
        return heldBytes.get();
    }

    /** Advances the search. Returns the new matches, the total number of znodes visited, and whether it is complete. */
    @Override
    public synchronized Map<String, Object> next() {
        List<String> found = new ArrayList<>();
        long until = seen + SEEN_PER_PIECE;
        long bytes = 0;
        while (!isDone()
                && chars(found) < ResponseLimits.PAGE_CHARS
                && seen < until
                && found.size() < FOUND_PER_PIECE
                && bytes < BYTES_PER_PIECE) {
            List<Visit> visits = take(values ? VALUES_TOGETHER : TOGETHER);
            List<String> paths = visits.stream().map(Visit::path).toList();
            bytes += chars(paths);
            List<String> others = new ArrayList<>();
            paths.forEach(path -> (wanted.isCalled(path) ? found : others).add(path));
            if (values) {
                bytes += searchData(others, found);
            }
            goDown(visits, paths);
            seen += paths.size();
        }
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("found", found);
        facts.put("seen", seen);
        facts.put("hidden", hidden);
        facts.put("done", isDone());
        return facts;
    }

    private boolean isDone() {
        return start == null && levels.isEmpty();
    }

    private static long chars(List<String> paths) {
        return paths.stream().mapToLong(String::length).sum();
    }

    private List<Visit> take(int count) {
        List<Visit> visits = new ArrayList<>();
        if (start != null) {
            visits.add(new Visit(new LinkedPath(null, start), start));
            start = null;
        }
        long chars = 0;
        while (visits.size() < count && chars < ResponseLimits.PAGE_CHARS && !levels.isEmpty()) {
            Level level = levels.element();
            String parent = level.parent.path();
            for (; level.left > 0 && visits.size() < count && chars < ResponseLimits.PAGE_CHARS; level.left--) {
                String name = level.names.readName();
                String path = ZnodePath.child(parent, name);
                visits.add(new Visit(new LinkedPath(level.parent, name), path));
                chars += path.length();
            }
            if (level.left == 0) {
                heldBytes.addAndGet(-levels.remove().bytes);
            }
        }
        return visits;
    }

    private long searchData(List<String> paths, List<String> found) {
        long bytes = 0;
        int at = 0;
        for (Response answer : znodes.sendAll(OpCode.GET_DATA, paths)) {
            String path = paths.get(at++);
            byte[] data = isThere(answer, path) ? answer.body().readBuffer() : null;
            if (data != null) {
                bytes += data.length;
                if (wanted.isIn(new String(data, StandardCharsets.UTF_8))) {
                    found.add(path);
                }
            }
        }
        return bytes;
    }

    private void goDown(List<Visit> visits, List<String> paths) {
        int at = 0;
        for (Response answer : znodes.sendAll(OpCode.GET_CHILDREN, paths)) {
            Visit visit = visits.get(at++);
            if (isThere(answer, visit.path())) {
                Level below = new Level(visit.link(), answer.bytes());
                if (below.left > 0) {
                    hold(below);
                }
            } else if (answer.error() == ErrorCode.NO_AUTH.code()) {
                hidden++;
            }
        }
    }

    private void hold(Level level) {
        levels.push(level);
        if (heldBytes.addAndGet(level.bytes) > 2 * ResponseLimits.BUFFER_BYTES) {
            throw new RefusedException(
                    RefusedException.TOO_LARGE, "the search needs more memory than the console may use; use zkCli.sh");
        }
    }

    /** Returns whether a znode could be read. It may have been deleted since it was listed, or be hidden by its ACL. */
    private static boolean isThere(Response answer, String path) {
        if (answer.error() == ErrorCode.OK.code()) {
            return true;
        }
        if (!Znodes.isAbsent(answer)) {
            throw new RefusedException(
                    RefusedException.UNAVAILABLE, "the server returned error " + answer.error() + " for " + path);
        }
        return false;
    }
}
