package io.zookit.testserver;

/**
 * A standalone server that runs in the test JVM on 127.0.0.1, in a class loader of its own. Thread-safe.
 *
 * <pre>{@code
 * try (ZookitTestServer server = new ZookitTestServer()) {
 *     MyProgram program = new MyProgram(server.connectString());
 *     server.restart();
 *     ...
 * }
 * }</pre>
 */
public final class ZookitTestServer implements AutoCloseable {
    private final IsolatedObject server;
    private boolean closed;

    /** Starts an empty server on a free port, with in-memory storage, and waits until it accepts clients. */
    public ZookitTestServer() {
        this(ServerSettings.defaults());
    }

    /**
     * Starts a server and waits until it accepts clients.
     *
     * @throws IllegalStateException if the configuration is invalid, or the port or the data directory is unusable
     */
    public ZookitTestServer(ServerSettings settings) {
        server = IsolatedObject.start("standalone", settings.values(), settings.isOnDisk(), IsolatedObject.PLUGINS);
    }

    /** Returns the connect string for clients, such as {@code 127.0.0.1:40123}. It does not change across restarts. */
    public String connectString() {
        return server.get(String.class, "connectString");
    }

    /** Returns the client port. */
    public int port() {
        String address = connectString();
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /** Stops the server, unless it is stopped. Data and sessions are kept. */
    public void stop() {
        server.call("stop");
    }

    /**
     * Starts the server again on the same port, unless it is running.
     *
     * @throws IllegalStateException if the server is closed, or another process has taken the port
     */
    public synchronized void start() {
        if (closed) {
            throw new IllegalStateException("The test server is closed");
        }
        server.call("start");
    }

    /** Stops the server if it is running, and starts it again. Clients reconnect and resume their sessions. */
    public void restart() {
        stop();
        start();
    }

    /**
     * Closes all client connections, as a network failure would. Clients reconnect and resume their sessions.
     *
     * @return the number of connections closed
     * @throws IllegalStateException if the server is not running
     */
    public int cutConnections() {
        return server.get(Integer.class, "cutConnections");
    }

    /**
     * Expires a session as if it had timed out, and waits until its ephemeral znodes are deleted.
     *
     * @param sessionId the session id, as returned by {@code ZooKeeper.getSessionId()}
     * @throws IllegalArgumentException if the server has no such session
     * @throws IllegalStateException if the server is not running
     */
    public void expireSession(long sessionId) {
        server.call("expire", sessionId);
    }

    /** Stops the server and its threads, and deletes its temporary data. Further calls do nothing. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            server.call("close");
        }
    }
}
