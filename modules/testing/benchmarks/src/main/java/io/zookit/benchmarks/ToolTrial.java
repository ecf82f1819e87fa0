package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;

/**
 * Measures the commands of {@code zkTool.sh} that read or write a whole subtree, on one server. Each figure is the CPU time of the tool and the server
 * together, for each znode.
 */
final class ToolTrial {
    private static final String SUPERUSER = "super:benchmark";
    private static final int DIRECTORIES = 32;

    private final BenchmarkOptions options;
    private final PrintStream progress;
    private final List<ServerCommand> commands;
    private final SummaryTable table;
    private final TreeLoad tree;

    ToolTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
        this.commands =
                options.servers().stream().filter(ServerCommand::isZookit).toList();
        this.table = new SummaryTable(commands.stream().map(ServerCommand::name).toList(), List.of());
        this.tree = new TreeLoad(new TreeShape.Flat(LoadPaths.ROOT, DIRECTORIES), options.znodes());
    }

    /** Starts a new server for each round, and returns the table. */
    String run() throws IOException, InterruptedException {
        for (int round = 1; round <= options.rounds(); round++) {
            for (ServerCommand command : commands) {
                progress.printf("round %d, %s%n", round, command.name());
                ServerCommand withSuperuser = command.withJavaOptions(
                        List.of("-Dzookeeper.DigestAuthenticationProvider.superDigest=" + superDigest()));
                try (ServerGroup group = ServerGroup.start(withSuperuser, options.directory(), 1)) {
                    measure(command.with(command.name(), "ZK_AUTH", "digest:" + SUPERUSER), group);
                }
            }
        }
        return table.print();
    }

    private void measure(ServerCommand command, ServerGroup group) throws IOException, InterruptedException {
        String root = LoadPaths.ROOT;
        tree.fill(group);
        // The first backup warms up the server.
        run(command, group, "backup", "--path", root, "tree.backup");
        measure("backup", command, group, "backup", "--path", root, "tree.backup");
        measure("export through the server", command, group, "export", root, "tree.export");
        delete(group);
        measure("undelete --data", command, group, "undelete", root, "--yes", "--data", "{config}");
        delete(group);
        measure("restore", command, group, "restore", "tree.backup", "--path", "/restored");
        measure("undelete through the server", command, group, "undelete", root, "--yes");
    }

    /** Deletes the tree with one transaction for each znode, as {@code deleteall} does. */
    private void delete(ServerGroup group) throws IOException {
        if (tree.isFilled(group)) {
            TreeLoad.send(
                    group,
                    TreeLoad.SATURATING,
                    sent -> sent < tree.znodes(),
                    number -> tree.request(Workload.DELETE, tree.znodes() - 1 - number));
        }
    }

    /** A command that fails gets no figure, because earlier releases refuse large subtrees. */
    private void measure(String title, ServerCommand command, ServerGroup group, String... arguments)
            throws IOException, InterruptedException {
        ServerProcess server = group.servers().get(0);
        server.awaitIdle();
        double before = cpuMicros(server);
        if (run(command, group, arguments)) {
            table.add(title, "CPU us/znode", command.name(), (cpuMicros(server) - before) / tree.znodes());
        }
    }

    private boolean run(ServerCommand command, ServerGroup group, String... arguments)
            throws IOException, InterruptedException {
        ServerResources resources = group.resources(0);
        int exitCode = command.with(command.name(), "ZK_SERVER", ServerResources.text(resources.address()))
                .script("zkTool.sh", arguments)
                .at(resources)
                .start()
                .waitFor();
        if (exitCode != 0) {
            progress.printf(
                    "%s exited with %d. The server's output includes its own. %s%n",
                    arguments[0], exitCode, group.servers().get(0).state());
        }
        return exitCode == 0;
    }

    private static double cpuMicros(ServerProcess server) throws IOException {
        return ProcessCpu.nanos(server.id()) / 1e3 + ProcessCpu.endedChildrenMillis() * 1e3;
    }

    private static String superDigest() {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-1").digest(SUPERUSER.getBytes(StandardCharsets.UTF_8));
            return "super:" + Base64.getEncoder().encodeToString(hash);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
