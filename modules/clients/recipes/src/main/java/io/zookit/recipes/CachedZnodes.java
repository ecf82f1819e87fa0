package io.zookit.recipes;

import io.zookit.client.Data;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The contents of a {@link SubtreeCache}. Every znode but the root has a cached parent. One thread writes, and any thread reads. */
final class CachedZnodes {
    private final String root;
    private final Consumer<SubtreeCache.Update> listener;
    private final Map<String, Data> byPath = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> childrenByParent = new ConcurrentHashMap<>();

    CachedZnodes(String root, Consumer<SubtreeCache.Update> listener) {
        this.root = root;
        this.listener = listener;
    }

    /** Returns whether two reads show the same write. The bytes are compared too, because a rebuilt ensemble reuses zxids. */
    static boolean isSameWrite(Data one, Data other) {
        return one.stat().mzxid() == other.stat().mzxid() && Arrays.equals(one.bytes(), other.bytes());
    }

    @Nullable
    Data find(String path) {
        return byPath.get(path);
    }

    /** Returns the paths of a znode's children. */
    Set<String> children(String path) {
        return childrenByParent.getOrDefault(path, Set.of());
    }

    Map<String, Data> view() {
        return Collections.unmodifiableMap(byPath);
    }

    /** Returns whether a znode of the subtree is the root, or has a cached parent. */
    boolean accepts(String path) {
        return path.equals(root) || byPath.containsKey(ZnodePath.parent(path));
    }

    /** Stores a znode that the cache {@link #accepts}, and returns whether it is new or replaces a deleted one. */
    boolean put(String path, Data data) {
        Data before = byPath.get(path);
        if (before != null && before.stat().czxid() != data.stat().czxid()) {
            remove(path);
            before = null;
        }
        byPath.put(path, data);
        if (before == null && !path.equals(root)) {
            childrenByParent
                    .computeIfAbsent(ZnodePath.parent(path), parent -> ConcurrentHashMap.newKeySet())
                    .add(path);
        }
        if (before == null || !isSameWrite(before, data)) {
            listener.accept(new SubtreeCache.Update(path, before, data));
        }
        return before == null;
    }

    /** Removes a znode and its descendants, if it is cached. */
    void remove(String path) {
        if (!byPath.containsKey(path)) {
            return;
        }
        if (!path.equals(root)) {
            children(ZnodePath.parent(path)).remove(path);
        }
        List<String> parentsFirst = new ArrayList<>(List.of(path));
        for (int i = 0; i < parentsFirst.size(); i++) {
            parentsFirst.addAll(children(parentsFirst.get(i)));
        }
        for (String removed : parentsFirst.reversed()) {
            childrenByParent.remove(removed);
            listener.accept(new SubtreeCache.Update(removed, byPath.remove(removed), null));
        }
    }
}
