package io.zookit.benchmarks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parsed command line.
 *
 * @param mode the benchmark to run
 * @param servers the command for each server, in table order
 * @param scenarios the load scenarios
 * @param rows the rows of the summary table, or the loads of a profile
 * @param rounds the number of measurements of each scenario on each server
 * @param measured the length of one measurement window
 * @param warmUp the longest warm-up of a row, or {@code null} for the default
 * @param attached the running servers of {@code --load}, or {@code null} in other modes
 * @param znodes the number of znodes of the large tree, and the most of the growth trial
 * @param shape the name of the large tree's {@link TreeShape}
 * @param measures the number of rounds of each selected measure of the large tree
 * @param capacity the options of the capacity comparison, or {@code null} in other modes
 * @param latency the options of the latency trial, or {@code null} in other modes
 * @param directory the parent of the servers' data directories, which also selects the disk
 * @param chart the output file for the growth trial's chart, or {@code null} for none
 * @param delayDirectory the directory of {@link InjectedDelays}, or {@code null} in other modes
 */
record BenchmarkOptions(
        Mode mode,
        List<ServerCommand> servers,
        List<Scenario> scenarios,
        List<SummaryRow> rows,
        int rounds,
        Duration measured,
        @Nullable Duration warmUp,
        @Nullable RunningServers attached,
        int znodes,
        String shape,
        Map<LargeTreeMeasure, Integer> measures,
        @Nullable CapacityOptions capacity,
        @Nullable LatencyOptions latency,
        Path directory,
        @Nullable Path chart,
        @Nullable Path delayDirectory) {
    static final String USAGE = """
            compare.sh [trial] [options]

            Trials:
              (none)               throughput, CPU time and latency of each scenario on one server
              --ensemble           the same on three servers
              --tls                the same on one server with mutual TLS
              --all                the summary table: each row on each server, with ratios
              --delays             six rows on three servers, with the network and disk delays of one data center and of three zones
              --etcd               sets, gets and idle memory of three members, beside the etcd on the PATH
              --load               run the rows of --only against servers that are already running; needs --ports and --pids
              --failover           the write outage when the leader of three servers is killed, and the time until it serves again
              --freeze             the same when the leader is frozen with SIGSTOP, so that its connections stay open
              --footprint          memory, CPU time and wakeups of idle servers and gateways, memory after 100,000 sets, CPU time of tools
              --counts             allocated bytes, system calls and context switches per request, classes at startup and idle wakeups
              --start              the time from launch to the first acknowledged write, with and without the class archive
              --old-directory      startup, idle CPU time and the first purge with 10,000 snapshots and log files
              --tools              CPU time of backup, restore, export and undelete with a tree of --znodes
              --comeback           the time until all clients of a killed leader are served by the other two servers
              --sessions           short for --all --only sessions,watches
              --large              restart, new follower, snapshots, heap and crash recovery with a tree of --znodes and --shape.
                                   List the oldest build last. Keeps the trees in --directory for later runs
              --large-follower     short for --large --only follower
              --latency            latency of reads, writes and watch events at fixed --rates, on three servers with a tree of --znodes
                                   and --shape, during snapshots and purges. Keeps the trees in --directory for later runs
              --capacity           the largest load of each kind that three servers carry through a snapshot and a leader change
              --capacity-table     prints the table of --results without measuring
              --growth             CPU time of requests as znodes, children, sessions and watches grow; --chart FILE.svg draws it
              --profile            CPU time and top frames of each thread, for the rows of --only
              --ensemble-profile   the same on three servers
              --tls-profile        the same over TLS

            Options:
              --only LIST          scenarios: get-100, digest-100, set-1k, create-100, sequential-100, mixed-100, multi-100, set-100-1x1 and so on
                                   (value bytes, then connections x requests in flight). --all, --delays, --load and the profiles also
                                   accept sessions, new-session, resumed-session, sync-get, watches, children-N, discovery,
                                   paused-get, paused-set, curator-lock, curator-cache, shared-session, zookit-session, and
                                   get-in-N, set-in-N, create-in-N, delete-in-N and list-in-N (directories of N children); the
                                   suffix @3 selects three servers, and the prefix tls- mutual TLS. --all also accepts the prefix
                                   cold- (after tls-), restart@3, failover@3, comeback@3, and the groups targets, basics, clients,
                                   secure and directories.
                                   --large accepts restart, follower, snapshot, stall, heap and crash, each with an optional :ROUNDS.
                                   --capacity accepts znodes, values, ephemerals-one, ephemerals-many, watches-one, watches-many,
                                   connections, reconnects, request, listing and missed-log. NAME:SIZE starts the search at a
                                   size, and NAME=SIZE tests only that size
              --heaps LIST         the heap sizes of --capacity in MB (256,1024)
              --results FILE       --capacity appends its figures to this file, and prints the table of the whole file
              --rates LIST         the rates of --latency, in requests per second or in percent of ZooKeeper's capacity (10%,50%)
              --clients N          the sessions of --latency, each with ten watches (1000)
              --timeline DIR       --latency writes its slowest intervals there, with the servers' own, GC and safepoint logs
              --rounds N           measurements on each server (3; 5 with --all, --delays and --etcd; 1 with --footprint)
              --seconds N          length of one measurement, such as 0.5 (4; 1 with --all, --delays and --etcd; 20 with
                                   --large, --footprint, --old-directory and --profile; 60 with --latency)
              --warm-up N          longest warm-up of a row in seconds, for --all, --delays, --counts, --latency (60) and the
                                   profiles; the idle time before --footprint measures (30) or --old-directory does (10)
              --servers LIST       zookit, apache, null, zookit-files (the storage of a migrated member), apache-netty (Netty
                                   transport), and names defined below (zookit,apache; with --all also null; with --growth,
                                   --large and the profiles only zookit; with --latency both storage engines and both transports).
                                   NAME+gateway connects through the gateway of a Zookit server
              --server NAME=CMD    defines a server; {config}, {directory} and {port} are replaced, and CMD must exec the server
              --distribution NAME=DIR   defines a server as another Zookit distribution, such as an earlier build
              --variant NAME="OPTIONS"  defines a server as Zookit with further JVM options
              --set [NAME:]KEY=VALUE    sets a configuration key of all servers, or of the named one; repeatable
              --ports LIST         the loopback client ports for --load
              --pids LIST          the process ids for --load
              --znodes N           znodes loaded by --growth, --large and --latency (1000000)
              --shape NAME         the tree of --large and --latency: flat or clickhouse (flat)
              --java "OPTIONS"     JVM options of every server (-Xmx2g -XX:+UseG1GC; -Xmx1000m with --footprint)
              --directory DIR      parent of the data directories, which selects the disk (target/servers)
              --build              rebuild the distribution
            """;

    private static final Pattern SETTING = Pattern.compile("(?:([^:=]+):)?([^:=]+)=(.*)");
    private static final String JAVA_OPTIONS = "-Xmx2g -XX:+UseG1GC";

    /** What the start scripts of both servers use by default. */
    private static final String DEFAULT_HEAP = "-Xmx1000m";

    /** The JVM options that avoid safepoint bias in profiler samples. */
    private static final List<String> PROFILE_OPTIONS =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:+DebugNonSafepoints");

    /** The available benchmarks. */
    enum Mode {
        ALL,
        DELAYS,
        ETCD,
        LOAD,
        COMPARE,
        ENSEMBLE,
        TLS,
        FAILOVER,
        FREEZE,
        FOOTPRINT,
        COUNTS,
        START,
        OLD_DIRECTORY,
        TOOLS,
        COMEBACK,
        GROWTH,
        LARGE,
        LATENCY,
        CAPACITY,
        CAPACITY_TABLE,
        PROFILE,
        ENSEMBLE_PROFILE,
        TLS_PROFILE;

        int defaultSeconds() {
            return switch (this) {
                case ALL, DELAYS, ETCD -> 1;
                case LOAD, COMPARE, ENSEMBLE, TLS, GROWTH -> 4;
                case LATENCY -> 60;
                default -> 20;
            };
        }

        int defaultRounds() {
            return switch (this) {
                case ALL, DELAYS, ETCD -> 5;
                case FOOTPRINT -> 1;
                default -> 3;
            };
        }

        String defaultServers() {
            return switch (this) {
                case GROWTH, LARGE, PROFILE, ENSEMBLE_PROFILE, TLS_PROFILE -> "zookit";
                case ALL -> "zookit,apache,null";
                case LATENCY -> "zookit,zookit-files,apache,apache-netty";
                default -> "zookit,apache";
            };
        }

        boolean isProfile() {
            return this == PROFILE || this == ENSEMBLE_PROFILE || this == TLS_PROFILE;
        }
    }

    /** Returns the name of the baseline server. */
    String reference() {
        return ServerCommand.APACHE;
    }

    /**
     * Parses the command-line arguments.
     *
     * @throws IllegalArgumentException if an argument is invalid
     */
    static BenchmarkOptions parse(List<String> words, JavaProgram java) {
        Mode mode = Mode.COMPARE;
        Map<String, String> values = new LinkedHashMap<>();
        List<ServerCommand> further = new ArrayList<>();
        List<String> distributions = new ArrayList<>();
        List<String> variants = new ArrayList<>();
        List<String> settings = new ArrayList<>();
        for (int index = 0; index < words.size(); index++) {
            String word = words.get(index);
            switch (word) {
                case "--all" -> mode = Mode.ALL;
                case "--delays" -> mode = Mode.DELAYS;
                case "--etcd" -> mode = Mode.ETCD;
                case "--load" -> mode = Mode.LOAD;
                case "--distribution" -> distributions.add(valueAfter(words, index++));
                case "--variant" -> variants.add(valueAfter(words, index++));
                case "--latency" -> mode = Mode.LATENCY;
                case "--ensemble" -> mode = Mode.ENSEMBLE;
                case "--tls" -> mode = Mode.TLS;
                case "--failover" -> mode = Mode.FAILOVER;
                case "--freeze" -> mode = Mode.FREEZE;
                case "--footprint" -> mode = Mode.FOOTPRINT;
                case "--counts" -> mode = Mode.COUNTS;
                case "--start" -> mode = Mode.START;
                case "--old-directory" -> mode = Mode.OLD_DIRECTORY;
                case "--tools" -> mode = Mode.TOOLS;
                case "--comeback" -> mode = Mode.COMEBACK;
                case "--sessions" -> {
                    mode = Mode.ALL;
                    values.put("--only", "sessions,watches");
                }
                case "--large" -> mode = Mode.LARGE;
                case "--large-follower" -> {
                    mode = Mode.LARGE;
                    values.put("--only", "follower");
                }
                case "--set" -> settings.add(valueAfter(words, index++));
                case "--capacity" -> mode = Mode.CAPACITY;
                case "--capacity-table" -> mode = Mode.CAPACITY_TABLE;
                case "--growth" -> mode = Mode.GROWTH;
                case "--profile" -> mode = Mode.PROFILE;
                case "--ensemble-profile" -> mode = Mode.ENSEMBLE_PROFILE;
                case "--tls-profile" -> mode = Mode.TLS_PROFILE;
                case "--server" -> further.add(ServerCommand.parse(valueAfter(words, index++)));
                case "--only",
                        "--rounds",
                        "--warm-up",
                        "--ports",
                        "--pids",
                        "--seconds",
                        "--servers",
                        "--znodes",
                        "--shape",
                        "--chart",
                        "--heaps",
                        "--results",
                        "--rates",
                        "--clients",
                        "--timeline",
                        "--java",
                        "--directory",
                        "--zookit-home",
                        "--delay-directory",
                        "--apache-class-path" -> values.put(word, valueAfter(words, index++));
                default -> throw new IllegalArgumentException("'%s' is not known.%n%s".formatted(word, USAGE));
            }
        }
        List<ServerCommand> servers = mode == Mode.LOAD || mode == Mode.CAPACITY_TABLE
                ? List.of()
                : servers(mode, values, further, distributions, variants, java);
        for (String setting : settings) {
            servers = withSetting(servers, setting);
        }
        int rounds = number(values, "--rounds", mode.defaultRounds());
        String shape = values.getOrDefault("--shape", "flat");
        // Rejects an unknown shape before any server starts.
        TreeShape.named(shape);
        String only = values.get("--only");
        boolean hasRows = mode == Mode.ALL || mode == Mode.DELAYS || mode == Mode.LOAD || mode.isProfile();
        boolean isCapacity = mode == Mode.CAPACITY || mode == Mode.CAPACITY_TABLE;
        if (mode == Mode.CAPACITY_TABLE && !values.containsKey("--results")) {
            throw new IllegalArgumentException("--capacity-table needs --results");
        }
        return new BenchmarkOptions(
                mode,
                servers,
                only == null || hasRows || isCapacity || mode == Mode.LARGE ? standard(mode) : scenarios(mode, only),
                hasRows ? rows(mode, only) : List.of(),
                rounds,
                seconds(values.getOrDefault("--seconds", Integer.toString(mode.defaultSeconds()))),
                values.containsKey("--warm-up") ? Duration.ofSeconds(number(values, "--warm-up", 1)) : null,
                mode == Mode.LOAD
                        ? RunningServers.parse(values.getOrDefault("--ports", ""), values.getOrDefault("--pids", ""))
                        : null,
                number(values, "--znodes", 1_000_000),
                shape,
                mode == Mode.LARGE
                        ? LargeTreeMeasure.parseAll(only == null ? LargeTreeMeasure.STANDARD : only, rounds)
                        : Map.of(),
                isCapacity
                        ? CapacityOptions.parse(
                                only, values.getOrDefault("--heaps", "256,1024"), values.get("--results"))
                        : null,
                mode == Mode.LATENCY
                        ? LatencyOptions.parse(
                                number(values, "--clients", 1_000),
                                values.getOrDefault("--rates", "10%,50%"),
                                values.get("--timeline"),
                                servers)
                        : null,
                Path.of(values.getOrDefault("--directory", "target/servers")),
                values.containsKey("--chart") ? Path.of(values.get("--chart")) : null,
                mode == Mode.DELAYS ? Path.of(needed(values, "--delay-directory")) : null);
    }

    private static List<ServerCommand> withSetting(List<ServerCommand> servers, String text) {
        Matcher setting = SETTING.matcher(text);
        if (!setting.matches()) {
            throw new IllegalArgumentException("'%s' is not of the form [name:]key=value".formatted(text));
        }
        Predicate<ServerCommand> applies =
                server -> setting.group(1) == null || server.name().equals(setting.group(1));
        if (servers.stream().noneMatch(applies)) {
            throw new IllegalArgumentException("--set %s applies to none of --servers".formatted(text));
        }
        return servers.stream()
                .map(server -> applies.test(server) ? server.withSetting(setting.group(2), setting.group(3)) : server)
                .toList();
    }

    private static Duration seconds(String value) {
        if (!value.matches("\\d{1,9}(\\.\\d{1,3})?") || Double.parseDouble(value) == 0) {
            throw new IllegalArgumentException("--seconds takes a number above 0, not '%s'".formatted(value));
        }
        return Duration.parse("PT" + value + "S");
    }

    private static List<SummaryRow> rows(Mode mode, @Nullable String only) {
        if (mode == Mode.ALL) {
            return SummaryRow.parseAll(only == null ? "basics,targets,clients" : only);
        }
        String standard = switch (mode) {
            case DELAYS -> DelayTrial.ROWS;
            case ENSEMBLE_PROFILE -> Scenario.ENSEMBLE_NAMES;
            default -> Scenario.STANDARD_NAMES;
        };
        List<SummaryRow> rows = SummaryRow.parseAll(only == null ? standard : only);
        for (SummaryRow row : rows) {
            if (row.kind() != SummaryRow.Kind.WARM) {
                throw new IllegalArgumentException(row.name() + " is available only with --all");
            }
            if (mode == Mode.DELAYS && (row.members() == 1 || row.isSecure())) {
                throw new IllegalArgumentException("--delays needs rows with @3 and without tls-, not " + row.name());
            }
        }
        return rows;
    }

    private static ServerCommand distribution(String definition, JavaProgram java, List<String> javaOptions) {
        int split = definition.indexOf('=');
        if (split < 1) {
            throw new IllegalArgumentException("'%s' is not of the form name=directory".formatted(definition));
        }
        Path home = Path.of(definition.substring(split + 1)).toAbsolutePath();
        return ServerCommand.zookit(home, java, javaOptions).named(definition.substring(0, split));
    }

    private static ServerCommand variant(String definition, ServerCommand zookit) {
        int split = definition.indexOf('=');
        if (split < 1) {
            throw new IllegalArgumentException("'%s' is not of the form name=options".formatted(definition));
        }
        return zookit.named(definition.substring(0, split)).withJavaOptions(List.of(definition.substring(split + 1)));
    }

    private static List<Scenario> scenarios(Mode mode, String only) {
        List<Scenario> scenarios = Scenario.parseAll(only);
        if (mode == Mode.COUNTS
                && scenarios.stream().anyMatch(each -> each.workload().makesZnodes())) {
            throw new IllegalArgumentException("--counts needs scenarios that create no znodes");
        }
        return scenarios;
    }

    private static List<Scenario> standard(Mode mode) {
        if (mode == Mode.COUNTS) {
            return CountsTrial.SCENARIOS;
        }
        return mode == Mode.ENSEMBLE || mode == Mode.ENSEMBLE_PROFILE ? Scenario.ENSEMBLE : Scenario.STANDARD;
    }

    private static List<ServerCommand> servers(
            Mode mode,
            Map<String, String> values,
            List<ServerCommand> commands,
            List<String> distributions,
            List<String> variants,
            JavaProgram java) {
        List<String> javaOptions = new ArrayList<>(
                List.of(values.getOrDefault("--java", mode == Mode.FOOTPRINT ? DEFAULT_HEAP : JAVA_OPTIONS)
                        .trim()
                        .split(" +", -1)));
        if (mode.isProfile()) {
            javaOptions.addAll(PROFILE_OPTIONS);
        }
        List<ServerCommand> further = new ArrayList<>(commands);
        distributions.forEach(definition -> further.add(distribution(definition, java, javaOptions)));
        variants.forEach(definition -> further.add(variant(
                definition, ServerCommand.zookit(Path.of(needed(values, "--zookit-home")), java, javaOptions))));
        List<ServerCommand> servers = new ArrayList<>();
        for (String title :
                values.getOrDefault("--servers", mode.defaultServers()).split(",", -1)) {
            String name = title.replace(ServerCommand.GATEWAY_SUFFIX, "");
            ServerCommand server = switch (name) {
                case ServerCommand.ZOOKIT ->
                    ServerCommand.zookit(Path.of(needed(values, "--zookit-home")), java, javaOptions);
                case "zookit-files" ->
                    ServerCommand.zookit(Path.of(needed(values, "--zookit-home")), java, javaOptions)
                            .named(name)
                            .withSetting("plugin.storage", "files");
                case "apache-netty" ->
                    ServerCommand.apache(needed(values, "--apache-class-path"), java, javaOptions)
                            .named(name)
                            .withSetting("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
                case ServerCommand.NULL -> ServerCommand.nullServer(java, javaOptions);
                case ServerCommand.APACHE ->
                    ServerCommand.apache(needed(values, "--apache-class-path"), java, javaOptions);
                default ->
                    further.stream()
                            .filter(command -> command.name().equals(name))
                            .findFirst()
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "there is no server '%s': name it with --server".formatted(name)));
            };
            if (!name.equals(title) && !server.isZookit()) {
                throw new IllegalArgumentException(name + " has no gateway");
            }
            servers.add(server.named(title));
        }
        return List.copyOf(servers);
    }

    private static String needed(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException(name + " is missing: start with compare.sh, which knows it");
        }
        return value;
    }

    private static int number(Map<String, String> values, String name, int standard) {
        return number(name, values.getOrDefault(name, Integer.toString(standard)));
    }

    /** Parses a positive number in the value of the named option. */
    static int number(String name, String value) {
        try {
            int number = Integer.parseInt(value);
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException notANumber) {
            // Reported below, like a value of 0.
        }
        throw new IllegalArgumentException("%s takes a number above 0, not '%s'".formatted(name, value));
    }

    private static String valueAfter(List<String> words, int index) {
        if (index + 1 >= words.size()) {
            throw new IllegalArgumentException(words.get(index) + " needs a value");
        }
        return words.get(index + 1);
    }
}
