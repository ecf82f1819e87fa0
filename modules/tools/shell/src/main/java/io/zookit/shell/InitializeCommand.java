package io.zookit.shell;

import io.zookit.client.AccessList;
import io.zookit.client.BlockingClient;
import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Action;
import io.zookit.subtree.Report;
import io.zookit.subtree.SavedZnode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Applies an export file to a new ensemble, once. It is internal: the images run it on every member whose data directory has no record of its success.
 *
 * <p>A member with a new volume cannot tell a new ensemble from an old one, so {@link #MARKER} records the success in the ensemble. Only
 * defaults are overwritten, so a later run completes an interrupted one. The members take turns, because each would take the other's protected
 * znodes for those of a client.
 */
@Command(name = InitializeCommand.NAME)
final class InitializeCommand extends TransferCommand {
    static final String NAME = "initialize";

    /** Some znodes differ from the file, and another run would not change that. The entry points of the images test for this code. */
    static final int EXIT_DIFFERENT = 4;

    private static final String NOT_COMPARED = "existed already, and this user lacks the permission to compare it";
    private static final String MARKER = ZnodePath.ZOOKEEPER + "/initial-znodes";

    /** An ephemeral znode of the member whose turn it is. */
    static final String LOCK = MARKER + "-lock";

    /** The time of the member's first startup. Clients may have written since then, but an older znode shows that the ensemble is not new. */
    @Parameters(index = "2", paramLabel = "millis")
    long firstStartMillis;

    @Override
    void run(Shell shell, Subtree from, Subtree to) {
        Client client = shell.client();
        Client.await(client.sync(ZnodePath.ROOT));
        boolean isNew = !hasMarker(client) && !hasOlderZnode(client);
        if (isNew && !create(client, LOCK, CreateMode.EPHEMERAL)) {
            throw CommandException.failed("Another member is applying them.");
        }
        // Another member may have finished just before this one got the lock.
        if (!isNew || hasMarker(client)) {
            shell.err().println("The ensemble is not new, or another member has initialized it: skipping " + source);
            return;
        }
        checkSource(from);
        count(from, to);
        ClusterSubtree cluster = (ClusterSubtree) to;
        Set<String> created = createMissing(from, cluster);
        // The existing znodes, such as the root, are last, because their ACLs may deny the creation of children.
        List<String> differences = new ArrayList<>();
        from.entries().forEachRemaining(entry -> {
            SavedZnode znode = cluster.placed(entry);
            if (!created.contains(znode.path())) {
                complete(client.blocking(), znode).ifPresent(text -> differences.add(znode.path() + " " + text));
            }
        });
        create(client, MARKER, CreateMode.PERSISTENT);
        if (!differences.isEmpty()) {
            throw new CommandException(
                    "The initial znodes of " + source + " are only partly applied. Check these with getAcl and get:\n"
                            + String.join("\n", differences),
                    EXIT_DIFFERENT);
        }
        shell.err().println("Applied the initial znodes of " + source);
    }

    /** Returns the paths that this run has created. */
    private static Set<String> createMissing(Subtree from, ClusterSubtree to) {
        Set<String> created = new HashSet<>();
        Transfer transfer = new Transfer(
                from,
                to,
                false,
                true,
                new Report((action, path) -> {
                    if (action == Action.CREATE) {
                        created.add(path);
                    }
                }),
                null);
        transfer.createMissing();
        transfer.finish();
        return created;
    }

    /**
     * Gives an existing znode the file's value and ACL, in place of an empty value and an open ACL that have never been set. Clients create a
     * missing chroot with those. Returns how the znode still differs from the file.
     */
    private static Optional<String> complete(BlockingClient client, SavedZnode znode) {
        // Every file lists the root. An open ACL there is no request to open it: the Bitnami variant closes the root
        // itself.
        boolean anyAcl = znode.path().equals(ZnodePath.ROOT) && znode.acl().equals(Acl.OPEN_UNSAFE);
        if (anyAcl && znode.dataBytes() == 0) {
            return Optional.empty();
        }
        try {
            AccessList live = client.accessList(znode.path());
            if (EphemeralOwner.isSession(live.stat().ephemeralOwner())) {
                return Optional.of("is an ephemeral znode of a client");
            }
            // The value is first, because the new ACL may deny access to it.
            boolean sameData = completeData(client, znode, live.stat());
            if (!anyAcl && !completeAcl(client, znode, live)) {
                return Optional.of(
                        live.entries().stream().anyMatch(SavedZnode::isMasked) ? NOT_COMPARED : "has another ACL");
            }
            return sameData ? Optional.empty() : Optional.of("has another value");
        } catch (ClientException failure) {
            return switch (failure.code()) {
                // Another member or a client was first. The version is no longer 0, so that write is not repeated.
                case BAD_VERSION -> complete(client, znode);
                case NO_AUTH -> Optional.of(NOT_COMPARED);
                case NO_NODE -> Optional.of("has been deleted");
                default -> throw failure;
            };
        }
    }

    private static boolean completeData(BlockingClient client, SavedZnode znode, Stat stat) {
        if (stat.dataLength() == 0 && stat.version() == 0 && znode.dataBytes() > 0) {
            client.set(znode.path(), znode.data(), 0);
            return true;
        }
        return stat.dataLength() == znode.dataBytes()
                && (znode.dataBytes() == 0
                        || Arrays.equals(client.get(znode.path()).bytes(), znode.data()));
    }

    private static boolean completeAcl(BlockingClient client, SavedZnode znode, AccessList live) {
        if (Set.copyOf(live.entries()).equals(Set.copyOf(znode.acl()))) {
            return true;
        }
        boolean isDefault =
                live.entries().equals(Acl.OPEN_UNSAFE) && live.stat().aversion() == 0;
        if (isDefault) {
            client.setAccessList(znode.path(), znode.acl(), 0);
        }
        return isDefault;
    }

    /** Does not read the target, in which clients may already have created znodes that this user cannot read. */
    @Override
    void compare(Subtree from, Subtree to, SubtreeComparison.Listener listener) {
        from.entries().forEachRemaining(entry -> listener.differs(SubtreeComparison.Kind.CREATE, entry, null));
    }

    private boolean hasOlderZnode(Client client) {
        return Client.await(client.children(ZnodePath.ROOT, null)).names().stream()
                .map(name -> ZnodePath.child(ZnodePath.ROOT, name))
                .filter(path -> !path.equals(ZnodePath.ZOOKEEPER))
                .map(path -> ClusterSubtree.awaitStat(client.stat(path, null)))
                .anyMatch(stat -> stat != null && stat.ctime() < firstStartMillis);
    }

    private static boolean hasMarker(Client client) {
        return ClusterSubtree.awaitStat(client.stat(MARKER, null)) != null;
    }

    /** Creates the marker or the lock, unless the server forbids that. Returns false if another member was first. */
    private static boolean create(Client client, String path, CreateMode mode) {
        try {
            client.blocking().create(path, null, mode, Acl.READ_UNSAFE, 0);
            return true;
        } catch (ClientException failure) {
            return switch (failure.code()) {
                case NODE_EXISTS -> false;
                case NO_AUTH, EPHEMERAL_ON_LOCAL_SESSION -> true;
                default -> throw failure;
            };
        }
    }
}
