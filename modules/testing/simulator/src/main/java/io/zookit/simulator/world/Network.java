package io.zookit.simulator.world;

import java.util.ArrayList;
import java.util.List;

/**
 * The simulated network between machines, which are numbered from 0. Tracks all connections, and which directions are
 * blocked or slow.
 */
public final class Network {
    private static final int SWEEP_ABOVE = 64;
    private static final long RESET_MICROS_MAX = 3_000_000;

    private final EventQueue agenda;
    private final RandomStream random;
    private Latency latency;
    private final boolean[][] blocked;
    private final int[][] slowness;
    private final List<SimulatedConnection<?>> connections = new ArrayList<>();

    /**
     * The distribution of message latency, in microseconds.
     *
     * @param least the minimum
     * @param usual the most that is added to the minimum in the usual case
     * @param most the maximum on a link that is not slowed
     */
    public record Latency(long least, long usual, long most) {}

    /**
     * Creates a healthy network.
     *
     * @param machines the number of machines
     */
    public Network(EventQueue agenda, RandomStream random, Latency latency, int machines) {
        this.agenda = agenda;
        this.random = random;
        this.latency = latency;
        blocked = new boolean[machines][machines];
        slowness = new int[machines][machines];
    }

    EventQueue agenda() {
        return agenda;
    }

    /**
     * Creates a connection. The caller chooses the connecting end, and must wait for {@link #latencyMicros} before
     * using it.
     */
    public <M> SimulatedConnection<M> connect(int dialer, int acceptor) {
        if (connections.size() > SWEEP_ABOVE) {
            connections.removeIf(SimulatedConnection::isOver);
        }
        SimulatedConnection<M> connection = new SimulatedConnection<>(this, dialer, acceptor);
        connections.add(connection);
        return connection;
    }

    /** Returns the latency of the next message between two machines, in microseconds. */
    public long latencyMicros(int from, int to) {
        long micros = random.duration(latency.least(), latency.usual(), latency.most());
        return from == to ? micros / 4 + 1 : micros * (1 + slowness[from][to]);
    }

    long closeDelayMicros() {
        return random.duration(latency.least(), latency.usual(), 20 * latency.most());
    }

    /** Returns the delay before a sender detects that the peer process is gone. */
    long resetDelayMicros() {
        return random.between(latency.least(), RESET_MICROS_MAX);
    }

    /** Returns whether a direction is blocked. */
    public boolean isBlocked(int from, int to) {
        return blocked[from][to];
    }

    /** Blocks one direction. Messages in flight are held, not lost. */
    public void block(int from, int to) {
        blocked[from][to] = true;
    }

    /** Lifts the block of one direction. */
    public void unblock(int from, int to) {
        blocked[from][to] = false;
        List.copyOf(connections).forEach(SimulatedConnection::unblocked);
    }

    /** Makes one direction this many times slower. */
    public void slow(int from, int to, int times) {
        slowness[from][to] = times;
    }

    /** Changes the latency of all messages that are sent from now on. */
    public void latency(Latency changed) {
        latency = changed;
    }

    /** Removes all blocks and slowdowns. Broken connections stay broken. */
    public void heal() {
        for (int from = 0; from < blocked.length; from++) {
            for (int to = 0; to < blocked.length; to++) {
                blocked[from][to] = false;
                slowness[from][to] = 0;
            }
        }
        for (SimulatedConnection<?> connection : List.copyOf(connections)) {
            connection.unblocked();
        }
    }

    /** Breaks the existing connections of a machine so that no end detects it. New connections work. */
    public void cutSilently(int machine) {
        connections.stream()
                .filter(connection -> connection.touches(machine))
                .forEach(SimulatedConnection::cutSilently);
    }

    /** Breaks all connections between two machines. */
    public void cutBetween(int one, int other) {
        for (SimulatedConnection<?> connection : List.copyOf(connections)) {
            if (connection.joins(one, other) && !connection.isOver()) {
                connection.cut(random);
            }
        }
    }

    /** Resets all connections between two machines. */
    public void resetBetween(int one, int other) {
        List.copyOf(connections).stream()
                .filter(connection -> connection.joins(one, other))
                .forEach(SimulatedConnection::reset);
    }
}
