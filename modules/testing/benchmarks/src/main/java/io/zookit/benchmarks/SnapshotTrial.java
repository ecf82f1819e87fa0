package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the effect of snapshots on clients. Two servers of the same kind hold the same znodes and are measured
 * alternately. One takes snapshots continuously, and the other takes none.
 *
 * <p>The first has a {@code snapCount} of 5,000, and both have 32 sets in flight. The trial also reports the completed
 * snapshots, the transactions logged after the newest one, and the restart time after a kill under load.
 */
final class SnapshotTrial {
    private static final Scenario LOADED = Scenario.parse("set-100");
    private static final Scenario MEASURED = Scenario.parse("set-100-8x4");
    private static final String SNAP_COUNT = "5000";
    private static final Map<String, String> ALWAYS = Map.of("snapCount", SNAP_COUNT);
    private static final Map<String, String> NEVER = Map.of("snapCount", "2000000000");
    private static final Pattern ZXID = Pattern.compile("Zxid: 0x([0-9a-f]+)");

    private static final String HEADER = """
            | server | snapCount | set/s | p99.9 ms | worst set ms | snapshots completed | transactions to replay | most | restart ms |
            |---|---:|---:|---:|---:|---:|---:|---:|---:|
            """;
    private static final String ROW = "| %s | %s | %,.0f | %.1f | %.1f | %d | %,.0f | %,d | %,.0f |%n";
    private static final String LEGEND = """

            snapshots completed: the total of all rounds, counting only those that finished while the load was running.
            transactions to replay: the log after the newest completed snapshot at the end of a round; median and maximum.
            restart: from the launch to the first response, after a kill at the end of one more round.
            """;

    /** The result of one round, with the snapshots that it completed and the transactions logged after the newest. */
    private record Round(LoadResult load, int snapshots, long transactionsToReplay) {}

    private final BenchmarkOptions options;
    private final PrintStream progress;

    SnapshotTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Runs the trial on each kind of server, and returns the medians of the rounds. */
    String run() throws IOException, InterruptedException {
        StringBuilder text = new StringBuilder(HEADER);
        for (ServerCommand command : options.servers()) {
            try (ServerSite without = ServerSite.below(options.directory());
                    ServerSite with = ServerSite.below(options.directory())) {
                without.configure(NEVER);
                with.configure(ALWAYS);
                text.append(rows(command, without, with));
            }
        }
        return text.append(LEGEND).toString();
    }

    private String rows(ServerCommand command, ServerSite without, ServerSite with)
            throws IOException, InterruptedException {
        try (ServerProcess plain = ServerProcess.start(command, without);
                ServerProcess taking = ServerProcess.start(command, with)) {
            for (ServerProcess server : List.of(plain, taking)) {
                server.under(() -> LoadDriver.load(plan(server, LOADED)));
                measure(server);
                server.awaitIdle();
            }
            List<Round> ofPlain = new ArrayList<>();
            List<Round> ofTaking = new ArrayList<>();
            for (int round = 1; round <= options.rounds(); round++) {
                ofPlain.add(round(plain, without));
                ofTaking.add(round(taking, with));
            }
            return row(command, "unlimited", ofPlain, restartMillis(command, plain, without))
                    + row(command, SNAP_COUNT, ofTaking, restartMillis(command, taking, with));
        }
    }

    private LoadResult measure(ServerProcess server) throws IOException {
        return server.under(() -> LoadDriver.measure(plan(server, MEASURED)));
    }

    private Round round(ServerProcess server, ServerSite site) throws IOException, InterruptedException {
        Set<Long> before = site.snapshots();
        LoadResult load = measure(server);
        NavigableSet<Long> snapshots = site.snapshots();
        long toReplay = lastZxid(server) - (snapshots.isEmpty() ? 0 : snapshots.last());
        snapshots.removeAll(before);
        Round round = new Round(load, snapshots.size(), toReplay);
        progress.printf("%s: %s%n", server.name(), round);
        server.awaitIdle();
        return round;
    }

    private static long lastZxid(ServerProcess server) throws IOException {
        String status = FourLetterClient.ask(server.address(), "srvr");
        Matcher zxid = ZXID.matcher(status);
        if (!zxid.find()) {
            throw new IOException(server.name() + " reports no zxid: " + status);
        }
        return Long.parseUnsignedLong(zxid.group(1), 16);
    }

    private double restartMillis(ServerCommand command, ServerProcess server, ServerSite site)
            throws IOException, InterruptedException {
        measure(server);
        server.kill();
        long launched = System.nanoTime();
        ServerProcess restarted = ServerProcess.start(command, site);
        double millis = (System.nanoTime() - launched) / 1e6;
        restarted.kill();
        return millis;
    }

    private LoadPlan plan(ServerProcess server, Scenario scenario) {
        int znodesPerConnection = Math.max(1, options.znodes() / LOADED.connections());
        return new LoadPlan(
                server.addresses(),
                server.processes(),
                scenario,
                0,
                znodesPerConnection,
                Duration.ZERO,
                options.measured());
    }

    private static String row(ServerCommand command, String snapCount, List<Round> rounds, double restartMillis) {
        return ROW.formatted(
                command.name(),
                snapCount,
                Median.of(rounds, round -> round.load.throughput()),
                Median.of(rounds, round -> round.load.p999Micros()) / 1_000,
                Median.of(rounds, round -> round.load.worstMicros()) / 1_000,
                rounds.stream().mapToInt(Round::snapshots).sum(),
                Median.of(rounds, Round::transactionsToReplay),
                rounds.stream().mapToLong(Round::transactionsToReplay).max().orElseThrow(),
                restartMillis);
    }
}
