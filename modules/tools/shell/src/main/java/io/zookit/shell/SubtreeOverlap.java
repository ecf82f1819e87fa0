package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether the source and target subtrees of a copy overlap on the same ensemble. Server addresses cannot
 * identify an ensemble, because each member may have several names, ports and proxies. This class therefore compares a
 * znode's stat over both connections. If that is inconclusive, it creates a temporary znode at the target and looks for
 * it at the source.
 */
final class SubtreeOverlap {
    private SubtreeOverlap() {}

    /**
     * @param mayWrite false in a dry run, which finds an overlap only within one connection
     * @throws CommandException if one subtree contains the other, or if that cannot be ruled out
     */
    static void refuse(ClusterSubtree source, ClusterSubtree target, boolean mayWrite) {
        String from = source.absolute(source.top());
        String to = target.absolute(target.top());
        if (!ZnodePath.isWithin(from, to) && !ZnodePath.isWithin(to, from)) {
            return;
        }
        if (source.client() == target.client()
                || (mayWrite
                        && !differ(source.rootClient(), target.rootClient(), from)
                        && seesWritesOf(source, target))) {
            throw CommandException.failed(
                    "The source " + from + " and the target " + to + " overlap on the same ensemble.");
        }
    }

    /**
     * Returns whether a znode's stat differs between the two connections, which proves without a write that the
     * ensembles are different. False is inconclusive, because ensembles started from copies of one data directory have
     * equal stats.
     */
    private static boolean differ(Client source, Client target, String path) {
        try {
            List<Long> before = identity(source, path);
            List<Long> atTarget = identity(target, path);
            return !before.equals(atTarget) && before.equals(identity(source, path));
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_AUTH) {
                return false;
            }
            throw failure;
        }
    }

    private static List<Long> identity(Client client, String path) {
        Client.await(client.sync(ZnodePath.ROOT));
        Stat stat = stat(client, path);
        if (stat == null) {
            return List.of();
        }
        // Built-in znodes have no creation zxid or time, so compare their pzxid instead.
        return stat.czxid() == 0 ? List.of(stat.pzxid()) : List.of(stat.czxid(), stat.ctime());
    }

    /** Creates a short-lived ephemeral znode at the target and looks for it at the source. */
    private static boolean seesWritesOf(ClusterSubtree source, ClusterSubtree target) {
        Client writer = target.client();
        String parent = nearestExisting(writer, target.top());
        boolean belowChroot = parent != null;
        if (parent == null) {
            writer = target.rootClient();
            parent = nearestExisting(writer, target.absolute(ZnodePath.ROOT));
        }
        String probe = ZnodePath.child(parent == null ? ZnodePath.ROOT : parent, "zookit-probe-" + UUID.randomUUID());
        try {
            Client.await(writer.create(probe, null, CreateMode.EPHEMERAL, Acl.OPEN_UNSAFE, 0));
        } catch (ClientException failure) {
            throw CommandException.failed("Cannot rule out that source and target overlap on the same ensemble,"
                    + " because creating a temporary znode at the target failed: " + failure.getMessage());
        }
        try {
            Client.await(source.rootClient().sync(ZnodePath.ROOT));
            return stat(source.rootClient(), belowChroot ? target.absolute(probe) : probe) != null;
        } finally {
            Client.await(writer.delete(probe, Client.ANY_VERSION));
        }
    }

    private static @Nullable String nearestExisting(Client client, String start) {
        String path = start;
        while (stat(client, path) == null) {
            if (path.equals(ZnodePath.ROOT)) {
                return null;
            }
            path = ZnodePath.parent(path);
        }
        return path;
    }

    private static @Nullable Stat stat(Client client, String path) {
        return ClusterSubtree.awaitStat(client.stat(path, null));
    }
}
