package io.zookit.client;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.wire.ChangesRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A single-threaded server for streams. It responds on demand, and sends events at once while connected. */
final class FakeStreamServer implements StreamRequests {
    private final NavigableMap<String, Stat> znodes = new TreeMap<>();
    private final List<WatchEvent> log = new ArrayList<>();
    private final Queue<Runnable> questions = new ArrayDeque<>();
    private @Nullable Consumer<WatchEvent> watcher;
    long zxid;
    /** Changes after this zxid are retained; {@link Long#MAX_VALUE} if none are. */
    long retainsAfterZxid;
    /** Whether events include their zxid. */
    boolean eventsHaveZxids = true;
    /** Whether events are lost, because no client is connected. */
    boolean away;

    boolean readOnly;
    /** A zxid that this history has skipped. */
    long skippedZxid = -1;

    void create(String path) {
        zxid++;
        znodes.put(path, stat(zxid, zxid, zxid));
        touchParent(path);
        changed(WatchEvent.Type.CREATED, path);
    }

    void set(String path) {
        zxid++;
        Stat before = znodes.get(path);
        znodes.put(path, stat(before.czxid(), zxid, before.pzxid()));
        changed(WatchEvent.Type.DATA_CHANGED, path);
    }

    void delete(String path) {
        zxid++;
        znodes.remove(path);
        touchParent(path);
        changed(WatchEvent.Type.DELETED, path);
    }

    /** Creates another znode in the last transaction. */
    void alsoCreate(String path) {
        zxid--;
        create(path);
    }

    private void touchParent(String path) {
        znodes.computeIfPresent(ZnodePath.parent(path), (at, stat) -> stat(stat.czxid(), stat.mzxid(), zxid));
    }

    private static Stat stat(long czxid, long mzxid, long pzxid) {
        return new Stat(czxid, mzxid, 0, 0, 0, 0, 0, 0, 0, 0, pzxid);
    }

    private void changed(WatchEvent.Type type, String path) {
        log.add(new WatchEvent(type, path, zxid));
        if (watcher != null && !away) {
            watcher.accept(new WatchEvent(type, path, eventsHaveZxids ? zxid : WatchEvent.NO_ZXID));
        }
    }

    /** Responds to the oldest request. */
    void answer() {
        questions.remove().run();
    }

    /** Responds until no request is pending. */
    void answerAll() {
        while (!questions.isEmpty()) {
            answer();
        }
    }

    /** Responds to a request, if one is pending. */
    void answerOne() {
        if (!questions.isEmpty()) {
            answer();
        }
    }

    /**
     * Closes the connection, and drops its pending requests.
     *
     * @return the zxid up to which the client is certain to have all events
     */
    long disconnect() {
        questions.clear();
        away = true;
        watcher = null;
        return zxid - 1;
    }

    boolean has(String path) {
        return znodes.containsKey(path);
    }

    /** Creates a znode and its missing ancestors in one transaction. */
    void createWithParents(String path) {
        long began = zxid;
        for (int slash = path.indexOf('/', 1); slash != -1; slash = path.indexOf('/', slash + 1)) {
            createMissing(path.substring(0, slash), began);
        }
        createMissing(path, began);
    }

    private void createMissing(String path, long began) {
        if (!has(path)) {
            zxid = began;
            create(path);
        }
    }

    /** Deletes a subtree in one transaction. */
    void deleteAll(String path) {
        long began = zxid;
        for (String each : List.copyOf(znodes.descendingKeySet())) {
            if (each.equals(path) || each.startsWith(path + "/")) {
                zxid = began;
                delete(each);
            }
        }
    }

    /** Returns the czxid and mzxid of each znode. */
    Map<String, List<Long>> zxidsByPath() {
        Map<String, List<Long>> zxidsByPath = new TreeMap<>();
        znodes.forEach((path, stat) -> zxidsByPath.put(path, List.of(stat.czxid(), stat.mzxid())));
        return zxidsByPath;
    }

    boolean isWatched() {
        return watcher != null;
    }

    private <T> CompletableFuture<T> later(Supplier<T> answer) {
        CompletableFuture<T> future = new CompletableFuture<>();
        questions.add(() -> {
            try {
                future.complete(answer.get());
            } catch (ClientException refusal) {
                future.completeExceptionally(refusal);
            }
        });
        return future;
    }

    @Override
    public CompletableFuture<Long> watch(String path, Consumer<WatchEvent> listener) {
        return later(() -> {
            watcher = listener;
            away = false;
            return zxid;
        });
    }

    @Override
    public CompletableFuture<Long> sync(String path) {
        return later(() -> {
            if (readOnly) {
                throw new ClientException(ErrorCode.NOT_READ_ONLY, path, false, "no quorum");
            }
            return zxid;
        });
    }

    @Override
    public void unwatch(String path, Consumer<WatchEvent> listener) {
        watcher = null;
    }

    @Override
    public CompletableFuture<Listing> list(String path) {
        return later(() -> {
            Stat stat = znodes.get(path);
            if (stat == null) {
                return new Listing(null, ErrorCode.NO_NODE, zxid);
            }
            List<String> names = znodes.keySet().stream()
                    .filter(each -> ZnodePath.parent(each).equals(path))
                    .map(each -> each.substring(each.lastIndexOf('/') + 1))
                    .toList();
            return new Listing(new Children(names, stat), ErrorCode.OK, zxid);
        });
    }

    @Override
    public CompletableFuture<Part> changes(String path, long since) {
        return later(() -> {
            if (retainsAfterZxid == Long.MAX_VALUE) {
                throw new ClientException(ErrorCode.UNIMPLEMENTED, path, false, "unknown");
            }
            if (since == skippedZxid || since > zxid) {
                return new Part(ChangesRequest.UNKNOWN_HISTORY, since, zxid, List.of());
            }
            List<WatchEvent> changes = since < retainsAfterZxid
                    ? List.of()
                    : log.stream().filter(each -> each.zxid() > since).toList();
            return new Part(retainsAfterZxid, zxid, zxid, changes);
        });
    }

    @Override
    public boolean isConfig(String path) {
        return path.equals(ZnodePath.CONFIG);
    }

    @Override
    public void later(Runnable step) {
        step.run();
    }
}
