package io.zookit.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Measures servers with a large tree. The first server loads the znodes and writes a snapshot. Every measurement then
 * starts from a hard link to that snapshot, so all servers must be versions of Zookit with the same storage.
 */
final class LargeTreeTrial {
    private static final Scenario SETS = Scenario.parse("set-100");
    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration LONGEST_SNAPSHOT = Duration.ofMinutes(15);

    /** The tree grows by this fraction during the measured creates. */
    private static final int GROWTH_DIVISOR = 25;

    /** The data limit is disabled, so that the tree can fill most of the heap. */
    private static final Map<String, String> SETTINGS =
            Map.of("limits.dataBytes", "0", "4lw.commands.whitelist", "mntr,srvr", "autopurge.purgeInterval", "1");

    private static final String HEADER = """
            | server | restart s | restart CPU s | worst create ms | set/s | worst set ms | snapshots completed | transactions to replay | snapshot load s | replay s |
            |---|---:|---:|---:|---:|---:|---:|---:|---:|---:|
            """;

    private final BenchmarkOptions options;
    private final PrintStream progress;

    LargeTreeTrial(BenchmarkOptions options, PrintStream progress) {
        this.options = options;
        this.progress = progress;
    }

    /**
     * The results of one round on one server. A round ends by killing and restarting the server, and the last three
     * components describe that recovery.
     */
    private record Round(
            double restartSeconds,
            double restartCpuSeconds,
            LoadResult creates,
            LoadResult sets,
            int snapshots,
            double replayed,
            double loadMillis,
            double replayMillis) {}

    /** Measures a restart, writes and a crash on each server in turn, and returns the medians of the rounds. */
    String run() throws IOException, InterruptedException {
        Path tree = storedTree();
        List<List<Round>> rounds = new ArrayList<>();
        options.servers().forEach(command -> rounds.add(new ArrayList<>()));
        for (int round = 0; round < options.rounds(); round++) {
            for (int index = 0; index < rounds.size(); index++) {
                rounds.get(index).add(round(options.servers().get(index), tree));
            }
        }
        StringBuilder text = new StringBuilder(HEADER);
        for (int index = 0; index < rounds.size(); index++) {
            text.append(row(options.servers().get(index), rounds.get(index)));
        }
        return text.toString();
    }

    /** Measures the time from the launch of an empty member until it serves, while the leader has the tree. */
    String runFollower() throws IOException, InterruptedException {
        Path tree = storedTree();
        StringBuilder text = new StringBuilder("| server | new follower serves after s |\n|---|---:|\n");
        for (ServerCommand command : options.servers()) {
            List<Double> seconds = new ArrayList<>();
            for (int round = 0; round < options.rounds(); round++) {
                seconds.add(synchronize(command, tree));
            }
            text.append(
                    String.format(Locale.ROOT, "| %s | %.1f |%n", command.name(), Median.of(seconds, each -> each)));
        }
        return text.toString();
    }

    /** Returns a directory with a snapshot of the tree. Loads the tree unless an earlier run has left the directory. */
    private Path storedTree() throws IOException, InterruptedException {
        Path tree = options.directory().resolve("tree-" + options.znodes());
        if (Files.isDirectory(tree) && !snapshots(tree).isEmpty()) {
            return tree;
        }
        ServerCommand command = options.servers().get(0);
        try (ServerSite site = ServerSite.below(options.directory())) {
            int adminPort = ServerSite.freePort();
            // Disable automatic snapshots to save disk space. One snapshot is requested explicitly after loading.
            site.configure(Map.of(
                    "limits.dataBytes", "0",
                    "snapCount", Integer.toString(Integer.MAX_VALUE),
                    "snapSizeLimitInKb", "0",
                    "admin.enableServer", "true",
                    "admin.serverAddress", "127.0.0.1",
                    "admin.serverPort", Integer.toString(adminPort)));
            try (ServerProcess server = ServerProcess.start(command, site)) {
                LoadResult load = server.under(() -> LoadDriver.load(plan(server, 0, znodesPerConnection())));
                progress.printf("%s, loading: %s%n", command.name(), load);
                long began = System.nanoTime();
                takeSnapshot(adminPort);
                progress.printf("%s, snapshot: %.1f s%n", command.name(), (System.nanoTime() - began) / 1e9);
                server.kill();
            }
            linkSnapshots(site.directory(), tree);
            return tree;
        }
    }

    private static void takeSnapshot(int adminPort) throws IOException {
        URLConnection request = URI.create("http://127.0.0.1:" + adminPort + "/commands/snapshot?streaming=false")
                .toURL()
                .openConnection(Proxy.NO_PROXY);
        request.setRequestProperty("Authorization", "ip");
        request.setReadTimeout((int) LONGEST_SNAPSHOT.toMillis());
        request.getInputStream().close();
    }

    private Round round(ServerCommand command, Path tree) throws IOException, InterruptedException {
        try (ServerSite site = ServerSite.below(options.directory())) {
            site.configure(SETTINGS);
            linkSnapshots(tree, site.directory());
            long began = System.nanoTime();
            double seconds;
            double cpuSeconds;
            LoadResult creates;
            LoadResult sets;
            int snapshots;
            try (ServerProcess server = ServerProcess.start(command, site)) {
                seconds = (System.nanoTime() - began) / 1e9;
                cpuSeconds = ProcessCpu.nanos(server.id()) / 1e9;
                int each = znodesPerConnection();
                sets = server.under(() -> LoadDriver.measure(plan(server, 0, each)));
                creates = server.under(() -> LoadDriver.load(plan(server, each, Math.max(1, each / GROWTH_DIVISOR))));
                snapshots = (int) metric(site, "zk_cnt_snapshottime");
                server.kill();
            }
            try (ServerProcess server = ServerProcess.start(command, site)) {
                Round round = new Round(
                        seconds,
                        cpuSeconds,
                        creates,
                        sets,
                        snapshots,
                        metric(site, "zk_sum_startup_txns_loaded"),
                        metric(site, "zk_sum_startup_snap_load_time"),
                        metric(site, "zk_sum_startup_txns_load_time"));
                progress.print(row(command, List.of(round)));
                server.kill();
                return round;
            }
        }
    }

    private double synchronize(ServerCommand command, Path tree) throws IOException, InterruptedException {
        try (ServerSite full = ServerSite.below(options.directory());
                ServerSite empty = ServerSite.below(options.directory())) {
            ServerSite.join(List.of(full, empty));
            for (ServerSite site : List.of(full, empty)) {
                // The new member has weight 0, so the existing member is a quorum by itself. The trial therefore needs
                // only two servers, and two copies of the tree.
                List<String> lines = new ArrayList<>(List.of("group.1=1:2", "weight.1=1", "weight.2=0"));
                SETTINGS.forEach((key, value) -> lines.add(key + "=" + value));
                Files.write(site.config(), lines, StandardOpenOption.APPEND);
            }
            linkSnapshots(tree, full.directory());
            try (ServerProcess leader = ServerProcess.start(command, full)) {
                long began = System.nanoTime();
                try (ServerProcess follower = ServerProcess.start(command, empty)) {
                    double seconds = (System.nanoTime() - began) / 1e9;
                    if (metric(empty, "zk_znode_count") != metric(full, "zk_znode_count")) {
                        throw new IOException("the trees differ. " + leader.state() + "\n" + follower.state());
                    }
                    return seconds;
                }
            }
        }
    }

    private int znodesPerConnection() {
        return Math.max(1, options.znodes() / SETS.connections());
    }

    private LoadPlan plan(ServerProcess server, int firstZnode, int znodesPerConnection) {
        return new LoadPlan(
                server.addresses(),
                server.processes(),
                SETS,
                firstZnode,
                znodesPerConnection,
                WARM_UP,
                options.measured());
    }

    private static List<Path> snapshots(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("snapshot\\.[0-9a-f]+"))
                    .toList();
        }
    }

    private static void linkSnapshots(Path from, Path to) throws IOException {
        for (Path snapshot : snapshots(from)) {
            Path link = to.resolve(from.relativize(snapshot));
            Files.createDirectories(Objects.requireNonNull(link.getParent()));
            Files.createLink(link, snapshot);
        }
    }

    private static long metric(ServerSite site, String name) throws IOException {
        return FourLetterClient.ask(site.address(), "mntr")
                .lines()
                .filter(line -> line.startsWith(name + "\t"))
                .map(line -> Long.parseLong(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new IOException("mntr does not report " + name));
    }

    private static String row(ServerCommand command, List<Round> rounds) {
        return String.format(
                Locale.ROOT,
                "| %s | %.1f | %.1f | %.0f | %,.0f | %.0f | %.0f | %,.0f | %.1f | %.1f |%n",
                command.name(),
                Median.of(rounds, Round::restartSeconds),
                Median.of(rounds, Round::restartCpuSeconds),
                Median.of(rounds, round -> round.creates.worstMicros()) / 1_000,
                Median.of(rounds, round -> round.sets.throughput()),
                Median.of(rounds, round -> round.sets.worstMicros()) / 1_000,
                Median.of(rounds, Round::snapshots),
                Median.of(rounds, Round::replayed),
                Median.of(rounds, Round::loadMillis) / 1_000,
                Median.of(rounds, Round::replayMillis) / 1_000);
    }
}
