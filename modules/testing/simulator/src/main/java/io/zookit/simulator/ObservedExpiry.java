package io.zookit.simulator;

import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.session.SessionExpiryProvider;
import io.zookit.tck.PluginUnderTest;
import java.util.HashMap;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.LongConsumer;

/** Wraps the production session expiry, and reports session activity and expirations to the checkers. */
final class ObservedExpiry implements SessionExpiry {
    private final World world;
    private final SimulatedServer server;
    private final SessionExpiry shipped;
    private final Map<Long, Integer> timeouts = new HashMap<>();

    ObservedExpiry(World world, SimulatedServer server) {
        this.world = world;
        this.server = server;
        SessionExpiryProvider provider = ServiceLoader.load(
                        SessionExpiryProvider.class, ObservedExpiry.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("there is no session expiry on the class path"));
        shipped = PluginUnderTest.create(provider, Map.of("interval", Integer.toString(Ensemble.TICK_MILLIS)));
    }

    @Override
    public void touch(long sessionId, int timeoutMillis, long nowMillis) {
        timeouts.put(sessionId, timeoutMillis);
        long now = world.agenda.nowMicros();
        world.checkers.dispatch(checker -> checker.touched(server, sessionId, now));
        shipped.touch(sessionId, timeoutMillis, nowMillis);
    }

    @Override
    public void remove(long sessionId) {
        timeouts.remove(sessionId);
        shipped.remove(sessionId);
    }

    @Override
    public void expired(long nowMillis, LongConsumer sessionId) {
        shipped.expired(nowMillis, sessionId);
    }

    /** Called when the server proposes to close a session without a client request. */
    void ends(long sessionId) {
        Integer timeoutMillis = timeouts.remove(sessionId);
        world.trace(server.id(), "expires", sessionId, 0);
        if (timeoutMillis != null) {
            long now = world.agenda.nowMicros();
            world.checkers.dispatch(checker -> checker.expires(server, sessionId, timeoutMillis, now));
        }
    }

    @Override
    public long nextDeadlineMillis() {
        return shipped.nextDeadlineMillis();
    }

    @Override
    public long deadlineMillis(long sessionId) {
        return shipped.deadlineMillis(sessionId);
    }
}
