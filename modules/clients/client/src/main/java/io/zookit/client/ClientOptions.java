package io.zookit.client;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The connection options of a client.
 *
 * @param servers the connect string, {@code host:port,host:port/chroot}; the default port is 2181
 * @param sessionTimeout the requested session timeout; the servers may grant a different one
 * @param readOnly whether to use a read-only server until one with a quorum is found. A session created by a read-only
 *     server ends when a server with a quorum is found; a session created by a quorum waits until a quorum is available
 *     again
 * @param stateListener receives each change of the session state, on the callback thread
 * @param troubleListener receives the reasons why the client cannot connect, on the callback thread. Called once per
 *     outage, after all servers have been tried
 * @param properties TLS and SASL settings, named like the system properties of Apache ZooKeeper's client
 */
public record ClientOptions(
        String servers,
        Duration sessionTimeout,
        boolean readOnly,
        Consumer<SessionState> stateListener,
        Consumer<String> troubleListener,
        Map<String, String> properties) {
    /**
     * The property that, if {@code true}, requests an administrative session. A server that an operator has drained of
     * clients, and a leader with {@code leaderServes=no}, accept only such sessions. The property grants no permission.
     */
    public static final String ADMINISTRATIVE = "zookit.client.administrative";

    /**
     * The property that, if {@code true}, moves the session to another Zookit member when its member fails or leaves. Requests in flight then
     * execute exactly once, no watch event is lost, and the session stays connected. If a move is impossible, the client reconnects as usual.
     *
     * <p>A move is impossible with Apache ZooKeeper, a standalone server or a local session, and with SASL until the
     * ensemble has a session secret. The property changes behavior on which a program may rely:
     *
     * <ul>
     *   <li>A write waits for the responses to earlier reads other than {@code getData} and {@code exists}.
     *   <li>If no member is reachable, the connection loss is reported up to about a third of the session timeout
     *       later.
     *   <li>A test that cuts the connection or stops a member no longer sees a connection loss.
     * </ul>
     */
    public static final String MOVE_SESSION = "zookit.client.moveSession";

    /**
     * The property that, if {@code true}, fails waiting requests with {@code ConnectionLoss} as soon as every address has been tried, unless one
     * has ever accepted a TCP connection. By default, they wait for the session timeout.
     */
    public static final String FAIL_IF_REFUSED = "zookit.client.failIfRefused";

    /**
     * The property that names a {@link TokenFile}. The client sends its token before any request on each connection, and again when the file
     * changes. If a server rejects the token, the session ends with {@link SessionState#AUTH_FAILED}.
     */
    public static final String TOKEN_FILE = "zookit.client.tokenFile";

    /** The property with the scheme of the {@link #TOKEN_FILE}; {@code jwt} by default. */
    public static final String TOKEN_SCHEME = "zookit.client.tokenScheme";

    /**
     * The property with the ACL of znodes that {@code create}, {@code createWithParents} and {@link Change.Create} create without an explicit one.
     * Its entries have the form {@code scheme:id:permissions}, such as {@code auth::cdrwa}, and are separated by commas. Without it, those znodes
     * are open to everyone. Recipes ignore it.
     */
    public static final String DEFAULT_ACL = "zookit.client.defaultAcl";

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** Creates options without a listener for connection failures. */
    public ClientOptions(
            String servers,
            Duration sessionTimeout,
            boolean readOnly,
            Consumer<SessionState> stateListener,
            Map<String, String> properties) {
        this(servers, sessionTimeout, readOnly, stateListener, why -> {}, properties);
    }

    /** Returns the default options: a session timeout of 30 seconds, and no read-only servers. */
    public static ClientOptions of(String servers) {
        return new ClientOptions(servers, DEFAULT_TIMEOUT, false, state -> {}, Map.of());
    }

    /** Returns a copy with another connect string. */
    public ClientOptions withServers(String others) {
        return new ClientOptions(others, sessionTimeout, readOnly, stateListener, troubleListener, properties);
    }

    /** Returns a copy with another session timeout. */
    public ClientOptions withSessionTimeout(Duration timeout) {
        return new ClientOptions(servers, timeout, readOnly, stateListener, troubleListener, properties);
    }

    /** Returns a copy that accepts or rejects read-only servers. */
    public ClientOptions withReadOnly(boolean accepted) {
        return new ClientOptions(servers, sessionTimeout, accepted, stateListener, troubleListener, properties);
    }

    /** Returns a copy with another state listener. */
    public ClientOptions withStateListener(Consumer<SessionState> listener) {
        return new ClientOptions(servers, sessionTimeout, readOnly, listener, troubleListener, properties);
    }

    /** Returns a copy with another listener for connection failures. */
    public ClientOptions withTroubleListener(Consumer<String> listener) {
        return new ClientOptions(servers, sessionTimeout, readOnly, stateListener, listener, properties);
    }

    /** Returns a copy with other TLS and SASL properties. */
    public ClientOptions withProperties(Map<String, String> given) {
        return new ClientOptions(servers, sessionTimeout, readOnly, stateListener, troubleListener, Map.copyOf(given));
    }
}
