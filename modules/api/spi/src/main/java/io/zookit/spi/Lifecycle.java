package io.zookit.spi;

/**
 * Start and stop callbacks for a plugin that owns threads, files, pools or connections. Authentication schemes,
 * identity grants and authorizers implement this interface in addition to their main plugin interface. The transport,
 * consensus and storage interfaces have their own lifecycle methods, and session expiry plugins need none.
 *
 * <p>The callbacks are in a separate interface for two reasons: plugins without resources need not implement them, and
 * the server never mistakes a plugin's unrelated {@code start} or {@code close} method for a callback.
 */
public interface Lifecycle extends AutoCloseable {
    /**
     * Starts the plugin. Called once by the startup thread, after all plugins are created and before any client is
     * served. Check required resources here: a missing file should fail startup rather than the first login.
     *
     * @throws SettingException if a setting is unusable; an exception from {@link Settings#invalid} names the line to
     *     change
     * @throws Exception if the plugin cannot work; startup fails and the server prints the message, which must not
     *     contain secrets
     */
    void start() throws Exception;

    /**
     * Stops the plugin and waits for its threads to end. Called once, after the server has stopped serving clients,
     * even if {@link #start} failed or was never called. The server logs any exception and waits at most five seconds.
     */
    @Override
    void close();
}
