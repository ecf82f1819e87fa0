package io.zookit.diagnostics;

import io.zookit.diagnostics.Usage.By;
import io.zookit.model.ZnodePath;
import io.zookit.model.Zxid;
import io.zookit.monitoring.metrics.ShortKey;
import io.zookit.operation.Caller;
import io.zookit.operation.RequestBody;
import io.zookit.operation.UserNames;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.tree.DataTree;
import io.zookit.tree.Znode;
import io.zookit.watch.WatchTable;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Samples completed requests to find the busiest paths, clients and users. It also tracks the largest znodes that those
 * requests access. Sampling keeps the cost to a few thousandths of one core, regardless of the request rate. Runs on
 * the state thread.
 */
final class UsageSamples {
    private static final int SAMPLES_PER_SECOND = 2_000;
    /** Every request of this size is counted. A few of them can dominate the rankings by bytes, and counting adds little to their cost. */
    private static final int COUNTED_BYTES_MIN = 64 << 10;

    private static final int TRACKED_ZNODES = 64;
    private static final int SUBTREE_DEPTH_MAX = 6;
    /** The length of the suffix of a sequential znode. */
    private static final int SEQUENCE_DIGITS = 10;

    private final UserNames users;
    private final Supplier<DataTree> tree;
    private final WatchTable<Caller> watches;
    private final AdaptiveSampler sampling;
    private final Usage usage;
    private final TopK<String> byChildren = new TopK<>(TRACKED_ZNODES);
    private final TopK<String> byData = new TopK<>(TRACKED_ZNODES);
    private final TopK<String> byWatches = new TopK<>(TRACKED_ZNODES);

    /**
     * Creates a sampler.
     *
     * @param tree supplies the committed tree, which may be replaced at run time
     * @param nowNanos the current time on the monotonic clock
     */
    UsageSamples(UserNames users, Supplier<DataTree> tree, WatchTable<Caller> watches, long nowNanos) {
        this.users = users;
        this.tree = tree;
        this.watches = watches;
        this.sampling = new AdaptiveSampler(SAMPLES_PER_SECOND, nowNanos);
        this.usage = new Usage(nowNanos);
    }

    /**
     * Offers a completed request for sampling.
     *
     * @param request the request body; {@code null} if it could not be decoded
     * @param bytes the total size of the request and its response
     */
    void answered(Caller caller, PeerFacts peer, @Nullable RequestBody request, long bytes, long nowNanos) {
        int weight = bytes >= COUNTED_BYTES_MIN ? 1 : sampling.next(nowNanos);
        if (weight == 0) {
            return;
        }
        if (usage.turns(nowNanos)) {
            refreshTopZnodes();
        }
        long weightedBytes = bytes * weight;
        String address = address(peer);
        List<String> names = users.of(caller.identities());
        usage.add(By.CLIENT, address, weight, weightedBytes);
        usage.add(
                By.SESSION,
                Zxid.text(caller.sessionId()) + " " + address + " " + ShortKey.of(names.getLast()),
                weight,
                weightedBytes);
        for (String user : names) {
            usage.add(By.USER, user, weight, weightedBytes);
        }
        String path = request == null ? null : path(request);
        if (path != null) {
            usage.add(By.PATH, withoutSequence(path), weight, weightedBytes);
            Znode node = tree.get().find(path);
            sampleZnode(path, node);
            addToSubtrees(path, node != null && node.childCount() > 0, weight, weightedBytes);
        }
    }

    /** Counts a request for the ancestors of its path, except the root. A leaf is a subtree only at the top level. */
    private void addToSubtrees(String path, boolean hasChildren, int weight, long bytes) {
        // The index of the slash that ends the current subtree, or -1 once the whole path is reached.
        int end = path.length() > 1 ? 0 : -1;
        for (int depth = 1; depth <= SUBTREE_DEPTH_MAX && end >= 0; depth++) {
            end = path.indexOf('/', end + 1);
            if (end >= 0 || hasChildren || depth == 1) {
                usage.add(By.SUBTREE, ShortKey.of(path, 0, end >= 0 ? end : path.length()), weight, bytes);
            }
        }
    }

    /** Returns the user names of a client as one text of limited length. */
    String userNames(Caller caller) {
        return ShortKey.of(String.join(", ", users.of(caller.identities())));
    }

    /** Returns the path of a request. A multi is attributed to the path of its first operation. */
    static @Nullable String path(RequestBody request) {
        List<RequestBody> operations = request.requests();
        return operations.isEmpty() ? request.path() : operations.get(0).path();
    }

    /**
     * Removes the sequence suffix. Sequential znodes are numerous and each is accessed only a few times, so they are
     * counted together.
     */
    static String withoutSequence(String path) {
        int end = path.length();
        int begin = end - SEQUENCE_DIGITS;
        if (begin <= 1) {
            return path;
        }
        for (int i = begin; i < end; i++) {
            if (path.charAt(i) < '0' || path.charAt(i) > '9') {
                return path;
            }
        }
        return path.substring(0, begin);
    }

    private void sampleZnode(String path, @Nullable Znode node) {
        if (node != null && path.equals(ShortKey.of(path))) {
            byChildren.offer(path, node.childCount());
            byData.offer(path, node.dataLength());
            byWatches.offer(path, watches.watchesAt(path));
            int slash = path.lastIndexOf('/');
            if (slash >= 0 && path.length() > 1) {
                String parent = slash == 0 ? ZnodePath.ROOT : path.substring(0, slash);
                byChildren.offer(parent, childCount(parent));
            }
        }
    }

    private long childCount(String path) {
        Znode node = tree.get().find(path);
        return node == null ? 0 : node.childCount();
    }

    private long dataLength(String path) {
        Znode node = tree.get().find(path);
        return node == null ? 0 : node.dataLength();
    }

    private void refreshTopZnodes() {
        byChildren.renew(this::childCount);
        byData.renew(this::dataLength);
        byWatches.renew(watches::watchesAt);
    }

    /** Returns the address, users and watch count of a connection. */
    ConnectionWatchCount watcher(Caller caller, PeerFacts peer) {
        return new ConnectionWatchCount(address(peer), users.of(caller.identities()), watches.watchCount(caller));
    }

    /** Returns the accumulated request and byte counts. */
    Usage usage() {
        return usage;
    }

    /** Returns the sampled znodes that currently have the most children. */
    List<Map.Entry<String, Long>> mostChildren(int count) {
        byChildren.renew(this::childCount);
        return most(byChildren.values(), count);
    }

    /** Returns the sampled znodes that currently have the most data. */
    List<Map.Entry<String, Long>> mostData(int count) {
        byData.renew(this::dataLength);
        return most(byData.values(), count);
    }

    /** Returns the sampled znodes that currently have the most watches. */
    List<Map.Entry<String, Long>> mostWatches(int count) {
        byWatches.renew(watches::watchesAt);
        return most(byWatches.values(), count);
    }

    /** Returns the entries with the largest values, largest first. */
    static List<Map.Entry<String, Long>> most(Map<String, Long> values, int count) {
        return values.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(count)
                .toList();
    }

    /** Returns the host address of a peer, which identifies the client in usage reports. */
    static String address(PeerFacts peer) {
        InetAddress address = peer.remoteAddress().getAddress();
        return address == null ? peer.remoteAddress().getHostString() : address.getHostAddress();
    }
}
