package io.zookit.simulator.keeper;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The znodes that the Keeper workload has created, with complete stats and ACLs. Changes are not validated. The stat of
 * the root is not meaningful, because other clients create znodes there.
 */
final class ModelTree {
    private final SortedMap<String, Node> nodes = new TreeMap<>();

    /** An immutable znode. The data is ASCII text. */
    record Node(String data, List<Acl> acl, Stat stat) {
        boolean allows(Id identity, int permission) {
            return acl.stream()
                    .anyMatch(entry -> (entry.permissions() & permission) != 0
                            && (entry.id().equals(Id.ANYONE) || entry.id().equals(identity)));
        }

        boolean isEphemeral() {
            return stat.ephemeralOwner() != 0;
        }
    }

    ModelTree() {
        nodes.put(ZnodePath.ROOT, new Node("", Acl.OPEN_UNSAFE, new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)));
    }

    ModelTree copy() {
        ModelTree copy = new ModelTree();
        copy.nodes.putAll(nodes);
        return copy;
    }

    @Nullable
    Node find(String path) {
        return nodes.get(path);
    }

    Node get(String path) {
        return Objects.requireNonNull(nodes.get(path), path);
    }

    /** Returns the paths below a znode. Each precedes its own descendants. */
    List<String> descendants(String path) {
        String prefix = path.equals(ZnodePath.ROOT) ? path : path + "/";
        return nodes.keySet().stream()
                .filter(each -> each.startsWith(prefix) && !each.equals(path))
                .toList();
    }

    /** Returns the paths of a znode's children, in order. */
    List<String> children(String path) {
        return descendants(path).stream()
                .filter(each -> ZnodePath.parent(each).equals(path))
                .toList();
    }

    void create(String path, String data, List<Acl> acl, long owner, long zxid, long timeMillis) {
        Stat stat = new Stat(zxid, zxid, timeMillis, timeMillis, 0, 0, 0, owner, data.length(), 0, zxid);
        nodes.put(path, new Node(data, acl, stat));
        childrenChanged(ZnodePath.parent(path), 1, zxid);
    }

    void delete(String path, long zxid) {
        nodes.remove(path);
        childrenChanged(ZnodePath.parent(path), -1, zxid);
    }

    void setData(String path, String data, long zxid, long timeMillis) {
        Node node = get(path);
        Stat old = node.stat();
        Stat stat = new Stat(
                old.czxid(),
                zxid,
                old.ctime(),
                timeMillis,
                old.version() + 1,
                old.cversion(),
                old.aversion(),
                old.ephemeralOwner(),
                data.length(),
                old.numChildren(),
                old.pzxid());
        nodes.put(path, new Node(data, node.acl(), stat));
    }

    private void childrenChanged(String path, int difference, long zxid) {
        Node node = get(path);
        Stat old = node.stat();
        Stat stat = new Stat(
                old.czxid(),
                old.mzxid(),
                old.ctime(),
                old.mtime(),
                old.version(),
                old.cversion() + 1,
                old.aversion(),
                old.ephemeralOwner(),
                old.dataLength(),
                old.numChildren() + difference,
                zxid);
        nodes.put(path, new Node(node.data(), node.acl(), stat));
    }
}
