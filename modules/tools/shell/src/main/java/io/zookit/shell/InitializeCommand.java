package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.export.SubtreeEntry;
import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Baseline;
import io.zookit.subtree.CounterAdvance;
import io.zookit.subtree.Report;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.SubtreeException;
import io.zookit.subtree.SubtreeWriter;
import io.zookit.subtree.WriteOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * Applies an export file to a new ensemble, once. It is internal: the images run it on every member whose data directory has no record of its success.
 *
 * <p>A member with a new volume cannot tell a new ensemble from an old one, so the progress is stored in the ensemble. {@link #MARKER} is created before
 * the first write, and becomes read-only after the last one. Nothing is overwritten, so several members may run at once, and a later run completes an
 * interrupted one.
 */
@Command(name = InitializeCommand.NAME)
final class InitializeCommand extends ExtendedCommand {
    static final String NAME = "initialize";

    private static final String MARKER = ZnodePath.ZOOKEEPER + "/initial-znodes";

    @Parameters(index = "0", paramLabel = "file")
    String file = "";

    /** The time of the member's first startup. Clients may have written since then, but an older znode shows that the ensemble is not new. */
    @Parameters(index = "1", paramLabel = "millis")
    long firstStartMillis;

    @Override
    void run(Shell shell) {
        Client client = shell.client();
        Client.await(client.sync(ZnodePath.ROOT));
        Stat marker = ClusterSubtree.awaitStat(client.stat(MARKER, null));
        if (marker == null ? hasOlderZnode(client) : marker.aversion() > 0) {
            shell.err().println("The ensemble is not new, or another member has initialized it: skipping " + file);
            return;
        }
        if (marker == null) {
            awaitUnless(client.create(MARKER, null, CreateMode.PERSISTENT, Acl.OPEN_UNSAFE, 0), ErrorCode.NODE_EXISTS);
        }
        try (FileSubtree source = new FileSubtree(file);
                ClusterSubtree target = ClusterSubtree.local(shell, ZnodePath.ROOT)) {
            if (!source.entries().hasNext()) {
                throw CommandException.failed(file + " does not exist or has no znodes.");
            }
            createMissing(source, target);
            // The root is last, because its new ACL may deny the other writes.
            setUnchangedRoot(client, source.entries().next());
        } catch (SubtreeException rejected) {
            throw CommandException.failed(ErrorMessages.of(rejected.code(), rejected.path()));
        }
        awaitUnlessChanged(client.setAccessList(MARKER, Acl.READ_UNSAFE, 0));
        shell.err().println("Applied the initial znodes of " + file);
    }

    private boolean hasOlderZnode(Client client) {
        return Client.await(client.children(ZnodePath.ROOT, null)).names().stream()
                .map(name -> ZnodePath.child(ZnodePath.ROOT, name))
                .filter(path -> !path.equals(ZnodePath.ZOOKEEPER))
                .map(path -> ClusterSubtree.awaitStat(client.stat(path, null)))
                .anyMatch(stat -> stat != null && stat.ctime() < firstStartMillis);
    }

    private static void createMissing(FileSubtree source, ClusterSubtree target) {
        AclCheck acls = new AclCheck(source, target);
        source.entries().forEachRemaining(acls::add);
        acls.flush();
        Report report = new Report();
        WriteOptions options = new WriteOptions(WriteOptions.Mode.CREATE_MISSING, true, 0, false);
        SubtreeWriter writer = new SubtreeWriter(target.session(), options, Baseline.whenRead(), report);
        CounterAdvance counters = CounterAdvance.duringCopy(target.session(), writer);
        source.entries().forEachRemaining(entry -> {
            SavedZnode znode = target.placed(entry);
            counters.add(znode);
            writer.createAncestor(znode);
        });
        writer.flush();
        counters.finish();
        List<String> notes = new ArrayList<>(report.notes(""));
        notes.addAll(counters.notes("Setting a counter requires the permission ADMIN."));
        if (!notes.isEmpty()) {
            throw CommandException.failed(String.join("\n", notes));
        }
    }

    /** Never reopens a root that an operator or an entry point has protected in the meantime. */
    private static void setUnchangedRoot(Client client, SubtreeEntry root) {
        byte[] data = root.data();
        if (data != null && data.length > 0) {
            awaitUnlessChanged(client.set(ZnodePath.ROOT, data, 0));
        }
        if (!root.acl().equals(Acl.OPEN_UNSAFE)) {
            awaitUnlessChanged(client.setAccessList(ZnodePath.ROOT, root.acl(), 0));
        }
    }

    /** Waits for a write to version 0 of a znode that was open to everyone. */
    private static void awaitUnlessChanged(CompletableFuture<?> write) {
        awaitUnless(write, ErrorCode.BAD_VERSION, ErrorCode.NO_AUTH);
    }

    private static void awaitUnless(CompletableFuture<?> write, ErrorCode... expected) {
        try {
            Client.await(write);
        } catch (ClientException failure) {
            if (!List.of(expected).contains(failure.code())) {
                throw failure;
            }
        }
    }
}
