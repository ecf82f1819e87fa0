package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Measures servers with a large tree, one at a time. Each round starts a server from its stored snapshot and takes all
 * selected measurements on that process, so that the tree is loaded as rarely as possible.
 *
 * <p>The follower has weight 0, and both heaps must fit into memory. If that measure is selected, the server is a
 * leader in all measures; otherwise it is standalone. The heap measure needs G1. The crash follows {@code --seconds} of
 * load with 512 sets in flight.
 *
 * <p>The driver deletes old snapshots during a round, and the log after it. Without purging, Zookit bounds the replay
 * only while the disk has room for five snapshots. On a smaller disk, add {@code --set autopurge.purgeInterval=1}.
 */
final class LargeTreeTrial {
    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final long CLEANUP_MILLIS = 250;

    /** Few enough requests that the longest write shows a stall and not a queue. */
    private static final int STALL_IN_FLIGHT = 32;

    /** The data limit is disabled, so that the tree can fill most of the heap. */
    private static final Map<String, String> SETTINGS =
            Map.of("limits.dataBytes", "0", "4lw.commands.whitelist", "mntr,srvr");

    /** The follower has weight 0, so the leader is a quorum by itself, and two copies of the tree suffice. */
    private static final Map<String, String> ENSEMBLE =
            Map.of("group.1", "1:2", "weight.1", "1", "weight.2", "0", "initLimit", "300");

    private final BenchmarkOptions options;
    private final JavaProgram java;
    private final PrintStream progress;
    private final TreeLoad tree;
    private final StoredTrees stored;
    private final SummaryTable table;
    private int round;

    LargeTreeTrial(BenchmarkOptions options, JavaProgram java, PrintStream progress) {
        this.options = options;
        this.java = java;
        this.progress = progress;
        this.tree = new TreeLoad(TreeShape.named(options.shape()), options.znodes());
        this.stored = new StoredTrees(
                options.directory().resolve("tree-" + options.shape() + "-" + options.znodes()), tree, progress);
        this.table = new SummaryTable(
                options.servers().stream().map(ServerCommand::name).toList(), List.of());
    }

    /** Runs all rounds and returns the table. If a round fails, the results so far are printed as progress. */
    String run() throws IOException, InterruptedException {
        stored.prepare(options.servers());
        List<ServerCommand> commands = new ArrayList<>(options.servers());
        try {
            for (round = 1; round <= Collections.max(options.measures().values()); round++) {
                for (ServerCommand command : commands) {
                    try (ServerResources resources = ServerResources.below(options.directory());
                            ServerResources empty = ServerResources.below(options.directory())) {
                        configure(List.of(resources, empty));
                        stored.install(command, resources);
                        measure(command, resources, empty);
                    }
                }
                Collections.reverse(commands);
            }
        } catch (IOException failure) {
            progress.println(table.print());
            throw failure;
        }
        return table.print();
    }

    private void configure(List<ServerResources> sites) throws IOException {
        boolean isEnsemble = options.measures().containsKey(LargeTreeMeasure.FOLLOWER);
        if (isEnsemble) {
            ServerResources.join(sites);
        }
        for (ServerResources resources : sites) {
            resources.set(SETTINGS);
            resources.set(isEnsemble ? ENSEMBLE : Map.of());
        }
    }

    private void measure(ServerCommand command, ServerResources resources, ServerResources empty)
            throws IOException, InterruptedException {
        SnapshotTrigger trigger = SnapshotTrigger.prepare(command, resources);
        try (ServerProcess server = start("restart until the first write", command, resources)) {
            if (round == 1) {
                progress.printf("%s: JVM options %s%n", server.name(), server.jvmOptions());
            }
            if (isDue(LargeTreeMeasure.FOLLOWER)) {
                server.awaitIdle();
                start("empty follower until it serves", command, empty).kill();
                SnapshotFiles.deleteBefore(empty.data(), Long.MAX_VALUE);
            }
            if (isDue(LargeTreeMeasure.SNAPSHOT)) {
                snapshot(server, trigger);
            }
            if (isDue(LargeTreeMeasure.STALL)) {
                snapshotUnderWrites(server, trigger);
            }
            if (isDue(LargeTreeMeasure.HEAP)) {
                add(server, "live heap", "bytes per znode", (double) LiveHeap.afterGc(server, java) / tree.znodes());
                server.awaitSession();
            }
            if (isDue(LargeTreeMeasure.CRASH)) {
                crash(command, server, resources);
            }
            server.kill();
        }
    }

    /** Measures a startup until the first session, whose creation is a write, and checks that the tree is complete. */
    private ServerProcess start(String title, ServerCommand command, ServerResources resources)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        ServerProcess server = ServerProcess.start(command, resources);
        double seconds = (System.nanoTime() - began) / 1e9;
        double cpuSeconds = ProcessCpu.nanos(server.id()) / 1e9;
        try {
            if (!tree.isFilled(server) || metric(resources, "zk_znode_count") < tree.znodes()) {
                throw new IOException(server.name() + " has lost znodes. " + server.state());
            }
        } catch (IOException failure) {
            server.kill();
            throw failure;
        }
        add(server, title, "s", seconds);
        add(server, title, "CPU s", cpuSeconds);
        return server;
    }

    private void snapshot(ServerProcess server, SnapshotTrigger trigger) throws IOException, InterruptedException {
        deleteOldSnapshots(trigger.resources());
        server.awaitIdle();
        SnapshotTrigger.Cost cost = trigger.take(server);
        add(server, "snapshot without load", "s", cost.seconds());
        add(server, "snapshot without load", "CPU s", cost.cpuSeconds());
    }

    private void snapshotUnderWrites(ServerProcess server, SnapshotTrigger trigger)
            throws IOException, InterruptedException {
        deleteOldSnapshots(trigger.resources());
        server.awaitIdle();
        tree.atRandom(server, Workload.SET, STALL_IN_FLIGHT, TreeLoad.during(WARM_UP));
        BackgroundThread<SnapshotTrigger.Cost> snapshot = BackgroundThread.start(() -> trigger.take(server));
        LoadResult sets = tree.atRandom(server, Workload.SET, STALL_IN_FLIGHT, sent -> !snapshot.isDone());
        String title = "snapshot under writes";
        add(server, title, "s", snapshot.result().seconds());
        add(server, title, "set/s", sets.throughput());
        add(server, title, "longest write ms", sets.worstMicros() / 1_000);
    }

    private void crash(ServerCommand command, ServerProcess server, ServerResources resources)
            throws IOException, InterruptedException {
        server.awaitIdle();
        BackgroundThread<LoadResult> writes = BackgroundThread.start(() -> {
            LoadResult sets =
                    tree.atRandom(server, Workload.SET, TreeLoad.SATURATING, TreeLoad.during(options.measured()));
            server.kill();
            return sets;
        });
        while (!writes.isDone()) {
            deleteOldSnapshots(resources);
            Thread.sleep(CLEANUP_MILLIS);
        }
        add(server, "sustained writes", "set/s", writes.result().throughput());
        String title = "recovery after a kill";
        try (ServerProcess recovered = start(title, command, resources)) {
            add(recovered, title, "transactions replayed", (double) metric(resources, "zk_sum_startup_txns_loaded"));
            add(recovered, title, "replay s", metric(resources, "zk_sum_startup_txns_load_time") / 1e3);
            recovered.kill();
        }
    }

    private boolean isDue(LargeTreeMeasure measure) {
        return round <= options.measures().getOrDefault(measure, 0);
    }

    private void add(ServerProcess server, String title, String unit, double value) {
        table.add(title, unit, server.name(), value);
        progress.printf("round %d, %s, %s: %s %s%n", round, server.name(), title, SummaryTable.number(value), unit);
    }

    private static void deleteOldSnapshots(ServerResources resources) throws IOException {
        SnapshotFiles.deleteBefore(resources.data(), resources.snapshots().last());
    }

    private static long metric(ServerResources resources, String name) throws IOException {
        return FourLetterClient.ask(resources.address(), "mntr")
                .lines()
                .filter(line -> line.startsWith(name + "\t"))
                .map(line -> Long.parseLong(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new IOException("mntr does not report " + name));
    }
}
