package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Measures the read latency of a quiet client beside a heavy reader, and beside a bulk writer with one slow disk.
 *
 * <p>The quiet client sends a read every 10 ms, without waiting for responses. The heavy reader keeps 200 reads of a
 * directory with 45,000 children in flight on the same server. It alternates between {@code getChildren2} and
 * {@code getAllChildrenNumber}, the most expensive single reads that both servers support.
 *
 * <p>The bulk writer keeps 1,000 sets of 100 bytes in flight on the leader, while the quiet client's follower takes 200
 * ms for a file sync and the other members 2 ms. These delays need Linux and a C compiler. The percentiles are medians
 * of the rounds, after one round of warm-up.
 */
final class IsolationTrial {
    private static final ListedDirectory DIRECTORY = new ListedDirectory(ListedDirectory.MAX_CHILDREN);
    private static final int READS_IN_FLIGHT = 200;
    private static final int WRITES_IN_FLIGHT = 1_000;
    private static final int VALUE_BYTES = 100;
    private static final String WRITTEN = "/bulk";
    private static final int MEMBERS = 3;
    private static final int NORMAL_SYNC_MILLIS = 2;
    private static final int SLOW_SYNC_MILLIS = 200;
    private static final String SYNC_FILE = "sync-millis";

    private static final String HEADER = """
            | beside | server | p50 ms | p99 ms | longest ms | p99 to %s | disconnects | heavy client op/s |
            |---|---|---:|---:|---:|---:|---:|---:|
            """;

    private final BenchmarkOptions options;
    private final PrintStream progress;

    private record Round(QuietReader.Result quiet, double heavyThroughput) {
        double millis(double quantile) {
            return quiet.latencies().micros(quantile) / 1_000;
        }
    }

    /** One measurement on one server or ensemble. */
    @FunctionalInterface
    private interface Load {
        Round run(ServerGroup group) throws IOException, InterruptedException;
    }

    IsolationTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Runs both rows, and returns the table. */
    String run() throws IOException, InterruptedException {
        String library = compileSlowDisk().toString();
        return HEADER.formatted(options.reference())
                + row("expensive reads", command -> ServerGroup.start(command, options.directory(), 1), this::reads)
                + row("bulk writes, slow disk", command -> startWithSlowDisks(command, library), this::writes);
    }

    private Path compileSlowDisk() throws IOException, InterruptedException {
        Path library =
                Files.createDirectories(options.directory()).toAbsolutePath().resolve("slow-disk.so");
        Process compiler = new ProcessBuilder(
                        "cc", "-shared", "-fPIC", "-o", library.toString(), String.valueOf(options.slowDiskSource()))
                .inheritIO()
                .start();
        if (compiler.waitFor() != 0) {
            throw new IOException("cannot compile " + options.slowDiskSource());
        }
        return library;
    }

    private ServerGroup startWithSlowDisks(ServerCommand command, String library)
            throws IOException, InterruptedException {
        ServerCommand preloading = command.with(command.name(), "LD_PRELOAD", library)
                .with(command.name(), "SYNC_MILLIS_FILE", "{directory}/" + SYNC_FILE);
        return ServerGroup.start(
                preloading, options.directory(), MEMBERS, site -> setSyncMillis(site, NORMAL_SYNC_MILLIS));
    }

    private static void setSyncMillis(ServerSite site, int millis) throws IOException {
        Path next = Files.writeString(site.directory().resolve(SYNC_FILE + ".new"), Integer.toString(millis));
        Files.move(next, site.directory().resolve(SYNC_FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    private Round reads(ServerGroup group) throws IOException, InterruptedException {
        InetSocketAddress address = group.addresses().get(0);
        try (ClientSocket socket = ClientSocket.open(address)) {
            DIRECTORY.create(socket);
        }
        return measure(
                address,
                address,
                READS_IN_FLIGHT,
                xid -> xid % 2 == 0
                        ? RequestFrames.getChildren(xid, DIRECTORY.path(), false)
                        : RequestFrames.getAllChildrenNumber(xid, DIRECTORY.path()));
    }

    private Round writes(ServerGroup group) throws IOException, InterruptedException {
        int leader = group.awaitLeader();
        int slow = (leader + 1) % MEMBERS;
        setSyncMillis(group.site(slow), SLOW_SYNC_MILLIS);
        try (ClientSocket socket = ClientSocket.open(group.addresses().get(leader))) {
            socket.create(WRITTEN);
        }
        Round round = measure(
                group.addresses().get(slow),
                group.addresses().get(leader),
                WRITES_IN_FLIGHT,
                xid -> RequestFrames.of(Workload.SET, xid, WRITTEN, VALUE_BYTES));
        // Let the follower catch up, so that it does not disturb the next measurement.
        setSyncMillis(group.site(slow), NORMAL_SYNC_MILLIS);
        group.awaitSession(slow);
        return round;
    }

    private Round measure(
            InetSocketAddress quietAt, InetSocketAddress heavyAt, int inFlight, IntFunction<ByteBuffer> requests)
            throws IOException, InterruptedException {
        Duration duration = options.measured();
        try (QuietReader quiet = new QuietReader(quietAt);
                HeavyClient heavy = new HeavyClient(heavyAt, inFlight, requests)) {
            return new Round(quiet.measure(duration), heavy.stop());
        }
    }

    private String row(String title, AlternatingServers.Starting<ServerGroup> starting, Load load)
            throws IOException, InterruptedException {
        Map<String, List<Round>> rounds = new LinkedHashMap<>();
        options.servers().forEach(command -> rounds.put(command.name(), new ArrayList<>()));
        try (AlternatingServers<ServerGroup> groups = AlternatingServers.start(options.servers(), starting)) {
            // Round 0 is the warm-up.
            for (int number = 0; number <= options.rounds(); number++) {
                for (ServerGroup group : groups.next()) {
                    Round round = load.run(group);
                    progress.printf(
                            Locale.ROOT,
                            "round %d, %s, %s: p99 %.2f ms%s%n",
                            number,
                            title,
                            group.name(),
                            round.millis(0.99),
                            round.quiet.disconnected() ? ", disconnected" : "");
                    if (number > 0) {
                        rounds.computeIfAbsent(group.name(), name -> new ArrayList<>())
                                .add(round);
                    }
                }
            }
        }
        double reference = Median.of(rounds.getOrDefault(options.reference(), List.of()), round -> round.millis(0.99));
        StringBuilder text = new StringBuilder();
        rounds.forEach((server, all) -> text.append(line(title, server, all, reference)));
        return text.toString();
    }

    private static String line(String title, String server, List<Round> rounds, double referenceMillis) {
        double p99 = Median.of(rounds, round -> round.millis(0.99));
        return String.format(
                Locale.ROOT,
                "| %s | %s | %.2f | %.2f | %.0f | %s | %d | %,.0f |%n",
                title,
                server,
                Median.of(rounds, round -> round.millis(0.5)),
                p99,
                rounds.stream()
                        .mapToDouble(round -> round.quiet.latencies().worstMicros() / 1_000)
                        .max()
                        .orElse(0),
                Double.isNaN(referenceMillis) ? "-" : String.format(Locale.ROOT, "%.3f", p99 / referenceMillis),
                rounds.stream().filter(round -> round.quiet.disconnected()).count(),
                Median.of(rounds, Round::heavyThroughput));
    }
}
