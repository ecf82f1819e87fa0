package io.zookit.benchmarks;

import io.zookit.benchmarks.LeaderCrash.Outage;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ToDoubleFunction;

/**
 * Measures how long a three-server ensemble accepts no writes after its leader is killed or frozen, and how long the killed
 * server takes to serve again.
 */
final class FailoverTrial {
    private static final int MEMBERS = 3;

    private static final String HEADER = """
            | server | leaders lost | no writes, median ms | least | most | serves again, median ms | least | most |
            |---|---:|---:|---:|---:|---:|---:|---:|
            """;
    private static final String ROW = "| %s | %d | %.0f | %.0f | %.0f | %.0f | %.0f | %.0f |%n";
    private static final String LEGEND = """
            no writes: from the failure of the leader to the acknowledgement of the first write sent after it.
            serves again: from the launch of the killed server until it has answered a client's request.
            """;

    private final BenchmarkOptions options;
    private final PrintStream progress;

    FailoverTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Kills the leader of each ensemble once per round, and returns the table. */
    String run() throws IOException, InterruptedException {
        Map<String, List<Outage>> outages = new LinkedHashMap<>();
        run(
                options.rounds(),
                (server, outage) -> outages.computeIfAbsent(server, name -> new ArrayList<>())
                        .add(outage));
        StringBuilder text = new StringBuilder(HEADER);
        outages.forEach((server, all) -> text.append(row(server, all)));
        return text.append(LEGEND).toString();
    }

    /** Kills leaders of the ensembles in turn. */
    void run(int killsOfEach, BiConsumer<String, Outage> results) throws IOException, InterruptedException {
        try (AlternatingServers<ServerGroup> groups = AlternatingServers.start(
                options.servers(), command -> ServerGroup.start(command, options.directory(), MEMBERS))) {
            for (int kill = 1; kill <= killsOfEach; kill++) {
                for (ServerGroup group : groups.next()) {
                    Outage outage = LeaderCrash.of(group, options.mode() == BenchmarkOptions.Mode.FREEZE);
                    results.accept(group.name(), outage);
                    progress.printf(
                            Locale.ROOT,
                            "%s, leader %d: no writes for %.0f ms, back after %.0f ms%n",
                            group.name(),
                            kill,
                            outage.withoutWritesMillis(),
                            outage.backMillis());
                }
            }
        }
    }

    private static String row(String server, List<Outage> outages) {
        double[] gaps = sorted(outages, Outage::withoutWritesMillis);
        double[] returns = sorted(outages, Outage::backMillis);
        int last = outages.size() - 1;
        return ROW.formatted(
                server,
                outages.size(),
                Median.of(outages, Outage::withoutWritesMillis),
                gaps[0],
                gaps[last],
                Median.of(outages, Outage::backMillis),
                returns[0],
                returns[last]);
    }

    private static double[] sorted(List<Outage> outages, ToDoubleFunction<Outage> figure) {
        return outages.stream().mapToDouble(figure).sorted().toArray();
    }
}
