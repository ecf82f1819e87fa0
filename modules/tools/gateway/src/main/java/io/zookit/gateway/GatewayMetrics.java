package io.zookit.gateway;

import io.zookit.relay.CloseCause;
import io.zookit.relay.MoveCause;
import io.zookit.spi.metrics.Command;
import io.zookit.spi.metrics.CommandAnswer;
import io.zookit.spi.metrics.Health;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.Sample;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.wire.Endpoint;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** The metrics and probes of a gateway. The event loop records them, and any thread may read them. */
final class GatewayMetrics implements WatchedServer {
    /** The cause of a disconnect whose client has stopped reading. */
    static final String SLOW_CLIENT = "slow_client";

    private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Gauges(
            long nanos,
            int connections,
            long bytes,
            long bytesMax,
            long available,
            Map<Endpoint, Integer> sessions,
            Census census) {}

    /** The states of all sessions at one time. It does not change once it is published. */
    static final class Census {
        private int unmovable;
        private int paused;
        private long longestPauseMillis;

        void add(boolean isUnmovable, long pauseMillis) {
            unmovable += isUnmovable ? 1 : 0;
            paused += pauseMillis > 0 ? 1 : 0;
            longestPauseMillis = Math.max(longestPauseMillis, pauseMillis);
        }
    }

    private final Map<String, Long> moves = new ConcurrentSkipListMap<>();
    private final Map<String, Long> disconnects = new ConcurrentSkipListMap<>();
    private final LongAdder requests = new LongAdder();
    private final LongAdder pauseMillis = new LongAdder();
    private volatile Gauges gauges = new Gauges(System.nanoTime(), 0, 0, 0, 0, Map.of(), new Census());

    GatewayMetrics() {
        // A rate over a counter misses its first increment unless the counter starts at zero.
        Stream.of(MoveCause.values()).forEach(cause -> moves.put(label(cause), 0L));
        EnumSet.complementOf(EnumSet.of(CloseCause.SESSION_ENDED)).forEach(cause -> disconnects.put(label(cause), 0L));
        Stream.of("connection_limit", "memory_limit", SLOW_CLIENT).forEach(cause -> disconnects.put(cause, 0L));
    }

    static String label(Enum<?> cause) {
        return cause.name().toLowerCase(Locale.ROOT);
    }

    void requested() {
        requests.increment();
    }

    void moved(MoveCause cause, long millis) {
        pauseMillis.add(millis);
        moves.merge(label(cause), 1L, Long::sum);
    }

    void disconnected(String cause) {
        disconnects.merge(cause, 1L, Long::sum);
    }

    void publish(
            int connections, GatewayMemory memory, long available, List<MemberTable.Member> members, Census census) {
        Map<Endpoint, Integer> sessions = new LinkedHashMap<>();
        members.forEach(member -> sessions.merge(member.report().endpoint(), member.connections(), Integer::sum));
        gauges = new Gauges(
                System.nanoTime(), connections, memory.bytes(), memory.bytesMax(), available, sessions, census);
    }

    @Override
    public List<Metric> metrics() {
        Gauges now = gauges;
        return List.of(
                single("gateway_connections", Metric.Type.GAUGE, "Open client connections.", now.connections()),
                single("gateway_buffered_bytes", Metric.Type.GAUGE, "Memory that the connections hold.", now.bytes()),
                single("gateway_buffered_bytes_limit", Metric.Type.GAUGE, "The limit on that memory.", now.bytesMax()),
                single(
                        "gateway_unmovable_sessions",
                        Metric.Type.GAUGE,
                        "Sessions that cannot be moved.",
                        now.census().unmovable),
                single(
                        "gateway_paused_sessions",
                        Metric.Type.GAUGE,
                        "Sessions that wait for a move.",
                        now.census().paused),
                single(
                        "gateway_longest_pause_seconds",
                        Metric.Type.GAUGE,
                        "The longest wait of those sessions so far.",
                        now.census().longestPauseMillis / 1e3),
                single(
                        "gateway_pause_seconds_total",
                        Metric.Type.COUNTER,
                        "The duration of the completed moves.",
                        pauseMillis.sum() / 1e3),
                single("gateway_members_available", Metric.Type.GAUGE, "Usable members that serve.", now.available()),
                single("gateway_requests_total", Metric.Type.COUNTER, "Requests from clients.", requests.sum()),
                labeled("gateway_sessions", Metric.Type.GAUGE, "Connections to each member.", "member", now.sessions()),
                labeled("gateway_moves_total", Metric.Type.COUNTER, "Completed session moves.", "cause", moves),
                labeled(
                        "gateway_disconnects_total",
                        Metric.Type.COUNTER,
                        "Clients that were disconnected.",
                        "cause",
                        disconnects));
    }

    private static Metric single(String name, Metric.Type type, String meaning, Number value) {
        return new Metric(name, type, meaning, List.of(new Sample(name, value.doubleValue())));
    }

    private static Metric labeled(
            String name, Metric.Type type, String meaning, String label, Map<?, ? extends Number> values) {
        List<Sample> samples = new ArrayList<>();
        values.forEach(
                (key, value) -> samples.add(new Sample(name, Map.of(label, key.toString()), value.doubleValue())));
        return new Metric(name, type, meaning, samples);
    }

    @Override
    public Health life() {
        boolean running = System.nanoTime() - gauges.nanos() < STALL_NANOS;
        return new Health(running, running ? "the event loop is running" : "the event loop has stalled");
    }

    @Override
    public Health readiness() {
        long available = gauges.available();
        return new Health(available > 0, "available members: " + available);
    }

    @Override
    public List<Command> commands() {
        return List.of();
    }

    @Override
    public CommandAnswer run(String command, Map<String, String> parameters) {
        throw new UnsupportedOperationException("A gateway has no admin commands");
    }
}
