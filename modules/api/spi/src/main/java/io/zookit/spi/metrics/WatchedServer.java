package io.zookit.spi.metrics;

import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The interface through which metrics and management plugins access the running server. The name is unrelated to znode
 * watches. Thread-safe. The methods may block for a few seconds.
 *
 * <p>{@link #state}, {@link #pages} and {@link #connect} provide <em>management access</em>, which is intended for a
 * {@link io.zookit.spi.management.ManagementPlugin}. Metrics exporters do not get this access.
 */
public interface WatchedServer {
    /**
     * Returns the current metrics in a stable order: first those that ZooKeeper also has, under ZooKeeper's names, then
     * Zookit's own. The list is empty while the server recovers its stored data.
     *
     * @throws ServerBusyException if the server does not respond in time
     */
    List<Metric> metrics();

    /**
     * Returns the result of the liveness check. A server is also live during a long startup and while it waits for
     * other servers. One that is not live must be restarted. Returns immediately, even if the server is busy.
     */
    Health life();

    /** Returns the result of the readiness check: whether the server can serve clients now. */
    Health readiness();

    /**
     * Like {@link #readiness}, but also passes on a member that has served clients and now only waits for a quorum. A load balancer that keeps
     * such members lets clients keep their sessions, which they give up if their connections are refused.
     */
    default Health readinessExcludingQuorum() {
        return readiness();
    }

    /** Returns the commands that {@link #run} supports, sorted by name. */
    List<Command> commands();

    /**
     * Runs a command for an anonymous caller. A path in the response is cut at the first znode that such a caller may not list, and at the
     * root if the client ports require credentials.
     *
     * @param command the name or an alias of the command; an unknown name produces an error response
     * @param parameters the parameters by name; unknown ones are ignored
     * @throws ServerBusyException if the server does not respond in time
     */
    CommandAnswer run(String command, Map<String, String> parameters);

    /**
     * Returns a number that increases when the server's role, the membership or the set of connected sessions changes.
     * A plugin that polls those can skip its queries while the number stays the same. Returns immediately. Empty during
     * startup, or if the server does not count such changes.
     */
    default OptionalLong changeCount() {
        return OptionalLong.empty();
    }

    /**
     * Returns administrative access to the server's data. Empty while the server recovers its stored data, or if it
     * does not offer this access.
     */
    default Optional<StateAccess> state() {
        return Optional.empty();
    }

    /** Returns the change history. Empty while the server recovers its stored data, or if its distribution omits the module. */
    default Optional<HistoryAccess> history() {
        return Optional.empty();
    }

    /** Returns the pages of all plugins, for the plugin that serves them. The list never changes. */
    default List<PluginPages> pages() {
        return List.of();
    }

    /**
     * Opens an in-process client connection. The client uses the ZooKeeper protocol and has the same limits and
     * permissions as any other. It needs no certificate, so first check {@link StateAccess#guestAccess}, or verify its login.
     *
     * @param peer the client's addresses and certificates, which identify it like those of a network client
     * @param answers receives the bytes that the server sends; must not block, because its thread also serves other
     *     clients
     * @return the client's end of the connection, which sends bytes to the server
     * @throws ServerBusyException if the server is not accepting clients
     */
    default Connection connect(PeerFacts peer, ByteReceiver answers) {
        throw new ServerBusyException("this server takes no clients from within its process");
    }
}
