package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A workload of the summary table.
 *
 * @param name the name that {@code --only} selects, such as {@code sessions} or {@code set-100@3}
 * @param title the description in the table
 * @param members the number of servers
 * @param kind how the servers are prepared
 * @param window runs one measurement; {@code null} for the rows that kill a leader
 * @param figures the figures to report
 */
record SummaryRow(
        String name, String title, int members, Kind kind, MeasuredLoad.@Nullable Window window, List<Figure> figures) {
    /** The rows for which the null server sets a target. */
    static final String TARGETS = "sessions,watches,children-100,children-10000,discovery,"
            + "set-100@3,set-100-1x1@3,sessions@3,cold-set-100@3,restart@3";

    /** The other rows of the complete table. */
    static final String BASICS =
            "get-100,set-100,set-1k,sequential-100,mixed-100,multi-100,set-100-1x1,get-100@3,failover@3";

    /** The rows that use a Java client. */
    static final String CLIENTS = "curator-lock@3,curator-cache@3,shared-session@3,zookit-session@3";

    /** The rows with the security of the production configuration. */
    static final String SECURE = "tls-get-100@3,tls-set-100@3,tls-set-100-1x1@3,tls-curator-lock@3,"
            + "tls-sessions@3,tls-cold-sessions@3,tls-comeback@3,tls-cold-comeback@3";

    /** The basic operations in small and in large directories. */
    static final String DIRECTORIES = "get-in-10,set-in-10,create-in-10,delete-in-10,list-in-10,"
            + "get-in-40000,set-in-40000,create-in-40000,delete-in-40000,list-in-40000";

    private static final String ENSEMBLE_SUFFIX = "@3";
    private static final String COLD_PREFIX = "cold-";
    private static final String TLS_PREFIX = "tls-";
    private static final MeasuredLoad.Window COMEBACK = (target, measured) -> ReconnectTrial.killFollower(target);
    private static final Pattern CHILDREN = Pattern.compile("children-(\\d{1,6})");
    private static final Pattern IN_DIRECTORIES = Pattern.compile("(get|set|create|delete|list)-in-(\\d{1,6})");
    private static final int ENSEMBLE_SIZE = 3;
    private static final int WATCHERS = 1_000;
    private static final int DISCOVERY_CLIENTS = 500;
    private static final int DISCOVERY_CHILDREN = 5_000;
    private static final int LOCK_SESSIONS = 8;
    private static final int CACHED_ZNODES = 100_000;
    private static final int SHARING_THREADS = 64;
    private static final int LARGE_DIRECTORY = 1_000;
    private static final Duration LEAD_IN = Duration.ofMillis(200);
    private static final Duration COLD_LEAD_IN = Duration.ofSeconds(1);
    private static final List<Figure> RATE = List.of(Figure.THROUGHPUT, Figure.CPU);

    /** The state of the servers during a measurement. */
    enum Kind {
        /** Warmed up, and kept running between rounds. */
        WARM,
        /** Started for each round. */
        COLD,
        /** The time until a killed leader serves again. */
        RESTART,
        /** The time without writes after the leader is killed. */
        FAILOVER
    }

    /**
     * Parses a comma-separated list of rows, which may include the groups {@code targets}, {@code basics}, {@code clients}, {@code secure} and
     * {@code directories}.
     *
     * @throws IllegalArgumentException if a name is unknown
     */
    static List<SummaryRow> parseAll(String names) {
        String expanded = names.replace("targets", TARGETS)
                .replace("basics", BASICS)
                .replace("clients", CLIENTS)
                .replace("secure", SECURE)
                .replace("directories", DIRECTORIES);
        return Stream.of(expanded.split(",", -1))
                .distinct()
                .map(SummaryRow::parse)
                .toList();
    }

    private static SummaryRow parse(String name) {
        if (name.equals("restart@3")) {
            return crash(name, "killed member serves again", Kind.RESTART);
        }
        if (name.equals("failover@3")) {
            return crash(name, "leader killed to next acknowledged write", Kind.FAILOVER);
        }
        if (name.startsWith(TLS_PREFIX)) {
            SummaryRow plain = parse(name.substring(TLS_PREFIX.length()));
            return new SummaryRow(
                    name,
                    plain.title + ", TLS",
                    plain.members,
                    plain.kind,
                    plain.load().window(),
                    plain.figures);
        }
        boolean isEnsemble = name.endsWith(ENSEMBLE_SUFFIX);
        boolean isCold = name.startsWith(COLD_PREFIX);
        SummaryRow load = load(
                name.substring(
                        isCold ? COLD_PREFIX.length() : 0, name.length() - (isEnsemble ? ENSEMBLE_SUFFIX.length() : 0)),
                isCold ? COLD_LEAD_IN : LEAD_IN);
        return new SummaryRow(
                name,
                load.title + (isEnsemble ? ", three servers" : "") + (isCold ? ", after startup" : ""),
                isEnsemble ? ENSEMBLE_SIZE : 1,
                isCold ? Kind.COLD : Kind.WARM,
                load.window,
                load.figures);
    }

    private static SummaryRow load(String name, Duration leadIn) {
        Matcher children = CHILDREN.matcher(name);
        if (children.matches()) {
            ListedDirectory directory = new ListedDirectory(Integer.parseInt(children.group(1)));
            boolean isLarge = directory.children() > LARGE_DIRECTORY;
            return warm(
                    String.format(Locale.ROOT, "getChildren of %,d", directory.children()),
                    (target, measured) ->
                            ListingLoad.list(target, directory, isLarge ? 8 : 32, isLarge ? 2 : 16, leadIn, measured),
                    RATE);
        }
        Matcher inDirectories = IN_DIRECTORIES.matcher(name);
        if (inDirectories.matches()) {
            DirectoryLoad load = new DirectoryLoad(inDirectories.group(1), Integer.parseInt(inDirectories.group(2)));
            return warm(
                    String.format(Locale.ROOT, "%s, directories of %,d", load.operation(), load.children()),
                    load,
                    RATE);
        }
        return switch (name) {
            case "sessions" ->
                warm(
                        "open and close a session",
                        (target, measured) -> SessionStorm.run(target, leadIn, measured),
                        RATE);
            case "new-session" ->
                warm(
                        "open and close a session, one at a time",
                        (target, measured) -> new SerialLoad(target, leadIn, measured).newSessions(follower(target)),
                        RATE);
            case "resumed-session" ->
                warm(
                        "resume a session, one at a time",
                        (target, measured) ->
                                new SerialLoad(target, leadIn, measured).resumedSession(followers(target)),
                        RATE);
            case "sync-get" ->
                warm(
                        "sync and get, one in flight",
                        (target, measured) -> new SerialLoad(target, leadIn, measured).syncAndRead(follower(target)),
                        RATE);
            case "paused-get" -> withPauses(Workload.GET, leadIn);
            case "paused-set" -> withPauses(Workload.SET, leadIn);
            case "comeback" ->
                warm(
                        "3,000 clients of a killed follower are back",
                        COMEBACK,
                        List.of(Figure.MILLIS, Figure.CPU_MILLIS));
            case "watches" ->
                warm(
                        "watch event to one of 1,000 watchers",
                        (target, measured) -> WatchFanOut.run(target, WATCHERS, leadIn, measured),
                        RATE);
            case "discovery" ->
                warm(
                        "service discovery: all 500 clients current",
                        (target, measured) -> ListingLoad.discover(
                                target, new ListedDirectory(DISCOVERY_CHILDREN), DISCOVERY_CLIENTS, leadIn, measured),
                        List.of(Figure.MILLIS, Figure.CPU_MILLIS));
            case "curator-lock" ->
                warm(
                        "Curator lock handover, 8 sessions",
                        new ClientLoad(
                                (provider, target, properties) -> provider.lock(
                                        target.addresses().stream()
                                                .map(ServerResources::text)
                                                .toList(),
                                        properties,
                                        LOCK_SESSIONS),
                                leadIn),
                        RATE);
            case "curator-cache" ->
                warm(
                        "load a CuratorCache of 100,000 znodes",
                        new ClientLoad(
                                (provider, target, properties) -> provider.cache(
                                        ServerResources.text(follower(target)), properties, CACHED_ZNODES),
                                Duration.ZERO),
                        List.of(Figure.MILLIS, Figure.CPU_MILLIS));
            case "shared-session" ->
                warm(
                        "64 threads share Apache's client",
                        new ClientLoad(
                                (provider, target, properties) -> provider.sharedSession(
                                        ServerResources.text(follower(target)), properties, SHARING_THREADS),
                                leadIn),
                        List.of(Figure.THROUGHPUT, Figure.P99, Figure.CPU));
            case "zookit-session" ->
                warm(
                        "64 threads share Zookit's client",
                        new ClientLoad(
                                (provider, target, properties) -> provider.zookitSession(
                                        ServerResources.text(follower(target)), properties, SHARING_THREADS),
                                leadIn),
                        List.of(Figure.THROUGHPUT, Figure.P99, Figure.CPU));
            default -> scenario(Scenario.parse(name), leadIn);
        };
    }

    private static SummaryRow withPauses(Workload workload, Duration leadIn) {
        return warm(
                workload.name().toLowerCase(Locale.ROOT) + " 100 B, with pauses",
                (target, measured) -> new SerialLoad(target, leadIn, measured).withPauses(follower(target), workload),
                List.of(Figure.P50, Figure.CPU));
    }

    private static SummaryRow scenario(Scenario scenario, Duration leadIn) {
        boolean isSerial = scenario.connections() * scenario.inFlight() == 1;
        return warm(
                scenario.title()
                        .replace(", 32x16", "")
                        .replaceFirst(", 1x1$", ", one in flight")
                        .replaceFirst(", (\\d+)x1$", ", $1 clients with one in flight"),
                (target, measured) -> LoadDriver.run(new LoadPlan(
                        isSerial ? List.of(follower(target)) : target.addresses(),
                        target.processes(),
                        scenario,
                        0,
                        scenario.znodesInFlight(),
                        leadIn,
                        measured)),
                isSerial ? List.of(Figure.THROUGHPUT, Figure.P99, Figure.CPU) : RATE);
    }

    /** Selects a follower, because a single client's latency depends on the role of its server. */
    private static InetSocketAddress follower(LoadTarget target) throws IOException {
        return followers(target).get(0);
    }

    /** Returns the servers other than the leader, or the only server. */
    private static List<InetSocketAddress> followers(LoadTarget target) throws IOException {
        List<InetSocketAddress> followers = new ArrayList<>();
        for (InetSocketAddress address : target.addresses()) {
            if (target.addresses().size() == 1
                    || !FourLetterClient.ask(address, "srvr").contains("Mode: leader")) {
                followers.add(address);
            }
        }
        return followers;
    }

    private static SummaryRow warm(String title, MeasuredLoad.Window window, List<Figure> figures) {
        return new SummaryRow(title, title, 1, Kind.WARM, window, figures);
    }

    private static SummaryRow crash(String name, String title, Kind kind) {
        return new SummaryRow(name, title, ENSEMBLE_SIZE, kind, null, List.of(Figure.MILLIS));
    }

    /** Returns whether the named server can run this row. The null server has no tree, sessions, ACLs, {@code sync} or TLS. */
    boolean runsOn(String server) {
        return !server.equals(ServerCommand.NULL)
                || !(window instanceof ClientLoad
                        || COMEBACK.equals(window)
                        || name.contains("sync-get")
                        || name.contains("digest-")
                        || isSecure());
    }

    boolean isSecure() {
        return name.startsWith(TLS_PREFIX);
    }

    /** Starts servers for this row. With TLS, opening 3,000 sessions can take longer than the usual timeout. */
    ServerGroup start(ServerCommand command, Path parent) throws IOException, InterruptedException {
        return ServerGroup.start(
                isSecure() ? command.withSetting("maxSessionTimeout", "600000") : command, parent, members, isSecure());
    }

    /** Returns the load that warms up the servers. */
    MeasuredLoad warmUpLoad() {
        return (COMEBACK.equals(window) ? parse("sessions") : this).load();
    }

    /**
     * Returns the load of this row.
     *
     * @throws IllegalArgumentException if the row kills a leader instead
     */
    MeasuredLoad load() {
        if (window == null) {
            throw new IllegalArgumentException(name + " is not a continuous load");
        }
        return new MeasuredLoad(title, window);
    }
}
