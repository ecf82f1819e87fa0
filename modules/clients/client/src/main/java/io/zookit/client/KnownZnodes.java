package io.zookit.client;

import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The znodes that a {@link ChangeStream} has reported as existing, with enough state to detect later changes to them.
 */
final class KnownZnodes {
    /**
     * The last reported state of a znode.
     *
     * @param czxid the zxid of its creation, or {@link WatchEvent#NO_ZXID} if that was not reported
     * @param mzxid the zxid that last set its data
     */
    record Zxids(long czxid, long mzxid) {}

    private final Map<String, Zxids> byPath = new HashMap<>();
    /** Child names by parent path. Includes unknown znodes that are ancestors of known ones. */
    private final Map<String, Set<String>> children = new HashMap<>();

    @Nullable
    Zxids find(String path) {
        return byPath.get(path);
    }

    /** Adds or updates a znode. */
    void put(String path, long czxid, long mzxid) {
        if (byPath.put(path, new Zxids(czxid, mzxid)) == null) {
            boolean isNew = true;
            for (String at = path; isNew && !at.equals(ZnodePath.ROOT); at = ZnodePath.parent(at)) {
                isNew = children.computeIfAbsent(ZnodePath.parent(at), parent -> new HashSet<>())
                        .add(ZnodePath.name(at));
            }
        }
    }

    /** The paths of the children that are known, or have known znodes below them. */
    List<String> children(String path) {
        return children.getOrDefault(path, Set.of()).stream()
                .sorted()
                .map(name -> ZnodePath.child(path, name))
                .toList();
    }

    /**
     * Removes a znode and its descendants.
     *
     * @return their paths, children before their parents
     */
    List<String> remove(String path) {
        List<String> parentsFirst = new ArrayList<>(List.of(path));
        for (int i = 0; i < parentsFirst.size(); i++) {
            parentsFirst.addAll(children(parentsFirst.get(i)));
        }
        List<String> removed = new ArrayList<>(parentsFirst.size());
        for (int i = parentsFirst.size() - 1; i >= 0; i--) {
            children.remove(parentsFirst.get(i));
            if (byPath.remove(parentsFirst.get(i)) != null) {
                removed.add(parentsFirst.get(i));
            }
        }
        unlink(path);
        return removed;
    }

    private void unlink(String path) {
        String at = path;
        while (!at.equals(ZnodePath.ROOT) && !byPath.containsKey(at) && !children.containsKey(at)) {
            String parent = ZnodePath.parent(at);
            Set<String> names = children.get(parent);
            if (names == null || !names.remove(ZnodePath.name(at)) || !names.isEmpty()) {
                return;
            }
            children.remove(parent);
            at = parent;
        }
    }
}
