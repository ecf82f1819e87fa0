package io.zookit.backup;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the znodes that exist in the running ensemble but not in the earlier state that is being restored. Ephemeral
 * znodes and {@code /zookeeper} are ignored.
 */
final class ExtraZnodeFinder {
    private static final int STATS_MAX = 1_000;

    private record Found(String path, int version) {}

    private final RestoreTarget target;
    private final long startZxid;
    private final Set<String> wanted;

    /** Parents precede their children. */
    private final List<Found> found = new ArrayList<>();

    private final Set<String> undeletable = new HashSet<>();
    private final ZnodeTally concurrent = new ZnodeTally();

    /** @param startZxid znodes that were written after this zxid must not be deleted */
    ExtraZnodeFinder(RestoreTarget target, Set<String> wanted, long startZxid) {
        this.startZxid = startZxid;
        this.target = target;
        this.wanted = wanted;
    }

    /** Records the descendants of a znode that are not part of the earlier state. */
    void findBelow(String top) {
        Deque<String> parents = new ArrayDeque<>(List.of(top));
        while (!parents.isEmpty()) {
            List<String> children = newerChildren(parents.remove());
            for (int start = 0; start < children.size(); start += STATS_MAX) {
                List<String> paths = children.subList(start, Math.min(children.size(), start + STATS_MAX));
                List<@Nullable Stat> stats = target.stats(paths);
                for (int i = 0; i < paths.size(); i++) {
                    add(paths.get(i), stats.get(i), parents);
                }
            }
        }
    }

    private void add(String path, @Nullable Stat stat, Deque<String> parents) {
        if (stat == null) {
            return;
        }
        if (EphemeralOwner.isSession(stat.ephemeralOwner())) {
            keepWithAncestors(path);
            return;
        }
        if (stat.mzxid() > startZxid) {
            keepWithAncestors(path);
            concurrent.add(path);
        }
        found.add(new Found(path, stat.version()));
        if (stat.numChildren() > 0) {
            parents.add(path);
        }
    }

    private void keepWithAncestors(String path) {
        String kept = path;
        while (undeletable.add(kept)) {
            kept = ZnodePath.parent(kept);
        }
    }

    /** Returns a message about the znodes that other clients have written during the restore. */
    List<String> conflicts() {
        return concurrent.messages("were written by other clients during the restore", "They were not deleted.");
    }

    private List<String> newerChildren(String parent) {
        try {
            return Client.await(target.client().children(parent, null)).names().stream()
                    .map(name -> ZnodePath.child(parent, name))
                    .filter(path ->
                            !wanted.contains(path) && !target.absolute(path).equals(ZnodePath.ZOOKEEPER))
                    .toList();
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE) {
                return List.of();
            }
            throw failure;
        }
    }

    /**
     * Visits the paths found, children before their parents. The visitor's second argument is true if the znode can be
     * deleted, which requires that it has no ephemeral or newly written descendant.
     */
    void forEachChildFirst(BiConsumer<Change.Delete, Boolean> visitor) {
        for (int i = found.size() - 1; i >= 0; i--) {
            Found each = found.get(i);
            visitor.accept(new Change.Delete(each.path(), each.version()), !undeletable.contains(each.path()));
        }
    }
}
