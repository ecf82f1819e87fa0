package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.export.SubtreeEntry;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Applies an export file to a new ensemble, once. It is internal: the images run it on every member whose data directory has no record of its success.
 *
 * <p>A member with a new volume cannot tell a new ensemble from an old one, so {@link #MARKER} records the success in the ensemble. Nothing is
 * overwritten, so several members may run at once, and a later run completes an interrupted one.
 */
@Command(name = InitializeCommand.NAME)
final class InitializeCommand extends TransferCommand {
    static final String NAME = "initialize";

    private static final String MARKER = ZnodePath.ZOOKEEPER + "/initial-znodes";

    /** The time of the member's first startup. Clients may have written since then, but an older znode shows that the ensemble is not new. */
    @Parameters(index = "2", paramLabel = "millis")
    long firstStartMillis;

    @Override
    void run(Shell shell, Subtree from, Subtree to) {
        Client client = shell.client();
        Client.await(client.sync(ZnodePath.ROOT));
        if (ClusterSubtree.awaitStat(client.stat(MARKER, null)) != null || hasOlderZnode(client)) {
            shell.err().println("The ensemble is not new, or another member has initialized it: skipping " + source);
            return;
        }
        checkSource(from);
        count(from, to);
        Transfer transfer = new Transfer(from, (ClusterSubtree) to, false, true);
        transfer.createMissing();
        transfer.finish();
        // The root is last, because its ACL may deny other writes. Version 0 spares a root that has been changed.
        SubtreeEntry root = from.entries().next();
        byte[] data = root.data();
        if (data != null && data.length > 0) {
            awaitUnlessPreempted(client.set(ZnodePath.ROOT, data, 0));
        }
        if (!root.acl().equals(Acl.OPEN_UNSAFE)) {
            awaitUnlessPreempted(client.setAccessList(ZnodePath.ROOT, root.acl(), 0));
        }
        awaitUnlessPreempted(client.create(MARKER, null, CreateMode.PERSISTENT, Acl.READ_UNSAFE, 0));
        shell.err().println("Applied the initial znodes of " + source);
    }

    /** Does not read the target, in which clients may already have created znodes that this user cannot read. */
    @Override
    void compare(Subtree from, Subtree to, SubtreeComparison.Listener listener) {
        from.entries().forEachRemaining(entry -> listener.differs(SubtreeComparison.Kind.CREATE, entry));
    }

    private boolean hasOlderZnode(Client client) {
        return Client.await(client.children(ZnodePath.ROOT, null)).names().stream()
                .map(name -> ZnodePath.child(ZnodePath.ROOT, name))
                .filter(path -> !path.equals(ZnodePath.ZOOKEEPER))
                .map(path -> ClusterSubtree.awaitStat(client.stat(path, null)))
                .anyMatch(stat -> stat != null && stat.ctime() < firstStartMillis);
    }

    /** Waits for a write to the built-in znodes, which another member or an operator may have changed or protected first. */
    private static void awaitUnlessPreempted(CompletableFuture<?> write) {
        try {
            Client.await(write);
        } catch (ClientException failure) {
            if (!Set.of(ErrorCode.BAD_VERSION, ErrorCode.NODE_EXISTS, ErrorCode.NO_AUTH)
                    .contains(failure.code())) {
                throw failure;
            }
        }
    }
}
