package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Searches for the largest load of each {@link CapacityDimension} that each server carries on each heap.
 *
 * <p>It grows a load until it fails, and then tests smaller sizes on a new ensemble. The exit code is 1 if no size of
 * some row passed. The servers' last output before a failure stays in {@code --directory}, which can be a RAM disk
 * because the figures are counts.
 *
 * <p>The servers run with {@code maxClientCnxns=0}, session timeouts of 10 minutes, {@code initLimit=60},
 * {@code syncLimit=30} and {@code clientPortListenBacklog=4096}.
 */
final class CapacityTrial {
    private final BenchmarkOptions options;
    private final PrintStream progress;

    /** The table, and whether some size passed in every row of this run. */
    record Report(String table, boolean complete) {}

    CapacityTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    Report run() throws IOException, InterruptedException {
        CapacityOptions capacity = Objects.requireNonNull(options.capacity());
        Path file = capacity.results();
        List<CapacityTable.Entry> entries = new ArrayList<>();
        for (int heap : capacity.heapsMegabytes()) {
            for (CapacityOptions.Row row : capacity.rows()) {
                for (ServerCommand command : options.servers()) {
                    CapacityTable.Entry entry =
                            new CapacityTable.Entry(command.name(), heap, row.dimension(), search(command, heap, row));
                    entries.add(entry);
                    if (file != null) {
                        entry.appendTo(file);
                    }
                }
            }
        }
        CapacityTable table = file == null ? new CapacityTable(entries) : CapacityTable.read(file);
        return new Report(
                table.print(), entries.stream().allMatch(entry -> entry.result().size() > 0));
    }

    private CapacitySearch.Result search(ServerCommand command, int heapMegabytes, CapacityOptions.Row row)
            throws IOException, InterruptedException {
        CapacityDimension dimension = row.dimension();
        List<Integer> sizes =
                row.fixed() ? List.of(row.size()) : CapacitySearch.sizesUpTo(dimension.maxSize(heapMegabytes));
        try (EnsembleProbe probe = new EnsembleProbe(command, heapMegabytes, dimension)) {
            return CapacitySearch.run(sizes, row.size() > 0 ? row.size() : dimension.firstSize(heapMegabytes), probe);
        }
    }

    /** Keeps an ensemble that has passed for the next, larger size. */
    private final class EnsembleProbe implements CapacitySearch.Probe, AutoCloseable {
        private final ServerCommand command;
        private final CapacityDimension dimension;
        private final String name;
        private @Nullable CapacityEnsemble ensemble;
        private @Nullable CapacityLoad load;

        EnsembleProbe(ServerCommand command, int heapMegabytes, CapacityDimension dimension) {
            this.command = command.withJavaOptions(List.of("-Xmx" + heapMegabytes + "m"));
            this.dimension = dimension;
            name = command.name() + "-" + heapMegabytes + "-" + dimension.option();
        }

        @Override
        public CapacitySearch.@Nullable Failure test(int size) throws IOException, InterruptedException {
            long began = System.nanoTime();
            if (ensemble == null || load == null) {
                ensemble =
                        new CapacityEnsemble(command.withJavaOptions(dimension.javaOptions(size)), options.directory());
                load = dimension.load(ensemble);
            }
            CapacitySearch.Failure failure = ensemble.carry(load, size);
            progress.printf(
                    "%s at %d: %s (%d s)%n",
                    name,
                    load.size(),
                    failure == null ? "passed" : failure.description(),
                    Duration.ofNanos(System.nanoTime() - began).toSeconds());
            if (failure != null) {
                Files.write(
                        options.directory().resolve(name + ".log"),
                        ensemble.group().servers().stream()
                                .map(ServerProcess::state)
                                .toList());
            }
            if (failure != null || !dimension.isCumulative()) {
                close();
            }
            return failure;
        }

        @Override
        public void close() throws IOException {
            if (ensemble != null) {
                ensemble.close();
                ensemble = null;
            }
        }
    }
}
