package io.zookit.cli.config;

import io.zookit.config.Config;
import io.zookit.kernel.ServerMemory;
import io.zookit.server.ServerHeap;
import io.zookit.spi.MemoryBudget;
import java.io.PrintWriter;
import java.util.Locale;

/** Prints the memory budget of a server that has the same JVM options as this tool. */
final class MemoryReport {
    private MemoryReport() {}

    static void print(Config config, PrintWriter out) {
        MemoryBudget budget = ServerMemory.budget(config);
        long dataLimit = ServerHeap.of(config).dataLimitBytes(config);
        out.println("Memory budget for " + megabytes(budget.heapBytes()) + " of heap and "
                + megabytes(budget.directBytes()) + " of direct memory:");
        row(
                out,
                budget.poolBytes(),
                "pool for znodes, sessions, watches and connections; "
                        + (dataLimit == 0 ? "no data limit" : "data limit " + megabytes(dataLimit)));
        row(out, budget.requestReserveBytes(), "reserve for requests, responses and snapshots");
        row(out, budget.replicationBytes(), "replication and synchronization");
        row(out, 2 * budget.recentHistoryBytes(), "recent transactions and changes");
        row(out, budget.collectorBytes(), "garbage and the server itself");
        row(out, 2 * budget.inputBufferBytes(), "direct memory for arriving requests");
        out.flush();
    }

    private static void row(PrintWriter out, long bytes, String use) {
        out.printf(Locale.ROOT, "%10s  %s%n", megabytes(bytes), use);
    }

    private static String megabytes(long bytes) {
        return Math.round(bytes / (double) (1 << 20)) + " MB";
    }
}
