package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;

/**
 * Local servers that were started outside the benchmark, for example under a profiler.
 *
 * @param addresses the client addresses, on the loopback interface
 * @param processes the process ids, for reading CPU time
 */
record RunningServers(List<InetSocketAddress> addresses, List<Long> processes) implements LoadTarget {
    /**
     * Parses two comma-separated lists.
     *
     * @throws IllegalArgumentException if a list is empty or contains anything but numbers
     */
    static RunningServers parse(String ports, String pids) {
        try {
            return new RunningServers(
                    Stream.of(ports.split(",", -1))
                            .map(port ->
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port)))
                            .toList(),
                    Stream.of(pids.split(",", -1)).map(Long::valueOf).toList());
        } catch (NumberFormatException invalid) {
            throw new IllegalArgumentException("--load needs --ports and --pids, each a list of numbers", invalid);
        }
    }

    /** Runs each row for the given rounds, reports each round as progress, and returns the table of medians. */
    String run(BenchmarkOptions options, PrintStream progress) throws IOException {
        SummaryTable table = new SummaryTable(List.of(name()), options.rows());
        for (SummaryRow row : options.rows()) {
            for (int round = 1; round <= options.rounds(); round++) {
                LoadResult result = row.load().on(this, options.measured());
                table.add(row, name(), result);
                progress.printf("round %d, %s: %s%n", round, row.name(), SummaryTable.describe(row, result));
            }
        }
        return table.print();
    }

    @Override
    public String name() {
        return "running";
    }

    @Override
    public LoadResult under(Load load) throws IOException {
        return load.run();
    }

    /** Leaves the servers running. */
    @Override
    public void close() {}
}
