package io.zookit.tree;

import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the quota that covers a znode, and maintains each quota's usage in its {@code zookeeper_stats} znode.
 *
 * <p>A usage update is not a transaction. Every server updates the usage as a side effect of other transactions,
 * without changing the version or timestamps, and the tree digest excludes the stats znode. A quota exists as long as
 * its {@code zookeeper_limits} znode does. A znode counts toward the deepest quota on its path.
 */
final class Quotas {
    private static final String PREFIX = ZnodePath.QUOTA + "/";
    private static final String LIMITS = "/" + QuotaValues.LIMITS;
    private static final String STATS = "/" + QuotaValues.USED;

    private final ZnodeStore znodes;

    /**
     * The znodes below {@link #PREFIX} that have a limits znode. The path of each, without the prefix, is the path that
     * its quota applies to.
     */
    private final Set<Znode> quotaZnodes = Collections.newSetFromMap(new IdentityHashMap<>());

    Quotas(ZnodeStore znodes) {
        this.znodes = znodes;
    }

    /** The path that a quota applies to, and the paths of its limits and stats znodes. */
    record Quota(String path, String limitsPath, String statsPath) {
        static Quota of(String path) {
            return new Quota(path, ZnodePath.QUOTA + path + LIMITS, ZnodePath.QUOTA + path + STATS);
        }
    }

    /** Returns whether there are no quotas. Callers check this first, as a fast path. */
    boolean isEmpty() {
        return quotaZnodes.isEmpty();
    }

    /** Returns the quota that covers a path, or {@code null} if there is none. Takes time linear in the path. */
    @Nullable
    Quota covering(String path) {
        Znode quotaZnode = path.startsWith("/") ? znodes.findFromRoot(ZnodePath.QUOTA, ZnodePath.QUOTA.length()) : null;
        int quotaPathLength = 0;
        int end = 0;
        while (quotaZnode != null && end < path.length()) {
            int start = end + 1;
            int slash = path.indexOf('/', start);
            end = slash < 0 ? path.length() : slash;
            quotaZnode = znodes.child(quotaZnode, path, start, end);
            if (quotaZnode != null && quotaZnodes.contains(quotaZnode)) {
                quotaPathLength = end;
            }
        }
        return quotaPathLength == 0 ? null : Quota.of(path.substring(0, quotaPathLength));
    }

    /** Handles a created znode. A limits znode defines a quota, and a stats znode is filled with the current usage. */
    void created(String path) {
        if (!path.startsWith(PREFIX)) {
            return;
        }
        String limitsTarget = targetPath(path, LIMITS);
        String statsTarget = targetPath(path, STATS);
        if (!limitsTarget.isEmpty()) {
            quotaZnodes.add(parentOfLimits(path));
        } else if (!statsTarget.isEmpty()) {
            recomputeUsage(Quota.of(statsTarget));
        }
    }

    /** Handles a deleted znode. Deleting a limits znode removes its quota. */
    void removed(String path) {
        if (path.startsWith(PREFIX) && path.endsWith(LIMITS)) {
            quotaZnodes.remove(parentOfLimits(path));
        }
    }

    /** Returns the parent of a limits znode. */
    private Znode parentOfLimits(String limitsPath) {
        return Objects.requireNonNull(
                znodes.findFromRoot(limitsPath, limitsPath.length() - LIMITS.length()), "parent of a limits znode");
    }

    /** Returns whether a path is a stats znode, whose data this class maintains. */
    static boolean isCounted(String path) {
        return path.startsWith(PREFIX) && path.endsWith(STATS);
    }

    /**
     * Given the path of a limits or stats znode below {@link #PREFIX}, returns the path that its quota applies to.
     * Returns an empty string if the path does not end with the given name, or if it refers to the root, which cannot
     * have a quota.
     */
    private static String targetPath(String path, String name) {
        return path.endsWith(name) ? path.substring(ZnodePath.QUOTA.length(), path.length() - name.length()) : "";
    }

    /** Finds all quotas and recomputes their usage, after the tree has been loaded. */
    void loaded() {
        Znode quotas = znodes.find(ZnodePath.QUOTA, ZnodePath.QUOTA.length());
        if (quotas == null) {
            return;
        }
        ZnodeStore.forEachBelow(quotas, ZnodePath.QUOTA, (node, path) -> {
            String limitsTarget = targetPath(path, LIMITS);
            if (!limitsTarget.isEmpty()) {
                quotaZnodes.add(parentOfLimits(path));
                recomputeUsage(Quota.of(limitsTarget));
            }
        });
    }

    /** Passes each quota's top-level namespace, limits and usage to a visitor. Takes time linear in the quota subtree. */
    void forEach(Visitor visitor) {
        Znode top = quotaZnodes.isEmpty() ? null : znodes.find(ZnodePath.QUOTA, ZnodePath.QUOTA.length());
        ChildTable namespaces = top == null ? null : top.children();
        if (namespaces != null) {
            namespaces.forEach(namespace -> visitBelow(namespace, visitor));
        }
    }

    /** Receives the numbers of one quota. */
    interface Visitor {
        void visit(String namespace, QuotaValues limits, QuotaValues used);
    }

    private void visitBelow(Znode namespace, Visitor visitor) {
        String name = namespace.name();
        Deque<Znode> stack = new ArrayDeque<>();
        stack.addLast(namespace);
        while (!stack.isEmpty()) {
            Znode node = stack.removeLast();
            if (quotaZnodes.contains(node)) {
                visitor.visit(name, valuesOf(node, QuotaValues.LIMITS), valuesOf(node, QuotaValues.USED));
            }
            ChildTable children = node.children();
            if (children != null) {
                children.forEach(stack::addLast);
            }
        }
    }

    private QuotaValues valuesOf(Znode quotaZnode, String name) {
        Znode node = znodes.child(quotaZnode, name, 0, name.length());
        return node == null ? QuotaValues.of(QuotaValues.NONE, QuotaValues.NONE) : QuotaValues.of(node);
    }

    /** Adds to the usage of the quota that covers a path. The amounts may be negative. */
    void changed(String path, long countAdded, long bytesAdded) {
        Quota quota = covering(path);
        if (quota != null) {
            String statsPath = quota.statsPath();
            Znode stats = znodes.find(statsPath, statsPath.length());
            if (stats != null) {
                store(stats, statsPath, QuotaValues.of(stats).plus(countAdded, bytesAdded));
            }
        }
    }

    private void recomputeUsage(Quota quota) {
        Znode stats = znodes.find(quota.statsPath(), quota.statsPath().length());
        if (stats == null) {
            return;
        }
        Znode top = znodes.find(quota.path(), quota.path().length());
        QuotaValues used =
                top == null ? QuotaValues.of(0, 0) : QuotaValues.of(top.subtreeCount(), top.subtreeDataBytes());
        store(stats, quota.statsPath(), used);
    }

    private void store(Znode stats, String statsPath, QuotaValues values) {
        znodes.rewriteData(stats, statsPath, values.text().getBytes(StandardCharsets.UTF_8));
    }
}
