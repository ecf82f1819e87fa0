package io.zookit.simulator.check;

import java.util.HashMap;
import java.util.Map;

/**
 * Checks invariant I14: only a leader expires a session, and only after seeing no activity for the full timeout. A new
 * leader restarts every timeout. Clock rates may differ by 0.1%.
 */
final class ExpiryChecker implements Checker {
    /** By server and session. */
    private final Map<String, Long> touchedMicros = new HashMap<>();
    /** The time at which each server became leader. */
    private final Map<Long, Long> ledSinceMicros = new HashMap<>();

    private long nowMicros;

    @Override
    public void touched(ServerView server, long sessionId, long trueMicros) {
        touchedMicros.put(server.id() + "/" + sessionId, trueMicros);
    }

    /** Sets the current time. Called before {@link #leads}. */
    void now(long trueMicros) {
        nowMicros = trueMicros;
    }

    @Override
    public void leads(ServerView server, long epoch) {
        ledSinceMicros.put(server.id(), nowMicros);
    }

    @Override
    public void expires(ServerView server, long sessionId, int timeoutMillis, long trueMicros) {
        if (!server.leads()) {
            throw server.breaks("I14", "ends a session and does not lead");
        }
        long lastActivityMicros = Math.max(
                touchedMicros.getOrDefault(server.id() + "/" + sessionId, 0L),
                ledSinceMicros.getOrDefault(server.id(), trueMicros));
        long silenceMillis = (trueMicros - lastActivityMicros) / 1000;
        if (silenceMillis < timeoutMillis - timeoutMillis / 1000 - 2) {
            throw server.breaks(
                    "I14",
                    "ends session 0x" + Long.toHexString(sessionId) + " after " + silenceMillis + " of " + timeoutMillis
                            + " ms");
        }
    }
}
