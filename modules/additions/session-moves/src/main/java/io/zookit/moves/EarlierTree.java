package io.zookit.moves;

import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.tree.DataTree;
import io.zookit.tree.RecentVersions;
import io.zookit.tree.RecentVersions.Version;
import io.zookit.tree.TreeReader;
import io.zookit.tree.Znode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of a tree before a transaction that its {@link RecentVersions} cover. It serves one read, and is valid until the next transaction. Not
 * thread-safe.
 */
final class EarlierTree implements TreeReader {
    private final DataTree tree;
    private final long laterZxid;
    /** Whether {@link #find} has been called before. Later calls use the index. */
    private boolean searched;

    /** The earlier state of each znode that has changed since, by parent and name. */
    private @Nullable Map<String, Map<String, Version>> index;

    EarlierTree(DataTree tree, long laterZxid) {
        this.tree = tree;
        this.laterZxid = laterZxid;
    }

    @Override
    public @Nullable Znode find(String path) {
        // Most reads look up one znode, for which a search is faster than building the index.
        Version version = searched
                ? changedIn(parent(path)).get(ZnodePath.name(path))
                : tree.recentVersions().before(laterZxid, path);
        searched = true;
        return version == null ? tree.find(path) : version.toZnode(() -> childNames(path));
    }

    /** Edits the current list in place, because that list holds no object for each name. */
    private List<String> childNames(String path) {
        Znode node = tree.find(path);
        List<String> names = node == null ? new ArrayList<>() : node.childNames();
        Map<String, Version> changed = changedIn(asParent(path));
        for (int i = names.size() - 1; i >= 0; i--) {
            if (changed.containsKey(names.get(i))) {
                // Remove the name by moving the last one into its slot.
                names.set(i, names.getLast());
                names.removeLast();
            }
        }
        changed.forEach((name, version) -> {
            // The root has an empty name.
            if (version.stat() != null && !name.isEmpty()) {
                names.add(name);
            }
        });
        return names;
    }

    @Override
    public int descendantCount(String path) {
        if (find(path) == null) {
            return -1;
        }
        String prefix = asParent(path);
        int count = Math.max(0, tree.descendantCount(path));
        for (Version version : changed()) {
            if (version.path().startsWith(prefix)) {
                // Add a znode that existed then, and subtract one that exists now.
                count += (version.stat() == null ? 0 : 1) - (tree.find(version.path()) == null ? 0 : 1);
            }
        }
        return count;
    }

    @Override
    public Collection<String> ephemerals(long sessionId) {
        List<String> paths = new ArrayList<>(tree.ephemerals(sessionId));
        paths.removeIf(path -> changedIn(parent(path)).containsKey(ZnodePath.name(path)));
        for (Version version : changed()) {
            Stat stat = version.stat();
            if (stat != null && stat.ephemeralOwner() == sessionId) {
                paths.add(version.path());
            }
        }
        return paths;
    }

    private List<Version> changed() {
        return index().values().stream().flatMap(each -> each.values().stream()).toList();
    }

    private Map<String, Version> changedIn(String parent) {
        return index().getOrDefault(parent, Map.of());
    }

    private Map<String, Map<String, Version>> index() {
        if (index == null) {
            index = new HashMap<>();
            for (Iterator<Version> newest = tree.recentVersions().newestFirst(); newest.hasNext(); ) {
                Version version = newest.next();
                if (version.zxid() < laterZxid) {
                    break;
                }
                index.computeIfAbsent(parent(version.path()), _ -> new HashMap<>())
                        .put(ZnodePath.name(version.path()), version);
            }
        }
        return index;
    }

    /** Includes the last slash, so that the parent and the name identify any path that a client sends. */
    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    private static String asParent(String path) {
        return path.equals(ZnodePath.ROOT) ? path : path + '/';
    }
}
