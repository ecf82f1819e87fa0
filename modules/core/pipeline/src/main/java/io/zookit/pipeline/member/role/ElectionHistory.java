package io.zookit.pipeline.member.role;

import io.zookit.memberstatus.Election;
import io.zookit.spi.ServerClock;
import java.util.ArrayList;
import java.util.List;

/** Records the recent periods in which this server had no leader. Only the consensus writes, from one thread at a time; any thread may read. */
public final class ElectionHistory {
    private static final int ELECTIONS_MAX = 20;

    private final long serverId;
    private final ServerClock clock;
    private volatile List<Election> elections = List.of();
    private boolean running;
    private long startMonotonicMillis;

    public ElectionHistory(long serverId, ServerClock clock) {
        this.serverId = serverId;
        this.clock = clock;
    }

    /** Records the start of an election. Further rounds before a leader is established keep the first time and reason. */
    public void started(String reason) {
        if (!running) {
            running = true;
            startMonotonicMillis = clock.monotonicMillis();
            append(
                    elections.subList(elections.size() == ELECTIONS_MAX ? 1 : 0, elections.size()),
                    new Election(serverId, clock.wallMillis(), reason, null));
        }
    }

    /** Records that this server has a leader, or is one. */
    public void ended(long epoch, boolean won) {
        if (running) {
            running = false;
            Election last = elections.getLast();
            Election.Result result =
                    new Election.Result(clock.monotonicMillis() - startMonotonicMillis, epoch, won ? serverId : null);
            append(
                    elections.subList(0, elections.size() - 1),
                    new Election(serverId, last.startMillis(), last.reason(), result));
        }
    }

    private void append(List<Election> kept, Election newest) {
        List<Election> all = new ArrayList<>(kept);
        all.add(newest);
        elections = List.copyOf(all);
    }

    /** Returns the elections, oldest first. */
    public List<Election> recent() {
        return elections;
    }
}
