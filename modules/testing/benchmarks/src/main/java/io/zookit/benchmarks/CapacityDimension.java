package io.zookit.benchmarks;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.management.JMException;

/**
 * The rows of the capacity comparison.
 *
 * <ul>
 *   <li>Znodes and values have paths of 31 characters, in 32 directories. A multi creates only 25 small znodes, because
 *       Apache keeps its last 500 transactions on the heap. Ephemerals are the same small znodes, and their sessions
 *       are not closed.
 *   <li>Watches are set on distinct, missing paths of 90 characters.
 *   <li>Connections each have a session and one watch, and reconnect 50 at a time. The search ends at 14,000, or at 70%
 *       of {@code ulimit -Hn}.
 *   <li>Simultaneous reconnects all watch the same 100 paths. All send their connect requests before any reads its
 *       response, and then all send their watches.
 *   <li>The request is one create through a follower, with {@code jute.maxbuffer} 1 MiB above its size. The search ends
 *       at half of the heap.
 *   <li>The listing has empty children with names of 17 characters. Every member must list them.
 *   <li>The missed log is written to one znode of 20 kB while a follower is down. The search ends at twice the heap.
 * </ul>
 */
enum CapacityDimension {
    ZNODES("Znodes of 100 bytes"),
    VALUES("Values of 100 kB"),
    EPHEMERALS_ONE("Ephemerals of one session"),
    EPHEMERALS_MANY("Ephemerals of 1,000 sessions"),
    WATCHES_ONE("Watches of one client"),
    WATCHES_MANY("Watches of 1,000 clients"),
    CONNECTIONS("Connections"),
    RECONNECTS("Simultaneous reconnects"),
    REQUEST("Request size (kB)"),
    LISTING("Children in one listing"),
    MISSED_LOG("Missed log (MB)");

    private static final int MANY_CLIENTS = 1_000;

    /** Half of Linux's default range of local ports. Beyond it, each connect scans the range. */
    private static final int MAX_CONNECTIONS = 14_000;

    private final String title;

    CapacityDimension(String title) {
        this.title = title;
    }

    static CapacityDimension named(String option) {
        return Stream.of(values())
                .filter(dimension -> dimension.option().equals(option))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("--capacity has no row '" + option + "'"));
    }

    String option() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    String title() {
        return title;
    }

    CapacityLoad load(CapacityEnsemble ensemble) {
        return switch (this) {
            case ZNODES -> new ZnodeCapacityLoad(ensemble, 100, ZnodeCapacityLoad.Kind.PERSISTENT, 1);
            case VALUES -> new ZnodeCapacityLoad(ensemble, 100_000, ZnodeCapacityLoad.Kind.PERSISTENT, 1);
            case EPHEMERALS_ONE -> new ZnodeCapacityLoad(ensemble, 100, ZnodeCapacityLoad.Kind.EPHEMERAL, 1);
            case EPHEMERALS_MANY ->
                new ZnodeCapacityLoad(ensemble, 100, ZnodeCapacityLoad.Kind.EPHEMERAL, MANY_CLIENTS);
            case LISTING -> new ZnodeCapacityLoad(ensemble, 0, ZnodeCapacityLoad.Kind.LISTED, 1);
            case WATCHES_ONE -> new WatchCapacityLoad(ensemble, 1);
            case WATCHES_MANY -> new WatchCapacityLoad(ensemble, MANY_CLIENTS);
            case CONNECTIONS -> new ConnectionCapacityLoad(ensemble, 1, CapacityClients.BATCH);
            case RECONNECTS -> new ConnectionCapacityLoad(ensemble, 100, Integer.MAX_VALUE);
            case REQUEST -> new RequestCapacityLoad(ensemble);
            case MISSED_LOG -> new MissedLogCapacityLoad(ensemble);
        };
    }

    /** Returns whether a load contains all smaller ones, so that an ensemble can grow from one size to the next. */
    boolean isCumulative() {
        return this != REQUEST && this != MISSED_LOG;
    }

    /** Returns the size at which the search ends. */
    int maxSize(int heapMegabytes) {
        return switch (this) {
            case CONNECTIONS, RECONNECTS -> (int) Math.min(MAX_CONNECTIONS, fileDescriptorLimit() * 0.7);
            case REQUEST -> Math.min(heapMegabytes, 2_000) * 500;
            case MISSED_LOG -> 2 * heapMegabytes;
            default -> 1_000_000_000;
        };
    }

    /** Returns the size at which the search starts by default. */
    int firstSize(int heapMegabytes) {
        return this == REQUEST ? maxSize(heapMegabytes) / 4 : maxSize(heapMegabytes);
    }

    /** Returns the JVM options that make a load of this size legal. */
    List<String> javaOptions(int size) {
        return this == REQUEST ? List.of("-Djute.maxbuffer=" + (size * 1_000L + (1 << 20))) : List.of();
    }

    private static long fileDescriptorLimit() {
        try {
            return (Long) ManagementFactory.getPlatformMBeanServer()
                    .getAttribute(
                            ManagementFactory.getOperatingSystemMXBean().getObjectName(), "MaxFileDescriptorCount");
        } catch (JMException failure) {
            throw new IllegalStateException("cannot read the file descriptor limit", failure);
        }
    }
}
