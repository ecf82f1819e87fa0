package io.zookit.assembly;

import java.util.List;

/** The timeouts of an ensemble and of the clients of its {@link Workload}. */
enum Timing {
    /** Short ticks keep a run short. Long sessions keep a busy machine from expiring one. */
    CHECK(400, 50, 10, 60_000, 4_000, 200),

    /** The values of ZooKeeper's sample configuration, and the connect timeout of its Java client for three servers. */
    COMPARISON(2_000, 10, 5, 10_000, 3_333, 100);

    private final int tickMillis;
    private final int initLimit;
    private final int syncLimit;
    private final int sessionTimeoutMillis;
    private final int connectTimeoutMillis;
    private final int paceMillis;

    Timing(
            int tickMillis,
            int initLimit,
            int syncLimit,
            int sessionTimeoutMillis,
            int connectTimeoutMillis,
            int paceMillis) {
        this.tickMillis = tickMillis;
        this.initLimit = initLimit;
        this.syncLimit = syncLimit;
        this.sessionTimeoutMillis = sessionTimeoutMillis;
        this.connectTimeoutMillis = connectTimeoutMillis;
        this.paceMillis = paceMillis;
    }

    /** Returns the lines for {@code zoo.cfg}. */
    List<String> lines() {
        return List.of(
                "tickTime=" + tickMillis,
                "initLimit=" + initLimit,
                "syncLimit=" + syncLimit,
                "maxSessionTimeout=60000");
    }

    int sessionTimeoutMillis() {
        return sessionTimeoutMillis;
    }

    int connectTimeoutMillis() {
        return connectTimeoutMillis;
    }

    /** Returns the interval between two batches of a client's requests. */
    int paceMillis() {
        return paceMillis;
    }

    /** Returns a duration that exceeds {@code syncLimit}. */
    int longFaultMillis() {
        return tickMillis * syncLimit * 14 / 10;
    }

    /** Returns the duration of a sync on a slow disk. Two such syncs fit into {@code syncLimit}, and three do not. */
    int slowSyncMillis() {
        return tickMillis * syncLimit * 4 / 10;
    }
}
