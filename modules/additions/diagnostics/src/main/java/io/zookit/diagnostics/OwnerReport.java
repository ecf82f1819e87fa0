package io.zookit.diagnostics;

import io.zookit.diagnostics.Contenders.Contender;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.monitoring.metrics.ShortKey;
import io.zookit.pipeline.operator.MemberQueries;
import io.zookit.tree.DataTree;
import io.zookit.tree.Znode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the sessions behind an ephemeral znode, or behind the children of a lock or an election. Used on the state thread. */
final class OwnerReport {
    private static final int CHILDREN_MAX = 50_000;
    private static final int ROWS_MAX = 400;

    private OwnerReport() {}

    static Map<String, ?> of(DataTree tree, String path, long wallMillis) {
        Znode node = ZnodePath.problem(path) == null ? tree.find(path) : null;
        if (node == null) {
            return MemberQueries.failure("the znode does not exist");
        }
        // The inner lock of a semaphore only orders its waiters.
        String name = ZnodePath.name(path);
        String recipeRoot = (name.equals("locks") || name.equals("leases")) && isSemaphore(tree, ZnodePath.parent(path))
                ? ZnodePath.parent(path)
                : path;
        String leases = ZnodePath.child(recipeRoot, "leases");
        String locks = ZnodePath.child(recipeRoot, "locks");
        if (Stream.of(path, leases, locks)
                .map(tree::find)
                .anyMatch(each -> each != null && each.childCount() > CHILDREN_MAX)) {
            return MemberQueries.failure("the znode has more than " + CHILDREN_MAX + " children; specify one of them");
        }

        List<Contender> contenders;
        if (node.isEphemeral()) {
            contenders = List.of(new Contender(node(path, node), Contenders.Role.OWNER));
        } else if (isSemaphore(tree, recipeRoot)) {
            contenders = Contenders.ofSemaphore(
                    children(tree, leases),
                    lastChildZxid(tree, leases),
                    children(tree, locks),
                    lastChildZxid(tree, locks),
                    wallMillis);
        } else {
            contenders = Contenders.ofLock(children(tree, path));
        }
        return Map.of(
                "total",
                contenders.size(),
                "contenders",
                contenders.stream()
                        .limit(ROWS_MAX)
                        .map(each -> row(each, wallMillis))
                        .toList());
    }

    private static List<Contenders.Node> children(DataTree tree, String path) {
        Znode parent = tree.find(path);
        List<Contenders.Node> nodes = new ArrayList<>();
        for (String name : parent == null ? List.<String>of() : parent.childNames()) {
            String childPath = ZnodePath.child(path, name);
            Znode child = tree.find(childPath);
            if (child != null && child.isEphemeral()) {
                nodes.add(node(childPath, child));
            }
        }
        return nodes;
    }

    private static boolean isSemaphore(DataTree tree, String path) {
        Znode leases = tree.find(ZnodePath.child(path, "leases"));
        return leases != null
                && (leases.childCount() > CHILDREN_MAX
                        || leases.childNames().stream().anyMatch(name -> name.contains("lease-")));
    }

    private static long lastChildZxid(DataTree tree, String path) {
        Znode parent = tree.find(path);
        return parent == null ? 0 : parent.stat().pzxid();
    }

    private static Contenders.Node node(String path, Znode znode) {
        Stat stat = znode.stat();
        return new Contenders.Node(path, znode.ephemeralOwner(), stat.ctime(), stat.czxid());
    }

    private static Map<String, Object> row(Contender contender, long wallMillis) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("role", contender.role().name().toLowerCase(Locale.ROOT));
        row.put("znode", ShortKey.of(contender.node().path()));
        row.put("znode_age_millis", Math.max(0, wallMillis - contender.node().createdMillis()));
        row.put("session", Zxid.text(contender.node().sessionId()));
        return row;
    }
}
