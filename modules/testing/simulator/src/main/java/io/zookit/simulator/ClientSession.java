package io.zookit.simulator;

import io.zookit.pipeline.member.state.SessionScope;
import io.zookit.simulator.world.RandomStream;

/**
 * The current session of a {@link SimulatedClient}. Chooses the timeout for each connection, and reports the leases
 * that responses grant (invariant I29).
 */
final class ClientSession {

    private static final int TIMEOUT_MILLIS_MIN = 500;
    private static final int TIMEOUT_MILLIS_MAX = 4_000;
    private static final int CHANGES_TIMEOUT_PERCENT = 35;
    private static final int ALLOWS_READ_ONLY_PERCENT = 70;

    private final World world;
    private final RandomStream random;
    private final boolean changesTimeout;
    private final boolean allowsReadOnly;

    private long id;
    private int timeoutMillis;
    private boolean global;
    private boolean readOnly;
    private boolean awaitsConnectResponse;

    /**
     * The shortest timeout among the session's connect requests that got no response. A server may still process such a
     * request, which changes the session's timeout.
     */
    private int unansweredTimeoutMillis = Integer.MAX_VALUE;

    ClientSession(World world, int client, int timeoutMillis) {
        this.world = world;
        this.timeoutMillis = timeoutMillis;
        random = world.random.named("session " + client);
        changesTimeout = random.percent(CHANGES_TIMEOUT_PERCENT);
        allowsReadOnly = world.deployment.readOnlyMode() && random.percent(ALLOWS_READ_ONLY_PERCENT);
    }

    /** Returns the session id, or 0 if there is no session. */
    long id() {
        return id;
    }

    int timeoutMillis() {
        return timeoutMillis;
    }

    /** Returns whether the session is known to be global. A local session may be global before its client knows. */
    boolean isGlobal() {
        return global;
    }

    /** Returns whether a server in read-only mode has opened the session. */
    boolean isReadOnly() {
        return readOnly;
    }

    boolean allowsReadOnly() {
        return allowsReadOnly;
    }

    /** Creates the request that opens or resumes the session on a new connection. */
    ClientFrame.Connect connectRequest(long lastZxid) {
        if (awaitsConnectResponse && id != 0) {
            unansweredTimeoutMillis = Math.min(unansweredTimeoutMillis, timeoutMillis);
        }
        awaitsConnectResponse = true;
        if (changesTimeout) {
            timeoutMillis =
                    random.coin() ? TIMEOUT_MILLIS_MIN : (int) random.between(TIMEOUT_MILLIS_MIN, TIMEOUT_MILLIS_MAX);
            world.checkers.leases().timeoutRequested(id, timeoutMillis);
        }
        return new ClientFrame.Connect(id, lastZxid, timeoutMillis, allowsReadOnly);
    }

    /** Handles a connect response that opens or resumes the session. */
    void connected(ClientFrame.Connected response) {
        awaitsConnectResponse = false;
        if (id == 0) {
            global = !response.readOnly() && world.deployment.sessionScope() == SessionScope.GLOBAL;
        }
        id = response.sessionId();
        readOnly = response.readOnly();
    }

    /** Records that the session has created an ephemeral znode, and so is global. */
    void ownsEphemeral() {
        global = true;
    }

    /** Records a response to a request that was sent at the given time. */
    void responded(long sentMicros) {
        // Leases cover only global sessions, and only among Zookit members.
        // An observer master of an earlier build does not pass them on.
        boolean passedOn = !Failovers.mayHaveUnfencedObserver(world.options);
        if (global && !world.deployment.isMixed() && passedOn) {
            world.checkers.leases().responded(id, sentMicros, Math.min(timeoutMillis, unansweredTimeoutMillis));
        }
    }

    /** Forgets the session, so that the next connection opens a new one. */
    void end() {
        id = 0;
        global = false;
        readOnly = false;
        unansweredTimeoutMillis = Integer.MAX_VALUE;
    }
}
