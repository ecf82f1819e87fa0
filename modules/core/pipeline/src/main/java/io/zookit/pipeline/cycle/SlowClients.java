package io.zookit.pipeline.cycle;

import io.zookit.operation.Limit;
import io.zookit.operation.LimitListener;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.connection.ConnectionActivity;
import io.zookit.pipeline.connection.OutboundBufferTracker;
import io.zookit.pipeline.connection.RunQueue;
import io.zookit.pipeline.session.SessionTracker;
import io.zookit.pipeline.stage.decode.PausedConnections;
import io.zookit.pipeline.stage.prepare.StartConditions;
import io.zookit.session.Session;
import java.util.Comparator;

/**
 * Looks after the connections that are under backpressure. It continues the work of a client that has read its output, and
 * closes a connection only if pausing it has not helped: its client holds the memory that others have long been waiting
 * for, would lose its session by waiting longer, or has stopped reading and has no session that could expire.
 *
 * <p>Not thread-safe; used only by the state thread.
 */
public final class SlowClients {

    /** The polling interval. A transport need not report that a client has read its output. */
    private static final int CHECK_INTERVAL_MILLIS = 50;

    /** How long other clients wait for memory before a client that holds it is disconnected. */
    private static final int STARVATION_MILLIS = 5_000;

    /** How long a client without a session may go without reading. */
    private static final int READ_TIMEOUT_MILLIS = 10_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final OutboundBufferTracker unread;
    private final PausedConnections paused;
    private final RunQueue runQueue;
    private final StartConditions conditions;
    private final SessionTracker sessions;
    private final LimitListener limits;
    private long nextCheckMillis = Long.MIN_VALUE;
    private long lastMemoryGrants;
    private long disconnectAtMillis = NEVER;

    public SlowClients(
            OutboundBufferTracker unread,
            PausedConnections paused,
            RunQueue runQueue,
            StartConditions conditions,
            SessionTracker sessions,
            LimitListener limits) {
        this.unread = unread;
        this.paused = paused;
        this.runQueue = runQueue;
        this.conditions = conditions;
        this.sessions = sessions;
        this.limits = limits;
    }

    public void run(long nowMillis) {
        ClientConnection next;
        while ((next = unread.nextDrained()) != null) {
            poll(next);
        }
        if (!hasClientsUnderBackpressure()) {
            disconnectAtMillis = NEVER;
        } else if (nowMillis >= nextCheckMillis) {
            nextCheckMillis = nowMillis + CHECK_INTERVAL_MILLIS;
            paused.forEachWaitingForMemory(connection -> checkPaused(connection, nowMillis));
            checkReaders(nowMillis);
            checkStarvation(nowMillis);
            for (ClientConnection sender : paused.checkSlowSenders(waiter -> canWait(waiter, nowMillis))) {
                close(sender, "the client sends a large request slowly, and others wait for its memory");
            }
        }
    }

    /**
     * Checks the liveness of a client whose input is paused. The pings of a paused client are not read. Instead, its requests count as activity once
     * more when they complete, which is when ZooKeeper would read further ones. Without that, only a reconnect can show that the client is alive.
     */
    private void checkPaused(ClientConnection connection, long nowMillis) {
        Session<ClientConnection> session = connection.session();
        ConnectionActivity activity = connection.activity();
        if (session == null || connection.isClosed()) {
            return;
        }
        if (activity.completedBytes != connection.memory().releasedBytes()) {
            activity.completedBytes = connection.memory().releasedBytes();
            sessions.markActive(connection);
        } else if (nowMillis - activity.touchedMillis >= session.timeoutMillis() * 2L / 3) {
            close(connection, "its next request has waited for memory for two thirds of the session timeout");
        }
    }

    /** Returns whether a paused connection has used less than half of its timeout. The rest lets it pass the slow senders before it is closed. */
    private static boolean canWait(ClientConnection connection, long nowMillis) {
        Session<ClientConnection> session = connection.session();
        return session == null || nowMillis - connection.activity().touchedMillis < session.timeoutMillis() / 2;
    }

    private boolean hasClientsUnderBackpressure() {
        return unread.hasTrackedClients() || paused.anyWaitsForMemory();
    }

    private void poll(ClientConnection connection) {
        unread.poll(connection);
        runQueue.wake(connection);
    }

    private void checkReaders(long nowMillis) {
        boolean othersWait = conditions.anyWaitsForMemory() || paused.isStarvedBy(unread.trackedClients());
        for (ClientConnection connection : unread.trackedClients()) {
            poll(connection);
            Session<ClientConnection> session = connection.session();
            int timeoutMillis = session == null ? READ_TIMEOUT_MILLIS : session.timeoutMillis();
            boolean isStuck = unread.isStuck(
                    connection, nowMillis, othersWait ? Math.min(timeoutMillis, STARVATION_MILLIS) : timeoutMillis);
            // A frozen client sends no pings, so the expiry of its session abandons its connection.
            if (isStuck && (othersWait || session == null || connection.isAbandoned())) {
                close(connection, "the client is not reading its responses");
            }
        }
    }

    /**
     * Disconnects the slow reader that holds the most memory, once others have waited for memory for {@link
     * #STARVATION_MILLIS} without getting any.
     */
    private void checkStarvation(long nowMillis) {
        boolean isOutputStarved = conditions.anyWaitsForMemory() && conditions.memoryGrants() == lastMemoryGrants;
        lastMemoryGrants = conditions.memoryGrants();
        if (!isOutputStarved && !paused.isStarvedBy(unread.trackedClients())) {
            disconnectAtMillis = NEVER;
        } else if (disconnectAtMillis == NEVER) {
            disconnectAtMillis = nowMillis + STARVATION_MILLIS;
        } else if (nowMillis >= disconnectAtMillis) {
            unread.trackedClients().stream()
                    .filter(unread::mustReadFirst)
                    .max(Comparator.comparingLong(each -> (isOutputStarved ? unread.heldBytes(each) : 0)
                            + each.memory().requestBytes()))
                    .ifPresent(largest -> close(largest, "the client reads slowly, and others wait for its memory"));
        }
    }

    private void close(ClientConnection connection, String reason) {
        limits.exceeded(Limit.SLOW_CLIENT, () -> connection.peer().remoteAddress() + " closed: " + reason);
        unread.abort(connection);
    }

    public long nextDeadlineMillis(long nowMillis) {
        return hasClientsUnderBackpressure() ? Math.max(nowMillis, nextCheckMillis) : NEVER;
    }
}
