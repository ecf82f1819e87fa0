package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.subtree.ClientZnodeSession;
import io.zookit.export.SubtreeEntry;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Escapes;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.ZnodeSession;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A subtree of an ensemble. */
final class ClusterSubtree implements Subtree {

    private final Client client;
    private final boolean ownsClient;
    /** The options for connecting to the same servers without a chroot. */
    private final ClientOptions rootOptions;

    private final String top;

    /** The stat of the entry that {@link #entries} returned last.  */
    private @Nullable Stat lastStat;

    /** The top of the last subtree that is to be deleted. */
    private @Nullable String deletedTop;

    /** A message for each znode to delete that has an ephemeral child, by its path and a slash. */
    private final NavigableMap<String, String> blocked = new TreeMap<>();

    private @Nullable Client rootClient;

    private ClusterSubtree(Client client, boolean ownsClient, ClientOptions rootOptions, String top) {
        this.client = client;
        this.ownsClient = ownsClient;
        this.rootOptions = rootOptions;

        this.top = top;
    }

    static ClusterSubtree local(Shell shell, String path) {
        return new ClusterSubtree(shell.client(), false, rootOptions(shell, shell.servers()), path);
    }

    private static ClientOptions rootOptions(Shell shell, String servers) {
        return shell.options(Shell.withoutChroot(servers)).withStateListener(state -> {});
    }

    /**
     * @param name {@code host:port/path}
     */
    static ClusterSubtree remote(Shell shell, String name) {
        int slash = name.indexOf('/');
        String path = slash < 0 ? ZnodePath.ROOT : name.substring(slash);
        String problem = ErrorMessages.problem(path);
        if (problem != null) {
            throw CommandException.failed(problem);
        }
        try {
            ClientOptions options = rootOptions(shell, name);
            return new ClusterSubtree(Client.connect(options), true, options, path);
        } catch (IllegalArgumentException noServers) {
            throw CommandException.failed(String.valueOf(noServers.getMessage()));
        }
    }

    String top() {
        return top;
    }

    Client client() {
        return client;
    }

    /**
     * Returns a client without a chroot. If the main client has a chroot, this opens a second client, which does not
     * have the credentials added with {@code addauth}.
     */
    Client rootClient() {
        if (client.chroot().isEmpty()) {
            return client;
        }
        if (rootClient == null) {
            rootClient = Client.connect(rootOptions);
        }
        return rootClient;
    }

    /** Prepends the chroot to a path. */
    String absolute(String path) {
        return session().absolute(path);
    }

    @Override
    public Iterator<SubtreeEntry> entries() {
        try {
            return new Entries(SubtreeWalk.over(client, top, SubtreeWalk.Content.DATA_AND_ACL));
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE) {
                return Collections.emptyIterator();
            }
            throw failure;
        }
    }

    @Override
    public String origin(String relativePath) {
        return ZnodePath.resolve(top, relativePath);
    }

    ZnodeSession session() {
        return new ClientZnodeSession(client, this::rootClient);
    }

    /** Returns the stat of the entry that {@link #entries} returned last. */
    Stat lastStat() {
        return Objects.requireNonNull(lastStat);
    }

    /** Marks the entry that {@link #entries} returned last as one to delete, so that the rest of the pass finds its ephemeral children. */
    void planDeletion(String path) {
        if (deletedTop == null || !ZnodePath.isWithin(path, deletedTop)) {
            deletedTop = path;
        }
    }

    /** Returns whether a znode to delete has an ephemeral descendant. */
    boolean isDeletionBlocked(String path) {
        String next = blocked.ceilingKey(path + "/");
        return next != null && next.startsWith(path + "/");
    }

    /** Returns a message for each znode to delete that has an ephemeral child. */
    Collection<String> blockedDeletions() {
        return blocked.values();
    }

    private void skipEphemeral(String path, long session) {
        if (deletedTop != null && ZnodePath.isWithin(path, deletedTop)) {
            String parent = ZnodePath.parent(path);
            blocked.computeIfAbsent(
                    parent + "/",
                    _ -> Escapes.unprintable("Cannot delete " + parent + " while it has the ephemeral child " + path
                            + ", of session 0x" + Long.toHexString(session) + "."));
        }
    }

    /** Returns an entry of another subtree at its path in this one. */
    SavedZnode placed(SubtreeEntry entry) {
        return SavedZnode.persistent(
                ZnodePath.resolve(top, entry.relativePath()), entry.data(), entry.acl(), entry.counter());
    }

    /** Waits for a stat, and returns {@code null} if the znode does not exist. */
    static @Nullable Stat awaitStat(CompletableFuture<Stat> request) {
        try {
            return Client.await(request);
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE) {
                return null;
            }
            throw failure;
        }
    }

    @Override
    public void close() {
        if (rootClient != null) {
            rootClient.close();
        }
        if (ownsClient) {
            client.close();
        }
    }

    /** Skips ephemeral znodes and the server's own subtree. */
    private final class Entries implements Iterator<SubtreeEntry> {
        private final SubtreeWalk walk;
        private @Nullable Stat nextStat;
        private @Nullable SubtreeEntry next;

        Entries(SubtreeWalk walk) {
            this.walk = walk;
        }

        @Override
        public boolean hasNext() {
            while (next == null && walk.hasNext()) {
                SubtreeWalk.Node node = walk.next().readable();
                boolean isSystemZnode = top.equals(ZnodePath.ROOT)
                        && (node.path().equals(ZnodePath.ZOOKEEPER)
                                || node.path().startsWith(ZnodePath.ZOOKEEPER + "/"));
                if (node.stat() != null && EphemeralOwner.isSession(node.stat().ephemeralOwner())) {
                    skipEphemeral(node.path(), node.stat().ephemeralOwner());
                } else if (!isSystemZnode && node.stat() != null) {
                    nextStat = node.stat();
                    next = new SubtreeEntry(
                            ZnodePath.relativize(top, node.path()),
                            node.data(),
                            node.acl(),
                            SequenceNumbers.counter(node.stat()));
                }
            }
            return next != null;
        }

        @Override
        public SubtreeEntry next() {
            if (!hasNext() || next == null) {
                throw new NoSuchElementException();
            }
            SubtreeEntry entry = next;
            lastStat = nextStat;
            next = null;
            return entry;
        }
    }
}
