package io.zookit.backup;

import io.zookit.client.AccessList;
import io.zookit.client.Data;
import io.zookit.client.DataTogether;
import io.zookit.client.WatchEvent;
import io.zookit.model.Acl;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A small server whose clients write between any two responses, as a seed determines. It records the tree at each zxid.
 */
final class BusyServer implements BackupSource {
    static final String SECRET = "/secret";
    private static final long SESSION = 0x1_0000_0001L;

    /** A znode with its stat fields. */
    private record Node(
            String data,
            List<Acl> acl,
            long owner,
            long czxid,
            long mzxid,
            long pzxid,
            int version,
            int aversion,
            int created) {
        /** After a child was created or deleted. */
        Node withChildren(long zxid, int more) {
            return new Node(data, acl, owner, czxid, mzxid, zxid, version, aversion, created + more);
        }
    }

    private final Random random;
    private final Consumer<WatchEvent> watcher;
    private final Map<Long, Map<String, String>> history = new HashMap<>();
    private final TreeMap<String, Node> nodes = new TreeMap<>();
    private final Deque<Runnable> pendingRequests = new ArrayDeque<>();
    private final Deque<Runnable> deliveries = new ArrayDeque<>();
    private long zxid = 1;
    private int created;

    BusyServer(Random random, Consumer<WatchEvent> watcher) {
        this.random = random;
        this.watcher = watcher;
        nodes.put("/", node("", EphemeralOwner.PERSISTENT));
        for (int i = 0; i < 30; i++) {
            change();
        }
        deliveries.clear();
        remember();
    }

    /** Runs one step: a transaction, a response, or the delivery of a sent message. */
    void step(int writesInTen) {
        if (random.nextInt(10) < writesInTen) {
            transaction();
        } else if (!pendingRequests.isEmpty() && (deliveries.isEmpty() || random.nextBoolean())) {
            pendingRequests.remove().run();
        } else if (!deliveries.isEmpty()) {
            deliveries.remove().run();
        }
    }

    /** Returns the expected content of a backup at that zxid, as text by path. */
    Map<String, String> treeAt(long atZxid) {
        return history.get(atZxid);
    }

    static String text(byte[] data, List<Acl> acl, long owner) {
        return new String(data, StandardCharsets.UTF_8) + " " + acl + " " + Long.toHexString(owner);
    }

    private void transaction() {
        zxid++;
        int changes = 1 + random.nextInt(4);
        for (int i = 0; i < changes; i++) {
            change();
        }
        remember();
    }

    /** Creates a znode that the backup's user may not read, and for which it receives no event. */
    void createSecret() {
        zxid++;
        Acl one = new Acl(Permissions.READ, new Id("ip", "10.0.0.1"));
        nodes.put(SECRET, new Node("", List.of(one), EphemeralOwner.PERSISTENT, zxid, zxid, zxid, 0, 0, 0));
        nodes.computeIfPresent("/", (root, node) -> node.withChildren(zxid, 1));
        remember();
    }

    private void remember() {
        Map<String, String> tree = new TreeMap<>();
        nodes.forEach((path, node) -> {
            if (!EphemeralOwner.isSession(node.owner())) {
                tree.put(path, text(bytes(node), node.acl(), node.owner()));
            }
        });
        history.put(zxid, tree);
    }

    private void change() {
        List<String> paths = new ArrayList<>(nodes.keySet());
        paths.remove(SECRET);
        String path = paths.get(random.nextInt(paths.size()));
        Node node = nodes.get(path);
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> create(path, node);
            case 3, 4 -> delete(path);
            case 5 -> {
                // Only for znodes that are never deleted. For others, an ACL change can be missed; see Delivery.
                if (random.nextInt(150) == 0 && (path.equals("/") || path.startsWith("/kept"))) {
                    Acl one = new Acl(Permissions.READ, new Id("ip", "10.0.0." + random.nextInt(200)));
                    nodes.put(
                            path,
                            new Node(
                                    node.data(),
                                    List.of(one),
                                    node.owner(),
                                    node.czxid(),
                                    node.mzxid(),
                                    node.pzxid(),
                                    node.version(),
                                    node.aversion() + 1,
                                    node.created()));
                }
            }
            default -> {
                nodes.put(
                        path,
                        new Node(
                                "set at " + zxid,
                                node.acl(),
                                node.owner(),
                                node.czxid(),
                                zxid,
                                node.pzxid(),
                                node.version() + 1,
                                node.aversion(),
                                node.created()));
                notifyWatcher(WatchEvent.Type.DATA_CHANGED, path);
            }
        }
    }

    private void create(String parent, Node node) {
        if (EphemeralOwner.isSession(node.owner()) || nodes.size() > 60) {
            return;
        }
        // Few names, so that paths are reused.
        create(parent, node, ZnodePath.child(parent, (random.nextInt(4) == 0 ? "kept" : "n") + random.nextInt(4)));
    }

    private void create(String parent, Node node, String path) {
        if (!nodes.containsKey(path)) {
            long[] owners = {
                EphemeralOwner.PERSISTENT,
                EphemeralOwner.PERSISTENT,
                EphemeralOwner.CONTAINER,
                SESSION,
                EphemeralOwner.ofTtl(5000)
            };
            nodes.put(path, node("created " + ++created, owners[random.nextInt(owners.length)]));
            nodes.put(parent, node.withChildren(zxid, 1));
            notifyWatcher(WatchEvent.Type.CREATED, path);
        }
    }

    private void delete(String path) {
        if (!path.equals("/") && !path.startsWith("/kept") && childrenOf(path).isEmpty()) {
            nodes.remove(path);
            nodes.computeIfPresent(ZnodePath.parent(path), (parent, node) -> node.withChildren(zxid, 0));
            notifyWatcher(WatchEvent.Type.DELETED, path);
            if (random.nextInt(3) == 0) {
                String parent = ZnodePath.parent(path);
                create(parent, nodes.get(parent), path);
            }
        }
    }

    private Node node(String data, long owner) {
        return new Node(data, Acl.OPEN_UNSAFE, owner, zxid, zxid, zxid, 0, 0, 0);
    }

    private void notifyWatcher(WatchEvent.Type type, String path) {
        WatchEvent event = new WatchEvent(type, path, zxid);
        deliveries.add(() -> watcher.accept(event));
    }

    private List<String> childrenOf(String path) {
        return nodes.keySet().stream()
                .filter(each -> !each.equals("/") && ZnodePath.parent(each).equals(path))
                .map(ZnodePath::name)
                .toList();
    }

    private Stat stat(String path, Node node) {
        int children = childrenOf(path).size();
        return new Stat(
                node.czxid(),
                node.mzxid(),
                0,
                0,
                node.version(),
                2 * node.created() - children,
                node.aversion(),
                node.owner(),
                bytes(node).length,
                children,
                node.pzxid());
    }

    private static byte[] bytes(Node node) {
        return node.data().getBytes(StandardCharsets.UTF_8);
    }

    /** Executes the read in a later step, and delivers its response later still. */
    private <T> void request(String path, java.util.function.Function<Node, T> reading, Callback<T> answer) {
        pendingRequests.add(() -> {
            Node node = nodes.get(path);
            T value = node == null ? null : reading.apply(node);
            deliveries.add(() -> answer.take(value));
        });
    }

    @Override
    public void accessList(String path, Callback<AccessList> answer) {
        if (path.equals(SECRET)) {
            deliveries.add(() -> {
                throw new BackupException(path);
            });
            return;
        }
        request(path, node -> new AccessList(node.acl(), stat(path, node)), answer);
    }

    @Override
    public void children(String path, int expected, String cursor, Callback<Listing> answer) {
        // Like the client's fallback, a list may be delivered after later responses and events.
        boolean late = random.nextInt(4) == 0;
        request(
                path,
                node -> listing(path, cursor),
                late ? listing -> deliveries.add(() -> answer.take(listing)) : answer);
    }

    /** Half of the lists come in pages, by ranges of a hash. Half of the others have stats, unless a child is unreadable. */
    private Listing listing(String path, String cursor) {
        List<String> names = childrenOf(path);
        if (!cursor.isEmpty() || random.nextBoolean()) {
            int start = cursor.isEmpty() ? 0 : Integer.parseInt(cursor);
            int end = start + 1 + random.nextInt(3);
            List<String> page = names.stream()
                    .filter(name -> (name.hashCode() & 7) >= start && (name.hashCode() & 7) < end)
                    .toList();
            return new Listing(page, Map.of(), end > 7 ? "" : Integer.toString(end));
        }
        Map<String, Stat> stats = new TreeMap<>();
        if (random.nextBoolean() && !(path.equals("/") && nodes.containsKey(SECRET))) {
            for (String name : names) {
                String child = ZnodePath.child(path, name);
                stats.put(name, stat(child, nodes.get(child)));
            }
        }
        return new Listing(names, stats, "");
    }

    @Override
    public void stat(String path, Callback<Stat> answer) {
        request(path, node -> stat(path, node), answer);
    }

    @Override
    public void multiRead(List<String> paths, Callback<DataTogether> answer) {
        pendingRequests.add(() -> {
            List<DataTogether.Part> parts = new ArrayList<>();
            for (String path : paths) {
                Node node = nodes.get(path);
                parts.add(
                        node == null
                                ? new DataTogether.Part(ErrorCode.NO_NODE, null)
                                : new DataTogether.Part(ErrorCode.OK, new Data(bytes(node), stat(path, node))));
            }
            DataTogether batch = new DataTogether(zxid, parts);
            deliveries.add(() -> answer.take(batch));
        });
    }
}
