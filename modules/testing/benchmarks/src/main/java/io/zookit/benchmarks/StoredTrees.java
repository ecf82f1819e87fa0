package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps, for each server, a snapshot of a large tree that this server wrote. Later runs reuse the snapshots.
 *
 * <p>The last Zookit server of {@code --servers} creates the tree. The other Zookit servers load its snapshot and write
 * their own, and Apache creates its own tree. The snapshots stay in {@code tree-SHAPE-ZNODES/SERVER} under
 * {@code --directory}.
 *
 * <p>Delete a server's directory after its snapshot format has changed.
 */
final class StoredTrees {
    /** A larger snapshot is not read in advance, because the heap would evict it from the page cache anyway. */
    private static final long CACHED_BYTES_MAX = 10L << 30;

    private static final int CACHING_PASSES = 3;
    private static final int SPARE_TRANSACTIONS = 10_000;

    private final Path directory;
    private final TreeLoad tree;
    private final PrintStream progress;

    StoredTrees(Path directory, TreeLoad tree, PrintStream progress) {
        this.directory = directory;
        this.tree = tree;
        this.progress = progress;
    }

    /** Creates the missing snapshots. Only Apache and the last Zookit server are filled; the others load its snapshot. */
    void prepare(List<ServerCommand> servers) throws IOException, InterruptedException {
        ServerCommand filled = null;
        for (int index = servers.size() - 1; index >= 0; index--) {
            ServerCommand command = servers.get(index);
            if (Files.isDirectory(of(command))) {
                progress.printf("%s: reusing %s%n", command.name(), of(command));
            } else {
                store(command, isApache(command) ? null : filled);
            }
            if (filled == null && !isApache(command)) {
                filled = command;
            }
        }
    }

    /** Links the snapshot of a server into an empty site, and reads it into the page cache. */
    void install(ServerCommand command, ServerResources resources) throws IOException {
        try (FileChannel file = FileChannel.open(linkNewest(of(command), resources.data()))) {
            if (file.size() > CACHED_BYTES_MAX) {
                progress.printf("%s: not reading %,d bytes into the page cache%n", command.name(), file.size());
                return;
            }
            ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
            // Pages that were read only once are the first that the kernel evicts.
            for (int pass = 0; pass < CACHING_PASSES; pass++) {
                file.position(0);
                while (file.read(buffer) >= 0) {
                    buffer.clear();
                }
            }
        }
    }

    private void store(ServerCommand command, @Nullable ServerCommand source) throws IOException, InterruptedException {
        try (ServerResources resources = ServerResources.below(directory)) {
            resources.set(Map.of("limits.dataBytes", "0", "snapSizeLimitInKb", "-1"));
            // A snapshot that starts during the fill would lack znodes. Apache starts one after at least half of
            // snapCount, and has no other trigger here, so its value must remain within reach.
            int snapCount = isApache(command) ? 2 * tree.fillTransactions() + SPARE_TRANSACTIONS : Integer.MAX_VALUE;
            resources.set(Map.of("snapCount", Integer.toString(snapCount)));
            if (source != null) {
                linkNewest(of(source), resources.data());
            }
            SnapshotTrigger trigger = SnapshotTrigger.prepare(command, resources);
            long began = System.nanoTime();
            try (ServerProcess server = ServerProcess.start(command, resources)) {
                if (source == null) {
                    tree.fill(server);
                }
                progress.printf(
                        Locale.ROOT,
                        "%s: %s in %.1f s%n",
                        command.name(),
                        source == null ? "created the znodes" : "loaded the snapshot of " + source.name(),
                        (System.nanoTime() - began) / 1e9);
                double seconds = trigger.take(server).seconds();
                server.kill();
                long bytes = Files.size(linkNewest(resources.data(), of(command)));
                progress.printf(Locale.ROOT, "%s: stored %,d bytes in %.1f s%n", command.name(), bytes, seconds);
            }
        }
    }

    private Path of(ServerCommand command) {
        return directory.resolve(command.name());
    }

    private static boolean isApache(ServerCommand command) {
        return command.name().equals(ServerCommand.APACHE);
    }

    private static Path linkNewest(Path from, Path to) throws IOException {
        Long zxid = SnapshotFiles.completed(from).pollLast();
        if (zxid == null) {
            throw new IOException(from + " has no complete snapshot. Delete this directory");
        }
        Path snapshot = Objects.requireNonNull(SnapshotFiles.all(from).get(zxid));
        Path link = to.resolve(from.relativize(snapshot));
        Files.createDirectories(Objects.requireNonNull(link.getParent()));
        return Files.createLink(link, snapshot);
    }
}
