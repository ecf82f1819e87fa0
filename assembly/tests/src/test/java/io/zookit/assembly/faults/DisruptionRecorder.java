package io.zookit.assembly.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Collects the {@link Disruption} of the current period. Thread-safe. */
final class DisruptionRecorder {
    private final List<Disruption.LostSession> lostSessions = new ArrayList<>();
    private final List<Disruption.Disconnect> disconnects = new ArrayList<>();
    private long lastWriteNanos = System.nanoTime();
    private long longestPauseNanos;

    synchronized void add(Disruption.LostSession session) {
        lostSessions.add(session);
    }

    synchronized void add(Disruption.Disconnect disconnect) {
        disconnects.add(disconnect);
    }

    synchronized void writeAcknowledged() {
        long now = System.nanoTime();
        longestPauseNanos = Math.max(longestPauseNanos, now - lastWriteNanos);
        lastWriteNanos = now;
    }

    synchronized Disruption current() {
        return new Disruption(
                List.copyOf(lostSessions), List.copyOf(disconnects), TimeUnit.NANOSECONDS.toMillis(longestPauseNanos));
    }

    /** Returns the disruption of the current period, and starts the next. */
    synchronized Disruption endPeriod() {
        Disruption ended = current();
        lostSessions.clear();
        disconnects.clear();
        longestPauseNanos = 0;
        return ended;
    }
}
