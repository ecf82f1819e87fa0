package io.zookit.client;

import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The registered watchers of a client, by server path (including the chroot). A watcher is added when the response to
 * its request arrives, and a one-time watcher is removed when it fires. Not thread-safe; used only by the I/O thread.
 */
final class Watches {
    /** The kinds of watches, in the order of their lists in a {@code setWatches} request. */
    enum Kind {
        DATA(WatchType.DATA, WatchEvent.Type.DATA_WATCH_REMOVED),
        /** Set by {@code exists} on a znode that did not exist. */
        ABSENCE(WatchType.DATA, WatchEvent.Type.DATA_WATCH_REMOVED),
        CHILDREN(WatchType.CHILDREN, WatchEvent.Type.CHILD_WATCH_REMOVED),
        PERSISTENT(WatchType.PERSISTENT, WatchEvent.Type.PERSISTENT_WATCH_REMOVED),
        PERSISTENT_RECURSIVE(WatchType.PERSISTENT_RECURSIVE, WatchEvent.Type.PERSISTENT_WATCH_REMOVED);

        private final WatchType type;
        private final WatchEvent.Type removal;

        Kind(WatchType type, WatchEvent.Type removal) {
            this.type = type;
            this.removal = removal;
        }

        boolean isOf(WatchType wanted) {
            return wanted == WatchType.ANY || wanted == type;
        }
    }

    private final Map<Kind, Map<String, Set<Consumer<WatchEvent>>>> byKind = new EnumMap<>(Kind.class);

    Watches() {
        for (Kind kind : Kind.values()) {
            byKind.put(kind, new HashMap<>());
        }
    }

    void add(Kind kind, String path, Consumer<WatchEvent> watcher) {
        byPath(kind).computeIfAbsent(path, absent -> new LinkedHashSet<>()).add(watcher);
    }

    /**
     * Removes one watcher.
     *
     * @return whether it was registered
     */
    boolean remove(WatchType type, String path, Consumer<WatchEvent> watcher) {
        boolean found = false;
        for (Kind kind : Kind.values()) {
            Set<Consumer<WatchEvent>> watchers = kind.isOf(type) ? byPath(kind).get(path) : null;
            if (watchers != null && watchers.remove(watcher)) {
                found = true;
                if (watchers.isEmpty()) {
                    byPath(kind).remove(path);
                }
            }
        }
        return found;
    }

    boolean contains(WatchType type, String path) {
        return byKind.entrySet().stream()
                .anyMatch(each -> each.getKey().isOf(type) && each.getValue().containsKey(path));
    }

    /** Removes the matching watchers of a path, and returns them grouped by the removal event to send. */
    Map<WatchEvent.Type, Set<Consumer<WatchEvent>>> remove(WatchType type, String path) {
        Map<WatchEvent.Type, Set<Consumer<WatchEvent>>> removedByType = new EnumMap<>(WatchEvent.Type.class);
        byKind.forEach((kind, watchers) -> {
            Set<Consumer<WatchEvent>> removed = kind.isOf(type) ? watchers.remove(path) : null;
            if (removed != null) {
                removedByType
                        .computeIfAbsent(kind.removal, absent -> new LinkedHashSet<>())
                        .addAll(removed);
            }
        });
        return removedByType;
    }

    /** Returns a copy of the watched paths. */
    Set<String> paths() {
        Set<String> paths = new LinkedHashSet<>();
        byKind.values().forEach(watchers -> paths.addAll(watchers.keySet()));
        return paths;
    }

    /** Returns the requests that restore all watches, split to fit any server's size limit. */
    SetWatchesBatches parts(int bytesMax, long lastZxid) {
        boolean persistent = !byPath(Kind.PERSISTENT).isEmpty()
                || !byPath(Kind.PERSISTENT_RECURSIVE).isEmpty();
        SetWatchesBatches parts = new SetWatchesBatches(bytesMax, lastZxid, persistent);
        byKind.forEach((kind, watchers) -> watchers.keySet().forEach(path -> parts.add(kind, path)));
        return parts;
    }

    /** Returns the distinct watchers of an event, and removes the one-time watchers among them. */
    Set<Consumer<WatchEvent>> take(WatchEvent.Type type, String path) {
        Set<Consumer<WatchEvent>> triggered = new LinkedHashSet<>();
        if (type != WatchEvent.Type.CHILDREN_CHANGED) {
            takeOneTime(Kind.DATA, path, triggered);
            takeOneTime(Kind.ABSENCE, path, triggered);
        }
        if (type == WatchEvent.Type.CHILDREN_CHANGED || type == WatchEvent.Type.DELETED) {
            takeOneTime(Kind.CHILDREN, path, triggered);
        }
        triggered.addAll(byPath(Kind.PERSISTENT).getOrDefault(path, Set.of()));
        if (type != WatchEvent.Type.CHILDREN_CHANGED
                && !byPath(Kind.PERSISTENT_RECURSIVE).isEmpty()) {
            for (String ancestor : withAncestors(path)) {
                triggered.addAll(byPath(Kind.PERSISTENT_RECURSIVE).getOrDefault(ancestor, Set.of()));
            }
        }
        return triggered;
    }

    private void takeOneTime(Kind kind, String path, Set<Consumer<WatchEvent>> triggered) {
        Set<Consumer<WatchEvent>> watchers = byPath(kind).remove(path);
        if (watchers != null) {
            triggered.addAll(watchers);
        }
    }

    private Map<String, Set<Consumer<WatchEvent>>> byPath(Kind kind) {
        return byKind.getOrDefault(kind, Map.of());
    }

    private static List<String> withAncestors(String path) {
        List<String> paths = new ArrayList<>(List.of(path));
        String at = path;
        while (!at.equals(ZnodePath.ROOT)) {
            at = ZnodePath.parent(at);
            paths.add(at);
        }
        return paths;
    }
}
