package io.zookit.jmx;

import io.zookit.spi.ServerClock;
import io.zookit.spi.metrics.WatchedServer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Caches the server's connection list for one second. Each connection has a bean, and without the cache a client that
 * reads all of them would fetch the whole list for each one. Thread-safe.
 */
final class Connections {
    private static final long FRESH_MILLIS = 1_000;

    private final WatchedServer server;
    private final ServerClock clock;
    private final int max;
    private Map<Long, Map<?, ?>> bySession = Map.of();
    private boolean complete;
    private long queriedMillis = Long.MIN_VALUE;

    /**
     * Creates an empty cache.
     *
     * @param max the connection count above which no connections are reported
     */
    Connections(WatchedServer server, ServerClock clock, int max) {
        this.server = server;
        this.clock = clock;
        this.max = max;
    }

    /** Returns the entries of the {@code connections} command by session ID. */
    synchronized Map<Long, Map<?, ?>> bySession() {
        long nowMillis = clock.monotonicMillis();
        if (queriedMillis == Long.MIN_VALUE || nowMillis - queriedMillis >= FRESH_MILLIS) {
            bySession = query();
            queriedMillis = nowMillis;
        }
        return bySession;
    }

    /** Returns whether the last query was within the limit, which also counts connections without a session. */
    synchronized boolean isComplete() {
        return complete;
    }

    private Map<Long, Map<?, ?>> query() {
        ResponseCache facts = new ResponseCache(server);
        Map<Long, Map<?, ?>> found = new LinkedHashMap<>();
        boolean few = facts.find("server_stats", "server_stats", "num_alive_client_connections") instanceof Number count
                && count.longValue() <= max;
        complete = few;
        if (few) {
            // Connections to the TLS-only port are in a separate list.
            for (String list : List.of("connections", "secure_connections")) {
                addAll(found, facts.find("connections", list));
            }
        }
        return found;
    }

    private static void addAll(Map<Long, Map<?, ?>> found, @Nullable Object connections) {
        for (Object connection : connections instanceof List<?> several ? several : List.of()) {
            if (connection instanceof Map<?, ?> each && each.get("session_id") instanceof Number session) {
                found.put(session.longValue(), each);
            }
        }
    }

    /** Returns the attributes of one connection. */
    List<BeanAttribute> attributes(long session) {
        return List.of(
                of(session, "SourceIP", String.class, "remote_socket_address"),
                new BeanAttribute("SessionId", String.class, facts -> text(session)),
                new BeanAttribute(
                        "StartedTime",
                        String.class,
                        facts -> find(session, "established") instanceof Number millis
                                ? DateText.of(millis.longValue())
                                : null),
                of(session, "PacketsReceived", long.class, "packets_received"),
                of(session, "PacketsSent", long.class, "packets_sent"),
                of(session, "OutstandingRequests", long.class, "outstanding_requests"),
                of(session, "SessionTimeout", int.class, "session_timeout"),
                of(session, "MinLatency", long.class, "min_latency"),
                of(session, "AvgLatency", long.class, "avg_latency"),
                of(session, "MaxLatency", long.class, "max_latency"),
                of(session, "LastOperation", String.class, "last_operation"),
                new BeanAttribute("LastCxid", String.class, facts -> hexadecimal(session, "last_cxid")),
                new BeanAttribute("LastZxid", String.class, facts -> hexadecimal(session, "last_zxid")),
                of(session, "LastLatency", long.class, "last_latency"));
    }

    private BeanAttribute of(long session, String name, Class<?> type, String field) {
        return new BeanAttribute(name, type, facts -> find(session, field));
    }

    private @Nullable Object find(long session, String field) {
        Map<?, ?> connection = bySession().get(session);
        return connection == null ? null : connection.get(field);
    }

    private @Nullable String hexadecimal(long session, String field) {
        return find(session, field) instanceof Number number ? text(number.longValue()) : null;
    }

    /** Formats a session ID or a zxid as ZooKeeper does. */
    static String text(long number) {
        return "0x" + Long.toHexString(number);
    }
}
