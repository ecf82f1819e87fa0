package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Measures the startup, the idle load and the first purge of a single member on an {@link OldDirectory}, and on a recent one. */
final class OldDirectoryTrial {
    private static final int RECENT_SNAPSHOTS = 10;
    private static final int OLD_SNAPSHOTS = 10_000;
    private static final Duration SETTLING = Duration.ofSeconds(10);
    private static final Duration LONGEST_PURGE = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 5;

    private final BenchmarkOptions options;
    private final PrintStream progress;
    private final SummaryTable table;

    OldDirectoryTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
        this.table = new SummaryTable(
                options.servers().stream().map(ServerCommand::name).toList(), List.of());
    }

    /** Writes new directories for each round, and returns the table. */
    String run() throws IOException, InterruptedException {
        for (int round = 1; round <= options.rounds(); round++) {
            for (ServerCommand command : options.servers()) {
                progress.printf("round %d, %s%n", round, command.name());
                measure(command, RECENT_SNAPSHOTS);
                measure(command, OLD_SNAPSHOTS);
            }
        }
        return table.print();
    }

    private void measure(ServerCommand command, int snapshots) throws IOException, InterruptedException {
        String size = String.format(Locale.ROOT, ", %,d snapshots", snapshots);
        try (ServerResources resources = ServerResources.below(options.directory())) {
            ServerResources.join(List.of(resources));
            resources.set(Map.of("standaloneEnabled", "false"));
            OldDirectory.write(resources.data().resolve("version-2"), snapshots);
            long launched = System.nanoTime();
            try (ServerProcess server = ServerProcess.start(command, resources)) {
                table.add("startup" + size, "ms", command.name(), (System.nanoTime() - launched) / 1e6);
                table.add("startup" + size, "CPU ms", command.name(), ProcessCpu.nanos(server.id()) / 1e6);
                IdleUsage.idle(List.of(), Objects.requireNonNullElse(options.warmUp(), SETTLING));
                IdleUsage idle = IdleUsage.measure(server.processes(), List.of(), options.measured())
                        .get(0);
                table.add("idle" + size, "CPU ms/s", command.name(), idle.cpuMillis());
            }
            if (snapshots == OLD_SNAPSHOTS) {
                measurePurge(command, resources, "startup and purge" + size);
            }
        }
    }

    private void measurePurge(ServerCommand command, ServerResources resources, String title)
            throws IOException, InterruptedException {
        resources.set(Map.of("autopurge.purgeInterval", "1", "history.retentionHours", "0"));
        List<Path> purged = SnapshotFiles.all(resources.data()).values().stream()
                .limit(OLD_SNAPSHOTS - RECENT_SNAPSHOTS)
                .toList();
        long launched = System.nanoTime();
        try (ServerProcess server = ServerProcess.start(command, resources)) {
            for (Path snapshot : purged) {
                Path log = snapshot.resolveSibling(
                        String.valueOf(snapshot.getFileName()).replace("snapshot", "log"));
                while (Files.exists(snapshot) || Files.exists(log)) {
                    if (System.nanoTime() - launched > LONGEST_PURGE.toNanos()) {
                        throw new IOException(command.name() + " has not purged " + snapshot + ". " + server.state());
                    }
                    Thread.sleep(POLL_MILLIS);
                }
            }
            table.add(title, "ms", command.name(), (System.nanoTime() - launched) / 1e6);
            table.add(title, "CPU ms", command.name(), ProcessCpu.nanos(server.id()) / 1e6);
        }
    }
}
