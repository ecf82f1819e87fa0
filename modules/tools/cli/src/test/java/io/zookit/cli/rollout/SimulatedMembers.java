package io.zookit.cli.rollout;

import io.zookit.health.CertificateFault;
import io.zookit.health.EnsembleConfig;
import io.zookit.health.EnsembleStatus;
import io.zookit.health.EnsembleStatus.Health;
import io.zookit.health.EnsembleStatus.Member;
import io.zookit.health.MemberState;
import io.zookit.health.MemberStatus;
import io.zookit.wire.Endpoint;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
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
        /** Further lines of the response to {@code memb}. */
        String report = "";
    }

    private record Event(long millis, Runnable action) {}

    final Map<Long, Server> servers = new TreeMap<>();
    final List<String> actions = new ArrayList<>();
    final List<String> printed = new ArrayList<>();
    long leader = 1;

    /** Release 1.4.0 reports no instance id. */
    boolean reportsInstances = true;

    /** The operator's command, which returns an exit code. */
    LongToIntFunction command = id -> {
        start(id);
        return 0;
    };

    /** What a drain does to a member. */
    LongConsumer drain = id -> server(id).draining = true;

    private final EnsembleConfig config;
    private final List<Event> events = new ArrayList<>();
    private long now;

    /** @param lines the values of the server entries from server 1 on */
    SimulatedMembers(String groups, String... lines) {
        StringBuilder text = new StringBuilder(groups);
        for (int id = 1; id <= lines.length; id++) {
            text.append("server." + id + "=" + lines[id - 1] + "\n");
            servers.put((long) id, new Server());
        }
        config = EnsembleConfig.parse(text.toString()).orElseThrow();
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
        server(id).state = MemberState.SERVING;
        server(id).draining = false;
        server(id).startups++;
    }

    void after(long millis, Runnable action) {
        events.add(new Event(now + millis, action));
    }

    @Override
    public EnsembleStatus status() {
        List<Member> members = servers.keySet().stream().map(this::member).toList();
        EnsembleStatus partial = status(members, null);
        Set<Long> reliable =
                members.stream().filter(partial::isReliable).map(Member::id).collect(Collectors.toSet());
        OptionalInt tolerance = config.faultTolerance(partial.serving());
        return status(
                members,
                tolerance.isEmpty() ? null : config.faultTolerance(reliable).orElse(0));
    }

    private EnsembleStatus status(List<Member> members, Integer tolerance) {
        return new EnsembleStatus(
                now, Health.DEGRADED, "Summary.", null, config, tolerance, List.of(), members, List.of(), List.of());
    }

    private Member member(long id) {
        Server server = server(id);
        boolean serves = server.state == MemberState.SERVING;
        String report = "state=" + server.state.text() + "\n";
        if (serves || server.state == MemberState.LEADERLESS) {
            report += "zxid=" + server.zxid + "\ndraining=" + server.draining + "\n" + server.report + "\n"
                    + (reportsInstances ? "instance=" + server.startups : "");
        }
        return new Member(
                id,
                new Endpoint("gateway", 2181),
                server.state,
                null,
                CertificateFault.NONE,
                config.voters().contains(id),
                serves && id == leader,
                serves && server(leader).state == MemberState.SERVING,
                null,
                false,
                MemberStatus.parse(report).orElseThrow());
    }

    @Override
    public void drain(Member member, EnsembleStatus status) {
        actions.add("drain " + member.id());
        if (member.leads()) {
            leader = leader == 1 ? 2 : 1;
        }
        drain.accept(member.id());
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
