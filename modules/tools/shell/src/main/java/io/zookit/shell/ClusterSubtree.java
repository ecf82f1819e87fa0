package io.zookit.shell;

import io.zookit.client.Change;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** A readable and writable subtree of an ensemble. Writes are pipelined. */
final class ClusterSubtree implements Subtree {
    private static final int PENDING_MAX = 100;
    private static final int PENDING_BYTES_MAX = 8 * 1024 * 1024;
    private static final String QUOTA_USAGE = "/zookeeper_stats";

    private record Pending(CompletableFuture<?> response, int bytes) {}

    private final Client client;
    private final boolean own;
    /** The options for connecting to the same servers without a chroot. */
    private final ClientOptions rootOptions;
    /** The client's chroot; empty if it has none. */
    private final String chroot;

    private final String top;
    private final Deque<Pending> pending = new ArrayDeque<>();
    private long pendingBytes;

    /** The stat of the entry that {@link #entries} returned last. Writes are conditional on its versions. */
    private @Nullable Stat compared;

    /** The znodes to delete, parents first, and their data versions. */
    private final PathStack surplus = new PathStack();

    private final Deque<Integer> surplusVersions = new ArrayDeque<>();

    private @Nullable Client rootClient;

    private ClusterSubtree(Client client, boolean own, ClientOptions rootOptions, String chroot, String top) {
        this.client = client;
        this.own = own;
        this.rootOptions = rootOptions;
        this.chroot = chroot;
        this.top = top;
    }

    static ClusterSubtree local(Shell shell, String path) {
        String servers = shell.servers();
        int slash = servers.indexOf('/');
        String chroot = slash < 0 ? "" : servers.substring(slash).strip();
        return new ClusterSubtree(
                shell.client(), false, rootOptions(shell, servers), chroot.equals(ZnodePath.ROOT) ? "" : chroot, path);
    }

    private static ClientOptions rootOptions(Shell shell, String servers) {
        int slash = servers.indexOf('/');
        return shell.options()
                .withServers(slash < 0 ? servers : servers.substring(0, slash))
                .withStateListener(state -> {});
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
            return new ClusterSubtree(Client.connect(options), true, options, "", path);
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
        if (chroot.isEmpty()) {
            return client;
        }
        if (rootClient == null) {
            rootClient = Client.connect(rootOptions);
        }
        return rootClient;
    }

    /** Prepends the chroot to a path. */
    String absolute(String path) {
        return chroot.isEmpty() || !path.equals(ZnodePath.ROOT) ? chroot + path : chroot;
    }

    @Override
    public Iterator<Entry> entries() {
        try {
            return new Entries(SubtreeWalk.over(client, top, SubtreeWalk.Content.DATA_AND_ACL));
        } catch (ClientException failure) {
            if (failure.code() == ErrorCode.NO_NODE) {
                return Collections.emptyIterator();
            }
            throw failure;
        }
    }

    void create(Entry entry, boolean withAcl) {
        List<Acl> acl = withAcl ? entry.acl() : Acl.OPEN_UNSAFE;
        if (acl.stream()
                .anyMatch(each ->
                        each.id().scheme().equals("digest") && each.id().id().endsWith(":x"))) {
            throw CommandException.failed("The server hides passwords in the ACL of " + entry.relativePath()
                    + ": use addauth with a user who has the permission ADMIN, or --no-acl.");
        }
        send(entry, client.create(path(entry.relativePath()), entry.data(), CreateMode.PERSISTENT, acl, 0));
    }

    /** Overwrites the znode that {@link #entries} returned last, unless another client has changed it since. */
    void change(Entry entry, boolean withAcl) {
        Stat stat = Objects.requireNonNull(compared);
        String path = path(entry.relativePath());
        if (path.endsWith(QUOTA_USAGE) && absolute(path).startsWith(ZnodePath.QUOTA + "/")) {
            // The source's quota usage does not apply to the target. Re-create the usage znode, which makes the servers
            // recount the usage.
            List<Acl> acl = withAcl
                    ? entry.acl()
                    : Client.await(client.accessList(path)).entries();
            Change created = new Change.Create(path, entry.data(), CreateMode.PERSISTENT, acl, 0);
            send(entry, client.multi(List.of(new Change.Delete(path), created)));
            return;
        }
        send(entry, client.set(path, entry.data(), stat.version()));
        if (withAcl) {
            send(entry, client.setAccessList(path, entry.acl(), stat.aversion()));
        }
    }

    /** Marks the znode that {@link #entries} returned last for deletion. */
    void addSurplus(Entry entry) {
        surplus.push(entry.relativePath());
        surplusVersions.push(Objects.requireNonNull(compared).version());
    }

    int surplusCount() {
        return surplus.size();
    }

    /** Deletes the marked znodes, children first. Fails if another client has changed one since it was read. */
    void deleteSurplus() {
        while (!surplus.isEmpty()) {
            String relativePath = surplus.pop();
            send(
                    new Entry(relativePath, null, List.of()),
                    client.delete(path(relativePath), surplusVersions.pop())
                            .exceptionally(ClusterSubtree::ignoreMissing));
        }
        finish();
    }

    private static String ignoreMissing(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof ClientException refused && refused.code() == ErrorCode.NO_NODE) {
            return refused.path();
        }
        throw new CompletionException(cause);
    }

    String path(String relativePath) {
        if (relativePath.isEmpty()) {
            return top;
        }
        return top.equals(ZnodePath.ROOT) ? relativePath : top + relativePath;
    }

    private void send(Entry entry, CompletableFuture<?> response) {
        byte[] data = entry.data();
        int bytes = top.length() + entry.relativePath().length() + (data == null ? 0 : data.length);
        pending.add(new Pending(response, bytes));
        pendingBytes += bytes;
        while (pending.size() > PENDING_MAX || pendingBytes > PENDING_BYTES_MAX) {
            awaitOldest();
        }
    }

    private void awaitOldest() {
        Pending oldest = pending.remove();
        pendingBytes -= oldest.bytes();
        Client.await(oldest.response());
    }

    /** Waits for all pending writes. */
    void finish() {
        while (!pending.isEmpty()) {
            awaitOldest();
        }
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
        if (own) {
            client.close();
        }
    }

    /** Skips ephemeral znodes and the server's own subtree. */
    private final class Entries implements Iterator<Entry> {
        private final SubtreeWalk walk;
        private @Nullable Stat nextStat;
        private @Nullable Entry next;

        Entries(SubtreeWalk walk) {
            this.walk = walk;
        }

        @Override
        public boolean hasNext() {
            while (next == null && walk.hasNext()) {
                SubtreeWalk.Node node = walk.next().readable();
                boolean servers = !top.startsWith(ZnodePath.ZOOKEEPER)
                        && (node.path().equals(ZnodePath.ZOOKEEPER)
                                || node.path().startsWith(ZnodePath.ZOOKEEPER + "/"));
                if (!servers && node.stat() != null && !TextFormats.isEphemeral(node.stat())) {
                    String relativePath = top.equals(ZnodePath.ROOT)
                            ? node.path()
                            : node.path().substring(top.length());
                    nextStat = node.stat();
                    next = new Entry(
                            relativePath.equals(ZnodePath.ROOT) ? "" : relativePath,
                            node.data(),
                            node.acl(),
                            SequenceNumbers.counter(node.stat()));
                }
            }
            return next != null;
        }

        @Override
        public Entry next() {
            if (!hasNext() || next == null) {
                throw new NoSuchElementException();
            }
            Entry entry = next;
            compared = nextStat;
            next = null;
            return entry;
        }
    }
}
