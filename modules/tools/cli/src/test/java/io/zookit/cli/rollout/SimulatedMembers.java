package io.zookit.cli.rollout;

import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Health;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.memberstatus.CertificateFault;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.MemberState;
import io.zookit.memberstatus.MemberStatus;
import io.zookit.wire.Endpoint;
import io.zookit.wire.ServerLine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;
import java.util.function.LongToIntFunction;
import java.util.stream.Collectors;

/** A simulated ensemble for {@code roll}. Server 1 leads at first, and pauses advance the time. */
final class SimulatedMembers implements RollingRestart.Members {
    static final long ZXID = 0x100000007L;

    private static final long PAUSE_MILLIS = 100;

    /** The state of one server. */
    static final class Server {
        MemberState state = MemberState.SERVING;
        boolean draining;
        long zxid = ZXID;
        int startups;
        boolean diverged;
        /** The entries with which it runs, and those in its zoo.cfg. */
        EnsembleConfig entries;

        EnsembleConfig configured;
        /** Further lines of the response to {@code memb}. */
        String report = "";
    }

    private record Event(long millis, Runnable action) {}

    final Map<Long, Server> servers = new TreeMap<>();
    final List<String> actions = new ArrayList<>();
    final List<String> printed = new ArrayList<>();
    long leader = 1;
    int interruptions;
    boolean isSuperuser = true;
    List<List<Endpoint>> sides = List.of();

    /** Release 1.4.0 reports no instance id. */
    boolean reportsInstances = true;

    /** The operator's command, which returns an exit code. */
    LongToIntFunction command = id -> {
        start(id);
        return 0;
    };

    /** What a drain does to a member. */
    LongConsumer drain = id -> server(id).draining = true;

    private final Map<Long, CompletableFuture<Void>> downtimes = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private long now;

    /** @param lines the values of the server entries from server 1 on */
    SimulatedMembers(String groups, String... lines) {
        StringBuilder text = new StringBuilder(groups);
        for (int id = 1; id <= lines.length; id++) {
            text.append("server." + id + "=" + lines[id - 1] + "\n");
        }
        EnsembleConfig config = EnsembleConfig.parse(text.toString()).orElseThrow();
        config.servers().keySet().forEach(id -> add(id, config));
    }

    private void add(long id, EnsembleConfig entries) {
        Server server = new Server();
        server.entries = entries;
        server.configured = entries;
        servers.put(id, server);
    }

    /** Puts entries such as {@code 1 2 4:observer 3@moved} into every zoo.cfg, and starts the new servers. */
    void edit(String entries) {
        String text = Arrays.stream(entries.split(" "))
                .map(entry ->
                        entry.replaceFirst("^(\\d)(?!@)", "$1@zk$1").replaceFirst("^(\\d)@(\\w+)", "server.$1=$2:1:2"))
                .collect(Collectors.joining("\n"));
        EnsembleConfig edited = EnsembleConfig.parse(text).orElseThrow();
        servers.values().forEach(server -> server.configured = edited);
        edited.servers().keySet().stream()
                .filter(id -> !servers.containsKey(id))
                .forEach(id -> add(id, edited));
    }

    static SimulatedMembers voters(int count) {
        String[] lines = new String[count];
        Arrays.setAll(lines, index -> "zk" + (index + 1) + ":1:2");
        return new SimulatedMembers("", lines);
    }

    Server server(long id) {
        return servers.get(id);
    }

    void start(long id) {
        server(id).entries = server(id).configured;
        server(id).state = server(id).entries.voters().contains(leader) ? MemberState.SERVING : MemberState.LEADERLESS;
        server(id).draining = false;
        server(id).startups++;
    }

    void after(long millis, Runnable action) {
        events.add(new Event(now + millis, action));
    }

    @Override
    public EnsembleStatus status(Collection<ServerLine> newServers) {
        EnsembleConfig config = config();
        List<Member> members = servers.keySet().stream()
                .filter(id ->
                        config.servers().containsKey(id) || newServers.stream().anyMatch(line -> line.id() == id))
                .map(this::member)
                .toList();
        EnsembleStatus partial = status(members, null);
        Set<Long> reliable =
                members.stream().filter(partial::isReliable).map(Member::id).collect(Collectors.toSet());
        OptionalInt tolerance = config.faultTolerance(partial.serving());
        return status(
                members,
                tolerance.isEmpty() ? null : config.faultTolerance(reliable).orElse(0));
    }

    private EnsembleConfig config() {
        return server(leader).entries;
    }

    private EnsembleStatus status(List<Member> members, Integer tolerance) {
        return new EnsembleStatus(
                now, Health.DEGRADED, "Summary.", null, config(), tolerance, List.of(), members, List.of(), sides);
    }

    private Member member(long id) {
        Server server = server(id);
        boolean serves = server.state == MemberState.SERVING;
        boolean isVoter = config().voters().contains(id);
        boolean observes = !server.entries.voters().contains(id);
        String report = "state=" + server.state.text() + "\n";
        if (serves || server.state == MemberState.LEADERLESS) {
            report += "role=" + (observes ? "observer" : "follower") + "\n"
                    + server.entries.lines().stream()
                            .map(line -> "config." + line + "\n")
                            .collect(Collectors.joining());
            report += "zxid=" + server.zxid + "\ndraining=" + server.draining + "\n" + server.report + "\n"
                    + (reportsInstances ? "instance=" + server.startups : "");
        }
        return new Member(
                id,
                new Endpoint("gateway", (int) id),
                server.state,
                null,
                CertificateFault.NONE,
                isVoter,
                serves && id == leader,
                serves && server(leader).state == MemberState.SERVING && !(isVoter && observes),
                null,
                server.diverged,
                MemberStatus.parse(report).orElseThrow());
    }

    @Override
    public boolean drain(Member member, EnsembleStatus status) {
        if (!isSuperuser) {
            return false;
        }
        actions.add("drain " + member.id());
        if (member.leads()) {
            leader = leader == 1 ? 2 : 1;
        }
        drain.accept(member.id());
        return true;
    }

    @Override
    public Future<?> downtime(Endpoint address) {
        downtimes.put((long) address.port(), new CompletableFuture<>());
        return downtimes.get((long) address.port());
    }

    void stop(long id) {
        server(id).state = MemberState.DOWN;
        downtimes.getOrDefault(id, new CompletableFuture<>()).complete(null);
    }

    @Override
    public int interruptions() {
        return interruptions;
    }

    @Override
    public void undoDrain(Member member) {
        actions.add("undo " + member.id());
        server(member.id()).draining = false;
    }

    @Override
    public int restart(long id, String host) {
        actions.add("restart " + host);
        return command.applyAsInt(id);
    }

    @Override
    public void print(String text) {
        printed.add(text);
    }

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public void pause() {
        now += PAUSE_MILLIS;
        List<Event> due = events.stream().filter(event -> event.millis <= now).toList();
        events.removeAll(due);
        due.forEach(event -> event.action.run());
    }
}
